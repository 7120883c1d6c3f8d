"""Matches the Services that the `kube_proxy` probe printed with the sockets of the node's network namespaces."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from ipaddress import IPv4Address, IPv6Address, ip_address

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, JoinedFacts
from bot.probes._flow import parse_hex_address
from bot.probes._text import decode_socket, format_socket
from bot.probes.netns import get_namespaces, label_namespaces


class EmptyService(Facts):
    """One port of a Service."""

    name: str
    """The Service as "namespace/name", or "hostPort". Empty in IPVS mode, whose tables have no names."""
    frontends: list[str]
    """Where clients connect: "10.96.0.10:53/tcp", or ":30080/tcp" for a port of the node. The ClusterIP is first."""
    clients: list[str]
    """The pods of this node that are connecting or connected to it; "host" for the node itself."""


class LocalEndpoint(EmptyService):
    """One port of a Service, and a pod of this node that it sends clients to."""

    netns: str
    """Id of the pod's network namespace."""
    pod: str
    """The pod as "namespace/name"."""
    port: int
    """The port in the pod: the targetPort of a Service, or the containerPort of a hostPort."""
    bound: list[str]
    """The addresses on which the pod listens at that port."""
    accepts: bool
    """Whether one of them accepts connections to the pod's address."""
    other_ports: list[int]
    """The other ports on which the pod accepts connections."""
    useless: bool
    """Whether the pod is unreachable on every port of this Service."""


Address = IPv4Address | IPv6Address
_LONG_IPV6 = 41
"""Characters of an IPv6 address in brackets that is not abbreviated."""


@dataclass(slots=True)
class _Namespace:
    id: str
    label: str
    listeners: set[tuple[Address, int]] = field(default_factory=set)

    def list_open_ports(self, address: Address) -> set[int]:
        # A listener on :: accepts IPv4 too, unless it has set IPV6_V6ONLY, which /proc does not show.
        return {p for at, p in self.listeners if at == address or (at.is_unspecified and at.version >= address.version)}


def parse_services(lines: Iterable[str], seen: JoinedFacts) -> tuple[list[LocalEndpoint], list[EmptyService]]:
    """Return the local endpoints, and the Services without endpoints that are in use. Raises ValueError, ParseError."""
    labels, spaces = label_namespaces(seen), list[_Namespace]()
    claims: defaultdict[Address, dict[str, _Namespace]] = defaultdict(dict)
    peers: defaultdict[tuple[str, bool], set[str]] = defaultdict(set)
    routes: list[tuple[EmptyService, tuple[Address, int] | None]] = []
    for line in lines:
        match line.split():
            case ["namespace", netns] if netns.isdecimal():
                spaces.append(_Namespace(netns, labels[netns]))
            case ["address", address] if spaces:
                claims[ip_address(address)][spaces[-1].id] = spaces[-1]
            case ["listens", socket] if spaces:
                spaces[-1].listeners.add(decode_socket(socket))
            case ["peer", netns, socket, state] if netns.isdecimal():
                peer, port = decode_socket(socket)
                peers[f"{format_socket(peer, port)}/tcp", state == "waiting"].add(labels[netns])
            case ["service", name, frontends, *endpoint]:
                target = _parse_place(endpoint[0]) if endpoint else None
                routes.append((_parse_service(name, frontends), target))

    def find_clients(places: Iterable[str], *waiting: bool) -> dict[str, list[str]]:
        return {"clients": sorted({one for place in places for state in waiting for one in peers[place, state]})}

    owners = _find_owners(claims, seen)
    routes.sort(key=lambda route: route[0].name == "hostPort")  # a Service is the more familiar name
    local = [(one, *at) for one, at in routes if at and one.frontends[0].endswith("/tcp")]
    local = [(one, address, port) for one, address, port in local if address in owners]
    working = {(_identify(one), at) for one, at, port in local if port in owners[at].list_open_ports(at)}
    endpoints = [
        LocalEndpoint(
            **dict(service) | find_clients([*service.frontends, f"{format_socket(address, port)}/tcp"], True, False),
            netns=owners[address].id,
            pod=owners[address].label,
            port=port,
            bound=sorted(str(at) for at, listening in owners[address].listeners if listening == port),
            accepts=port in owners[address].list_open_ports(address),
            other_ports=sorted(owners[address].list_open_ports(address) - {port})[:10],
            useless=(_identify(service), address) not in working,
        )
        for service, address, port in local
    ]
    empty = (one.model_copy(update=find_clients(one.frontends, True)) for one, endpoint in routes if endpoint is None)
    return endpoints, [service for service in empty if service.clients]


def _find_owners(claims: Mapping[Address, Mapping[str, _Namespace]], seen: JoinedFacts) -> dict[Address, _Namespace]:
    """Return the pod of each address that only one pod has. Any user can add an address to a namespace of their own."""
    # Only root can mount a namespace on the host, as a CNI runtime does.
    pods = {space.id for space in get_namespaces(seen).values() if space.pod or space.mounted}
    holders = {address: [one for one in spaces.values() if one.id in pods] for address, spaces in claims.items()}
    return {address: spaces[0] for address, spaces in holders.items() if len(spaces) == 1}


def _identify(service: EmptyService) -> str:
    """Return what the ports of one Service have in common: its name, or else its address."""
    return service.name or service.frontends[0].rpartition(":")[0]


def _parse_place(text: str) -> tuple[Address, int]:
    """Parse an address and port of a rule, or of IPVS, which uses hexadecimal and never abbreviates IPv6."""
    address, _, port = text.rpartition(":")
    if "." in address or "::" in address or (address.startswith("[") and len(address) != _LONG_IPV6):
        return ip_address(address.strip("[]")), int(port)
    return ip_address(parse_hex_address(address)), int(port, 16)


def _parse_service(name: str, frontends: str) -> EmptyService:
    places = [frontend.rpartition("/")[::2] for frontend in frontends.split(",")]
    known = [f"{at if at.startswith(':') else format_socket(*_parse_place(at))}/{protocol}" for at, protocol in places]
    known = sorted((sanitize_text(one, 60) for one in known), key=lambda one: one.startswith(":"))
    return EmptyService(
        name="" if name == "-" else sanitize_text(name.partition(":")[0], 130), frontends=known, clients=[]
    )
