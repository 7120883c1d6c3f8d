"""Finds the peers that have stopped acknowledging data.

Retransmissions back off to one every two minutes, so the counters hardly move, and the socket table is read instead.
That takes milliseconds even when it is empty, so it is read only in namespaces that have had three timeouts.
"""

import re
from collections.abc import Mapping, Sequence
from ipaddress import ip_address

from bot.core.visit.probe import Cost, Facts, Gather, JoinedFacts, ParseError, PartialFacts, Probe, Reading, Scope
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Bytes, Seconds
from bot.probes._shared.text import explain_inaccessible, format_socket, parse_number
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


GATHER = Gather((), awk=read_script(__name__, "gather.awk", SILENT_PEERS_MAX_SHOWN=MAX_LISTED))

_PEER = re.compile(
    r"peer (\d{1,20}) ([0-9A-Fa-f.:]{3,45}) (\d{1,5}) ([01]) (\d{1,9}) (\d{1,9}) (\d{1,18}) (\d{1,9}) (\d{1,12})"
    r" ([0-9A-Fa-f.:]{3,45}) (\d{1,5})"
)


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> SilentPeersFacts:
    """Parse one line for each peer. Raises ParseError."""
    labels = label_namespaces(other_facts)
    peers: list[SilentPeer] = []
    inaccessible_netns: list[str] = []
    counts: dict[str, int] = {}
    for line in readings[-1].text.splitlines():
        if row := _PEER.fullmatch(line):
            peers.append(_build_peer(row, labels))
            continue
        match line.split():
            case ["read" | "more" as name, number]:
                counts[name] = parse_number(number)
            case ["barred", netns]:
                inaccessible_netns.append(netns)
            case _:
                raise ParseError(f"expected a peer, got {line[:60]!r}")
    if not counts.get("read"):
        raise ParseError("no network namespace could be read")
    peers.sort(key=lambda peer: (peer.client, -peer.seconds, peer.netns, peer.address, peer.port))
    unseen = explain_inaccessible("the connections", inaccessible_netns, labels)
    return SilentPeersFacts(peers=peers, more=counts.get("more", 0), unseen=unseen)


def _build_peer(row: re.Match[str], labels: Mapping[str, str]) -> SilentPeer:
    netns, address, port, client_flag, *numbers, local_address, local_port = row.groups()
    connections, connects, queued_bytes, retransmits, centiseconds = map(parse_number, numbers)
    local_endpoint = format_socket(_read_address(local_address), local_port)
    return SilentPeer(
        netns=netns,
        netns_label=labels[netns],
        address=_read_address(address),
        port=parse_number(port),
        client=client_flag == "1",
        connections=connections,
        connects=connects,
        waiting=queued_bytes,
        tries=retransmits,
        seconds=centiseconds / 100,
        local=local_endpoint,
    )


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
