"""Each fault changes a kernel counter or value only while it is active. Some faults are also diagnosed."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeState, Effect
from bot.core.report.report import Status
from netdiag_demo import Fleet
from netdiag_demo.fleet import faults
from netdiag_demo.fleet.faults import FAULTS
from tests.lab.session import LabSession, get_finding, get_proposal, open_session
from tests.lab.tcp_client import tcp_client

pytestmark = [
    pytest.mark.needs("fleet:kernel"),
    pytest.mark.slow,
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.usefixtures("healed"),
]


# Counters that rise while the fault is active: a name as in nstat, or a file with the row and column of a hex number.
# The tests read whole files, because starting a program in a guest is slow.
COUNTER_BY_FAULT = {
    "conntrack-full": ("/proc/net/stat/nf_conntrack", 1, 10),
    "neighbour-overflow": ("/proc/net/stat/arp_cache", 1, 12),
    "time-wait-overflow": "TcpExtTCPTimeWaitOverflow",
    "udp-receive-errors": "UdpRcvbufErrors",
    "syn-flood": "TcpExtSyncookiesSent",
    "syn-queue-drops": "TcpExtListenDrops",
    "retransmits": "TcpRetransSegs",
    "softnet-drops": ("/proc/net/softnet_stat", 0, 1),
    "mtu-black-hole": "TcpExtTCPTimeouts",
    "no-default-route": "IpOutNoRoutes",
}
# Values that change while the fault is active and return afterwards.
INDICATOR_COMMAND_BY_FAULT = {
    "bond-degraded": "grep -c 'MII Status: down' /proc/net/bonding/bond1 || :",
    "dead-resolver": "getent ahostsv4 example.org | wc -l",
    "ephemeral-ports-gone": "sysctl -n net.ipv4.ip_local_port_range | cut -f1",
}
# The kernel logs the first message once per listener, and not at all while other messages fill the log.
LOG_MESSAGE_BY_FAULT = {
    "syn-flood": "Possible SYN flooding on port",
    "conntrack-full": "table full, dropping packet",
    "neighbour-overflow": "neighbor table overflow",
    "orphans": "too many orphaned sockets",
}


async def read_indicator(fleet: Fleet, fault: str) -> int:
    """Return the value that shows a fault of `INDICATOR_COMMAND_BY_FAULT`."""
    words = (await fleet.sh(FAULTS[fault].host, INDICATOR_COMMAND_BY_FAULT[fault], within=60)).split()
    return int(words[0]) if words else 0


async def read_counter(fleet: Fleet, host: str, counter: str | tuple[str, int, int]) -> int:
    """Return a counter of `COUNTER_BY_FAULT`. A file is missing while its module is not loaded."""
    files = ("/proc/net/snmp", "/proc/net/netstat") if isinstance(counter, str) else counter[:1]
    rows = [line.split() for line in (await fleet.exec(host, ["cat", *files], within=60)).stdout.splitlines()]
    if not isinstance(counter, str):
        return int(rows[counter[1]][counter[2]], 16) if rows else 0
    tables = [zip(names, values, strict=True) for names, values in zip(rows[::2], rows[1::2], strict=True)]
    [counter_value] = [
        int(value) for (kind, _), *table in tables for name, value in table if kind[:-1] + name == counter
    ]
    return counter_value


async def counter_rises(fleet: Fleet, fault: str, seconds: float = 20.0) -> bool:
    """Return whether the fault's counter rises in time."""
    host = FAULTS[fault].host
    counter = COUNTER_BY_FAULT[fault]
    value_before = await read_counter(fleet, host, counter)
    for _ in range(int(seconds * 2)):
        if await read_counter(fleet, host, counter) > value_before:
            return True
        await asyncio.sleep(0.5)
    return False


@asynccontextmanager
async def verified_fault(fleet: Fleet, fault: str) -> AsyncIterator[None]:
    """Inject a fault for the `with` block. Check that it is logged, and that its counter rises only meanwhile."""
    if fault in LOG_MESSAGE_BY_FAULT:
        await fleet.sh("lab-1", "dmesg -C")
    async with faults.active_fault(fleet, fault):
        assert await counter_rises(fleet, fault)
        if fault in LOG_MESSAGE_BY_FAULT:
            assert LOG_MESSAGE_BY_FAULT[fault] in await wait_for_kernel_message(fleet, fault)
        yield
    assert await stops_rising(fleet, fault), "the counter still rises"


