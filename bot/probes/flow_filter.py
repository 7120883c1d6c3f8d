"""Finds the rules of the packet filter that may deny one connection, with their counters.

A rule is proven guilty by two looks with packets of the connection between them: :func:`compare_looks`. Rules that name
other ports, addresses or interfaces are left out. The connection is in the shell variables that
`bot.core.path.flow.ask_about` sets.
"""

import ipaddress
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, JoinedFacts, NoEvidence, NotApplicable, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.probes._filter_rules import PRINT_RULES, READ_RULES
from bot.probes._flow import ENTER_FLOW
from bot.probes._text import get_known_facts, parse_number, require_tools
from bot.probes.flow_route import FlowRouteFacts
from bot.probes.flow_seen import FlowSeenFacts

MOST = 100


class FlowDenial(Facts):
    """A rule, or the policy of a chain, that may drop or reject packets of the connection."""

    tool: str
    """The tool that shows it: "iptables", "iptables-legacy", "ip6tables", "ip6tables-legacy" or "nft"."""
    table: str
    """Its table, with the family for nft: "filter", "inet firewalld"."""
    chain: str
    """Its chain."""
    rule: str
    """The rule as its tool prints it, without counters; "policy DROP" for the policy of a chain."""
    rejects: bool
    """Whether the sender is told."""
    counted: bool
    """Whether it has a counter. Rules of nft need not have one."""
    packets: int
    """Packets that it denied: between the two looks, or ever since if there was only one. 0 without a counter."""


class FlowFilterFacts(Facts):
    """What the packet filter may deny of this connection in its network namespace."""

    denials: list[FlowDenial]
    """Rules that may deny it, at most 100."""
    sent: int
    """Packets of the connection that were sent between two looks, as far as they should pass here; 0 if there was only
    one look."""
    lost: int
    """Packets that the IP layer lost without counting a reason, between the two looks or ever since."""


SCRIPT = (
    ENTER_FLOW
    + require_tools("awk", "readlink")
    + PRINT_RULES
    + read_script(__name__, "flow_filter.read_rules.sh", PARSE_RULES=READ_RULES)
)

_DENIAL = re.compile(
    r"deny\t(-|\d{1,20})\t([\w-]{1,20})\t([^\t]{1,200})\t([^\t]{1,200})\t([a-z ]{0,2000})\t(.{1,4000})"
)
_PROTOCOL = re.compile(r"(?<!! )-p (\w+)|\b(icmp|icmpv6|tcp|udp|sctp) (?:dport|sport|type|flags)\b|l4proto (\w+)")
_WORDS = r"(\{[^}]*\}|[^\s{!@]\S*)"
_PORTS = re.compile(rf"(?<!! )(?:--[sd]ports?|\b[sd]port) {_WORDS}")
_NETWORKS = re.compile(rf"(?<!! )(?:-[sd]|\b[sd]addr) {_WORDS}")
_CARDS = re.compile(r"(?<!! )(?:-[io]|\b[io]ifname) \"?([^\s\"{!@]+)")
_CLIENT_PORTS = range(1024, 65536)


@dataclass(frozen=True, slots=True)
class _Named:
    """What rules may name if they are about the connection. Answers go the other way."""

    hooks: frozenset[str]
    protocol: str
    ports: frozenset[int]
    addresses: Sequence[ipaddress.IPv4Address | ipaddress.IPv6Address]
    cards: frozenset[str]


def parse(readings: Sequence[Reading], seen: JoinedFacts) -> FlowFilterFacts:
    """Parse the rules. Raises ParseError, NotApplicable when no connection was asked about."""
    text = readings[-1].text.strip("\n")
    if text == "unasked":
        raise NotApplicable("no connection was asked about")
    if text == "closed":
        raise NoEvidence("only root may read the rules of the packet filter")
    head, *lines = text.splitlines() or [""]
    lost = re.fullmatch(r"lost (-?\d{1,20}) (-?\d{1,20})", head)
    if lost is None:
        raise ParseError(f"expected what the IP layer lost, got {head[:60]!r}")
    named, denials = _name_parts(seen), []
    for line in lines:
        found = _DENIAL.fullmatch(line)
        if found is None:
            if failed := line.partition("failed ")[2]:
                raise NoEvidence(f"the rules of {sanitize_text(failed, 40)} cannot be read")
            raise ParseError(f"expected a rule of the packet filter, got {line[:60]!r}")
        count, tool, table, chain, hooks, rule = found.groups()
        if named is None or (_is_on_path(hooks.split(), named) and _may_mean(rule, named)):
            denials.append(
                FlowDenial(
                    tool=tool,
                    table=sanitize_text(table, 80),
                    chain=sanitize_text(chain, 80),
                    rule=sanitize_text(rule, 200),
                    rejects=re.search(r"\breject\b", rule, re.IGNORECASE) is not None,
                    counted=count != "-",
                    packets=0 if count == "-" else parse_number(count),
                )
            )
    return FlowFilterFacts(denials=denials[:MOST] if named else denials, sent=0, lost=int(lost[1]) + int(lost[2]))


