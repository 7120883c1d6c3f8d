"""Guarantees when a host or the bot is lost mid-change: the host rolls back, and a change is sent at most once."""

import asyncio
import os
import signal
import subprocess
import sys
from datetime import UTC, datetime, timedelta

import pytest

from bot.core.change.approval import ChangeState
from tests.e2e.deployment import Deployment
from tests.support.waiting import async_wait_until

pytestmark = [pytest.mark.needs("fleet"), pytest.mark.asyncio(loop_scope="module")]


async def test_host_cut_off_after_the_write_rolls_back_automatically(
    deployment: Deployment, monkeypatch: pytest.MonkeyPatch
) -> None:
    proposal = await deployment.proposal()
    await deployment.approve(proposal.change, "daemon")
    apply_task = asyncio.ensure_future(deployment.app.change_service.apply_one(proposal.change))  # noqa: TID251 - awaited below
    await deployment.wait_for_somaxconn(4096)
    await deployment.fleet.disconnect("node-3")
    await deployment.wait_for_somaxconn(128)  # it was unreachable, so it did that itself
    await deployment.fleet.reconnect("node-3")
    await apply_task
    _advance_past_leases(deployment, monkeypatch)
    await async_wait_until(lambda: _is_settled(deployment, proposal.change), every=0.5)
    record = await deployment.record(proposal.change)
    assert record.state is ChangeState.REVERTED, (record.state, record.reason)
    assert (await deployment.events(proposal.change)).count("IntentWritten") == 1


async def test_change_of_a_killed_bot_is_settled_from_the_host_and_not_resent(
    deployment: Deployment, monkeypatch: pytest.MonkeyPatch
) -> None:
    proposal = await deployment.proposal()
    await deployment.approve(proposal.change, "daemon")
    environment = {
        **os.environ,
        "NETDIAG_STATE": str(deployment.settings.state),
        "NETDIAG_INVENTORY": str(deployment.settings.inventory),
    }
    code = (
        "import asyncio, sys; from bot.app import open_app; from bot.settings import load_settings\n"
        "async def main():\n"
        "    async with open_app(load_settings()) as app: await app.change_service.apply_one(sys.argv[1])\n"
        "asyncio.run(main())"
    )
    own_logins = await _list_logins(deployment)
    bot = await asyncio.create_subprocess_exec(
        sys.executable, "-c", code, proposal.change, env=environment, stdout=subprocess.DEVNULL
    )
    try:
        await async_wait_until(lambda: _has_state(deployment, proposal.change, ChangeState.INTENT), every=0.01)
    finally:
        if bot.returncode is None:
            bot.send_signal(signal.SIGKILL)
        await bot.wait()
    assert bot.returncode == -signal.SIGKILL
    await async_wait_until(lambda: _has_no_other_logins(deployment, own_logins), every=0.1)
    # The next bot: it finds the intent, waits until the host itself would refuse, and asks the host what happened.
    _advance_past_leases(deployment, monkeypatch)
    await async_wait_until(lambda: _is_settled(deployment, proposal.change), every=0.5)
    record = await deployment.record(proposal.change)
    actual_somaxconn = await deployment.read_somaxconn()
    assert record.state in {ChangeState.DONE, ChangeState.FAILED, ChangeState.REVERTED}, (record.state, record.reason)
    assert actual_somaxconn == (4096 if record.state is ChangeState.DONE else 128), record.reason
    events = await deployment.events(proposal.change)
    assert events.count("IntentWritten") == 1, events
    ledger = await deployment.fleet.exec("node-3", ["sh", "-c", "ls /var/lib/netdiag/changes"])
    assert len(ledger.stdout.split()) <= 1, ledger.stdout


async def _list_logins(deployment: Deployment) -> set[str]:
    """The processes on node-3 that serve the bots' sessions."""
    return set((await deployment.fleet.sh("node-3", "pgrep -u netdiag; pgrep -x sudo; :")).split())


async def _has_no_other_logins(deployment: Deployment, own_logins: set[str]) -> bool:
    return await _list_logins(deployment) <= own_logins


def _advance_past_leases(deployment: Deployment, monkeypatch: pytest.MonkeyPatch) -> None:
    """Advance the bot's clock until no other bot can be working, and the host would refuse to start the change."""
    monkeypatch.setattr(deployment.app.clock, "now", lambda: datetime.now(UTC) + timedelta(minutes=3))


async def _has_state(deployment: Deployment, change: str, state: ChangeState) -> bool:
    return (await deployment.record(change)).state is state


async def _is_settled(deployment: Deployment, change: str) -> bool:
    await deployment.app.change_service.reconcile()
    return (await deployment.record(change)).state in {
        ChangeState.DONE,
        ChangeState.FAILED,
        ChangeState.STALE,
        ChangeState.REVERTED,
    }
