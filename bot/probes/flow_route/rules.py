"""Says which routing rules and tables a route lookup went through. `ip route get` names at most the table."""

from collections.abc import Mapping, Sequence
from ipaddress import ip_address, ip_network
from itertools import pairwise
from typing import NamedTuple

from bot.core.text import sanitize_text

MAX_RULES = 200
MAX_SHOWN_RULES = 3
_DEFAULT_RULES = frozenset(
    {"0: from all lookup local", "32766: from all lookup main", "32767: from all lookup default"}
)
_REFUSING_ACTIONS = ("unreachable", "prohibit", "blackhole")
_KNOWN_SELECTORS = frozenset({"from", "to", "iif", "lookup", "proto"})


class _MatchingRule(NamedTuple):
    """A rule that either refuses the packet with `action`, or looks it up in `table`."""

    priority: str
    action: str
    table: str


def describe_policy(query: str, lines: Sequence[str], table: str | None) -> str:
    """A note to append to a sentence, or "" if the host has only the default rules.

    `query` has the arguments of `ip route get`, and `lines` are those of `ip rule`. `table` is None if it failed.
    """
    if not _uses_policy(query, lines):
        return ""
    packet = _parse_query(query)
    steps = [
        f"rule {rule.priority}, {rule.action or f'table {rule.table}'}" for rule in _follow_rules(packet, lines, table)
    ]
    if not steps and table is not None:  # the rule has a selector that is not evaluated here
        steps = [f"table {table}"]
    source = f"from {packet['from']}" if "from" in packet else "without a source address"
    note = f"looked up {source}: {'; '.join(steps[:MAX_SHOWN_RULES]) or 'no rule matches'}"
    return f" ({sanitize_text(note, 200)})"


def list_rule_targets(query: str, lines: Sequence[str], table: str | None) -> list[str]:
    """The tables and actions that the rules select. The arguments are those of `describe_policy`."""
    if not _uses_policy(query, lines):
        return []
    if table is not None:
        return [sanitize_text(table, 64)]
    return [sanitize_text(rule.action or rule.table, 64) for rule in _follow_rules(_parse_query(query), lines, None)]


def _uses_policy(query: str, lines: Sequence[str]) -> bool:
    return bool(query) and not _DEFAULT_RULES.issuperset(" ".join(line.split()) for line in lines)


def _parse_query(query: str) -> dict[str, str]:
    destination, *options = query.split()
    return {"to": destination, "iif": "lo", **dict(pairwise(options))}


def _follow_rules(packet: Mapping[str, str], lines: Sequence[str], table: str | None) -> list[_MatchingRule]:
    """The rule that selects `table` or, if the lookup failed, all that it tried."""
    matching_rules = []
    for line in lines:
        priority, _, text = " ".join(line.split()).partition(": ")
        words = text.split()
        action = words.pop() if words and words[-1] in _REFUSING_ACTIONS else ""
        selectors = dict(zip(words[::2], words[1::2], strict=False))
        rule_table = selectors.get("lookup", "")
        if rule_table in ("local", "default") or not _matches(selectors, packet):
            continue
        if table is None or rule_table == table:
            matching_rules.append(_MatchingRule(priority, action, rule_table))
        if action or (table is not None and matching_rules):
            break
    return matching_rules


def _matches(selectors: Mapping[str, str], packet: Mapping[str, str]) -> bool:
    """The lookup has no mark, port or other field, so a rule that tests one is taken not to match."""
    if not selectors.keys() <= _KNOWN_SELECTORS or selectors.get("iif", packet["iif"]) != packet["iif"]:
        return False
    return all(_covers(selectors.get(key, "all"), packet.get(key, "")) for key in ("from", "to"))


def _covers(network: str, address: str) -> bool:
    try:
        return network == "all" or ip_address(address) in ip_network(network, strict=False)
    except ValueError:
        return False
