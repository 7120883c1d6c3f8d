"""Answers questions about the configuration of the namespaces on and next to a failing path."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from ipaddress import IPv4Address, IPv4Interface, IPv6Address, IPv6Interface, ip_address, ip_interface, ip_network

from bot.engine.path.owners import AddressOwners, NamespaceRef
from bot.probes.flow_config import ConfiguredLink, ConfiguredRoute, ConfiguredRule, FlowConfigFacts

_MAIN_RULE = ConfiguredRule(text="", table="main")
_GUEST_INTERFACE_PREFIXES = ("veth", "cali", "lxc", "eni", "tap", "vnet")
"""Name prefixes of the interfaces that lead to a container or virtual machine."""


@dataclass(frozen=True, slots=True)
class InterfaceAddress:
    """One address of one interface."""

    namespace: NamespaceRef
    link: ConfiguredLink
    address: IPv4Interface | IPv6Interface

    @property
    def ip(self) -> str:
        return str(self.address.ip)

    @property
    def has_subnet(self) -> bool:
        return self.address.network.num_addresses > 1

    def is_in_subnet(self, address: str) -> bool:
        return parse_address(address) in self.address.network


@dataclass(frozen=True)
class Layout:
    """The namespaces whose configuration was read. `inventory` has the address of each host."""

    configs: Mapping[NamespaceRef, FlowConfigFacts]
    inventory: Mapping[str, str]
    owners: AddressOwners

    @cached_property
    def attachments(self) -> Sequence[InterfaceAddress]:
        return [
            InterfaceAddress(namespace, link, ip_interface(address))
            for namespace, config in self.configs.items()
            for link in config.links
            for address in link.addresses
        ]

    def list_attachments(self, namespace: NamespaceRef) -> Sequence[InterfaceAddress]:
        return [attachment for attachment in self.attachments if attachment.namespace == namespace]

    def find_attachment(self, namespace: NamespaceRef, interface: str, neighbor: str) -> InterfaceAddress | None:
        """The address from which a namespace talks to a neighbor on an interface."""
        candidates = [
            attachment for attachment in self.list_attachments(namespace) if attachment.link.name == interface
        ]
        return min(candidates, key=lambda attachment: not attachment.is_in_subnet(neighbor), default=None)

    def find_owner(self, address: str, near: NamespaceRef) -> InterfaceAddress | None:
        """The owner of an address. Every host can have the same container network, so that of `near` is preferred."""
        candidates = [attachment for attachment in self.attachments if attachment.ip == address]
        same_host_owners = [candidate for candidate in candidates if candidate.namespace.host == near.host]
        if same_host_owners:
            return same_host_owners[0]
        return candidates[0] if len(candidates) == 1 else None

    def is_owned(self, address: str) -> bool:
        return address in self.owners.by_address or any(attachment.ip == address for attachment in self.attachments)

    def list_peers(self, attachment: InterfaceAddress) -> Sequence[InterfaceAddress]:
        """The addresses of other namespaces whose subnet includes this one, so that they are probably on its link."""
        peers = []
        for other in self.attachments:
            if other.namespace == attachment.namespace or other.ip == attachment.ip:
                continue
            # Every host can use the same container subnet, so a container has peers only on its own host.
            is_same_host = other.namespace.host == attachment.namespace.host
            involves_container = other.namespace.pid or attachment.namespace.pid
            if other.is_in_subnet(attachment.ip) and (is_same_host or not involves_container):
                peers.append(other)
        return peers

    def list_gateway_users(self, gateway: str, near: NamespaceRef) -> Sequence[NamespaceRef]:
        """The namespaces that have a route through a gateway, without the containers of other hosts."""
        return [
            namespace
            for namespace, config in self.configs.items()
            if (namespace.host == near.host or not namespace.pid)
            and any(gateway in route.gateways for route in config.routes)
        ]

    def find_address_evidence(self, namespace: NamespaceRef, address: str) -> str:
        """The evidence that a namespace should have an address, or "" if there is none."""
        config = self.configs[namespace]
        if not namespace.pid and self.inventory.get(namespace.host) == address:
            return "the inventory lists for it"
        for link in config.links:
            if link.tunnel_local == address:
                return f"its tunnel {link.name} uses"
        return "its open connections use" if address in config.socket_addresses else ""


def parse_address(text: str) -> IPv4Address | IPv6Address:
    return ip_address(text.partition("%")[0])


def match_route(config: FlowConfigFacts, target: str, source: str = "") -> ConfiguredRoute | ConfiguredRule | None:
    """The route for an unmarked packet, or the rule that discards it. This explains a refusal by the kernel."""
    for rule in list_matching_rules(config, target, source):
        if rule.action:
            return rule
        route = find_best_route(config, rule.table, target)
        if route and route.kind != "throw":
            return route
    return None


def find_specific_route(config: FlowConfigFacts, target: str, source: str = "") -> ConfiguredRoute | None:
    """The route that delivers an unmarked packet, unless it is a default route."""
    route = match_route(config, target, source)
    if isinstance(route, ConfiguredRoute) and route.kind == "unicast" and prefix_length(route.network):
        return route
    return None


def list_matching_rules(config: FlowConfigFacts, target: str, source: str) -> Iterator[ConfiguredRule]:
    for rule in config.rules or (_MAIN_RULE,):
        if not rule.conditional and _prefix_matches(rule.destination, target) and _prefix_matches(rule.source, source):
            yield rule


def find_best_route(config: FlowConfigFacts, table: str, target: str) -> ConfiguredRoute | None:
    routes = (route for route in config.routes if route.table == table and _prefix_matches(route.network, target))
    return min(routes, key=lambda route: (-prefix_length(route.network), route.metric), default=None)


def prefix_length(network: str) -> int:
    return int(network.partition("/")[2])


def list_unaddressed_links(config: FlowConfigFacts) -> Sequence[ConfiguredLink]:
    """The interfaces that are in service, but have no address and carry no other interface."""
    parents = {link.parent for link in config.links if not link.tunnel_remote}
    is_container = all(link.kind == "veth" or link.name == "lo" for link in config.links)
    links = []
    for link in config.links:
        is_in_service = link.carrier and link.mac and link.kind not in ("dummy", "tun")
        is_configured = link.addresses or link.master or link.name in parents
        leads_to_guest = not is_container and link.name.startswith(_GUEST_INTERFACE_PREFIXES)
        if is_in_service and not is_configured and not leads_to_guest:
            links.append(link)
    return links


def list_uplinks(config: FlowConfigFacts, bridge: str) -> Sequence[ConfiguredLink]:
    """The ports of a bridge that lead to other hosts."""
    return [
        link for link in config.links if link.master == bridge and not link.name.startswith(_GUEST_INTERFACE_PREFIXES)
    ]


def _prefix_matches(prefix: str, address: str) -> bool:
    return not prefix or (bool(address) and parse_address(address) in ip_network(prefix))
