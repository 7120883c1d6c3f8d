"""Decides whether a finding's impact has ended, once its condition is no longer true.

The impact can outlast the fault: a longer accept queue drops nothing, but every client may wait a minute. So a finding
is fixed only when its proving evidence is back to 0 and no finding that explains it remains.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from bot.core.change.wording import spell_measure
from bot.core.playbook.playbook import Playbook
from bot.core.report.fingerprint import scopes_agree
from bot.core.report.report import EvidenceUnit, Finding, Severity


def find_remaining_harm(
    playbook: Playbook, finding: str, scope: Mapping[str, Any], evidence: Mapping[str, Any], now: Iterable[Finding]
) -> str:
    """The impact that remains in a finding's scope, or "". `evidence` and `now` come from the visit after the fix."""
    if found := find_remaining_measure(playbook, finding, evidence):
        unit, left = found
        return f"{unit.label}: still {spell_measure(left, unit.unit)}"
    causes = causes_of(playbook, finding)
    for cause in now:
        if cause.id in causes and cause.severity is not Severity.INFO and scopes_agree(cause.scope, scope):
            return _describe_cause(cause)
    return ""


def find_remaining_measure(
    playbook: Playbook, finding: str, evidence: Mapping[str, Any]
) -> tuple[EvidenceUnit, float] | None:
    for key, unit in units_of(playbook, finding).items():
        if unit.proves and isinstance(left := evidence.get(key), int | float) and left > 0:
            return unit, left
    return None


def causes_of(playbook: Playbook, finding: str) -> frozenset[str]:
    return frozenset(cause.id for cause in playbook.checks if finding in cause.explains)


def find_lost_proof(playbook: Playbook, finding: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> str:
    """Name a proving measure that was known before the change but is unknown now, with the reason, or return ""."""
    for key, unit in units_of(playbook, finding).items():
        if unit.proves and isinstance(before.get(key), int | float) and isinstance(after.get(key), str):
            return f"{unit.label}: {after[key]}"
    return ""


def units_of(playbook: Playbook, finding: str) -> Mapping[str, EvidenceUnit]:
    return next((check.words.units for check in playbook.checks if check.id == finding), {})


def _describe_cause(cause: Finding) -> str:
    said = [cause.harm or cause.summary, cause.short, *(f"Next: {step.say}" for step in cause.by_hand[:1])]
    return ". ".join(part.rstrip(".") for part in said if part)
