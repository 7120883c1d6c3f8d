"""Describes what happened to a connection's packets, from headers captured on all hops at the same time."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.core.path.packet import (
    ACCEPT,
    CONNECT,
    DATA,
    DATAGRAM,
    ERROR,
    NEIGHBOR_REPLY,
    NEIGHBOR_REQUEST,
    REFUSE,
    CapturedPacket,
    PacketKind,
    read_packet,
)
from bot.core.path.packet_filter import Leg
from bot.core.report.report import Role

MAX_LINES = 8
MAX_DATA_PACKETS = 50
"""Packets with data that are followed, the largest first, because those are lost on a path with a small MTU."""
MIN_REPORTED_OFFSET = 1_000_000
"""Nanoseconds by which a clock may differ before it is reported."""
MAX_TRANSIT_TIME = 200_000_000
"""Nanoseconds within which a packet gets to the next host. What is seen again later was sent again."""


@dataclass(frozen=True, slots=True)
class HostCapture:
    """A host or pod on the path, and the headers that it captured. `unread` says why there are none."""

    name: str
    role: Role
    packets: Sequence[CapturedPacket] = ()
    begun: int = 0
    busy: int = 0
    """The time from which it captured only SYN, FIN, RST and ICMP packets."""
    ended: int = 0
    unread: str = ""
    shift: int = 0
    """Nanoseconds that were added to its times, so that no packet arrives before it was sent."""

    def move(self, shift: int) -> "HostCapture":
        """The place with all times later by this many nanoseconds."""
        return replace(
            self,
            packets=[replace(packet, at=packet.at + shift) for packet in self.packets],
            begun=self.begun + shift,
            busy=self.busy + shift,
            ended=self.ended + shift,
            shift=self.shift + shift,
        )

    @property
    def clock_note(self) -> str:
        """How its clock differs from that of the host where the path starts; "" if the offset is negligible."""
        if abs(self.shift) < MIN_REPORTED_OFFSET:
            return ""
        direction = "behind" if self.shift > 0 else "ahead"
        return f"the clock of {self.name} is {abs(self.shift) / 1e9:.3f} s {direction}; the times are corrected"


@dataclass(frozen=True, slots=True)
class _Sighting:
    place: int
    packet: CapturedPacket
    kind: PacketKind


def align_clocks(places: Sequence[HostCapture], legs: Collection[Leg]) -> Sequence[HostCapture]:
    """The captures on a common clock, estimated from packets that several hosts saw."""
    aligned: list[HostCapture] = []
    known: dict[tuple[object, ...], tuple[int, int]] = {}
    for place in places:
        sightings = _time_packets(place, legs)
        low = [known[key][1] - first for key, (first, _) in sightings.items() if key in known and key[0] is True]
        high = [known[key][0] - last for key, (_, last) in sightings.items() if key in known and key[0] is False]
        shift = _choose_shift(max(low) if low else None, min(high) if high else None)
        aligned.append(place.move(shift))
        known |= {key: (first + shift, last + shift) for key, (first, last) in sightings.items()}
    return aligned


def _time_packets(place: HostCapture, legs: Collection[Leg]) -> Mapping[tuple[object, ...], tuple[int, int]]:
    """When each packet that gets through unchanged was first and last seen there."""
    times: dict[tuple[object, ...], list[int]] = defaultdict(list)
    for packet in place.packets:
        if (kind := read_packet(packet, legs)) and kind.what not in (DATA, ERROR, NEIGHBOR_REQUEST, NEIGHBOR_REPLY):
            times[kind.key].append(packet.at)
    spans = {key: (min(sightings), max(sightings)) for key, sightings in times.items()}
    return {key: (first, last) for key, (first, last) in spans.items() if last - first < MAX_TRANSIT_TIME}


def _choose_shift(low: int | None, high: int | None) -> int:
    """The smallest correction between these limits, or the middle if both rule out that the clock is right."""
    if (low is None or low <= 0) and (high is None or high >= 0):
        return 0
    if low is None or high is None:
        return low or high or 0
    return (low + high) // 2


def describe_packets(places: Sequence[HostCapture], legs: Collection[Leg]) -> Sequence[str]:
    """What was sent, when, and where it was last seen, failures first. Packets with the same fate share a sentence.

    Only the period in which all hosts were capturing counts.
    """
    read = [place for place in places if not place.unread]
    if not read:
        return []
    since = max(place.begun for place in read)
    until = min(place.ended for place in read) - MAX_TRANSIT_TIME
    busy = min(place.busy for place in read) - MAX_TRANSIT_TIME
    sightings = [
        _Sighting(number, packet, kind)
        for number, place in enumerate(places)
        for packet in place.packets
        if (kind := read_packet(packet, legs))
    ]
    packets = [_sort_sightings(same) for same in _group_sightings(sightings)]
    timely = [
        same
        for same in packets
        if since < same[0].packet.at < (busy if same[0].kind.what in (DATA, DATAGRAM) else until)
    ]
    if packets and not timely:
        return ["The captures did not overlap, because one host was busy. Try again."]
    sent: dict[tuple[bool, str, str], list[int]] = defaultdict(list)
    for same in timely:
        sent[_describe_packet(places, same)] += _list_send_times(same)
    rows = [
        (healthy, min(times), f"{what}{_count_times(times)}. It {where}")
        for (healthy, what, where), times in sent.items()
    ]
    rows += [(False, at, words) for at, words in _find_silent_neighbours(places, sightings)]
    if not rows:
        if places[0].unread:
            return ["No packets were captured."]
        return [f"No packets were captured: none left {places[0].name}."]
    begun = min(at for _, at, _ in rows)
    lines = [f"{(at - begun) / 1e9:.1f} s: {words}." for _, at, words in sorted(rows)]
    return [*lines[:MAX_LINES], *_find_silent_servers(places, [one for one in sightings if one.packet.at < until])]


def _group_sightings(sightings: Sequence[_Sighting]) -> Iterator[Sequence[_Sighting]]:
    """All sightings of each relevant packet."""
    same: dict[tuple[object, ...], list[_Sighting]] = defaultdict(list)
    opened = {one.kind.opens for one in sightings if one.kind.what == CONNECT}
    for one in sightings:
        ends = one.kind.what == REFUSE and one.kind.forth  # netdiag ends its own connections so
        late = one.kind.what == ACCEPT and opened and one.kind.opens not in opened  # of an earlier attempt
        if one.kind.what in (CONNECT, ACCEPT, REFUSE, DATAGRAM, ERROR) and not ends and not late:
            same[one.kind.key].append(one)
    yield from same.values()
    # interfaces join and split segments: a packet was seen where one with its first byte was
    data = sorted((one for one in sightings if one.kind.what == DATA), key=lambda one: -len(one.kind.data))
    firsts = dict.fromkeys((one.kind.forth, one.kind.data.start) for one in data)
    for forth, first in list(firsts)[:MAX_DATA_PACKETS]:
        yield [one for one in data if one.kind.forth == forth and first in one.kind.data]


def _sort_sightings(same: Sequence[_Sighting]) -> Sequence[_Sighting]:
    """The sightings of a packet from its sender on."""
    return sorted(same, key=lambda one: (one.place if one.kind.forth else -one.place, one.packet.at))


def _list_send_times(same: Sequence[_Sighting]) -> Sequence[int]:
    """When it was sent: several times if nothing but the time tells its copies apart."""
    first = same[0]
    return [
        one.packet.at
        for one in same
        if (one.place, one.packet.card, one.packet.sent) == (first.place, first.packet.card, first.packet.sent)
    ]


def _describe_packet(places: Sequence[HostCapture], same: Sequence[_Sighting]) -> tuple[bool, str, str]:
    """Whether a packet is as it should be, what it is and who sends it, and where it was last seen."""
    first = same[0]
    last = same[-1]
    begin = places[first.place]
    end = places[last.place]
    kind = first.kind
    if kind.what == ERROR:
        what = kind.detail
    elif first.packet.sent:
        what = f"{begin.name} sends {kind.what}"
    else:
        what = f"{kind.what} arrives at {begin.name} on {first.packet.card}"
    arrives = end.role is Role.SERVER if kind.forth else last.place == 0
    if arrives and not last.packet.sent:
        return kind.what not in (ERROR, REFUSE), what, f"arrives at {end.name}"
    if not last.packet.sent:
        return False, what, f"arrives at {end.name} on {last.packet.card}, and is not seen after that"
    where = f"leaves {end.name} on {last.packet.card}"
    following = places[last.place + 1 :] if kind.forth else places[: last.place][::-1]
    if end.role is not Role.DIRECTOR or not kind.forth:
        following = following[:1]
    if unread := " and ".join(place.name for place in following if place.unread):
        return False, what, f"{where}; there is no capture from {unread}"
    names = " or ".join(place.name for place in following)
    return not names, what, f"{where}, and is not seen on {names}" if names else where


def _count_times(times: Sequence[int]) -> str:
    return f" {len(times)} times" if len(times) > 1 else ""


def _find_silent_neighbours(places: Sequence[HostCapture], sightings: Sequence[_Sighting]) -> Iterator[tuple[int, str]]:
    """Next hops that do not answer ARP or neighbour solicitations."""
    asked: dict[tuple[int, str], list[int]] = defaultdict(list)
    for one in sightings:
        if one.kind.what == NEIGHBOR_REQUEST and one.packet.sent:
            asked[one.place, one.kind.detail].append(one.packet.at)
    answered = {
        (one.place, one.kind.detail) for one in sightings if one.kind.what == NEIGHBOR_REPLY and not one.packet.sent
    }
    for (place, hop), times in asked.items():
        if (place, hop) not in answered:
            yield min(times), f"{places[place].name} tries{_count_times(times)} to resolve {hop} and gets no reply"


def _find_silent_servers(places: Sequence[HostCapture], sightings: Sequence[_Sighting]) -> Iterator[str]:
    """Servers that get packets and send none."""
    for number, place in enumerate(places):
        here = [
            one for one in sightings if one.place == number and one.kind.what not in (NEIGHBOR_REQUEST, NEIGHBOR_REPLY)
        ]
        if place.role is Role.SERVER and here and all(one.kind.forth for one in here):
            yield f"{place.name} sends no reply."
