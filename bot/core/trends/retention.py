"""Defines how long history is kept, and merges old points into hourly and daily ones.

A merged point keeps what trends and pictures need: count, lowest, highest and mean value. Each UTC day is merged as a
whole once all of it is old enough, so every point is merged once. Late values are merged into the existing point.
"""

import math
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import groupby
from operator import attrgetter
from typing import TYPE_CHECKING

from bot.core.report.measure import split_measure_key
from bot.core.trends.history import Point

if TYPE_CHECKING:
    from bot.core.report.report import HostReport

HOUR = 3_600
DAY = 86_400
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)

Stage = tuple[int, int | None, int]
"""The step of a point, the step that it is merged into (None: it is deleted), and the age at which that happens."""


@dataclass(frozen=True, slots=True)
class Retention:
    """Ages in seconds at which data is downsampled or deleted. `batch` limits the rows handled in one call."""

    raw: int = 7 * DAY
    """Measures of every visit. Older ones are merged to one point per hour."""
    hourly: int = 90 * DAY
    """Hourly points. Older ones are merged to one point per day."""
    daily: int = 730 * DAY
    """Daily points. Older ones are deleted."""
    visits: int = 90 * DAY
    """Host statuses and digests of runs."""
    faults: int = 365 * DAY
    """Ended faults, counted from their end."""
    fires: int = 365 * DAY
    """Sweep runs and the data of messages about runs (`bot.engine.ports.value_kinds`), ended silences, and the kernel
    settings of hosts that have not been read since.
    """
    batch: int = 100_000
    workload_raw: int = DAY
    """Upper limit of `raw` for the series of workloads (`is_workload`), which are nine tenths of a node's series."""
    workload_hourly: int = 9 * DAY
    """Upper limit of `hourly` for them. Forecasts look back nine days."""
    workload_daily: int = 90 * DAY
    """Upper limit of `daily` for them."""
    removed: int = DAY
    """Measures of a container that is gone, counted from its last value to the host's last value."""

    def list_stages(self, *, workload: bool) -> Sequence[Stage]:
        raw_max_age = self.raw
        hourly_max_age = self.hourly
        daily_max_age = self.daily
        if workload:
            raw_max_age = min(raw_max_age, self.workload_raw)
            hourly_max_age = min(hourly_max_age, self.workload_hourly)
            daily_max_age = min(daily_max_age, self.workload_daily)
        return (0, HOUR, raw_max_age), (HOUR, DAY, hourly_max_age), (DAY, None, daily_max_age)


def is_workload(key: str) -> bool:
    """Whether a series describes a container, a process or a socket, and not the host as a whole."""
    _, scope = split_measure_key(key)
    return "namespace" in scope and scope != {"namespace": "host"}


def find_removed_series(newest: Mapping[str, datetime], retention: Retention) -> list[str]:
    """Of one host's series, given by key with the time of their last value, those whose container is gone.

    Ages count from the host's last value, so that a host that was not checked for a while keeps its history.
    """
    namespace_by_key = {}
    for key in newest:
        _, scope = split_measure_key(key)
        namespace_by_key[key] = str(scope.get("namespace", "host"))
    cutoff = max(newest.values(), default=EPOCH) - timedelta(seconds=retention.removed)
    existing_namespaces = {"host", *(namespace_by_key[key] for key, at in newest.items() if at >= cutoff)}
    return [key for key, namespace in namespace_by_key.items() if namespace not in existing_namespaces]


def floor_to_step(at: datetime, step: int) -> datetime:
    return EPOCH + timedelta(seconds=(at - EPOCH) // timedelta(seconds=1) // step * step)


def merge_points(points: Sequence[Point], at: datetime, step: int) -> Point:
    sorted_points = sorted(points, key=attrgetter("at", "step"))
    count = sum(point.count for point in sorted_points)
    low = min(point.low for point in sorted_points)
    high = max(point.high for point in sorted_points)
    # Weighting before summing avoids overflow with very large values. The result is clamped against rounding errors.
    mean = math.fsum(point.mean * (point.count / count) for point in sorted_points)
    limits = [point.limit for point in sorted_points if point.limit is not None]
    return Point(at, step, count, low, high, min(max(mean, low), high), limits[-1] if limits else None)


def downsample_points(points: Iterable[Point], step: int) -> list[Point]:
    sorted_points = sorted(points, key=attrgetter("at"))
    return [
        merge_points(list(group), at, step)
        for at, group in groupby(sorted_points, key=lambda point: floor_to_step(point.at, step))
    ]


def visit_points(host: "HostReport", at: datetime) -> Mapping[str, Point]:
    """The finite measures of one visit as points, by key. Measures with the same key are merged."""
    by_key: dict[str, list[Point]] = {}
    for measure in host.measures:
        if math.isfinite(measure.value):
            if measure.limit is not None and math.isfinite(measure.limit):
                limit = measure.limit
            else:
                limit = None
            value = measure.value
            by_key.setdefault(measure.key, []).append(Point(at, 0, 1, value, value, value, limit))
    return {key: points[0] if len(points) == 1 else merge_points(points, at, 0) for key, points in by_key.items()}
