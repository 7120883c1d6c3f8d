"""Headers from several hosts are merged into one account of who sent what, and where it was last seen."""

import ipaddress
import struct
from collections.abc import Sequence
from dataclasses import replace

import pytest

from bot.core.flow.packet_filter import Leg
from bot.core.path.capture import HostCapture, align_clocks, describe_packets
from bot.core.path.packet import ARP, IPV4, CapturedPacket
from bot.core.path.pcapng import write_pcapng
from bot.core.report.report import Role

WEB = "10.0.1.2"
GATEWAY = "10.0.1.1"
DB = "10.0.2.2"
LEGS = [Leg(WEB, DB, 5432)]
SYN = 2
SYN_ACK = 18
RST = 4
ACK = 16
IN = 0
OUT = 4
MS = 1_000_000
END = 9_000 * MS


def make_segment(
    at: float, direction: int, interface: str, flags: int, *, number: int = 1, size: int = 0, is_reply: bool = False
) -> CapturedPacket:
    """A TCP segment. `number` tells connections and their segments apart, `size` is its payload."""
    source, to, ports = (DB, WEB, (5432, 40000)) if is_reply else (WEB, DB, (40000, 5432))
    addresses = ipaddress.ip_address(source).packed + ipaddress.ip_address(to).packed
    ip = struct.pack(">BBHHHBBH", 0x45, 0, 40 + size, number, 0x4000, 64, 6, 0) + addresses
    tcp = struct.pack(">HHIIBBHHH", *ports, 1_000 + number, 1_001 + number, 0x50, flags, 0, 0, 0)
    return CapturedPacket(int(at * MS), interface, direction, IPV4, 1, b"\2\0\0\0\0\1", ip + tcp)


def make_datagram(number: int, direction: int) -> CapturedPacket:
    addresses = ipaddress.ip_address(WEB).packed + ipaddress.ip_address(DB).packed
    ip = struct.pack(">BBHHHBBH", 0x45, 0, 28, number, 0x4000, 64, 17, 0) + addresses
    udp = struct.pack(">HHHH", 40000, 5432, 8, 0)
    return CapturedPacket(number * MS, "eth0", direction, IPV4, 1, bytes(6), ip + udp)


def make_arp_packet(at: float, direction: int, interface: str, address: str, *, answer: bool = False) -> CapturedPacket:
    """An ARP request for an address, or the answer of its owner."""
    sender, other = (address, WEB) if answer else (WEB, address)
    header = struct.pack(">HHBBH", 1, 0x0800, 6, 4, 2 if answer else 1)
    address_fields = b"".join(bytes(6) + ipaddress.ip_address(item).packed for item in (sender, other))
    return CapturedPacket(int(at * MS), interface, direction, ARP, 1, bytes(6), header + address_fields)


def make_captures(*packets: Sequence[CapturedPacket]) -> Sequence[HostCapture]:
    """A client, a router and a server that captured at the same time."""
    rows = zip(("web-1", "gw-1", "db-1"), (Role.CLIENT, Role.ROUTER, Role.SERVER), packets, strict=True)
    return [
        HostCapture(name, role, host_packets, started=-1, filtered_since=END, ended=END)
        for name, role, host_packets in rows
    ]


SYN_PACKETS = (
    [make_segment(0, OUT, "eth0", SYN)],
    [make_segment(0.1, IN, "lan", SYN), make_segment(0.2, OUT, "wan", SYN)],
)
CAPTURE_CASES = {
    "different datagrams": (
        make_captures([make_datagram(number, OUT) for number in range(3)], [], []),
        ["0.0 s: web-1 sends 3 datagrams. Each leaves web-1 on eth0, and is not seen on gw-1."],
    ),
    "a link eats it": (
        make_captures(*SYN_PACKETS, []), ["0.0 s: web-1 sends SYN. It leaves gw-1 on wan, and is not seen on db-1."],
    ),
    "a router eats it, several times": (
        make_captures(
            [make_segment(n * 1000, OUT, "eth0", SYN, number=n) for n in range(4)],
            [make_segment(n * 1000 + 0.1, IN, "lan", SYN, number=n) for n in range(4)], [],
        ),
        ["0.0 s: web-1 sends SYN 4 times. It arrives at gw-1 on lan, and is not seen after that."],
    ),
    "a server that says nothing": (
        make_captures(*SYN_PACKETS, [make_segment(0.3, IN, "eth0", SYN)]),
        ["0.0 s: web-1 sends SYN. It arrives at db-1.", "db-1 sends no reply."],
    ),
    "a router refuses in the name of the server": (
        make_captures(
            [make_segment(0, OUT, "eth0", SYN), make_segment(0.3, IN, "eth0", RST, is_reply=True)],
            [make_segment(0.1, IN, "lan", SYN), make_segment(0.2, OUT, "lan", RST, is_reply=True)], [],
        ),
        [
            "0.0 s: web-1 sends SYN. It arrives at gw-1 on lan, and is not seen after that.",
            "0.0 s: gw-1 sends RST. It arrives at web-1.",
        ],
    ),
    "answers, one of them to a connection that was tried before": (
        make_captures(
            [make_segment(0, OUT, "eth0", SYN)], [],
            [make_segment(0.3, IN, "eth0", SYN),
            *(make_segment(n, OUT, "eth0", SYN_ACK, number=n, is_reply=True) for n in (1, 7))],
        ),
        [
            "0.0 s: db-1 sends SYN-ACK. It leaves db-1 on eth0, and is not seen on gw-1.",
            "0.0 s: web-1 sends SYN. It arrives at db-1.",
        ],
    ),
    "segments that a card joined": (
        make_captures(
            [make_segment(0, OUT, "eth0", ACK, size=3000)],
            [make_segment(0.1, IN, "lan", ACK, size=1000), make_segment(0.1, OUT, "wan", ACK, size=1000)],
            [make_segment(0.2, IN, "eth0", ACK, size=3000)],
        ),
        ["0.0 s: web-1 sends data. It arrives at db-1.", "db-1 sends no reply."],
    ),
    "nobody has the address of the gateway": (
        make_captures([make_arp_packet(0, OUT, "eth0", GATEWAY), make_arp_packet(1000, OUT, "eth0", GATEWAY)], [], []),
        ["0.0 s: web-1 tries 2 times to resolve 10.0.1.1 and gets no reply."],
    ),
    "the gateway answers, and no packet leaves": (
        make_captures([make_arp_packet(0, OUT, "eth0", GATEWAY),
            make_arp_packet(1, IN, "eth0", GATEWAY, answer=True)], [], []),
        ["No packets were captured: none left web-1."],
    ),
    "nothing leaves": (make_captures([], [], []), ["No packets were captured: none left web-1."]),
}  # fmt: skip


