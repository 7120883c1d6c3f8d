"""Builds the packet filter for a capture: it takes the packets of one connection, and of these the headers alone.

The kernel cuts each packet to the length that its filter returns. Here that is where the headers end, so that no
program ever sees a payload. The filter also takes ICMP errors about the connection, with the headers that they quote,
and how hosts look for their next hops (ARP, neighbour discovery). These are instructions of classic BPF, as
`struct sock_filter` has them.

The host runs this file to build the filter, so it imports nothing from netdiag and must work on Python 3.6.
"""

import ipaddress
from itertools import chain
from typing import Collection, Iterable, Iterator, NamedTuple, Sequence, Tuple  # noqa: UP035 - for Python 3.6

Instruction = Tuple[int, int, int, int]  # noqa: UP006
"""Operation, how many instructions to skip if a comparison holds and if it does not, and a number."""

TCP = 6
UDP = 17
NUMBERS = {"tcp": TCP, "udp": UDP}

_BYTE = 0x30
_HALF = 0x28
_WORD = 0x20
_BEHIND = 0x20
"""Added to one of these: the place is counted from X, which is where the IP header ends."""
_AND = 0x54
_ADD = 0x04
_ADD_X = 0x0C
_SHIFT_LEFT = 0x64
_SHIFT_RIGHT = 0x74
_SET_X = 0x01
_X_FROM_A = 0x07
_A_FROM_X = 0x87
_X_FROM_IPV4_LENGTH = 0xB1
_IF_EQUAL = 0x15
_TAKE = 0x06
_TAKE_A = 0x16
_NO_MATCH = -1

# Places at which the kernel gives what it knows of a packet beside its bytes.
_ETHERTYPE = 0xFFFFF000
_PACKET_TYPE = 0xFFFFF004

_ARP = 0x0806
_TO_THIS_HOST = 0
_SENT = 4


class Leg(NamedTuple):
    """The addresses of a connection on a part of its way. Behind a translation they are others."""

    source: str
    to: str
    port: int


class _Family(NamedTuple):
    """Where IPv4 or IPv6 has what a filter compares."""

    version: int
    protocol_at: int
    source_at: int
    to_at: int
    icmp: int
    errors: Sequence[int]
    enter: Sequence[Instruction]
    """Sets X to where the IP header ends."""
    enter_quoted: Sequence[Instruction]
    """Sets X so that the quoted ports are eight bytes behind it."""
    whole: Sequence[Instruction] = ()
    """Leaves out later fragments, which have no ports."""


def build_filter(
    protocol: str, legs: Iterable[Leg], next_hops: Iterable[str] = (), *, rare: bool = False
) -> Sequence[Instruction]:
    """The filter for a connection from any port of its source.

    With `rare`, it only takes what opens, ends or refuses a connection, for busy ports.
    """
    blocks = [block for leg in dict.fromkeys(legs) for block in _match_leg(leg, NUMBERS[protocol], rare)]
    blocks += [block for hop in dict.fromkeys(next_hops) for block in _match_neighbour(hop)]
    return [*chain.from_iterable(blocks), (_TAKE, 0, 0, 0)]


def _match_leg(leg: Leg, protocol: int, rare: bool) -> Iterator[Sequence[Instruction]]:
    family = _IPV6 if ":" in leg.to else _IPV4
    source = _split_words(leg.source)
    to = _split_words(leg.to)
    for begin, end, port_at in ((source, to, 2), (to, source, 0)):
        if protocol == TCP or not rare:
            yield _block(
                _is_protocol(family, protocol),
                family.whole,
                _is_address(_WORD, family.source_at, begin),
                _is_address(_WORD, family.to_at, end),
                family.enter,
                _is(_HALF + _BEHIND, port_at, leg.port),
                _is(_BYTE + _BEHIND, 13, *range(1, 8), mask=7) if rare else (),  # FIN, SYN, RST
                _TAKE_TCP_HEADERS if protocol == TCP else _TAKE_UDP_HEADERS,
            )
        yield _block(
            _is_protocol(family, family.icmp),
            family.enter,
            _is(_BYTE + _BEHIND, 0, *family.errors),
            _is(_BYTE + _BEHIND, 8 + family.protocol_at, protocol),
            _is_address(_WORD + _BEHIND, 8 + family.source_at, begin),
            _is_address(_WORD + _BEHIND, 8 + family.to_at, end),
            family.enter_quoted,
            _is(_HALF + _BEHIND, 8 + port_at, leg.port),
            _TAKE_QUOTED_HEADERS,
        )


