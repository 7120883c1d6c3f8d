"""Computes a playbook's measures from one visit. An unknown value is omitted, never stored as 0."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from bot.core.cel.variables import VariableValues
from bot.core.diagnosis.checks import bind_items, clean_values
from bot.core.playbook.playbook import MeasureRule
from bot.core.report.measure import Measure
from bot.core.visit.probe import Unknown

MAX_VALUES_PER_MEASURE = 50


def compute_measure(
    rule: MeasureRule, variables: VariableValues, *periods: VariableValues
) -> tuple[tuple[Measure, ...], int]:
    """Each scope gets its highest value: that of the visit, or its average over one of the longer `periods`."""
    return choose_values(rule, (row for period in (variables, *periods) for row in list_rows(rule, period)))


def list_rows(rule: MeasureRule, variables: VariableValues) -> Iterator[Sequence[Any]]:
    for item_variables in bind_items(rule, variables):
        if isinstance(item_variables, Unknown):
            continue
        if rule.where is not None and rule.where.evaluate(item_variables) is not True:
            continue
        limit = rule.limit.value(item_variables) if rule.limit else None
        yield (
            rule.value.value(item_variables),
            limit,
            *(expression.value(item_variables) for expression in rule.scope.values()),
        )


def choose_values(rule: MeasureRule, rows: Iterable[Sequence[Any]]) -> tuple[tuple[Measure, ...], int]:
    measures = [measure for row in rows if (measure := _make_measure(rule, *row))]
    if len(measures) > 1:
        measures = _sort_by_utilization(measures)
    return tuple(measures[:MAX_VALUES_PER_MEASURE]), max(0, len(measures) - MAX_VALUES_PER_MEASURE)


def _make_measure(rule: MeasureRule, value: Any, limit: Any, *scope_values: Any) -> Measure | None:
    number = _finite_number(value)
    limit_value = _finite_number(limit)
    scope = _build_scope(rule, *scope_values)
    if number is None or scope is None:
        return None
    return Measure(
        id=rule.id,
        playbook=rule.playbook,
        title=rule.title,
        unit=rule.unit,
        scope=scope,
        value=number,
        limit=limit_value if limit_value is not None and limit_value > 0 else None,
        rate=rule.rate,
        notable=float(rule.notable),
        at_limit=rule.at_limit,
    )


def _build_scope(rule: MeasureRule, *scope_values: Any) -> Mapping[str, Any] | None:
    if any(scope_value is None or isinstance(scope_value, Unknown) for scope_value in scope_values):
        return None
    scope = clean_values(dict(zip(rule.scope, scope_values, strict=True)))
    return {key: value for key, value in scope.items() if value != ""}


def _sort_by_utilization(measures: Iterable[Measure]) -> list[Measure]:
    """Sort the fullest first, and keep only the fullest measure of each key."""
    by_key: dict[str, Measure] = {}
    for measure in measures:
        key = measure.key
        if key not in by_key or _rank_utilization(measure) < _rank_utilization(by_key[key]):
            by_key[key] = measure
    sorted_keys = sorted(by_key, key=lambda key: (_rank_utilization(by_key[key]), key))
    return [by_key[key] for key in sorted_keys]


def _rank_utilization(measure: Measure) -> tuple[float, float]:
    return -(measure.filled or 0.0), -measure.value


def _finite_number(value: Any) -> float | None:
    if isinstance(value, bool) or not isinstance(value, int | float) or not math.isfinite(value):
        return None
    return float(value)