def compare_looks(before: FlowFilterFacts, after: FlowFilterFacts, sent: int) -> FlowFilterFacts:
    """What the rules of the first look denied up to the second, while `sent` packets of the connection were sent."""
    counts = {key: rule.packets for key, rule in _number_rules(after.denials)}
    denials = [
        rule.model_copy(update={"packets": max(0, counts.get(key, rule.packets) - rule.packets)})
        for key, rule in _number_rules(before.denials)
    ]
    return FlowFilterFacts(denials=denials, sent=sent, lost=max(0, after.lost - before.lost))


def _number_rules(rules: Iterable[FlowDenial]) -> Iterable[tuple[tuple[object, ...], FlowDenial]]:
    """Each rule with a key. A chain may have the same rule twice."""
    duplicates: Counter[tuple[str, ...]] = Counter()
    for rule in rules:
        key = (rule.tool, rule.table, rule.chain, rule.rule)
        duplicates[key] += 1
        yield (*key, duplicates[key]), rule


def _name_parts(seen: JoinedFacts) -> _Named | None:
    """What rules about the connection may name. None if it is unknown: then no rule is left out."""
    route, tracked = get_known_facts(seen, "flow_route"), get_known_facts(seen, "flow_seen")
    if not isinstance(route, FlowRouteFacts):
        return None
    flows = tracked.tracked if isinstance(tracked, FlowSeenFacts) else []
    addresses = {
        route.to, route.source or route.forth.source, *(server.address for server in route.servers),
        *(address for flow in flows for address in (flow.source, flow.server, flow.client)),
    }  # fmt: skip
    routes = [direction for direction in (route.forth, route.back) if direction]
    # where the address is translated, the route is that of another one
    moved = any(flow.server != route.to for flow in flows)
    cards = set[str]() if moved else {route.card, *(direction.interface for direction in routes)}
    ends = not route.source or route.forth.outcome == "local"
    hooks = {"input", "output"} if ends else {"forward"}
    return _Named(
        hooks=frozenset({"input", "output", "forward"} if moved or route.servers else hooks),
        protocol=route.protocol,
        ports=frozenset({route.port, *(one.port for one in route.servers), *(flow.server_port for flow in flows)}),
        addresses=[ipaddress.ip_address(address) for address in sorted(addresses - {""})],
        cards=frozenset(cards - {""}),
    )


def _is_on_path(hooks: Sequence[str], named: _Named) -> bool:
    return not hooks or any(hook in named.hooks or hook.endswith("routing") for hook in hooks)


def _may_mean(rule: str, named: _Named) -> bool:
    """Whether nothing that the rule names is another connection's. What is not understood may mean this one."""
    rule = rule.partition(" reject with ")[0]
    protocols = {word for found in _PROTOCOL.findall(rule) for word in found if word}
    return (
        protocols <= {named.protocol, "all"}
        and all(any(_has_port(part, named) for part in _split(words)) for words in _PORTS.findall(rule))
        and all(any(_has_address(part, named) for part in _split(words)) for words in _NETWORKS.findall(rule))
        and (not named.cards or all(_has_card(name, named) for name in _CARDS.findall(rule)))
    )


def _split(words: str) -> Sequence[str]:
    return [part for part in re.split(r"[{},\s]+", words) if part]


def _has_port(part: str, named: _Named) -> bool:
    low, _, high = part.replace("-", ":").partition(":")
    if not (low + high).isdecimal():
        return True
    ports = range(int(low or 0), int(high or low) + 1)
    wide = len(ports) > 1 and ports[-1] >= _CLIENT_PORTS[0]  # the port of the client may be among them
    return wide or bool(named.ports.intersection(ports)) or named.ports == {0}


def _has_address(part: str, named: _Named) -> bool:
    try:
        network = ipaddress.ip_network(part, strict=False)
    except ValueError:
        return True
    return any(address in network for address in named.addresses)


def _has_card(name: str, named: _Named) -> bool:
    stem = name.rstrip("+*")
    return any(card.startswith(stem) if stem != name else card == name for card in named.cards)


PROBE = Probe(
    name="flow_filter",
    question="Which rules of the packet filter may deny the connection that was asked about?",
    script=SCRIPT,
    parse=parse,
    facts=FlowFilterFacts,
    timeout=10.0,
    max_bytes=262_144,
    beside=("flow_route", "flow_seen"),
)