async def wait_for_kernel_message(fleet: Fleet, fault: str) -> str:
    """Wait for the kernel's message about a fault, and return the log."""
    for _ in range(40):
        log = await fleet.sh("lab-1", "dmesg")
        if LOG_MESSAGE_BY_FAULT[fault] in log:
            break
        await asyncio.sleep(0.5)
    return log


async def stops_rising(fleet: Fleet, fault: str) -> bool:
    """Return whether the counter stops rising for two seconds. Packets in transit may still arrive at first."""
    host = FAULTS[fault].host
    counter = COUNTER_BY_FAULT[fault]
    for _ in range(5):
        value_before = await read_counter(fleet, host, counter)
        await asyncio.sleep(2)
        if await read_counter(fleet, host, counter) <= value_before:
            return True
    return False


@pytest.mark.parametrize("fault", list(INDICATOR_COMMAND_BY_FAULT))
async def test_kernel_value_changes_only_while_the_fault_is_active(kernel_lab: Fleet, fault: str) -> None:
    value_before = await read_indicator(kernel_lab, fault)
    await faults.inject_fault(kernel_lab, fault)
    assert await read_indicator(kernel_lab, fault) != value_before
    await faults.heal_fault(kernel_lab, fault)
    assert await read_indicator(kernel_lab, fault) == value_before


DIAGNOSED_FAULTS = {"neighbour-overflow", "conntrack-full", "softnet-drops"}
"""Faults that have their own diagnosis tests below."""


@pytest.mark.parametrize(
    "fault", [fault for fault in COUNTER_BY_FAULT if fault not in DIAGNOSED_FAULTS | {"syn-queue-drops"}]
)
async def test_a_counter_rises_while_the_fault_lasts_and_not_after(kernel_lab: Fleet, fault: str) -> None:
    async with verified_fault(kernel_lab, fault):
        pass


async def test_syn_queue_drops_do_not_count_as_accept_queue_overflows(kernel_lab: Fleet) -> None:
    value_before = await read_counter(kernel_lab, "lab-1", "TcpExtListenOverflows")
    async with verified_fault(kernel_lab, "syn-queue-drops"):
        assert await read_counter(kernel_lab, "lab-1", "TcpExtListenOverflows") == value_before


async def test_orphan_fault_appears_in_the_kernel_log(kernel_lab: Fleet) -> None:
    await kernel_lab.sh("lab-1", "dmesg -C")
    async with faults.active_fault(kernel_lab, "orphans"):
        assert LOG_MESSAGE_BY_FAULT["orphans"] in await wait_for_kernel_message(kernel_lab, "orphans")


async def test_ephemeral_port_exhaustion_fails_new_connections(kernel_lab: Fleet) -> None:
    connect_code = f"socket.create_connection(({kernel_lab.hosts['lab-1'].address!r}, 80))"
    script = '. /etc/netdiag-demo/env; "$PYTHON" -I -S -c "import socket; $1" 2>&1 || :'
    async with faults.active_fault(kernel_lab, "ephemeral-ports-gone"):
        assert "Cannot assign requested address" in await kernel_lab.sh("client-2", script, connect_code)
    assert await kernel_lab.sh("client-2", script, connect_code) == ""


ARP_PROBE = """
import socket, struct, sys
line = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x0806))
line.bind((sys.argv[1], 0))
line.settimeout(2)
mac, address = line.getsockname()[4], socket.inet_aton(sys.argv[2])
line.send(b"\\xff" * 6 + mac + struct.pack("!HHHBBH", 0x806, 1, 0x800, 6, 4, 1) + mac + bytes(10) + address)
try:
    while line.recv(2048)[20:22] != b"\\0\\2":
        pass
    print("taken")
except TimeoutError:
    print("ours")
"""


async def test_duplicate_address_fault_makes_another_host_claim_the_address(kernel_lab: Fleet) -> None:
    script = '. /etc/netdiag-demo/env; "$PYTHON" -I -S -c "$1" eth1 "$2"'
    script_args = (ARP_PROBE, kernel_lab.fill("@BACK@.237"))
    assert await kernel_lab.sh("lab-1", script, *script_args) == "ours"
    async with faults.active_fault(kernel_lab, "duplicate-address"):
        assert await kernel_lab.sh("lab-1", script, *script_args) == "taken"
    assert await kernel_lab.sh("lab-1", script, *script_args) == "ours"


# --- findings about kernel-wide settings --------------------------------------------------------------------------


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def netdiag(kernel_lab: Fleet, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabSession]:
    async with open_session(kernel_lab, tmp_path_factory.mktemp("state")) as session:
        yield session


