"""Reads the IPv4 and IPv6 policy routing rules (`ip rule`) of the host's namespace, and the size of their tables.

The rules are skipped on a host with routes on only one interface, because they cannot change its outgoing interface.
"""

import re
from collections.abc import Iterator, Sequence
from ipaddress import ip_address, ip_network

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import FIND_IP, parse_address_row, parse_number, require_tools

MAX_LISTED = 200
BUILT_IN_TABLES = ("local", "main", "default")


class RouteRule(Facts):
    """A routing rule other than the kernel's defaults."""

    priority: int
    """Priority. The kernel evaluates the lowest number first."""
    selector: str
    """The packets that it matches, as `ip rule` prints them: "from 192.0.2.10", "not from all fwmark 0x1"."""
    table: str
    """Name or number of the routing table that it looks up; empty for other actions."""
    routes: int | None
    """Number of routes of its address family in that table, among the host's first 20,000. Null if none was found, but
    not all routes were read."""
    interface: str
    """The interface with a source address that the rule selects; empty if it selects none of the host's addresses."""
    family: str = "ipv4"
    """Address family: "ipv4" or "ipv6"."""


class RouteRulesFacts(Facts):
    """Policy routing rules."""

    read: bool
    """Whether the rules were read. They are skipped on a host with routes on only one interface."""
    rules: list[RouteRule]
    """IPv4 and IPv6 rules, excluding the kernel's defaults; at most 200."""


GATHER = Gather((), awk=read_script(__name__, "gather.awk"))

SCRIPT = FIND_IP + require_tools("awk", "grep", "head") + read_script(__name__, "show.sh")

_RULE = re.compile(r"(\d{1,10}):\s+(\S.{0,500}?)\s*")
_LOOKUP = re.compile(r" lookup (\S+)(?!\S| .*\b(?:blackhole|unreachable|prohibit|nop|goto)\b)")
_NOT_A_SELECTOR = re.compile(r" (?:lookup|suppress_\w+|realms|proto) \S+")
_TABLE = re.compile(r"(\S{1,60}) (\d{1,9})")


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> RouteRulesFacts:
    """Parse the rules, table sizes and addresses of each address family. Raises ParseError."""
    ipv4_text, _, ipv6_text = readings[-1].text.strip("\n").partition("\nipv6\n")
    if ipv4_text == "one network":
        return RouteRulesFacts(read=False, rules=[])
    if not ipv4_text:
        raise ParseError("no rules")
    return RouteRulesFacts(
        read=True, rules=[*_parse_rules(ipv4_text, "ipv4"), *_parse_rules(ipv6_text, "ipv6")][:MAX_LISTED]
    )


def _parse_rules(text: str, family: str) -> Iterator[RouteRule]:
    rules_text, _, rest = text.partition("\n\n")
    route_count_by_table = {
        match[1]: parse_number(match[2]) for line in rest.splitlines() if (match := _TABLE.fullmatch(line))
    }
    address_rows = filter(None, map(parse_address_row, rest.splitlines()))
    interface_by_address = {cidr.partition("/")[0]: interface for interface, cidr in address_rows}
    unlisted_table_size = None if "incomplete" in rest.splitlines() else 0
    for line in rules_text.splitlines():
        if (match := _RULE.fullmatch(line)) is None:
            raise ParseError(f"expected a routing rule, got {line[:60]!r}")
        priority, rule_text = match.groups()
        selector = _NOT_A_SELECTOR.sub("", rule_text)
        lookup = _LOOKUP.search(rule_text)
        table = lookup[1] if lookup else ""
        if selector != "from all" or table not in BUILT_IN_TABLES:
            yield RouteRule(
                priority=parse_number(priority),
                selector=sanitize_text(selector, 200),
                table=sanitize_text(table, 60),
                routes=route_count_by_table.get(table, unlisted_table_size),
                interface=sanitize_text(_find_interface(selector, interface_by_address), 60),
                family=family,
            )


def _find_interface(selector: str, interface_by_address: dict[str, str]) -> str:
    source = re.match(r"from (?!all\b)(\S+)", selector)  # a negated rule starts with "not"
    if source is None:
        return ""
    try:
        network = ip_network(source[1], strict=False)
    except ValueError:
        raise ParseError(f"expected a network, got {source[1][:60]!r}") from None
    return next(
        (name for address, name in interface_by_address.items() if name != "lo" and ip_address(address) in network), ""
    )


PROBE = Probe(
    name="route_rules",
    question="Which policy routing rules exist, and do their tables have routes?",
    script=SCRIPT,
    parse=parse,
    facts=RouteRulesFacts,
    gather=GATHER,
)
