"""TCP is out of memory in a guest: netdiag names the process, ends it after approval, and the memory is free again."""

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from bot.adapters.files.inventory import load_inventory
from bot.adapters.ssh import HostShell
from bot.core.change.approval import ChangeState, Effect
from bot.core.hosts.host import HostFailure
from bot.core.report.report import HostReport, Status
from netdiag_demo import Fleet, fleet_unavailable_reason
from netdiag_demo.fleet import faults
from tests.lab.app import PEOPLE, LabApp, get_proposal, open_lab_app

pytestmark = [pytest.mark.slow, pytest.mark.asyncio(loop_scope="module")]
BOOK = "tcp-memory"


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    reason = fleet_unavailable_reason(["memory"])
    if reason is not None:
        pytest.skip(f"no guest with a small memory on this machine: {reason}")
    place = tmp_path_factory.mktemp("memory")
    up = Fleet.up(place / "fleet", hosts=0, parts=["memory"], people=PEOPLE)
    async with up as fleet, open_lab_app(fleet, Path(place / "state"), window=4.0) as opened:
        yield opened


async def pages(fleet: Fleet) -> int:
    return int(re.search(r"TCP: .* mem (\d+)", await fleet.sh("mem-1", "cat /proc/net/sockstat"))[1])


async def limits(fleet: Fleet) -> list[int]:
    return [int(word) for word in (await fleet.sh("mem-1", "cat /proc/sys/net/ipv4/tcp_mem")).split()]


async def count_oom_messages(fleet: Fleet) -> int:
    """Return how often the kernel logged that TCP has no memory left."""
    return int(await fleet.sh("mem-1", "dmesg | grep -c 'TCP: out of memory' || :"))


async def diagnose(lab: LabApp, *more: str) -> HostReport:
    """Diagnose the guest. Repeats the run if a visit was interrupted, because SSH needs the exhausted memory too."""
    for _ in range(4):
        report = await lab.diagnose("mem-1", BOOK, *more)
        if report.status is not Status.UNKNOWN:
            break
    return report


BOTH = """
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
    start = f"""\
. /etc/netdiag-demo/env
rm -f /run/both.out
setsid "$PYTHON" -I -S -c '{BOTH.replace("'", '"')}' </dev/null >/run/both.out 2>&1 &
echo $! >/run/both.pid
for _ in $(seq 300); do grep -q ready /run/both.out && exit; sleep 0.1; done
cat /run/both.out >&2; exit 1
"""
    await here.fleet.sh("mem-1", start, within=60)
    try:
        count = "awk '/^TCP6?:/ { print $3 }' /proc/net/sockstat /proc/net/sockstat6"
        four, six = map(int, (await here.fleet.sh("mem-1", count)).split())
        allocated = int(await here.fleet.sh("mem-1", "awk '/^TCP:/ { print $9 }' /proc/net/sockstat"))
        assert min(four, six) >= 400
        assert allocated >= 2 * 400
        report = await diagnose(here, "socket-fds")
        assert not report.findings, report.findings
        unknown = {item.probe: item.reason for item in report.coverage if item.state != "ok"}
        assert not unknown
    finally:
        await here.fleet.sh("mem-1", "kill -9 $(cat /run/both.pid)")


async def test_memory_pressure_is_reported_and_tcp_mem_is_raised(here: LabApp) -> None:
    low, pressure, most = await limits(here.fleet)
    assert await pages(here.fleet) < pressure
    async with faults.active_fault(here.fleet, "tcp-memory-pressure"):
        assert pressure < await pages(here.fleet) < most
        assert await count_oom_messages(here.fleet) == 0
        report = await diagnose(here)
        (finding,) = report.findings
        assert finding.id == "tcp-memory-pressure"
        assert finding.evidence["holders"].startswith("hoard[")
        record = await here.approve_and_apply(get_proposal(report, "tcp-memory-pressure", "sysctl.set"))
        # the clients keep sending, so the pressure may return at once; the change says that it is a temporary fix
        assert record.state is ChangeState.DONE, record
        # SSH needs that memory too: an interrupted visit reports "unknown" with the reason
        looked = record.effect in (Effect.RESOLVED, Effect.PERSISTS)
        assert looked or (record.effect is Effect.UNKNOWN and "ended early" in record.effect_note), record
        assert (await limits(here.fleet))[2] > most
    assert await pages(here.fleet) < pressure
    await here.fleet.sh("mem-1", f'sysctl -w net.ipv4.tcp_mem="{low} {pressure} {most}"')


async def log_in(fleet: Fleet) -> None:
    """A host whose TCP memory is gone lets the bot in, over a new connection."""
    inventory = load_inventory(fleet.inventory_dir)
    shell = HostShell(inventory)
    try:
        seen = await shell.run(
            inventory.hosts["mem-1"], "cat /proc/net/sockstat\n", deadline=30, max_bytes=1 << 16, fresh=True
        )
    finally:
        await shell.close()
    assert not isinstance(seen, HostFailure), seen
    assert b"TCP: inuse" in seen.stdout


@pytest.mark.incident
async def test_exhausted_memory_is_traced_to_its_process_and_freed(here: LabApp) -> None:
    *_, most = await limits(here.fleet)
    async with faults.active_fault(here.fleet, "tcp-memory-exhausted"):
        assert await pages(here.fleet) > most
        assert await count_oom_messages(here.fleet)
        await log_in(here.fleet)
        report = await diagnose(here)
        found = {finding.id: finding for finding in report.findings}
        assert "tcp-memory-exhausted" in found, (report.findings, report.undecided)
        exhausted = found["tcp-memory-exhausted"]
        assert exhausted.explained_by is None
        assert exhausted.evidence["pages_allowed"] == most
        assert exhausted.evidence["holders"].startswith("hoard[")
        assert "hoard[" in exhausted.summary

        stopgap = get_proposal(report, "tcp-memory-exhausted", "sysctl.set")
        assert "may reach the new limit too" in stopgap.not_fixed
        assert int(stopgap.with_["value"].split()[2]) <= 2 * most

        # the load that causes the kernel message keeps connecting to the server and would fill the memory again
        await here.fleet.sh("mem-1", ". /etc/netdiag-demo/load.sh; unload tcp-memory")
        record = await here.approve_and_apply(get_proposal(report, "tcp-memory-exhausted", "service.restart"))
        assert (record.state, record.effect) == (ChangeState.DONE, Effect.RESOLVED), record
        assert await pages(here.fleet) < most / 2
