"""Reads on which interfaces the reverse path filter drops packets (net.ipv4.conf.*.rp_filter).

The effective value is the larger of `all` and the interface's own: 0 is off, 1 strict, 2 loose. The host's namespace is
always read, others only when the kernel has dropped a packet for this reason there (IPReversePathFilter).
"""

import re
from collections.abc import Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, Probe, Reading, Scope
from bot.core.visit.scripts import read_script
from bot.probes._text import require_evidence, require_tools, split_by_namespace

STRICT = 1


class ReversePathFilter(Facts):
    """net.ipv4.conf.*.rp_filter of one namespace."""

    all: int
    """Value of `all`: the minimum for every interface."""
    interfaces: dict[str, int]
    """Each interface's own value, without `all` and `default`."""
    strict: list[str]
    """Interfaces with a strict filter: max(all, own) is 1. Loopback is left out."""
    loose: list[str]
    """Interfaces with a loose filter: max(all, own) is 2. Loopback is left out."""


class RpFilterFacts(Facts):
    """Reverse path filters by namespace."""

    namespaces: dict[str, ReversePathFilter]
    """Filters by namespace id. Other namespaces than the host's are included only if a packet was ever dropped
    there."""


GATHER = Gather(
    ("net/netstat", "/proc/sys/net/ipv4/conf/*/rp_filter"),
    awk=read_script(__name__, "rp_filter.gather.awk"),
)

SCRIPT = require_tools("grep") + read_script(__name__, "rp_filter.read_namespaces.sh")

_EXPECTED = "INTERFACE/rp_filter:VALUE in a namespace"
_ROW = re.compile(r"([^/]{1,64})/rp_filter:(\d{1,3})")


def parse(readings: Sequence[Reading], seen: JoinedFacts) -> RpFilterFacts:
    """Parse `in NAMESPACE` lines, each followed by `INTERFACE/rp_filter:VALUE` lines. Raises ParseError."""
    require_evidence(seen, "netns")
    found = split_by_namespace(readings[-1].text, _EXPECTED)
    if not found:
        raise ParseError("no reverse path filters")
    # a namespace without values ended during the visit and is left out
    return RpFilterFacts(namespaces={inode: _parse_filters(lines) for inode, lines in found.items() if lines})


def _parse_filters(lines: str) -> ReversePathFilter:
    values = {}
    for line in lines.split("\n"):
        row = _ROW.fullmatch(line)
        if row is not None:
            values[row[1]] = int(row[2])
        else:
            raise ParseError(f"expected {_EXPECTED}, got {line[:60]!r}")
    return compute_effective_filters(values)


def compute_effective_filters(values: dict[str, int]) -> ReversePathFilter:
    """Compute which filter is in effect on each interface. Raises ParseError when `all` is missing."""
    if "all" not in values:
        raise ParseError(f"no rp_filter value for all among {', '.join(list(values)[:8])}")
    own = {sanitize_text(name, 64): value for name, value in values.items() if name not in ("all", "default")}
    force = {name: max(values["all"], value) for name, value in own.items() if name != "lo"}
    return ReversePathFilter(
        all=values["all"],
        interfaces=own,
        strict=sorted(name for name, value in force.items() if value == STRICT),
        loose=sorted(name for name, value in force.items() if value > STRICT),
    )


PROBE = Probe(
    name="rp_filter",
    question="Which interfaces drop packets because of the reverse path filter?",
    script=SCRIPT,
    parse=parse,
    facts=RpFilterFacts,
    scope=Scope.NETNS,
    max_bytes=1_048_576,
    after=("netns",),
    gather=GATHER,
)
