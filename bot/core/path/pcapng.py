"""Writes captured headers as a pcapng file, which Wireshark and tcpdump read. Each interface is named after its host.

The format is that of draft-ietf-opsawg-pcapng. Packets begin with the pseudo header of Linux's "any" device
(LINKTYPE_LINUX_SLL), because the interfaces on a path have different link types.
"""

import struct
from collections.abc import Iterator, Mapping, Sequence

from bot.core.path.capture import HostCapture
from bot.core.path.packet import IPV4, IPV6, CapturedPacket

_SECTION_BLOCK = 0x0A0D0D0A
_INTERFACE_BLOCK = 1
_PACKET_BLOCK = 6
_OPT_COMMENT = 1
_OPT_INTERFACE_NAME = 2
_OPT_APPLICATION = 4
_OPT_TIME_RESOLUTION = 9
_LINKTYPE_LINUX_SLL = 113
_VLAN_ETHERTYPES = (0x8100, 0x88A8)
"""Ethertypes of packets with a VLAN tag. The kernel strips the tag itself."""


def write_pcapng(captures: Sequence[HostCapture], comment: str) -> bytes:
    """The packets of all captures in one file, in time order."""
    interfaces = list(
        dict.fromkeys((capture.name, packet.interface) for capture in captures for packet in capture.packets)
    )
    interface_ids = {interface: interface_id for interface_id, interface in enumerate(interfaces)}
    clock_notes = {capture.name: capture.clock_note for capture in captures}
    blocks = [
        _write_block(
            _SECTION_BLOCK,
            struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1),
            {_OPT_COMMENT: comment, _OPT_APPLICATION: "netdiag"},
        )
    ]
    for name, interface in interfaces:
        header = struct.pack("<HHI", _LINKTYPE_LINUX_SLL, 0, 0)
        options: Mapping[int, str | bytes] = {
            _OPT_INTERFACE_NAME: f"{name} {interface}",
            _OPT_TIME_RESOLUTION: b"\x09",
            _OPT_COMMENT: clock_notes[name],
        }
        blocks.append(_write_block(_INTERFACE_BLOCK, header, options))
    rows = [
        (packet.at, interface_ids[capture.name, packet.interface], packet)
        for capture in captures
        for packet in capture.packets
    ]
    for timestamp_ns, interface_id, packet in sorted(rows, key=lambda row: row[:2]):
        link_header = _write_link_header(packet)
        size = len(link_header) + len(packet.headers)
        header = struct.pack(
            "<IIIII",
            interface_id,
            timestamp_ns >> 32,
            timestamp_ns & 0xFFFFFFFF,
            size,
            len(link_header) + packet.length,
        )
        blocks.append(_write_block(_PACKET_BLOCK, header + _pad(link_header + packet.headers), {}))
    return b"".join(blocks)


def _write_link_header(packet: CapturedPacket) -> bytes:
    ethertype = packet.ethertype
    if ethertype in _VLAN_ETHERTYPES:
        ethertype = IPV6 if packet.headers[0] >> 4 == 6 else IPV4  # noqa: PLR2004
    mac = packet.mac[:8]
    return struct.pack(">HHH8sH", packet.kind, packet.hardware, len(mac), mac, ethertype)


def _write_block(block_type: int, body: bytes, options: Mapping[int, str | bytes]) -> bytes:
    encoded_options = b"".join(_write_options(options))
    size = 12 + len(body) + len(encoded_options)
    return struct.pack("<II", block_type, size) + body + encoded_options + struct.pack("<I", size)


def _write_options(options: Mapping[int, str | bytes]) -> Iterator[bytes]:
    for code, value in options.items():
        data = value.encode() if isinstance(value, str) else value
        if data:
            yield struct.pack("<HH", code, len(data)) + _pad(data)
    if any(options.values()):
        yield bytes(4)


def _pad(data: bytes) -> bytes:
    return data + bytes(-len(data) % 4)
