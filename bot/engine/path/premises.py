"""Discards the findings of a hop whose premises do not hold, so that they cannot be named as the cause."""

from collections.abc import Sequence

from bot.core.path.ranking import assumes, get_traits
from bot.core.path.verdict import AttemptResult, can_cause
from bot.core.report.report import Finding, Role, Severity
from bot.core.report.traits import Layer, Premise
from bot.engine.path.network_path import RouteStep


def premises_hold(finding: Finding, step: RouteStep, results: Sequence[AttemptResult], *, translates: bool) -> bool:
    """`translates` is whether the hop changes the destination address."""
    if step.role is not Role.CLIENT and {result.outcome for result in results} == {"forbidden"}:
        return False  # no packet left the client
    if translates and assumes(finding, Premise.NO_DNAT):
        return False
    if step.stray and not translates and get_traits(finding).layer is not Layer.ADDRESS:
        return False
    return can_cause(finding, results)


def withhold_unproven_offers(finding: Finding) -> Finding:
    """A warning on a hop may be unrelated to this connection, so a change for it might not fix the path."""
    if finding.severity is Severity.CRITICAL:
        return finding
    return finding.model_copy(update={"offers": ()})


def describe_stray(step: RouteStep) -> str:
    if step.flow.via == step.flow.to:
        return f"does not have the address {step.flow.to}"
    return f"is used as the gateway to {step.flow.to}, but does not forward, and uses another gateway on the same link"
