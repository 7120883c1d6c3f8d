"""Computes a playbook's measures from one visit. An unknown value is omitted, never stored as 0."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from bot.core.cel.variables import VariableValues
from bot.core.diagnosis.checks import bind_items, clean_values
from bot.core.playbook.playbook import MeasureRule
from bot.core.report.measure import Measure
from bot.core.visit.probe import Unknown

MAX_VALUES = 50


def take_measure(rule: MeasureRule, world: VariableValues, *periods: VariableValues) -> tuple[tuple[Measure, ...], int]:
    """Each scope gets its highest value: that of the visit, or its average over one of the longer `periods`."""
    return choose_values(rule, (row for one in (world, *periods) for row in list_rows(rule, one)))


def list_rows(rule: MeasureRule, world: VariableValues) -> Iterator[Sequence[Any]]:
    for here in bind_items(rule, world):
        if isinstance(here, Unknown) or (rule.where is not None and rule.where.truth(here) is not True):
            continue
        limit = rule.limit.value(here) if rule.limit else None
        yield rule.value.value(here), limit, *(expression.value(here) for expression in rule.scope.values())


def choose_values(rule: MeasureRule, rows: Iterable[Sequence[Any]]) -> tuple[tuple[Measure, ...], int]:
    taken = [measure for row in rows if (measure := _make_measure(rule, *row))]
    if len(taken) > 1:
        taken = _sort_by_closeness(taken)
    return tuple(taken[:MAX_VALUES]), max(0, len(taken) - MAX_VALUES)


def _make_measure(rule: MeasureRule, value: Any, limit: Any, *parts: Any) -> Measure | None:
    number, most = _finite_number(value), _finite_number(limit)
    scope = _name_scope(rule, *parts)
    if number is None or scope is None:
        return None
    return Measure(
        id=rule.id,
        playbook=rule.playbook,
        title=rule.title,
        unit=rule.unit,
        scope=scope,
        value=number,
        limit=most if most is not None and most > 0 else None,
        rate=rule.rate,
        notable=float(rule.notable),
        at_limit=rule.at_limit,
    )


def _name_scope(rule: MeasureRule, *parts: Any) -> Mapping[str, Any] | None:
    if any(part is None or isinstance(part, Unknown) for part in parts):
        return None
    scope = clean_values(dict(zip(rule.scope, parts, strict=True)))
    return {key: value for key, value in scope.items() if value != ""}


def _sort_by_closeness(taken: Iterable[Measure]) -> list[Measure]:
    by_key: dict[str, tuple[float, float, str, Measure]] = {}
    for measure in taken:
        key = measure.key
        rank = (-(measure.filled or 0.0), -measure.value, key, measure)
        if key not in by_key or rank[:2] < by_key[key][:2]:
            by_key[key] = rank
    return [measure for *_, measure in sorted(by_key.values())]


def _finite_number(value: Any) -> float | None:
    if isinstance(value, bool) or not isinstance(value, int | float) or not math.isfinite(value):
        return None
    return float(value)
