"""Evaluates a rule without its ruleset, as the history of a host's configuration has it."""

from collections.abc import Iterator, Sequence

from bot.core.firewall import iptables, nftables
from bot.core.firewall.packet import Packet, evaluate
from bot.core.firewall.rules import Action, Limit, Lookup, Match, Step


def parse_single_rule(tool: str, text: str) -> Sequence[Step]:
    return nftables.parse_rule(text) if tool == "nft" else iptables.parse_options(text)


def translates_destination(steps: Sequence[Step]) -> bool:
    """Whether it is a DNAT rule, whatever its conditions."""
    return any(action.kind in ("dnat", "redirect") for action in _list_actions(steps))


def translates_source(steps: Sequence[Step], packet: Packet) -> bool:
    """Whether it is an SNAT rule that certainly matches the packet."""
    conditions = (step for step in steps if isinstance(step, Match | Limit))
    matches = all(isinstance(step, Match) and evaluate(step, packet, {}) for step in conditions)
    return matches and any(isinstance(step, Action) and step.kind in ("snat", "masquerade") for step in steps)


def _list_actions(steps: Sequence[Step]) -> Iterator[Action]:
    for step in steps:
        if isinstance(step, Lookup):
            yield from (action for _, action in step.entries)
        elif isinstance(step, Action):
            yield step
