"""Finds the destinations at which every connection attempt fails, and tells them from scans and health checks."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from ipaddress import ip_address

from bot.core.path.internal import is_internal
from bot.core.visit.probe import JoinedFacts
from bot.probes._text import get_known_facts
from bot.probes.failing_flows.facts import FailingFlow
from bot.probes.failing_flows.place import Place
from bot.probes.failing_flows.rows import Heard, NamespaceRows
from bot.probes.keepalived import KeepalivedFacts

MIN_SCANNED_PORTS = 5
MIN_ATTEMPTS, MIN_DOUBTFUL_ATTEMPTS = 2, 3
"""Attempts in two seconds that are an outage. It takes more from strangers, and at a container that may be starting."""
MIN_SHARE = 0.75
"""Scanners spread over many ports, so strangers are clients only if one port gets this share of their attempts."""
MONITORS = frozenset({"prometheus", "vmagent", "blackbox_export"})
BALANCERS = frozenset({"haproxy", "nginx", "envoy", "traefik", "keepalived"})
MAIL_SENDERS = frozenset({"smtp", "exim", "exim4", "sendmail", "sendmail-mta", "qmail-remote"})
SMTP_PORT = 25
EXPORTER_PORTS = range(9090, 10_000)
NEAR_PORTS = 10
"""Backends on one address have neighbouring ports."""


def mark_total_failure(flow: FailingFlow, rows: NamespaceRows, seen: JoinedFacts) -> FailingFlow:
    """Mark an outbound flow if no attempt succeeded while packets were watched. At the host itself that confirms it."""
    destination = flow.to, flow.port
    working = list_working(rows)
    if flow.protocol != "tcp" or destination in working or _is_health_check(flow, rows.checkers, working):
        return flow
    closed = any((one.local, one.port) == destination for one in rows.heard if one.kind == "unserved")
    own = flow.pid == 0 and (closed or _is_local(flow.source, flow.to))
    virtual = closed and flow.to in _list_virtual_addresses(flow.netns, seen)
    return flow.model_copy(
        update={"total": True, "closed": closed, "virtual": virtual, "confirmed": flow.confirmed or own}
    )


def is_mail_delivery(process: str, address: str, port: int) -> bool:
    """A mail server always has some dead mail exchangers on the internet, and retries their queued mail in batches."""
    return process in MAIL_SENDERS and port == SMTP_PORT and not is_internal(address)


def name_destination(address: str, port: int) -> str:
    return f"{address} {port}"


def list_working(rows: NamespaceRows) -> set[tuple[str, int]]:
    """The addresses and ports that accepted a connection from this namespace while packets were watched."""
    return {(one.peer, one.port) for one in rows.heard if one.kind == "working"}


def _is_health_check(flow: FailingFlow, running: Collection[str], working: Collection[tuple[str, int]]) -> bool:
    """A refused connection leaves no socket, so its client may be any of the `running` programs."""
    clients = {flow.process} if flow.process else set(running)
    has_spare = any(
        port == flow.port or (address == flow.to and abs(port - flow.port) <= NEAR_PORTS) for address, port in working
    )
    if clients & MONITORS and (flow.process or flow.port in EXPORTER_PORTS):
        return True
    return has_spare and bool(clients & (MONITORS | BALANCERS))


def _is_local(client: str, server: str) -> bool:
    return client == server or ip_address(client).is_loopback


def list_closed_ports(place: Place, rows: NamespaceRows, seen: JoinedFacts, *, rare: bool) -> Iterator[FailingFlow]:
    """One flow for each closed port that others tried. With `rare`, counters have shown that the attempts repeat."""
    attempts = [one for one in rows.heard if one.kind == "unserved" and not _is_local(one.peer, one.local)]
    ports_tried = Counter(one.peer for one in attempts)
    by_port: defaultdict[tuple[str, int], list[Heard]] = defaultdict(list)
    for one in attempts:
        if ports_tried[one.peer] < MIN_SCANNED_PORTS:
            by_port[one.local, one.port].append(one)
    for (address, port), clients in by_port.items():
        virtual = address in _list_virtual_addresses(place.netns, seen)
        internal = [one for one in clients if is_internal(one.peer)]
        least = MIN_DOUBTFUL_ATTEMPTS if place.pid else 1 if rare else MIN_ATTEMPTS
        # Scanners also return to one port within the longer time that is given to rare attempts.
        enough = _count(clients) >= MIN_ATTEMPTS if virtual else not rare and _count(clients) >= MIN_DOUBTFUL_ATTEMPTS
        confirmed = _count(internal) >= least or (enough and _count(clients) >= MIN_SHARE * _count(attempts))
        ends = (internal or clients)[0].peer, address, port
        yield place.flow(
            "refused", "inbound", ends, _count(clients), confirmed=confirmed, total=True, closed=True, virtual=virtual
        )


def _count(attempts: Sequence[Heard]) -> int:
    return sum(one.packets for one in attempts)


def _list_virtual_addresses(netns: str, seen: JoinedFacts) -> set[str]:
    facts = get_known_facts(seen, "keepalived")
    routers = facts.instances if isinstance(facts, KeepalivedFacts) else []
    return {address for router in routers if router.netns == netns for address in router.held}
