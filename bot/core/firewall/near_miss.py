"""Finds the DNAT rule for a connection's port that does not apply because of a single condition."""

from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.core.firewall.packet import Address, Packet, Route, evaluate
from bot.core.firewall.rules import Action, Chain, Lookup, Match, Rule, Ruleset

_PHRASE_BY_FIELD = {"iifname": "packets that arrive on", "saddr": "packets from", "daddr": "packets for"}


class NearMiss(NamedTuple):
    """A rule, its target, and why it does not match: "applies only to packets that arrive on wan0"."""

    rule: Rule
    target: str
    reason: str


class _DnatCandidate(NamedTuple):
    """A DNAT rule, with the conditions of the jumps that lead to it."""

    rule: Rule
    target: str
    jump_conditions: tuple[Match, ...]


def find_near_miss(ruleset: Ruleset, packet: Packet, routes: Mapping[Address, Route]) -> NearMiss | None:
    inbound_candidates = _list_candidates(ruleset, "prerouting", packet, routes)
    if packet.iif != "":
        applicable_candidates = inbound_candidates
    else:
        applicable_candidates = _list_candidates(ruleset, "output", packet, routes)
    applicable_rules = {candidate.rule for candidate in applicable_candidates}
    only_inbound = [candidate for candidate in inbound_candidates if candidate.rule not in applicable_rules]
    for candidate in (*applicable_candidates, *only_inbound):
        if reason := _explain_miss(candidate, packet, routes, sees_packet=candidate.rule in applicable_rules):
            return NearMiss(candidate.rule, candidate.target, reason)
    return None


def _list_candidates(
    ruleset: Ruleset, hook: str, packet: Packet, routes: Mapping[Address, Route]
) -> list[_DnatCandidate]:
    """The DNAT rules below a hook. Each chain is visited once, preferably through jumps that the packet takes."""
    base_chains = [
        base_chain
        for base_chain in ruleset.chains.values()
        if base_chain.hook == hook and base_chain.family in (packet.family, "inet")
    ]
    pending: deque[tuple[Chain, tuple[Match, ...]]] = deque((chain, ()) for chain in base_chains)
    visited: set[Chain] = set()
    candidates = []
    while pending:
        chain, conditions = pending.popleft()
        if chain in visited:
            continue
        visited.add(chain)
        for rule in chain.rules:
            for matches, action in _list_actions(rule):
                target_chain = ruleset.chains.get((rule.tool, rule.table, action.target))
                if action.kind in ("dnat", "redirect"):
                    candidates.append(_DnatCandidate(rule, action.target, conditions))
                elif action.kind in ("jump", "goto") and target_chain:
                    is_taken = all(evaluate(match, packet, routes) is not False for match in matches)
                    enqueue = pending.appendleft if is_taken else pending.append
                    enqueue((target_chain, (*conditions, *matches)))
    return candidates


def _list_actions(rule: Rule) -> Iterator[tuple[Sequence[Match], Action]]:
    """Each action of a rule with its conditions. A verdict map has one for each entry."""
    matches = _list_matches(rule)
    for step in rule.steps:
        if isinstance(step, Action):
            yield matches, step
        elif isinstance(step, Lookup):
            for key, action in step.entries:
                if action.kind in ("jump", "goto"):
                    yield [*matches, key], action


def _list_matches(rule: Rule) -> list[Match]:
    return [step for step in rule.steps if isinstance(step, Match)]


def _explain_miss(
    candidate: _DnatCandidate, packet: Packet, routes: Mapping[Address, Route], *, sees_packet: bool
) -> str | None:
    # A port in a jump does not count, or every Kubernetes Service with that port would be a near miss.
    rule_matches = _list_matches(candidate.rule)
    port_matches = [match for match in rule_matches if _tested_field(match) == "dport" and not match.negated]
    if not port_matches:
        return None
    matches = list(dict.fromkeys([*candidate.jump_conditions, *rule_matches]))
    other_protocol_packet = replace(packet, protocol="udp" if packet.protocol == "tcp" else "tcp")
    failing_matches = [match for match in matches if evaluate(match, packet, routes) is False]
    if failing_matches and all(evaluate(match, other_protocol_packet, routes) for match in matches):
        return f"applies only to {other_protocol_packet.protocol}"
    if not all(evaluate(match, packet, routes) for match in port_matches):
        return None
    if not sees_packet and not failing_matches:
        return "applies only to packets that arrive from outside, not to this host's own connections"
    return _describe_condition(failing_matches[0]) if len(failing_matches) == 1 else None


def _describe_condition(match: Match) -> str:
    subject = _PHRASE_BY_FIELD.get(_tested_field(match))
    if subject is None:
        return ""
    values = ", ".join(" . ".join(value) for value in (match.values or ())[:3])
    if match.negated:
        return f"does not apply to {subject} {values}"
    return f"applies only to {subject} {values}"


def _tested_field(match: Match) -> str:
    """The packet's field that a match tests, without its header; "" if it tests several."""
    return match.keys[0].rpartition(" ")[2] if len(match.keys) == 1 else ""
