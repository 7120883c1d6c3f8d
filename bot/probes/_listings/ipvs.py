"""Reads the IPVS table of every network namespace. Unlike a diagnosis, it opens no test connection."""

import re
from collections.abc import Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, JoinedFacts, ParseError, Reading
from bot.core.visit.scripts import read_script
from bot.probes._listings.namespaces import Listing, define_probe, split_namespaces
from bot.probes.ipvs.tables import parse_real_server, parse_timeouts, parse_virtual_service

TIMEOUT_NAMES = ("tcp", "tcpfin", "udp")
_PERSISTENCE = re.compile(r"seconds (.*) persistent (\d{1,10})")


class ListedServer(Facts):
    """A real server."""

    real_server: str
    """Its address and port."""
    weight: int
    """Its weight."""
    active: int
    """ActiveConn of `ipvsadm`."""
    inactive: int
    """InActConn of `ipvsadm`."""
    forward: str
    """The forwarding method: Masq, Route, Tunnel or Local."""


class ListedService(Facts):
    """A virtual service."""

    service: str
    """Its name: "10.9.0.1:80/tcp", or "mark 8"."""
    place: str
    """Display name of its network namespace."""
    servers: list[ListedServer]
    """Its real servers."""
    netns: str = ""
    """Id of its network namespace; empty if unknown."""
    scheduler: str = ""
    """Its scheduler, such as "wrr"."""
    persistence: int | None = 0
    """Seconds for which a client keeps its real server; 0 without persistence, and null if the time is unknown."""


class IpvsListing(Listing):
    """The IPVS tables of every network namespace."""

    services: list[ListedService]
    """The virtual services."""
    timeouts: dict[str, dict[str, int | None]]
    """The tcp, tcpfin and udp timeouts in seconds, by name of each namespace that has a service; null if unknown."""


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> IpvsListing:
    """Raises ParseError."""
    if readings[-1].text.strip() == "absent":
        return IpvsListing(services=[], timeouts={}, read=1.0)
    output = split_namespaces(readings[-1].text, other_facts)
    services = []
    timeouts: dict[str, dict[str, int | None]] = {}
    errors = set()
    for netns, lines in output.lines.items():
        if not lines:
            continue
        *rows, timeouts_line = lines
        label = output.labels[netns]
        if label in timeouts:  # two namespaces of one unit or container
            label = f"{label} (net:[{netns}])"
        services += _parse_services(rows, label, netns)
        try:
            timeouts[label] = dict(zip(TIMEOUT_NAMES, parse_timeouts(timeouts_line), strict=True))
        except ParseError:
            timeouts[label] = dict.fromkeys(TIMEOUT_NAMES)
            errors.add(f"could not read the timeouts: {sanitize_text(timeouts_line.removeprefix('timeouts '))}")
    return IpvsListing(services=services, timeouts=timeouts, read=output.read, unseen=output.unseen + sorted(errors))


def _parse_services(rows: Sequence[str], place: str, netns: str) -> list[ListedService]:
    services: list[ListedService] = []
    seconds_by_name = {
        parse_virtual_service(match[1]).name: int(match[2]) for match in filter(None, map(_PERSISTENCE.match, rows))
    }
    for row in rows:
        if row.startswith("seconds "):
            continue
        if not services or not row.startswith("  ->"):
            service = parse_virtual_service(row)
            services.append(
                ListedService(
                    service=service.name,
                    place=place,
                    servers=[],
                    netns=netns,
                    scheduler=sanitize_text(service.scheduler, 20),
                    persistence=seconds_by_name.get(service.name) if "persistent" in service.flags else 0,
                )
            )
            continue
        server = parse_real_server(row)
        services[-1].servers.append(
            ListedServer(
                real_server=str(server.endpoint),
                weight=server.weight,
                active=server.active,
                inactive=server.inactive,
                forward=server.forward,
            )
        )
    return _distinguish_families(services)


def _distinguish_families(services: Sequence[ListedService]) -> list[ListedService]:
    """IPv4 and IPv6 can use the same firewall mark, and /proc shows the family only in the real servers."""

    def count_ipv6_excess(service: ListedService) -> int:
        return sum(1 if server.real_server.startswith("[") else -1 for server in service.servers)

    services_by_name: dict[str, list[ListedService]] = {}
    for service in services:
        services_by_name.setdefault(service.service, []).append(service)
    named = []
    for name, namesakes in services_by_name.items():
        first, *others = sorted(namesakes, key=count_ipv6_excess)
        named += [first, *(other.model_copy(update={"service": f"{name} IPv6"}) for other in others)]
    return named


PROBE = define_probe(
    "all_ipvs", "Which IPVS services and real servers exist?", read_script(__name__, "ipvs.sh"), parse, IpvsListing
)
