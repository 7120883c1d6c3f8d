"""Precomputes sums and lookups over IPVS readings, because tables may be large."""

import ipaddress
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from bot.core.visit.probe import ParseError
from bot.probes._keepalived_files import Budget
from bot.probes.ipvs.keepalived import LvsConfig, parse_config
from bot.probes.ipvs.reading import IpvsReading

_MOST_WIDE = 32


@dataclass(slots=True)
class ServerGroup:
    """Real servers of one service. Ports are counted only for servers with a weight above 0."""

    servers: int = 0
    weighted: int = 0
    ports: Counter[int] = field(default_factory=Counter)
    ports_of: dict[str, list[int]] = field(default_factory=dict)
    accepting: set[str] = field(default_factory=set)

    def disagrees(self, port: int) -> bool:
        """Return whether at least half of the servers with weight use another port."""
        return self.weighted > 1 and self.ports[port] * 2 <= self.weighted


@dataclass(frozen=True, slots=True)
class AddressSet:
    """Local addresses of one namespace: single addresses, and a few networks (127.0.0.0/8, AnyIP)."""

    alone: frozenset[str]
    wide: tuple[ipaddress.IPv4Network | ipaddress.IPv6Network, ...]
    versions: frozenset[int] = frozenset()
    """The IP versions of which an address or a network was read."""

    @staticmethod
    def of(places: Iterable[str]) -> "AddressSet":
        """Build from addresses and networks. Raises ParseError."""
        unique = frozenset(places)
        try:
            alone = [ipaddress.ip_address(place) for place in unique if "/" not in place]
            wide = [ipaddress.ip_network(place, strict=False) for place in sorted(unique) if "/" in place]
        except ValueError as error:
            raise ParseError(f"expected local addresses: {error}"[:100]) from None
        wide = wide[:_MOST_WIDE]
        versions = {address.version for address in alone} | {network.version for network in wide}
        return AddressSet(frozenset(map(str, alone)), tuple(wide), frozenset(versions))

    def has(self, address: str) -> bool | None:
        """Return whether an address is local; None when no address of its family was read."""
        if address in self.alone:
            return True
        wanted = ipaddress.ip_address(address)
        if wanted.version not in self.versions:
            return None
        return any(wanted in network for network in self.wide)


@dataclass(frozen=True, slots=True)
class ReadingsIndex:
    """Lookup tables by pid. `excluded` holds the addresses that the table's owner does not manage."""

    groups: Mapping[tuple[int, str], ServerGroup]
    local: Mapping[int, AddressSet]
    excluded: Mapping[int, AddressSet]
    services: Mapping[int, int]
    servers: Mapping[int, int]
    configs: Mapping[int, Sequence[LvsConfig]] = field(default_factory=dict)

    @staticmethod
    def of(looks: Sequence[IpvsReading], labels: Mapping[int, str] | None = None) -> "ReadingsIndex":
        """Build from the readings, and the labels of their namespaces by pid. Raises ParseError."""
        last = looks[-1]
        groups: dict[tuple[int, str], ServerGroup] = {(pid, one.name): ServerGroup() for pid, one in last.services}
        for (pid, service, _at), server in last.servers.items():
            group = groups.setdefault((pid, service), ServerGroup())
            group.servers += 1
            if server.weight > 0:
                group.weighted += 1
                group.ports[server.at.port] += 1
                group.ports_of.setdefault(server.at.address, []).append(server.at.port)
        for (pid, service, at), verdict in (item for look in looks for item in look.verdicts.items()):
            if verdict == "accepted" and (pid, service) in groups:
                groups[pid, service].accepting.add(at)
        # Addresses and configurations are only read in the first sample.
        return ReadingsIndex(
            groups,
            {pid: AddressSet.of(places) for look in looks for pid, places in look.local.items()},
            {pid: AddressSet.of(places) for look in looks for pid, places in look.excluded.items()},
            Counter(pid for pid, _one in last.services),
            Counter(key[0] for key in last.servers),
            _parse_configs(looks[0], labels or {}),
        )


def _parse_configs(look: IpvsReading, labels: Mapping[int, str]) -> dict[int, list[LvsConfig]]:
    """Parse the host's own configurations first, so that those in a user's namespace cannot use up their budget."""
    budget = Budget()
    tables = sorted(look.configs, key=lambda table: labels.get(table) != "host")
    return {table: [parse_config(pid, files, budget) for pid, files in look.configs[table].items()] for table in tables}
