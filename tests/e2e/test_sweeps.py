"""`netdiag serve` runs sweeps in a channel, on schedule or on request, and a run outlives its process.

The bot runs in a separate process, and every host is this machine.
"""

import asyncio
import shutil
import signal
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bot.adapters.slack.inbound.inbox import OPEN_JOBS, OpenJobs
from bot.adapters.store import Store
from bot.app import SystemClock
from bot.core.sweep.run import RunPhase, SweepRun
from netdiag_demo.slack import LocalSlack
from netdiag_demo.slack.model import StoredMessage
from tests.support.sweep_server import ROOT, run_server

pytestmark = pytest.mark.integration

HOSTS_YAML = "hosts: {here: {address: localhost, transport: local, sudo: false}}\n"
SWEEPS_YAML = """\
defaults: {{owner: alice, channel: {channel}, quiet: digest}}
sweeps:
  fleet: {{title: The whole fleet, {when}, target: all, playbooks: [clock]}}
"""


@pytest.fixture
async def slack() -> AsyncIterator[LocalSlack]:
    async with await LocalSlack.start(rates=False) as local_slack:
        yield local_slack
        assert local_slack.failures == ()


def write_inventory(directory: Path, slack: LocalSlack, when: str) -> Path:
    directory.mkdir(exist_ok=True)
    (directory / "hosts.yaml").write_text(HOSTS_YAML)
    (directory / "policy.yaml").write_text(f"people: {{alice: {{slack: {slack.people['alice']}}}}}\n")
    (directory / "sweeps.yaml").write_text(SWEEPS_YAML.format(channel=slack.channels["netops"], when=when))
    (directory / "playbooks").mkdir(exist_ok=True)
    shutil.copy(ROOT / "playbooks/clock.yaml", directory / "playbooks")
    return directory


def channel_messages(slack: LocalSlack) -> list[StoredMessage]:
    """The messages in the channel, without thread replies."""
    return [message for message in slack.messages("netops") if message.thread_ts in (None, message.ts)]


async def read_sweep_run(directory: Path) -> SweepRun:
    store = await Store.open(directory / "state", SystemClock())
    try:
        (sweep_run,) = await store.history.list_runs("fleet")
        return sweep_run
    finally:
        await store.close()


async def wait_for_command(directory: Path) -> None:
    """Wait until the bot has recorded the command as done. Otherwise, the next process would run it again."""
    store = await Store.open(directory / "state", SystemClock())
    try:
        async with asyncio.timeout(30):
            while any(jobs.keys for jobs in OpenJobs.model_validate(await store.get_value(*OPEN_JOBS)).bots.values()):
                await asyncio.sleep(0.1)
    finally:
        await store.close()


async def expire_lease(directory: Path) -> None:
    """Expire the lease of the run in progress."""
    store = await Store.open(directory / "state", SystemClock())
    try:
        (sweep_run,) = await store.history.list_runs("fleet", phases=(RunPhase.RUNNING,))
        assert await store.history.heartbeat("fleet", sweep_run.due, sweep_run.owner, datetime(2020, 1, 1, tzinfo=UTC))
    finally:
        await store.close()


@pytest.mark.parametrize("end", [signal.SIGTERM, signal.SIGKILL])
async def test_interrupted_sweep_resumes_in_the_same_message_after_a_restart(
    slack: LocalSlack, tmp_path: Path, end: signal.Signals
) -> None:
    write_inventory(tmp_path / "inventory", slack, "cron: '0 0 1 jan *'")
    async with run_server(slack, tmp_path, window=20) as process:
        await slack.command("alice", "netops", "/netdiag sweep fleet now")
        await slack.wait_until(lambda: channel_messages(slack), 30)
        (progress_message,) = channel_messages(slack)
        assert "checked so far" in progress_message.text
        await wait_for_command(tmp_path)
        process.send_signal(end)
        await process.wait()
    if end is signal.SIGKILL:
        await expire_lease(tmp_path)
    async with run_server(slack, tmp_path, window=0.2):
        async with asyncio.timeout(60):
            while (sweep_run := await read_sweep_run(tmp_path)).phase is not RunPhase.POSTED:
                await asyncio.sleep(0.5)
    (message,) = channel_messages(slack)
    assert message.ts == progress_message.ts
    assert "The whole fleet" in str(message.blocks)
    assert "checked so far" not in message.text
    assert sweep_run.attempt == 2


async def test_sweep_runs_on_schedule_and_can_be_paused_by_command(slack: LocalSlack, tmp_path: Path) -> None:
    write_inventory(tmp_path / "inventory", slack, "every: 10s")
    async with run_server(slack, tmp_path, window=0.2):
        await slack.wait_until(
            lambda: len([message for message in channel_messages(slack) if "checked so far" not in message.text]) > 1,
            90,
        )
        await slack.command("alice", "netops", '/netdiag sweep fleet pause 2h "the switches are exchanged"')
        await slack.wait_until(
            lambda: any("paused" in message.text.lower() for message in slack.ephemerals("alice")), 30
        )
        await slack.command("alice", "netops", "/netdiag sweeps")
        await slack.wait_until(
            lambda: any("every 10 s" in str(message.blocks) for message in slack.ephemerals("alice")), 30
        )
