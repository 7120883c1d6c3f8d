"""Computes the baseline of a measure: the range in which its values usually lie."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from bot.core.durations import format_duration
from bot.core.text import format_count
from bot.core.trends.history import Baseline, Point
from bot.core.trends.quantile_sketch import QuantileSketch, weigh_point, weighted_quantiles

MIN_VISITS = 30
MIN_PERIOD = timedelta(days=1)
"""Minimum time from the first to the last visit, because load differs between day and night."""
MIN_HOSTS = 3
LOW_QUANTILE = 0.05
MEDIAN_QUANTILE = 0.5
HIGH_QUANTILE = 0.95


def compute_baseline(subject: str, key: str, points: Sequence[Point], now: datetime) -> Baseline | None:
    if describe_missing_data(points):
        return None
    weighted_values = sorted(weighted_value for point in points for weighted_value in weigh_point(point))
    low, middle, high = weighted_quantiles(weighted_values, (LOW_QUANTILE, MEDIAN_QUANTILE, HIGH_QUANTILE))
    return Baseline(subject, key, low, middle, high, sum(point.count for point in points), now)


def compute_role_baseline(subject: str, key: str, sketch: QuantileSketch, now: datetime) -> Baseline | None:
    if describe_missing_role_data(sketch):
        return None
    low, middle, high = sketch.quantiles((LOW_QUANTILE, MEDIAN_QUANTILE, HIGH_QUANTILE))
    return Baseline(subject, key, low, middle, high, sketch.count, now)


def describe_missing_data(points: Sequence[Point]) -> str:
    if not points:
        return "no samples are stored"
    time_span = max(point.at + timedelta(seconds=point.step) for point in points) - min(point.at for point in points)
    return _describe_shortage(sum(point.count for point in points), time_span)


def describe_missing_role_data(sketch: QuantileSketch) -> str:
    if sketch.points:
        return _describe_shortage(sketch.count, sketch.time_span)
    return "no samples are stored"


def _describe_shortage(visit_count: int, time_span: timedelta) -> str:
    if visit_count >= MIN_VISITS and time_span >= MIN_PERIOD:
        return ""
    requirement_text = f"{MIN_VISITS} samples over {format_duration(MIN_PERIOD.total_seconds())} are needed"
    return (
        f"{format_count(visit_count, 'sample')} within {format_duration(time_span.total_seconds())}; {requirement_text}"
    )
