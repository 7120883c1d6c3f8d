"""Captures one connection's packet headers in several network namespaces while the connection is being tested.

The host builds the filter, and the kernel truncates each packet after its headers, so no payload is ever read.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import chain
from typing import Annotated, Any

from bot.core.flow import packet_filter
from bot.core.text import sanitize_text
from bot.core.visit.probe import (
    NULL_MEANS_ABSENT,
    Facts,
    JoinedFacts,
    NoEvidence,
    NotApplicable,
    ParseError,
    Probe,
    Reading,
)
from bot.core.visit.program import with_parameters
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Nanoseconds, Seconds
from bot.probes import flow_attempts
from bot.probes._shared.text import parse_number

MAX_CAPTURE_SECONDS = 9
"""Maximum duration of a capture."""
IDLE_SECONDS = 3
"""Idle seconds after which a capture ends. This covers the first two SYN retransmissions."""
LEAD_SECONDS = 2
"""Seconds until the connection is tested, so that the other hosts are capturing by then."""
MAX_PACKETS = 1_000
"""Maximum packets per namespace. The second half is reserved for those that open, close or reject a connection."""


class CapturedHeaders(Facts):
    """The headers of one packet."""

    pid: int
    """Pid of a process in the network namespace where the packet was captured; 0 for the host's own."""
    at: Nanoseconds[int]
    """Capture time, in nanoseconds since 1970 by the host's clock."""
    kind: int
    """The kernel's packet type: 0 for this host, 1 broadcast, 2 multicast, 3 for another host, 4 outgoing."""
    ethertype: int
    """EtherType: 0x0800 for IPv4, 0x86dd for IPv6, 0x0806 for ARP."""
    hardware: int
    """Type of the interface's hardware address (ARPHRD)."""
    mac: str
    """Source MAC address, in hex."""
    headers: str
    """The IP and transport headers, in hex."""
    card: str
    """Interface on which the packet was captured."""


class CaptureSpan(Facts):
    """The capture period of one network namespace, in nanoseconds since 1970 by the host's clock."""

    pid: int
    """Pid of a process in the namespace; 0 for the host's own."""
    begun: Nanoseconds[int]
    """Start of the capture, in nanoseconds since 1970."""
    busy: Nanoseconds[int]
    """When the capture was narrowed to connection setup and teardown, in nanoseconds since 1970."""
    ended: Nanoseconds[int]
    """End of the capture, in nanoseconds since 1970."""
    missed: int
    """Packets that were dropped because they arrived faster than they were read."""


class FlowCaptureFacts(Facts):
    """The headers that were captured."""

    packets: list[CapturedHeaders]
    """The packets, in the order in which the kernel saw them."""
    spans: list[CaptureSpan]
    """The capture period of each network namespace."""
    clock: Seconds[int]
    """The host's clock at the end, in Unix seconds."""
    heard: Seconds[Annotated[float | None, NULL_MEANS_ABSENT]]
    """The bot's clock when the output arrived, in Unix seconds; null for a recording."""


CAPTURE = read_script(__name__, "host/capture.py")
BUILD_FILTERS = read_script(packet_filter.__name__, "packet_filter.py") + read_script(__name__, "host/print_filters.py")

SCRIPT = flow_attempts.DEFINE_ATTEMPT + read_script(
    __name__,
    "capture.sh",
    CAPTURE=CAPTURE,
    BUILD_FILTERS=BUILD_FILTERS,
    MAX_SECONDS=MAX_CAPTURE_SECONDS,
    QUIET_SECONDS=IDLE_SECONDS,
    MAX_PACKETS=MAX_PACKETS,
    LEAD_SECONDS=LEAD_SECONDS,
)
_FAILURE_REASONS = {
    "no tool": "packet capture needs python3 on the host; install it",
    "no sockets": "the af_packet kernel module is not loaded, and a capture would load it",
}
_PACKET = re.compile(
    r"packet (\d{1,10}) (\d{1,20}) (\d) (\d{1,5}) (\d{1,5}) ([0-9a-f]{2,64}|-) ((?:[0-9a-f]{2}){1,256}) (\S{1,60})"
)
_CAPTURE_END_LINE = re.compile(r"end (\d{1,10}) (\d{1,20}) (\d{1,20}) (\d{1,20}) (\d{1,10})")


def build_capture_probe(
    pids: Iterable[int], protocol: str, legs: Iterable[packet_filter.Leg], hops: Iterable[str]
) -> Probe[Any]:
    """The probe that captures these connections and next hops, in the network namespaces of `pids`."""
    words_by_parameter = {"pids": pids, "protocol": [protocol], "legs": chain(*legs), "hops": hops}
    return with_parameters(
        PROBE, **{f"capture_{name}": " ".join(map(str, words)) for name, words in words_by_parameter.items()}
    )


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> FlowCaptureFacts:
    """Parse the packets. Raises ParseError, NoEvidence if capturing failed, or NotApplicable if not requested."""
    reading = readings[-1]
    if reading.text.strip() == "unasked":
        raise NotApplicable("no capture was requested")
    if reason := _FAILURE_REASONS.get(reading.text.strip()):
        raise NoEvidence(reason)
    packets: list[CapturedHeaders] = []
    spans: list[CaptureSpan] = []
    clock = ""
    for line in reading.text.splitlines():
        if line.startswith("refused "):
            raise NoEvidence(f"cannot open a packet socket: {sanitize_text(line.split(maxsplit=2)[-1], 80)}")
        if packet := _PACKET.fullmatch(line):
            packets.append(_parse_packet(packet))
        elif end_match := _CAPTURE_END_LINE.fullmatch(line):
            pid, start_ns, narrowed_ns, end_ns, missed_packets = map(int, end_match.groups())
            spans.append(CaptureSpan(pid=pid, begun=start_ns, busy=narrowed_ns, ended=end_ns, missed=missed_packets))
        elif line.startswith("clock "):
            clock = line.removeprefix("clock ")
        else:
            raise ParseError(f"expected the headers of a packet, got {line[:60]!r}")
    received_at = reading.asked[1] if reading.asked else None
    return FlowCaptureFacts(packets=packets, spans=spans, clock=parse_number(clock), heard=received_at)


def _parse_packet(row: re.Match[str]) -> CapturedHeaders:
    pid, timestamp, packet_type, ethertype, hardware_type, mac, headers, interface = row.groups()
    return CapturedHeaders(
        pid=int(pid),
        at=int(timestamp),
        kind=int(packet_type),
        ethertype=int(ethertype),
        hardware=int(hardware_type),
        mac=mac.strip("-"),
        headers=headers,
        card=sanitize_text(interface, 60),
    )


PROBE = Probe(
    name="flow_capture",
    question="Which packets of the connection pass this host?",
    script=SCRIPT,
    parse=parse,
    facts=FlowCaptureFacts,
    root=True,
    timeout=16.0,
    max_bytes=1_048_576,
)