@pytest.mark.parametrize(("places", "expected"), CAPTURE_CASES.values(), ids=CAPTURE_CASES)
def test_description_says_where_packets_were_last_seen(places: Sequence[HostCapture], expected: Sequence[str]) -> None:
    assert describe_packets(places, LEGS) == expected


def test_packet_outside_the_capture_of_a_host_is_not_reported_lost() -> None:
    sent_packets = [make_segment(at, OUT, "eth0", SYN, number=at) for at in (10, 5_000)]
    web, gw, _ = make_captures([*sent_packets, make_segment(20, OUT, "eth0", ACK, number=20, size=9)], [], [])
    loss_prefix = "It leaves web-1 on eth0, and"
    captures_by_description = {
        "0.0 s: web-1 sends SYN. " + loss_prefix + " is not seen on gw-1.": replace(
            gw, filtered_since=15 * MS, ended=4_000 * MS
        ),
        "0.0 s: web-1 sends SYN 2 times. " + loss_prefix + " is not seen on gw-1.": replace(gw, filtered_since=15 * MS),
        "The captures did not overlap, because one host was busy. Try again.": replace(gw, started=6_000 * MS),
    }
    for output, gateway_capture in captures_by_description.items():
        assert describe_packets([web, gateway_capture], LEGS) == [output]
    unread_capture = replace(gw, unread_reason="it has no python3")
    assert describe_packets([web, unread_capture], LEGS)[0].endswith("there is no capture from gw-1.")
    assert describe_packets([unread_capture], LEGS) == []
    web, lb, db = make_captures(*SYN_PACKETS, [])
    lb = replace(lb, role=Role.DIRECTOR)
    others = HostCapture("other servers", Role.SERVER, unread_reason="they are too many")
    assert describe_packets([web, lb, db, others], LEGS)[0].endswith(
        "It leaves gw-1 on wan; there is no capture from other servers."
    )


@pytest.mark.parametrize(("ahead", "note"), [(0, ""), (5_000, "5.000 s ahead"), (-70, "0.070 s behind")])
def test_clocks_are_compared_by_the_packets_that_both_hosts_saw(ahead: int, note: str) -> None:
    web = [make_segment(10, OUT, "eth0", SYN), make_segment(12, IN, "eth0", SYN_ACK, is_reply=True)]
    db = [make_segment(11 + ahead, IN, "eth0", SYN), make_segment(11 + ahead, OUT, "eth0", SYN_ACK, is_reply=True)]
    first, _, last = align_clocks(make_captures(web, [], db), LEGS)
    assert note in last.clock_note
    assert bool(note) == bool(last.clock_note)
    assert [packet.at for packet in last.packets] == [11 * MS] * 2
    assert first.clock_note == ""


def test_the_file_names_the_interface_of_each_packet_and_is_sorted_by_time() -> None:
    file = write_pcapng(
        make_captures(*SYN_PACKETS, [make_segment(0.3, IN, "eth0", ACK, size=70)]), "web-1 to db-1:5432"
    )
    blocks = []
    while file:
        kind, size = struct.unpack("<II", file[:8])
        assert file[size - 4 : size] == file[4:8]
        blocks.append((kind, file[8 : size - 4]))
        file = file[size:]
    assert [kind for kind, _ in blocks] == [0x0A0D0D0A, 1, 1, 1, 1, 6, 6, 6, 6]
    names = [body[12 : 12 + struct.unpack("<H", body[10:12])[0]].decode() for kind, body in blocks if kind == 1]
    packets = [struct.unpack("<IIIII", body[:20]) for kind, body in blocks if kind == 6]
    assert [names[number] for number, *_ in packets] == ["web-1 eth0", "gw-1 lan", "gw-1 wan", "db-1 eth0"]
    assert [at for _, _, at, _, _ in packets] == [0, 100_000, 200_000, 300_000]
    assert packets[-1][3:] == (56, 126), "what was captured, and how long the packet was"
