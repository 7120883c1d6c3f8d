"""TCP is out of memory in a guest: netdiag identifies the process and frees the memory with an approved restart."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from netdiag_demo import Fleet
from tests.lab.app import PEOPLE, LabApp, open_lab_app
from tests.lab.memory_incident import (
    check_exhausted_memory_is_traced_to_its_process_and_freed,
    check_memory_pressure_is_reported_without_a_higher_limit,
    diagnose,
)

pytestmark = [pytest.mark.needs("fleet:memory"), pytest.mark.slow, pytest.mark.asyncio(loop_scope="module")]


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    directory = tmp_path_factory.mktemp("memory")
    fleet_context = Fleet.up(directory / "fleet", hosts=0, parts=["memory"], people=PEOPLE)
    async with fleet_context as fleet, open_lab_app(fleet, Path(directory / "state"), window=4.0) as lab_app:
        yield lab_app


DUAL_STACK_SOCKETS = """
import resource, signal, socket
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
kept = []
for family, address in ((socket.AF_INET, "127.0.0.1"), (socket.AF_INET6, "::1")):
    server = socket.socket(family)
    server.bind((address, 0)); server.listen(64)
    for n in range(200):
        caller = socket.socket(family); caller.connect(server.getsockname())
        kept.append((caller, server.accept()[0], server))
print("ready", flush=True); signal.pause()
"""


async def test_idle_guest_with_ipv4_and_ipv6_sockets_is_healthy(here: LabApp) -> None:
    """`alloc` counts sockets of IPv4 and IPv6, `inuse` of one family. So `alloc` must be compared with their sum."""
    start_script = f"""\
. /etc/netdiag-demo/env
rm -f /run/both.out
setsid "$PYTHON" -I -S -c '{DUAL_STACK_SOCKETS.replace("'", '"')}' </dev/null >/run/both.out 2>&1 &
echo $! >/run/both.pid
for _ in $(seq 300); do grep -q ready /run/both.out && exit; sleep 0.1; done
cat /run/both.out >&2; exit 1
"""
    await here.fleet.sh("mem-1", start_script, within=60)
    try:
        count_command = "awk '/^TCP6?:/ { print $3 }' /proc/net/sockstat /proc/net/sockstat6"
        ipv4_sockets, ipv6_sockets = map(int, (await here.fleet.sh("mem-1", count_command)).split())
        allocated_sockets = int(await here.fleet.sh("mem-1", "awk '/^TCP:/ { print $9 }' /proc/net/sockstat"))
        assert min(ipv4_sockets, ipv6_sockets) >= 400
        assert allocated_sockets >= 2 * 400
        report = await diagnose(here, "socket-fds")
        assert not report.findings, report.findings
        reason_by_failed_probe = {item.probe: item.reason for item in report.coverage if item.state != "ok"}
        assert not reason_by_failed_probe
    finally:
        await here.fleet.sh("mem-1", "kill -9 $(cat /run/both.pid)")


async def test_memory_pressure_is_reported_without_a_higher_limit(here: LabApp) -> None:
    await check_memory_pressure_is_reported_without_a_higher_limit(here)


@pytest.mark.incident
async def test_exhausted_memory_is_traced_to_its_process_and_freed(here: LabApp) -> None:
    await check_exhausted_memory_is_traced_to_its_process_and_freed(here)
