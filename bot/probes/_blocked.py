"""Evaluates a host's firewall rules for clients that are not known, because a denied connection leaves no socket."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from ipaddress import ip_address
from typing import Annotated

from bot.core.firewall.decision import decide
from bot.core.firewall.packet import Packet, Route
from bot.core.firewall.rules import Limit, Rule, Ruleset
from bot.core.firewall.walk import TooComplexError, Walk
from bot.core.path.internal import is_internal
from bot.core.text import sanitize_text
from bot.core.visit.probe import NONE, Facts, JoinedFacts
from bot.probes._text import get_known_facts
from bot.probes.listen_queues import ListenFacts
from bot.probes.netns import NetnsFacts

MAX_TARGETS = 40
RuleKey = tuple[str, str, str]


class BlockedListener(Facts):
    """A TCP listener of the host, and the firewall rule that is denying its clients."""

    address: str
    """The local address to which clients connect."""
    port: int
    """The listener's port."""
    process: str
    """Its process; empty if unknown."""
    chain: str
    """The table and chain of the rule."""
    rule: str
    """The rule as its tool prints it."""
    owner: str
    """The program that wrote the rule, as in `flow_filter`."""
    rejects: bool
    """Whether clients get an error."""
    packets: Annotated[int | None, NONE]
    """Packets that the rule denied in `seconds` of the probe; null if it has no counter."""
    limited: bool
    """Whether the rule is a rate limit. Otherwise it denies every client of the address."""
    count: Annotated[int | None, NONE]
    """Packets or connections at which a rate limit begins to deny."""
    seconds: Annotated[int | None, NONE]
    """The period of `count`; null for a limit on concurrent connections."""
    clients: list[str]
    """Private addresses that have reached the rate limit, at most 10. Only the `recent` module lists its clients."""
    strangers_only: bool
    """Whether the rate limit lists its clients, and none of those that reached it has a private address."""


def list_reachable_denials(ruleset: Ruleset, families: Sequence[str]) -> list[RuleKey]:
    """Return the rules that can deny TCP or UDP of these families, the last resort first. Empty if unknown."""
    packets = [
        Packet(family, protocol, None, None, None, None, iif, state=state, reply=state != "new")
        for family in families
        for state, protocol in (("established", "tcp"), ("new", "udp"), ("new", "tcp"))
        for iif in ("", None)
    ]
    try:
        rules = [outcome.rule for packet in packets for outcome in Walk(ruleset, {}).send(packet)]
    except TooComplexError:
        return []
    return list(dict.fromkeys(name_rule(rule) for rule in reversed(rules) if rule))


def list_neighbor_denials(ruleset: Ruleset, interfaces: Mapping[str, str]) -> list[RuleKey]:
    """Return the rules that certainly deny IPv6 neighbor discovery, unless they are meant to deny all of IPv6."""
    found = []
    for text in [one for one in interfaces if ":" in one and not one.startswith("fe80:")][:MAX_TARGETS]:
        address = ip_address(text)
        any_tcp = Packet("ip6", "tcp", None, address, None, None, interfaces[text], state=None)
        packets = any_tcp, replace(any_tcp, protocol="icmpv6", state="untracked")
        tcp, neighbor = (decide(Walk(ruleset, {address: Route("local", "lo")}), one).request for one in packets)
        if tcp.kind in ("accept", "unknown") and neighbor.kind != "unknown":
            found += [name_rule(one.rule) for one in neighbor.denials if one.rule]
    return found


def find_blocked_listeners(
    ruleset: Ruleset,
    growth: Mapping[RuleKey, int | None],
    interfaces: Mapping[str, str],
    recent: Mapping[str, int],
    seen: JoinedFacts,
) -> list[BlockedListener]:
    """Find denials that were not meant for closed ports.

    `growth` has the rules whose counter rose or that have none, `interfaces` the interface of each local address, and
    `recent` the hits of each client that a rate limit has just seen.
    """
    sockets, spaces = get_known_facts(seen, "listen_queues"), get_known_facts(seen, "netns")
    if not growth or not isinstance(sockets, ListenFacts) or not isinstance(spaces, NetnsFacts):
        return []
    own = {name for name, space in spaces.namespaces.items() if space.host}
    targets = {
        (address, listener.port): listener.process
        for address in interfaces
        for listener in sockets.listeners
        if listener.netns in own and not address.startswith("fe80:")
        if listener.address.strip("[]") in (address, "*", "::" if ":" in address else "0.0.0.0")  # noqa: S104
    }
    routes = {ip_address(address): Route("local", "lo") for address in interfaces}
    found: dict[tuple[Rule, int], BlockedListener] = {}
    for (address, port), process in list(targets.items())[:MAX_TARGETS]:
        packet = Packet(
            "ip6" if ":" in address else "ip", "tcp", None, ip_address(address), port, iif=interfaces[address]
        )
        decision = decide(Walk(ruleset, routes), packet)
        denials: list[tuple[Rule, Limit | None, str, RuleKey]] = [
            (rule, limit, denial.verdict, key)
            for rule, limit, denial in decision.rate_limits
            if denial.rule and growth.get(key := name_rule(rule if limit.above else denial.rule))
        ]
        # Rules that close a port are intended. keepalived closes a whole address, often without anyone knowing.
        denials += [
            (one.rule, None, one.verdict, key)
            for one in decision.request.denials
            if one.rule and one.rule.owner == "keepalived" and (key := name_rule(one.rule)) in growth
            if decision.request.kind != "unknown"
        ]
        for rule, limit, verdict, key in denials:
            listed = limit is not None and "--hitcount" in rule.text
            clients = [one for one, hits in recent.items() if limit and listed and hits >= (limit.count or 0)]
            private = [str(ip_address(one)) for one in clients if is_internal(one)]
            table, chain, text = name_rule(rule)
            blocked = BlockedListener(
                address=address, port=port, process=process, chain=f"{table} {chain}", rule=text,
                owner=rule.owner, rejects=verdict == "reject", packets=growth[key], limited=limit is not None,
                count=limit.count if limit else None, seconds=limit.seconds if limit else None, clients=private[:10],
                strangers_only=listed and not private,
            )  # fmt: skip
            found.setdefault((rule, port), blocked)
    return list(found.values())


def name_rule(rule: Rule) -> RuleKey:
    """The table, chain and text of a rule, as a `Denial` has them."""
    return sanitize_text(rule.table, 80), sanitize_text(rule.chain, 80), sanitize_text(rule.text, 200)
