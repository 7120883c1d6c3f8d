"""Learns the baselines of hosts and roles from the stored history (`netdiag learn`)."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.core.text import format_count
from bot.core.trends.baseline import (
    MIN_HOSTS,
    compute_baseline,
    compute_role_baseline,
    describe_missing_data,
    describe_missing_role_data,
)
from bot.core.trends.history import Baseline
from bot.core.trends.quantile_sketch import QuantileSketch
from bot.engine.ports.store import FleetHistory

LEARN_PERIOD = timedelta(days=28)
"""How much history is used: four weeks, so each day of the week counts equally."""


@dataclass(frozen=True, slots=True)
class LearnedBaselines:
    """The learned baselines, and the hosts and roles without one, each with what is missing."""

    baselines: tuple[Baseline, ...]
    missing: Mapping[str, str]


async def learn_baselines(
    history: FleetHistory,
    hosts: Sequence[str],
    roles: Mapping[str, str],
    now: datetime,
    period: timedelta = LEARN_PERIOD,
) -> LearnedBaselines:
    """Learn and store the baselines of these hosts and of their roles from the last `period`. Raises StoreUnavailable.

    `roles` has the role of every host of the inventory: a role is learned from all of its hosts. To limit memory, one
    host's history is loaded at a time, and a role keeps only a few thousand values per measure
    (`bot.core.trends.quantile_sketch`).
    """
    since = now - period
    selected_hosts = set(hosts)
    sketches_by_role: dict[str, dict[str, QuantileSketch]] = {}
    baselines: list[Baseline] = []
    reasons_by_subject: dict[str, str] = {}
    selected_roles = {roles[host] for host in hosts if host in roles}
    for host in dict.fromkeys([*hosts, *(host for host, role in roles.items() if role in selected_roles)]):
        series = {key: points for (_, key), points in (await history.series_for_hosts([host], since=since)).items()}
        role = roles.get(host)
        if role in selected_roles and role is not None:
            sketches = sketches_by_role.setdefault(role, {})
            for key, points in series.items():
                sketches.setdefault(key, QuantileSketch()).add_points(points)
        if host in selected_hosts:
            candidates = (compute_baseline(f"host:{host}", key, points, now) for key, points in sorted(series.items()))
            new_baselines = [baseline for baseline in candidates if baseline is not None]
            baselines += new_baselines
            if not new_baselines:
                longest_series = max(
                    series.values(), key=lambda points: sum(point.count for point in points), default=()
                )
                reasons_by_subject[f"host:{host}"] = describe_missing_data(longest_series)
    for role, sketches in sketches_by_role.items():
        eligible_sketches = ((key, sketch) for key, sketch in sorted(sketches.items()) if sketch.hosts >= MIN_HOSTS)
        candidates = (compute_role_baseline(f"role:{role}", key, sketch, now) for key, sketch in eligible_sketches)
        new_baselines = [baseline for baseline in candidates if baseline is not None]
        baselines += new_baselines
        if not new_baselines:
            reasons_by_subject[f"role:{role}"] = _describe_missing_role(role, sketches)
    await history.save_baselines(baselines)
    return LearnedBaselines(tuple(baselines), reasons_by_subject)


def _describe_missing_role(role: str, sketches: Mapping[str, QuantileSketch]) -> str:
    max_hosts = max((sketch.hosts for sketch in sketches.values()), default=0)
    if max_hosts < MIN_HOSTS:
        return (
            f"no measure is stored for more than {format_count(max_hosts, 'host')} of role {role}; "
            f"{MIN_HOSTS} are needed"
        )
    return describe_missing_role_data(max(sketches.values(), key=lambda sketch: sketch.points))