async def test_neighbor_table_overflow_is_detected_and_a_higher_limit_proposed(
    kernel_lab: Fleet, netdiag: LabSession
) -> None:
    """The fix is not applied, because the next test covers the same action."""
    async with verified_fault(kernel_lab, "neighbour-overflow"):
        report = await netdiag.diagnose("lab-1", "neighbours")
        finding = get_finding(report, "neighbour-table-overflow")
        assert (finding.scope["family"], finding.evidence["gc_thresh3"]) == ("ipv4", 8)
        offer = get_proposal(report, "neighbour-table-overflow")
        assert (offer.with_["key"], offer.with_["value"]) == ("net.ipv4.neigh.default.gc_thresh3", "1024")
        assert "filling the table" in offer.not_fixed


async def test_full_conntrack_table_is_detected_and_its_limit_raised(kernel_lab: Fleet, netdiag: LabSession) -> None:
    async with verified_fault(kernel_lab, "conntrack-full"):
        async with asyncio.timeout(60):
            reader, writer = await asyncio.open_connection(kernel_lab.hosts["lab-1"].address, 22)
        async with asyncio.timeout(60):
            assert (await reader.readline()).startswith(b"SSH-")
        writer.close()
        report = await netdiag.diagnose("lab-1", "conntrack")
        finding = get_finding(report, "conntrack-full")
        assert finding.evidence["limit"] == 64
        assert finding.evidence["dropped_per_second"] + finding.evidence["early_dropped_per_second"] > 0
        async with tcp_client(kernel_lab, "client-2", "lab-1", 80):  # the fault's datagrams go to a closed port
            record = await netdiag.apply_fix(report, "conntrack-full")
        assert record.state is ChangeState.DONE, record.reason
        assert "a timeout of 30 s" in record.change.say
        assert int(await kernel_lab.sh("lab-1", "sysctl -n net.netfilter.nf_conntrack_max")) > 128
        assert record.effect is Effect.RESOLVED, record.effect_note


async def test_netdev_backlog_of_one_is_reported_as_softnet_drops(kernel_lab: Fleet, netdiag: LabSession) -> None:
    async with verified_fault(kernel_lab, "softnet-drops"):
        finding = get_finding(await netdiag.diagnose("lab-1", "softnet"), "softnet-drops")
        assert finding.evidence["netdev_max_backlog"] == 1


async def test_unsynchronized_clock_is_compared_with_the_bot_clock(kernel_lab: Fleet, netdiag: LabSession) -> None:
    async with faults.active_fault(kernel_lab, "clock-off"):
        finding = get_finding(await netdiag.diagnose("lab-1", "clock"), "clock-differs")
        assert finding.severity == "critical"
        assert finding.evidence["within_seconds"] < 60, "the visit records when the clock was read"
        assert abs(finding.evidence["ahead_seconds"] - 300) <= 10 + finding.evidence["within_seconds"]


FILE_HOLDER = """
import os, resource, signal
resource.setrlimit(resource.RLIMIT_NOFILE, (9000, 9000))
kept = [os.open("/dev/null", os.O_RDONLY) for _ in range(4000)]
open("/run/holder.ready", "w").close()
signal.pause()
"""
HOLD_FILES = """\
. /etc/netdiag-demo/load.sh
setsid "$PYTHON" -I -S -c "$1" </dev/null >/dev/null 2>&1 &
echo $! >/run/holder.pid
becomes '[ -e /run/holder.ready ]'
sysctl -qw fs.file-max=4400
"""


async def test_open_files_near_file_max_are_reported(kernel_lab: Fleet, netdiag: LabSession) -> None:
    original_file_max = await kernel_lab.sh("lab-1", "sysctl -n fs.file-max")
    try:
        await kernel_lab.sh("lab-1", HOLD_FILES, FILE_HOLDER)  # the limit leaves some files for logins
        finding = get_finding(await netdiag.diagnose("lab-1", "files"), "file-table-near-full")
        assert finding.evidence["file_max"] == 4400
        assert finding.evidence["allocated"] > 3900
    finally:
        await kernel_lab.sh("lab-1", f"kill -9 $(cat /run/holder.pid); sysctl -qw fs.file-max={original_file_max}")


async def test_host_is_healthy_after_all_faults_are_healed(kernel_lab: Fleet, netdiag: LabSession) -> None:
    """The last test of this guest."""
    report = await netdiag.diagnose("lab-1", "neighbours", "conntrack", "softnet", "clock", "files")
    assert report.status is Status.OK, (report.findings, report.undecided)
