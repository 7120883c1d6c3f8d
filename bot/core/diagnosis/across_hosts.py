"""Evaluates checks that compare the hosts of one run, such as two hosts claiming the same address.

A check with `across` probes runs after the last host has responded. It sees its own host's facts as usual, plus
`others`: each other host's name and its facts from those probes. A host that was unreachable, only partly read, or read
at another time has no facts there, so anything that depends on them is unknown, with that host's reason.

With `match`, `others` holds the hosts that share a value, and read times matter only with `same_moment`. If none of
them was read together with this host, the check is undecided.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from bot.core.cel.variables import VariableValues
from bot.core.diagnosis.checks import CheckOutcome, evaluate_check, has_no_items
from bot.core.diagnosis.retained_visit import RetainedVisit
from bot.core.diagnosis.run_index import RunIndex
from bot.core.playbook.names import OTHERS
from bot.core.playbook.playbook import FindingCheck
from bot.core.text import format_first_reasons
from bot.core.visit.probe import Unknown

MAX_UNREAD_REASONS = 3
NO_PEERS_REASON = "no other host was read in the same run"


@dataclass
class _LazyPeers:
    """The other hosts as expressions see them, collected lazily."""

    check: FindingCheck
    visit: RetainedVisit
    run_index: RunIndex
    names: frozenset[str] = frozenset()
    unread_reasons: list[str] = field(default_factory=list)
    timing_reasons: list[str] = field(default_factory=list)
    """The matching hosts, if all of them were read at another time."""
    cached_peers: list[dict[str, Any]] | Unknown | None = None

    def value(self, _variables: VariableValues) -> list[dict[str, Any]] | Unknown:
        if self.cached_peers is None:
            self.cached_peers = self._collect()
        return self.cached_peers

    def _collect(self) -> list[dict[str, Any]] | Unknown:
        peers = self.run_index.list_peers(self.check, self.visit)
        if isinstance(peers, Unknown):
            return peers
        if self.check.same_moment and not any(self.visit.overlaps(peer) for peer in peers):
            self.timing_reasons = [_explain_incomparable(peer) for peer in peers]
        peer_values = []
        for peer in (*peers, *self.run_index.list_unread_peers(self.check, self.visit, peers)):
            facts, reasons = _facts_of_other_host(self.check, self.visit, peer)
            host_info = {"host": peer.host, "labels": dict(peer.labels), "groups": list(peer.member_of)}
            peer_values.append({**host_info, **facts})
            self.unread_reasons += reasons
        return peer_values


def evaluate_across_hosts(
    check: FindingCheck, visit: RetainedVisit, run: RunIndex, params: Mapping[str, Any]
) -> CheckOutcome:
    outcome = CheckOutcome()
    if isinstance(visit.facts, Unknown):
        outcome.add_undecided(visit.facts)
        return outcome
    if has_no_items(check, visit.facts):
        return outcome
    peers = _LazyPeers(check, visit, run)
    result = evaluate_check(check, visit.facts, params, {OTHERS: peers})
    outcome.matches = result.matches
    outcome.inapplicable = result.inapplicable
    outcome.readable_part_healthy = result.readable_part_healthy
    local_reasons = {value.reason for value in visit.facts.by_probe.values() if isinstance(value, Unknown)}
    for reason in result.unknown:
        # the expression only knows that facts are missing: report why the other hosts have none
        if peers.unread_reasons and reason not in local_reasons:
            outcome.add_undecided(format_first_reasons(peers.unread_reasons, MAX_UNREAD_REASONS))
        else:
            outcome.add_undecided(reason)
    if peers.timing_reasons and not (result.matches or result.unknown):
        outcome.add_undecided(format_first_reasons(peers.timing_reasons, MAX_UNREAD_REASONS))
    is_healthy = not (outcome.matches or outcome.unknown or outcome.inapplicable)
    if check.match is not None and is_healthy and not run.has_peers(check, visit):
        outcome.inapplicable.append(NO_PEERS_REASON)
    return outcome


def _explain_incomparable(peer: RetainedVisit) -> str:
    return f"{peer.host} was not read at the same time"


def _facts_of_other_host(
    check: FindingCheck, visit: RetainedVisit, peer: RetainedVisit
) -> tuple[dict[str, Any], list[str]]:
    if isinstance(peer.facts, Unknown):
        return {}, [peer.facts.reason]
    if (check.match is None or check.same_moment) and not visit.overlaps(peer):
        return {}, [_explain_incomparable(peer)]
    facts: dict[str, Any] = {}
    reasons = []
    for probe in check.across:
        outcome = peer.facts.by_probe.get(probe, Unknown(f"{probe} was not run"))
        partial_probes = sorted(check.masking_probes & peer.facts.unread_parts.keys())
        if isinstance(outcome, Unknown):
            reasons.append(f"{peer.host}: {outcome.reason}")
        elif check.needs_complete_data and partial_probes:
            unread_reasons = peer.facts.unread_parts[partial_probes[0]]
            reasons.append(f"{peer.host}: {unread_reasons[0]}")
        else:
            facts[probe] = outcome[-1]
    return facts, reasons
