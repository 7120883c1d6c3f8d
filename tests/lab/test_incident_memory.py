"""TCP is out of memory in a guest: netdiag identifies the process and frees the memory with an approved restart."""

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
from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from tests.lab.app import PEOPLE, LabApp, get_proposal, open_lab_app

pytestmark = [pytest.mark.needs("fleet:memory"), pytest.mark.slow, pytest.mark.asyncio(loop_scope="module")]
PLAYBOOK = "tcp-memory"


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    directory = tmp_path_factory.mktemp("memory")
    fleet_context = Fleet.up(directory / "fleet", hosts=0, parts=["memory"], people=PEOPLE)
    async with fleet_context as fleet, open_lab_app(fleet, Path(directory / "state"), window=4.0) as lab_app:
        yield lab_app


async def read_tcp_pages(fleet: Fleet) -> int:
    return int(re.search(r"TCP: .* mem (\d+)", await fleet.sh("mem-1", "cat /proc/net/sockstat"))[1])


async def read_tcp_mem(fleet: Fleet) -> list[int]:
    return [int(word) for word in (await fleet.sh("mem-1", "cat /proc/sys/net/ipv4/tcp_mem")).split()]


async def count_oom_messages(fleet: Fleet) -> int:
    """Return how often the kernel logged that TCP has no memory left."""
    return int(await fleet.sh("mem-1", "dmesg | grep -c 'TCP: out of memory' || :"))


async def diagnose(lab: LabApp, *extra_playbooks: str) -> HostReport:
    """Diagnose the guest. Repeats the run if a visit was interrupted, because SSH needs the exhausted memory too."""
    for _ in range(4):
        report = await lab.diagnose("mem-1", PLAYBOOK, *extra_playbooks)
        if report.status is not Status.UNKNOWN:
            break
    return report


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


async def test_memory_pressure_is_reported_and_tcp_mem_is_raised(here: LabApp) -> None:
    min_pages, pressure_pages, max_pages = await read_tcp_mem(here.fleet)
    assert await read_tcp_pages(here.fleet) < pressure_pages
    async with faults.active_fault(here.fleet, "tcp-memory-pressure"):
        assert pressure_pages < await read_tcp_pages(here.fleet) < max_pages
        assert await count_oom_messages(here.fleet) == 0
        report = await diagnose(here)
        (finding,) = report.findings
        assert finding.id == "tcp-memory-pressure"
        assert finding.evidence["holders"].startswith("hoard[")
        record = await here.approve_and_apply(get_proposal(report, "tcp-memory-pressure", "sysctl.set"))
        # the clients keep sending, so the pressure may return at once; the change says that it is a temporary fix
        assert record.state is ChangeState.DONE, record
        # SSH needs that memory too: an interrupted visit reports "unknown" with the reason
        was_verified = record.effect in (Effect.RESOLVED, Effect.PERSISTS)
        assert was_verified or (record.effect is Effect.UNKNOWN and "ended early" in record.effect_note), record
        assert (await read_tcp_mem(here.fleet))[2] > max_pages
    assert await read_tcp_pages(here.fleet) < pressure_pages
    await here.fleet.sh("mem-1", f'sysctl -w net.ipv4.tcp_mem="{min_pages} {pressure_pages} {max_pages}"')


async def assert_login_works(fleet: Fleet) -> None:
    """The bot can open a new SSH connection to a host that is out of TCP memory."""
    inventory = load_inventory(fleet.inventory_dir)
    shell = HostShell(inventory)
    try:
        result = await shell.run(
            inventory.hosts["mem-1"], "cat /proc/net/sockstat\n", deadline=30, max_bytes=1 << 16, fresh=True
        )
    finally:
        await shell.close()
    assert not isinstance(result, HostFailure), result
    assert b"TCP: inuse" in result.stdout


@pytest.mark.incident
async def test_exhausted_memory_is_traced_to_its_process_and_freed(here: LabApp) -> None:
    *_, max_pages = await read_tcp_mem(here.fleet)
    async with faults.active_fault(here.fleet, "tcp-memory-exhausted"):
        assert await read_tcp_pages(here.fleet) > max_pages
        assert await count_oom_messages(here.fleet)
        await assert_login_works(here.fleet)
        report = await diagnose(here)
        findings_by_id = {finding.id: finding for finding in report.findings}
        assert "tcp-memory-exhausted" in findings_by_id, (report.findings, report.undecided)
        exhaustion_finding = findings_by_id["tcp-memory-exhausted"]
        assert exhaustion_finding.explained_by is None
        assert exhaustion_finding.evidence["pages_allowed"] == max_pages
        assert exhaustion_finding.evidence["holders"].startswith("hoard[")
        assert "hoard[" in exhaustion_finding.summary

        sysctl_proposal = get_proposal(report, "tcp-memory-exhausted", "sysctl.set")
        assert "may reach the new limit too" in sysctl_proposal.not_fixed
        assert int(sysctl_proposal.with_["value"].split()[2]) <= 2 * max_pages

        # the load that causes the kernel message keeps connecting to the server and would fill the memory again
        await here.fleet.sh("mem-1", ". /etc/netdiag-demo/load.sh; unload tcp-memory")
        record = await here.approve_and_apply(get_proposal(report, "tcp-memory-exhausted", "service.restart"))
        assert (record.state, record.effect) == (ChangeState.DONE, Effect.RESOLVED), record.reason or record.effect_note
        assert await read_tcp_pages(here.fleet) < max_pages / 2