def _match_neighbour(hop: str) -> Iterator[Sequence[Instruction]]:
    """Questions of this host for the hardware address of a next hop, and the answers to it."""
    words = _split_words(hop)
    if ":" in hop:
        yield _block(
            _is_protocol(_IPV6, _IPV6.icmp),
            _is(_BYTE, 40, 135, 136),
            _is_address(_WORD, 48, words),
            [(_TAKE, 0, 0, 72)],
        )
        return
    for place in (14, 24):  # who speaks, and whom it is about
        yield _block(
            _is(_WORD, _ETHERTYPE, _ARP),
            _is(_WORD, _PACKET_TYPE, _TO_THIS_HOST, _SENT),
            _is_address(_WORD, place, words),
            [(_TAKE, 0, 0, 28)],
        )


def _is_protocol(family: _Family, protocol: int) -> Sequence[Instruction]:
    return [*_is(_BYTE, 0, family.version, mask=0xF0), *_is(_BYTE, family.protocol_at, protocol)]


def _is_address(load: int, at: int, words: Sequence[int]) -> Sequence[Instruction]:
    return [item for number, word in enumerate(words) for item in _is(load, at + 4 * number, word)]


def _is(load: int, at: int, *values: int, mask: int = 0) -> Sequence[Instruction]:
    """Continue only if the field at this offset has one of these values."""
    masks = [(_AND, 0, 0, mask)] if mask else []
    last = len(values) - 1
    compare = [(_IF_EQUAL, last - number, 0, value) for number, value in enumerate(values)]
    return [(load, 0, 0, at), *masks, *compare[:-1], (_IF_EQUAL, 0, _NO_MATCH, values[-1])]


def _block(*parts: Collection[Instruction]) -> Sequence[Instruction]:
    """One row of conditions. Where one does not hold, the next block is tried."""
    code = list(chain.from_iterable(parts))
    return [
        (operation, then, len(code) - place - 1 if otherwise == _NO_MATCH else otherwise, number)
        for place, (operation, then, otherwise, number) in enumerate(code)
    ]


def _split_words(address: str) -> Sequence[int]:
    packed = ipaddress.ip_address(address).packed
    return [int.from_bytes(packed[at : at + 4], "big") for at in range(0, len(packed), 4)]


_TAKE_TCP_HEADERS = [
    (_BYTE + _BEHIND, 0, 0, 12), (_AND, 0, 0, 0xF0), (_SHIFT_RIGHT, 0, 0, 2), (_ADD_X, 0, 0, 0), (_TAKE_A, 0, 0, 0)
]  # fmt: skip
_TAKE_UDP_HEADERS = [(_A_FROM_X, 0, 0, 0), (_ADD, 0, 0, 8), (_TAKE_A, 0, 0, 0)]
_TAKE_QUOTED_HEADERS = [(_A_FROM_X, 0, 0, 0), (_ADD, 0, 0, 16), (_TAKE_A, 0, 0, 0)]
"""Of the quoted packet the first eight bytes behind its IP header: ports, and the length or the sequence number."""
_IPV4 = _Family(
    version=0x40, protocol_at=9, source_at=12, to_at=16, icmp=1, errors=(3, 4, 5, 11, 12),
    enter=[(_X_FROM_IPV4_LENGTH, 0, 0, 0)],
    enter_quoted=[
        (_BYTE + _BEHIND, 0, 0, 8), (_AND, 0, 0, 0x0F), (_SHIFT_LEFT, 0, 0, 2), (_ADD_X, 0, 0, 0), (_X_FROM_A, 0, 0, 0)
    ],
    whole=_is(_HALF, 6, 0, mask=0x1FFF),
)  # fmt: skip
_IPV6 = _Family(
    version=0x60, protocol_at=6, source_at=8, to_at=24, icmp=58, errors=(1, 2, 3, 4),
    enter=[(_SET_X, 0, 0, 40)],
    enter_quoted=[(_SET_X, 0, 0, 80)],
)  # fmt: skip
