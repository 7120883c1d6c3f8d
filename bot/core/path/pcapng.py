"""Writes captured headers as a pcapng file, which Wireshark and tcpdump read. Each interface is named after its host.

The format is that of draft-ietf-opsawg-pcapng. Packets begin with the pseudo header of Linux's "any" device
(LINKTYPE_LINUX_SLL), because the interfaces on a path have different link types.
"""

import struct
from collections.abc import Iterator, Mapping, Sequence

from bot.core.path.capture import HostCapture
from bot.core.path.packet import IPV4, IPV6, CapturedPacket

_SECTION = 0x0A0D0D0A
_INTERFACE = 1
_PACKET = 6
_COMMENT = 1
_NAME = 2
_PROGRAM = 4
_RESOLUTION = 9
_LINKTYPE_LINUX_SLL = 113
_TAGGED = (0x8100, 0x88A8)
"""Ethertypes of packets with a VLAN tag. The kernel strips the tag itself."""


def write_pcapng(captures: Sequence[HostCapture], comment: str) -> bytes:
    """The packets of all captures in one file, in time order."""
    interfaces = list(
        dict.fromkeys((capture.name, packet.interface) for capture in captures for packet in capture.packets)
    )
    interface_ids = {interface: number for number, interface in enumerate(interfaces)}
    notes = {capture.name: capture.clock_note for capture in captures}
    blocks = [
        _write_block(_SECTION, struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1), {_COMMENT: comment, _PROGRAM: "netdiag"})
    ]
    for name, interface in interfaces:
        header = struct.pack("<HHI", _LINKTYPE_LINUX_SLL, 0, 0)
        options: Mapping[int, str | bytes] = {_NAME: f"{name} {interface}", _RESOLUTION: b"\x09", _COMMENT: notes[name]}
        blocks.append(_write_block(_INTERFACE, header, options))
    rows = [
        (packet.at, interface_ids[capture.name, packet.interface], packet)
        for capture in captures
        for packet in capture.packets
    ]
    for at, number, packet in sorted(rows, key=lambda row: row[:2]):
        link = _write_link_header(packet)
        size = len(link) + len(packet.headers)
        header = struct.pack("<IIIII", number, at >> 32, at & 0xFFFFFFFF, size, len(link) + packet.length)
        blocks.append(_write_block(_PACKET, header + _pad(link + packet.headers), {}))
    return b"".join(blocks)


def _write_link_header(packet: CapturedPacket) -> bytes:
    ethertype = packet.ethertype
    if ethertype in _TAGGED:
        ethertype = IPV6 if packet.headers[0] >> 4 == 6 else IPV4  # noqa: PLR2004
    mac = packet.mac[:8]
    return struct.pack(">HHH8sH", packet.kind, packet.hardware, len(mac), mac, ethertype)


def _write_block(kind: int, body: bytes, options: Mapping[int, str | bytes]) -> bytes:
    encoded = b"".join(_write_options(options))
    size = 12 + len(body) + len(encoded)
    return struct.pack("<II", kind, size) + body + encoded + struct.pack("<I", size)


def _write_options(options: Mapping[int, str | bytes]) -> Iterator[bytes]:
    for code, value in options.items():
        data = value.encode() if isinstance(value, str) else value
        if data:
            yield struct.pack("<HH", code, len(data)) + _pad(data)
    if any(options.values()):
        yield bytes(4)


def _pad(data: bytes) -> bytes:
    return data + bytes(-len(data) % 4)
