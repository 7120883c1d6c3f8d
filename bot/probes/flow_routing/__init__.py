"""Asks BIRD and FRR about their sessions, and about the route to one address.

The daemons are queried read-only, at their default control sockets and as their own users. Neighbor descriptions,
shutdown messages and configuration lines stay on the host.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from pydantic import Field

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, JoinedFacts, NotApplicable, ParseError, PartialFacts, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Seconds
from bot.core.visit.unprivileged import UNPRIVILEGED, split_not_read
from bot.probes._shared.text import parse_number, require_tools

MAX_SESSIONS = 64
QUERY_SECONDS = 2
# Two routers that are not the designated one stay in 2-Way, and learn each other's routes through that one.
_UP_STATES = ("Established", "Full", "2-Way")
_MIN_WORDS_BY_ROW_KIND = {
    **dict.fromkeys(("running", "process", "failed", "stopped", "no-device", "router-id", "announced"), 1),
    "known": 2,
    "as": 3,
    "session": 4,
    "ospf": 6,
}


class RoutingSession(Facts):
    """A BGP session or an OSPF adjacency."""

    daemon: str
    """The daemon that has it: "bird", or FRR's "bgpd" or "ospfd"."""
    protocol: str
    """"BGP" or "OSPF"."""
    neighbor: str
    """The neighbor's address or range, or the interface of an unnumbered session. Empty if OSPF has no neighbor."""
    state: str
    """Its state as the daemon reports it, such as "Established", "Active" or "ExStart"; or "Disabled"."""
    up: bool
    """Whether routes can be exchanged in this state."""
    error: str
    """The last error of a session that is down; empty if there was none."""
    announced: bool
    """Whether BGP announces a route to the destination, other than a default route, to this neighbor."""
    local_as: int = 0
    """The AS number that this end uses; 0 when unknown."""
    neighbor_as: int = 0
    """The AS number that it expects of the neighbor; 0 when unknown or not fixed."""


class OspfInterface(Facts):
    """An interface on which OSPF is enabled."""

    daemon: str
    """The daemon that has it: "bird" or "ospfd"."""
    name: str
    """Interface name."""
    area: str
    """Area ID."""
    hello: Seconds[int]
    """Hello interval in seconds."""
    dead: Seconds[int]
    """Dead interval in seconds."""
    passive: bool
    """Whether it is passive (in BIRD, a stub), so that it forms no adjacencies."""
    point_to_point: bool = False
    """Whether its network type is known to be point-to-point, which means that it expects a neighbor."""


class FlowRoutingFacts(PartialFacts):
    """The state of the host's routing daemons."""

    running: list[str]
    """The daemons that answered."""
    stopped: list[str]
    """The daemons that are configured for BGP or OSPF, but have no process."""
    sessions: list[RoutingSession]
    """The first 64 sessions of each daemon and protocol."""
    known: dict[str, str]
    """By daemon, the prefix of its own route to the destination. A default route does not count."""
    unread: list[str] = Field(default_factory=list)
    """The daemons that have a process, but did not answer every query. Nothing else is listed for them."""
    router_ids: list[str] = Field(default_factory=list)
    """The daemons' router IDs."""
    ospf_interfaces: list[OspfInterface] = Field(default_factory=list)
    """The first 64 OSPF interfaces of each daemon."""
    no_device_protocol: bool = False
    """Whether BIRD is running without `protocol device`, from which it learns the interfaces."""


_LIMITS = {"MAX_SESSIONS": MAX_SESSIONS, "QUERY_SECONDS": QUERY_SECONDS}
SCRIPT = (
    require_tools("awk", "timeout")
    + UNPRIVILEGED
    + read_script(
        __name__,
        "find_daemons.sh",
        QUERY_BIRD=read_script(__name__, "query_bird.sh", **_LIMITS),
        QUERY_FRR=read_script(__name__, "query_frr.sh", **_LIMITS),
    )
)


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> FlowRoutingFacts:
    """Parse the daemons' answers. Raises ParseError, or NotApplicable if no address was specified."""
    text, unseen = split_not_read(readings[-1].text)
    heading, _, body = text.partition("\n")
    if heading == "unasked":
        raise NotApplicable("no connection was specified")
    if heading != "asked":
        raise ParseError(f"expected the routing daemons, got {heading[:60]!r}")
    rows_by_kind: dict[str, list[list[str]]] = defaultdict(list)
    for line in body.splitlines():
        kind, *words = sanitize_text(line, 200).split() or [""]
        if kind not in _MIN_WORDS_BY_ROW_KIND or len(words) < _MIN_WORDS_BY_ROW_KIND[kind]:
            raise ParseError(f"expected a daemon, session or route, got {line[:60]!r}")
        rows_by_kind[kind].append(words)
    first_words = {kind: [words[0] for words in rows_by_kind[kind]] for kind in _MIN_WORDS_BY_ROW_KIND}
    running_daemons = [daemon for daemon in first_words["running"] if daemon not in first_words["failed"]]
    # A stale socket makes a query fail too, so only a daemon that has answered once or has a process counts.
    unread_daemons = [
        daemon
        for daemon in dict.fromkeys(first_words["process"] + first_words["running"])
        if daemon not in running_daemons
    ]
    as_numbers = {
        neighbor: (parse_number(local_as), parse_number(neighbor_as))
        for neighbor, local_as, neighbor_as, *_ in rows_by_kind["as"]
    }
    return FlowRoutingFacts(
        running=running_daemons,
        stopped=[daemon for daemon in first_words["stopped"] if daemon not in first_words["running"]],
        sessions=[
            _parse_session(words, first_words["announced"], as_numbers)
            for words in rows_by_kind["session"]
            if words[0] in running_daemons
        ],
        known={daemon: prefix for daemon, prefix, *_ in rows_by_kind["known"] if daemon in running_daemons},
        unread=unread_daemons,
        router_ids=first_words["router-id"],
        ospf_interfaces=[_parse_interface(words) for words in rows_by_kind["ospf"] if words[0] in running_daemons],
        no_device_protocol=bool(rows_by_kind["no-device"]),
        unseen=unseen,
    )


def _parse_interface(words: Sequence[str]) -> OspfInterface:
    daemon, name, area, hello, dead, mode, *network_type = words
    return OspfInterface(
        daemon=daemon,
        name=name,
        area=area,
        hello=parse_number(hello),
        dead=parse_number(dead),
        passive=mode == "passive",
        point_to_point=network_type == ["ptp"],
    )


def _parse_session(
    words: Sequence[str], announced_neighbors: Sequence[str], as_numbers: Mapping[str, tuple[int, int]]
) -> RoutingSession:
    daemon, protocol, neighbor, state, *error = words
    local_as, neighbor_as = as_numbers.get(neighbor, (0, 0)) if protocol == "BGP" else (0, 0)
    return RoutingSession(
        daemon=daemon,
        protocol=protocol,
        neighbor="" if neighbor == "-" else neighbor.partition("%")[0],
        state=state,
        up=state in _UP_STATES,
        error="" if state in _UP_STATES else " ".join(error),
        announced=protocol == "BGP" and neighbor in announced_neighbors,
        local_as=local_as,
        neighbor_as=neighbor_as,
    )


PROBE = Probe(
    name="flow_routing",
    question="Which routing daemon should supply the route of the tested connection?",
    script=SCRIPT,
    parse=parse,
    facts=FlowRoutingFacts,
    root=True,
    timeout=10.0,
)
