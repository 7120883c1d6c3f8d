"""A process leaks sockets.

netdiag names the process, its unit and the kind of leak, and restarts it after approval, which frees the sockets. A
busy server with more sockets is not reported.
"""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeState, Effect
from bot.core.report.report import Status
from netdiag_demo import Fleet
from tests.lab.app import PEOPLE, LabApp, get_proposal, open_lab_app

pytestmark = [pytest.mark.needs("fleet"), pytest.mark.asyncio(loop_scope="module")]
PLAYBOOK = "socket-fds"


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    directory = tmp_path_factory.mktemp("leak")
    async with (
        Fleet.up(directory / "fleet", people=PEOPLE) as fleet,
        open_lab_app(fleet, Path(directory / "state")) as lab_app,
    ):
        yield lab_app


async def count_close_wait(fleet: Fleet) -> int:
    return int(await fleet.sh("node-4", "ss -Htan state close-wait | wc -l"))


DISCONNECTING_CLIENTS = """
import socket, struct, sys
for n in range(300):
    for linger in (None, struct.pack("ii", 1, 0)):
        peer = socket.create_connection((sys.argv[1], 9000), timeout=10)
        if linger:
            peer.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, linger)
        peer.close()
"""
PERSISTENT_CLIENT = """
import contextlib, socket, sys, time
for _ in range(1000):
    with contextlib.suppress(OSError), socket.create_connection((sys.argv[1], 9000)) as connection:
        connection.recv(1)
    time.sleep(0.2)
"""
"""Keeps one connection open, and reconnects after a restart."""
START_CLIENT = '. /etc/netdiag-demo/env; setsid "$PYTHON" -I -S -c "$1" "$2" </dev/null >/dev/null 2>&1 &'


async def restart_and_leak(fleet: Fleet) -> None:
    """Restart a service that leaks sockets, then let 300 clients close and 300 reset their connections."""
    await fleet.sh("node-4", "service legacy-api restart; until ss -Hltn sport = :9000 | grep -q .; do sleep 0.1; done")
    address = fleet.hosts["node-4"].address
    await fleet.sh(
        "node-1", '. /etc/netdiag-demo/env; "$PYTHON" -I -S -c "$1" "$2"', DISCONNECTING_CLIENTS, address, within=60
    )
    await fleet.sh("node-4", "until [ $(ss -Htan state close-wait | wc -l) -ge 300 ]; do sleep 0.1; done")


async def test_busy_server_with_many_sockets_is_not_reported_as_a_leak(here: LabApp) -> None:
    assert int(await here.fleet.sh("node-2", "ss -Htan state established | wc -l")) > 700
    report = await here.diagnose("node-2", PLAYBOOK)
    assert report.status is Status.OK, report.findings


@pytest.mark.incident
async def test_leak_is_detected_fixed_by_a_restart_and_verified(here: LabApp) -> None:
    await restart_and_leak(here.fleet)
    assert await count_close_wait(here.fleet) > 200

    report = await here.diagnose("node-4", PLAYBOOK)
    findings_by_id = {finding.id: finding for finding in report.findings}
    assert set(findings_by_id) == {"close-wait-leak", "tcp-socket-leak"}
    for finding in findings_by_id.values():
        assert finding.scope["process"] == "legacy-api"
        assert finding.evidence["unit"] == "legacy-api"
        assert finding.evidence["gathered_per_hour"] > 0
    assert findings_by_id["close-wait-leak"].evidence["close_wait"] > 200
    assert findings_by_id["tcp-socket-leak"].evidence["detached"] > 200

    await here.fleet.sh("node-1", START_CLIENT, PERSISTENT_CLIENT, here.fleet.hosts["node-4"].address)
    record = await here.approve_and_apply(get_proposal(report, "close-wait-leak", "service.restart"))
    assert (record.state, record.effect) == (ChangeState.DONE, Effect.RESOLVED), record
    assert await count_close_wait(here.fleet) < 100, "the demo's own clients add at most 60"
    report_after = await here.diagnose("node-4", PLAYBOOK)
    assert report_after.status is Status.OK, report_after.findings


UNMANAGED_LEAKER = """
import os, socket, signal, struct
server = socket.create_server(("127.0.0.1", 0), backlog=100)
kept = []
for n in range(300):
    client = socket.create_connection(server.getsockname())
    kept.append(server.accept()[0]); client.close()
open("/proc/self/comm", "w").write("stray")
print("ready", flush=True); signal.pause()
"""


async def test_leaking_process_without_a_service_is_terminated_alone(here: LabApp) -> None:
    script = f"""\
. /etc/netdiag-demo/env
setsid "$PYTHON" -I -S -c '{UNMANAGED_LEAKER}' </dev/null >/run/stray.out 2>&1 &
echo $! >/run/stray.pid
for _ in $(seq 100); do grep -q ready /run/stray.out && exit; sleep 0.1; done
exit 1
"""
    await here.fleet.sh("node-1", script)
    pid = int(await here.fleet.sh("node-1", "cat /run/stray.pid"))
    sshd_pid = await here.fleet.sh("node-1", "pgrep -x sshd | head -n 1")
    report = await here.diagnose("node-1", PLAYBOOK)
    (leak,) = report.findings
    assert (leak.id, leak.scope["process"], leak.scope["pid"]) == ("close-wait-leak", "stray", pid)
    record = await here.approve_and_apply(get_proposal(report, "close-wait-leak", "process.terminate"))
    assert (record.state, record.effect) == (ChangeState.DONE, Effect.NOT_MEASURED), record
    assert "stray is not listening" in record.effect_note
    assert (await here.fleet.exec("node-1", ["test", "-e", f"/proc/{pid}/stat"])).returncode == 1
    assert await here.fleet.sh("node-1", "pgrep -x sshd | head -n 1") == sshd_pid
