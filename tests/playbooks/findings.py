"""Looks up the checks of the built-in playbooks by finding."""

from collections.abc import Iterator, Mapping
from typing import Any

from bot.core.diagnosis.checks import CheckedItem
from bot.core.playbook.params import bind_parameters
from bot.core.playbook.playbook import FindingCheck, OfferRule
from bot.core.visit.probe import Unknown
from tests.playbooks.shipped import SPECS, load_shipped

PLAYBOOK_BY_FINDING = {finding.id: name for name, spec in SPECS.items() for finding in spec.findings}


def load_check(finding: str) -> tuple[FindingCheck, Mapping[str, Any]]:
    """Return a check, and the defaults of its playbook's parameters."""
    playbook = load_shipped()[PLAYBOOK_BY_FINDING[finding]]
    return next(check for check in playbook.checks if check.id == finding), bind_parameters(playbook, {})


def list_steps(offer: OfferRule | None) -> list[OfferRule]:
    return [offer, *list_steps(offer.then)] if offer else []


def describe_finding(row: CheckedItem) -> Iterator[str]:
    """Yield the severity and the state of each offered step, as far as the given values decide them."""
    for severity, condition in row.check.severity_rules:
        if (truth := condition.evaluate(row.variables)) is not False:
            yield severity.value if truth is True else "undecided severity"
            break
    else:
        yield row.check.default_severity.value
    number = 0
    for offer in row.check.offers:
        truth = True
        for step in list_steps(offer):
            number += 1
            truth = step.when.evaluate(row.variables) if truth is True and step.when else truth
            outcomes = [truth, *(condition.evaluate(row.variables) for condition in step.step_conditions)]
            applies = next((outcome for outcome in outcomes if outcome is not True), True)
            if not isinstance(applies, Unknown):
                yield f"offer {number}" if applies else f"no offer {number}"
