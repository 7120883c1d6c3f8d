"""Finds the peers that have stopped acknowledging data.

Retransmissions back off to one every two minutes, so the counters hardly move, and the socket table is read instead.
That takes milliseconds even when it is empty, so it is read only in namespaces that have had three timeouts.
"""

import re
from collections.abc import Sequence
from ipaddress import ip_address

from bot.core.visit.probe import Cost, Facts, Gather, JoinedFacts, ParseError, PartialFacts, Probe, Reading, Scope
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Bytes, Seconds
from bot.probes._text import explain_inaccessible, parse_number
from bot.probes.netns import label_namespaces

MAX_LISTED = 500


class SilentPeer(Facts):
    """A peer that has stopped acknowledging data."""

    netns: str
    """Id of the network namespace of these connections."""
    netns_label: str
    """Readable name of that namespace: "host", a pod, a container or a unit."""
    address: str
    """Address of the peer."""
    port: int
    """Port of the service: that of the peer, or this host's own if the peer is a client."""
    client: bool
    """Whether the peer is a client of a local listener."""
    connections: int
    """Open connections whose data has been retransmitted at least once and is still unacknowledged."""
    connects: int
    """Connection attempts that the peer has not answered."""
    waiting: Bytes[int]
    """Bytes in the send queues of these connections."""
    tries: int
    """Retransmissions on the oldest of them."""
    seconds: Seconds[float]
    """Lower bound for how long the peer has been silent, from the oldest connection's retransmission timer."""
    local: str
    """Local address and port of the oldest connection."""


class SilentPeersFacts(PartialFacts):
    """Peers that have stopped acknowledging data. Idle connections do not count."""

    peers: list[SilentPeer]
    """At most 500: servers before clients, and the longest silence first."""
    more: int
    """Number of further peers that are not listed. They are clients, unless there are very many servers."""


GATHER = Gather((), awk=read_script(__name__, "silent_peers.gather.awk", SILENT_PEERS_MAX_SHOWN=MAX_LISTED))

_PEER = re.compile(
    r"peer (\d{1,20}) ([0-9A-Fa-f.:]{3,45}) (\d{1,5}) ([01]) (\d{1,9}) (\d{1,9}) (\d{1,18}) (\d{1,9}) (\d{1,12})"
    r" ([0-9A-Fa-f.:]{3,45}) (\d{1,5})"
)


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> SilentPeersFacts:
    """Parse one line for each peer. Raises ParseError."""
    labels = label_namespaces(other_facts)
    peers: list[SilentPeer] = []
    inaccessible: list[str] = []
    counts: dict[str, int] = {}
    for line in readings[-1].text.splitlines():
        if row := _PEER.fullmatch(line):
            local = _read_address(row[10])
            peers.append(
                SilentPeer(
                    netns=row[1],
                    netns_label=labels[row[1]],
                    address=_read_address(row[2]),
                    port=parse_number(row[3]),
                    client=row[4] == "1",
                    connections=parse_number(row[5]),
                    connects=parse_number(row[6]),
                    waiting=parse_number(row[7]),
                    tries=parse_number(row[8]),
                    seconds=parse_number(row[9]) / 100,
                    local=f"{f'[{local}]' if ':' in local else local}:{row[11]}",
                )
            )
            continue
        match line.split():
            case ["read" | "more" as name, number]:
                counts[name] = parse_number(number)
            case ["barred", netns]:
                inaccessible.append(netns)
            case _:
                raise ParseError(f"expected a peer, got {line[:60]!r}")
    if not counts.get("read"):
        raise ParseError("no network namespace could be read")
    peers.sort(key=lambda peer: (peer.client, -peer.seconds, peer.netns, peer.address, peer.port))
    unseen = explain_inaccessible("the connections", inaccessible, labels)
    return SilentPeersFacts(peers=peers, more=counts.get("more", 0), unseen=unseen)


def _read_address(word: str) -> str:
    try:
        return str(ip_address(word))
    except ValueError:
        raise ParseError(f"expected an address, got {word!r}") from None


PROBE = Probe(
    name="silent_peers",
    question="Which peers have stopped acknowledging data, and for how long?",
    script="",
    parse=parse,
    facts=SilentPeersFacts,
    scope=Scope.NETNS,
    cost=Cost.MODERATE,
    after=("netns",),
    gather=GATHER,
)
