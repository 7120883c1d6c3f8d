"""Describes what was measured, for the answer to a specific question: "Conntrack entries: 12 (limit 262,144)"."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from bot.core.diagnosis.checks import PlainFacts
from bot.core.diagnosis.measures import compute_measure
from bot.core.numbers import format_number
from bot.core.playbook.params import bind_parameters
from bot.core.playbook.playbook import MeasureRule, Playbook
from bot.core.report.measure import Measure
from bot.core.report.report import HostReport
from bot.core.text import sanitize_text
from bot.core.visit.snapshot import Snapshot

MAX_MEASUREMENTS = 4
_SUFFIX_BY_UNIT = {"%": "%", "1/s": "/s"}
_NAMED_UNITS = ("ms", "s", "days", "pages", "bytes")
"""Any other unit is what the title counts."""


def add_measurements(
    report: HostReport, playbooks: Sequence[Playbook], snapshot: Snapshot, params: Mapping[str, Any]
) -> HostReport:
    """Add each measure where it is closest to its limit. Of two with the same title, the first with a value counts."""
    by_title: dict[str, Measure] = {}
    for playbook in playbooks:
        for measure in compute_measures(playbook, playbook.measures, snapshot, params):
            by_title.setdefault(measure.title, measure)
    measures = sorted(by_title.values(), key=lambda measure: measure.limit is None)
    return report.model_copy(update={"measurements": tuple(map(_describe, measures[:MAX_MEASUREMENTS]))})


def compute_measures(
    playbook: Playbook, rules: Sequence[MeasureRule], snapshot: Snapshot, params: Mapping[str, Any]
) -> Iterator[Measure]:
    if not rules:
        return
    facts = PlainFacts.from_snapshot(snapshot).with_expectations(playbook)
    for rule in rules:
        yield from compute_measure(rule, facts.variables(bind_parameters(playbook, params)))[0]


def _describe(measure: Measure) -> str:
    unit = f" {measure.unit}" if measure.unit in _NAMED_UNITS else _SUFFIX_BY_UNIT.get(measure.unit, "")
    names = [str(value) for key, value in measure.scope.items() if key != "pid" and value != "host"]
    details = [f"limit {format_number(measure.limit)}{unit}"] if measure.limit is not None else []
    if measure.value:  # otherwise every item has the same value
        details += names
    suffix = f" ({'; '.join(details)})" if details else ""
    return sanitize_text(f"{measure.title}: {format_number(measure.value)}{unit}{suffix}", 200)
