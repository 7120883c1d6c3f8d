"""A service that has stopped making progress, or leaks descriptors, is restarted, and its clients recover."""

import shlex
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeState, Effect
from netdiag_demo import Fleet
from netdiag_demo.fleet.disk import HERE
from tests.lab import stalling_service
from tests.lab.conftest import PEOPLE
from tests.lab.session import open_session
from tests.lab.shell_helpers import SHELL_HELPERS

pytestmark = [pytest.mark.needs("fleet"), pytest.mark.asyncio(loop_scope="module")]
PLAYBOOKS = ("progress", "acceptors", "listen-queue", "socket-fds", "udp", "unix-queue", "traffic")
CAUSE_BY_FAULT = {
    "udp-reader": "process-stalled",
    "tcp-acceptor": "process-stalled",
    "tcp-reader": "process-stalled",
    "unix-acceptor": "process-stalled",
    "stopped": "acceptor-stopped",
    "eventfd-leak": "descriptor-leak",
}
PROGRAM = Path(stalling_service.__file__).read_text()
INIT_SCRIPT = (HERE / "host/service.sh").read_text()
START = """
printf %s {program} >echo.py
echo "COMMAND='$PYTHON /run/field/echo.py {fault} serve'" >/etc/default/echo
printf %s {init_script} >/etc/init.d/echo
chmod 755 /etc/init.d/echo
service echo start || exit
run clients sh -c "for _ in \\$(seq 600); do $PYTHON -I -S echo.py {fault} request; sleep 0.1; done"
until [ "$(sed -n '/served/,$p' clients.out | grep -c failed)" -ge 10 ]; do sleep 0.5; done
"""


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def fleet(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Fleet]:
    async with Fleet.up(tmp_path_factory.mktemp("stalled"), hosts=1, people=PEOPLE) as running_fleet:
        yield running_fleet


@pytest.mark.parametrize(("fault", "cause"), CAUSE_BY_FAULT.items())
async def test_the_only_cause_is_cured_by_its_restart(fleet: Fleet, tmp_path: Path, fault: str, cause: str) -> None:
    async def run(script: str) -> str:
        return await fleet.sh("node-1", f"{SHELL_HELPERS}\n{script}", within=45)

    try:
        await run(START.format(program=shlex.quote(PROGRAM), init_script=shlex.quote(INIT_SCRIPT), fault=fault))
        async with open_session(fleet, tmp_path) as session:
            report = await session.diagnose("node-1", *PLAYBOOKS, stall="1s")
            assert [finding.id for finding in report.findings if finding.explained_by is None] == [cause]
            assert await run("tail -n 1 clients.out") == "failed"
            record = await session.apply_fix(report, cause)
        assert (record.change.action, record.state) == ("service.restart", ChangeState.DONE), record.reason
        # The kernel does not count Unix connections, and these are usually too short to be sampled.
        is_unconfirmed = fault == "unix-acceptor" and "no client was seen" in record.effect_note
        assert record.effect is (Effect.NOT_MEASURED if is_unconfirmed else Effect.RESOLVED), record.effect_note
        assert await run("tail -n 3 clients.out | sort -u") == "served"
    finally:
        await run("end clients; service echo stop")
