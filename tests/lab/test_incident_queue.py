"""A stuck transmit queue holds sockets without a process: netdiag finds it, resets it, and ignores similar cases."""

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.report.report import Status
from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from tests.lab.app import PEOPLE, LabApp, get_proposal, open_lab_app
from tests.lab.queue_incident import (
    PLAYBOOK,
    check_a_slow_queue_that_moves_is_not_stuck,
    check_stuck_queue_is_detected_reset_and_verified,
    count_sockets,
)

pytestmark = [pytest.mark.needs("fleet:queue"), pytest.mark.asyncio(loop_scope="module")]


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    directory = tmp_path_factory.mktemp("queue")
    fleet_context = Fleet.up(directory / "fleet", hosts=0, parts=["queue"], people=PEOPLE, gate=True)
    async with fleet_context as fleet, open_lab_app(fleet, Path(directory / "state")) as lab_app:
        yield lab_app


async def start_program(fleet: Fleet, text: str) -> None:
    """Start a Python program on the host. Returns once it has printed "ready"."""
    script = f"""\
. /etc/netdiag-demo/env
rm -f /run/alike.out  # what the one before said
setsid "$PYTHON" -I -S -c '{text}' </dev/null >/run/alike.out 2>&1 &
echo $! >/run/alike.pid
for _ in $(seq 100); do grep -q ready /run/alike.out && exit; sleep 0.1; done
cat /run/alike.out >&2; exit 1
"""
    await fleet.sh("queue-1", script)


async def stop_program(fleet: Fleet) -> None:
    await fleet.sh("queue-1", "pid=$(cat /run/alike.pid); kill -9 $pid; while [ -d /proc/$pid ]; do sleep 0.1; done")


@pytest.mark.incident
async def test_stuck_queue_is_detected_reset_and_verified(here: LabApp) -> None:
    await check_stuck_queue_is_detected_reset_and_verified(here)


async def test_rollback_restores_the_removed_qdisc(here: LabApp) -> None:
    async with faults.active_fault(here.fleet, "stuck-queue"):
        qdisc_text = await here.fleet.sh("queue-1", "tc qdisc show dev eth1")
        record = await here.approve_and_apply(
            get_proposal(await here.diagnose("queue-1", PLAYBOOK), "tx-queue-stuck", "qdisc.reset")
        )
        for argv in record.change.plan.inverse:
            result = await here.fleet.exec("queue-1", list(argv))
            assert result.returncode == 0, result.stderr
        assert normalize_qdisc(await here.fleet.sh("queue-1", "tc qdisc show dev eth1")) == normalize_qdisc(qdisc_text)


def normalize_qdisc(qdisc_text: str) -> list[str]:
    return re.sub(r" refcnt \d+", "", qdisc_text).split()


async def test_a_slow_queue_that_moves_is_not_stuck(here: LabApp) -> None:
    await check_a_slow_queue_that_moves_is_not_stuck(here)


BUSY_PROGRAM = """
import resource, socket, signal
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
kept = [socket.socketpair() for n in range(600)]
for n in range(600):
    kept.append(socket.socket(socket.AF_INET, socket.SOCK_DGRAM)); kept[-1].bind(("127.0.0.1", 0))
print("ready", flush=True); signal.pause()
"""

LEAKING_PROGRAM = """
import resource, socket, signal, struct
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
server = socket.create_server(("127.0.0.1", 0), backlog=100)
kept = []
for n in range(600):
    client = socket.create_connection(server.getsockname())
    kept.append(server.accept()[0])
    client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    client.close()
print("ready", flush=True); signal.pause()
"""

UNACCEPTED_CONNECTIONS = """
import resource, socket, signal
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
server = socket.create_server(("127.0.0.1", 0), backlog=600)
kept = [socket.create_connection(server.getsockname()) for n in range(500)]
print("ready", flush=True); signal.pause()
"""


@pytest.mark.parametrize(
    "text",
    [BUSY_PROGRAM, LEAKING_PROGRAM, UNACCEPTED_CONNECTIONS],
    ids=["a busy process with many sockets", "a leak that holds its sockets", "an accept queue of ownerless sockets"],
)
async def test_accounted_sockets_are_not_reported_as_held_by_the_kernel(here: LabApp, text: str) -> None:
    sockets_before = await count_sockets(here.fleet)
    await start_program(here.fleet, text.replace("'", '"'))
    try:
        assert await count_sockets(here.fleet) > sockets_before + 500
        report = await here.diagnose("queue-1", PLAYBOOK)
        assert report.status is Status.OK, report.findings
    finally:
        await stop_program(here.fleet)
