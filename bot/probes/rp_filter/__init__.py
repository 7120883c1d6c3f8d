"""Reads the reverse path filter mode of each interface (net.ipv4.conf.*.rp_filter). IPv6 has no such setting.

The effective mode is the larger of `all` and the interface's own value: 0 is off, 1 strict and 2 loose. Namespaces
other than the host's are only read if the filter has dropped a packet there (IPReversePathFilter).
"""

import re
from collections.abc import Sequence

from pydantic import computed_field

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, Probe, Reading, Scope
from bot.core.visit.scripts import read_script
from bot.probes._shared.derived import DerivedFacts
from bot.probes._shared.text import require_evidence, require_tools, split_by_namespace
from bot.probes.routes import RoutesFacts, Routing

STRICT = 1


class AsymmetricSender(Facts):
    """A sender that the strict filter is dropping, because the route back to it uses another interface."""

    address: str
    """Its IPv4 address."""
    interface: str
    """The interface on which its packets arrive."""
    reply_interface: str
    """The interface of the route back to it."""


class ReversePathFilter(DerivedFacts):
    """net.ipv4.conf.*.rp_filter of one namespace."""

    all: int
    """Value of `all`: the minimum for every interface."""
    interfaces: dict[str, int]
    """Each interface's own value, without `all` and `default`."""
    strict: list[str]
    """Interfaces in strict mode, where max(all, own) is 1, excluding loopback."""
    loose: list[str]
    """Interfaces in loose mode, where max(all, own) is 2, excluding loopback."""
    uplinks: list[str] | None = None
    """Interfaces with an IPv4 default route; null if the visit has no routing tables."""
    asymmetric: list[AsymmetricSender] = []  # noqa: RUF012 - pydantic copies defaults
    """A sample of the senders that account for most of the drops, from a short capture while packets are being dropped.
    Empty if none was proven, or if the host has no python3."""

    @computed_field
    @property
    def strict_uplinks(self) -> list[str]:
        """Interfaces in strict mode that have an IPv4 default route."""
        return [name for name in self.strict if name in (self.uplinks or ())]

    @computed_field
    @property
    def strict_internal(self) -> list[str]:
        """The other interfaces in strict mode."""
        return [name for name in self.strict if name not in (self.uplinks or ())]

    @computed_field
    @property
    def dropping_interface(self) -> str:
        """The interface on which all of `asymmetric` arrive. Without such senders, the only strict interface, if `all`
        is 0. Otherwise empty."""
        interfaces = {sender.interface for sender in self.asymmetric}
        if not interfaces and self.all == 0:
            interfaces = set(self.strict)
        return interfaces.pop() if len(interfaces) == 1 else ""


class RpFilterFacts(Facts):
    """Reverse path filters by namespace."""

    namespaces: dict[str, ReversePathFilter]
    """Settings by namespace id, for the host and for every namespace in which the filter has dropped a packet."""


GATHER = Gather(("/proc/sys/net/ipv4/conf/*/rp_filter",), awk=read_script(__name__, "gather.awk"))

SCRIPT = require_tools("grep") + read_script(__name__, "read_namespaces.sh")

_EXPECTED_FORMAT = "INTERFACE/rp_filter:VALUE in a namespace"
_ROW = re.compile(r"([^/]{1,64})/rp_filter:(\d{1,3})")


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> RpFilterFacts:
    """Parse `in NAMESPACE` lines, each followed by `INTERFACE/rp_filter:VALUE` lines. Raises ParseError."""
    require_evidence(other_facts, "netns")
    sections = split_by_namespace(readings[-1].text, _EXPECTED_FORMAT)
    if not sections:
        raise ParseError("no reverse path filters")
    # A namespace without values was deleted during the visit.
    filters = {inode: _parse_filters(lines) for inode, lines in sections.items() if lines}
    routes = other_facts.get("routes")
    if isinstance(routes, RoutesFacts):
        filters = {
            inode: _add_uplinks(reverse_path_filter, routes.namespaces.get(inode))
            for inode, reverse_path_filter in filters.items()
        }
    return RpFilterFacts(namespaces=filters)


def _add_uplinks(filters: ReversePathFilter, table: Routing | None) -> ReversePathFilter:
    default_routes = table.default4 if table else []
    return filters.model_copy(update={"uplinks": [route.interface for route in default_routes]})


def _parse_filters(lines: str) -> ReversePathFilter:
    values = {}
    for line in lines.split("\n"):
        if (row := _ROW.fullmatch(line)) is None:
            raise ParseError(f"expected {_EXPECTED_FORMAT}, got {line[:60]!r}")
        interface, mode = row.groups()
        values[interface] = int(mode)
    return compute_effective_filters(values)


def compute_effective_filters(values: dict[str, int]) -> ReversePathFilter:
    """Compute which filter is in effect on each interface. Raises ParseError when `all` is missing."""
    if "all" not in values:
        raise ParseError(f"no rp_filter value for all among {', '.join(list(values)[:8])}")
    configured_modes = {
        sanitize_text(name, 64): value for name, value in values.items() if name not in ("all", "default")
    }
    effective_modes = {name: max(values["all"], value) for name, value in configured_modes.items() if name != "lo"}
    return ReversePathFilter(
        all=values["all"],
        interfaces=configured_modes,
        strict=sorted(name for name, value in effective_modes.items() if value == STRICT),
        loose=sorted(name for name, value in effective_modes.items() if value > STRICT),
    )


PROBE = Probe(
    name="rp_filter",
    question="Which reverse path filter mode does each interface use?",
    script=SCRIPT,
    parse=parse,
    facts=RpFilterFacts,
    scope=Scope.NETNS,
    max_bytes=1_048_576,
    after=("netns",),
    optional_after=("routes",),
    gather=GATHER,
)
