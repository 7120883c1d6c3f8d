"""Finds the measures that changed most since the day before, with their forecast."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from heapq import nlargest
from operator import itemgetter
from statistics import median

from bot.core.report.measure import Measure
from bot.core.report.report import HostReport
from bot.core.trends.forecast import forecast_limit
from bot.core.trends.history import Point, TrendHistory
from bot.core.trends.limit_forecasts import measures_to_forecast, with_current_value
from bot.core.trends.outlook import MovedMeasure

DAY = timedelta(days=1)
MIN_CHANGE_SHARE = 0.05
"""Minimum change within a day, as a share of the limit."""
MAX_MOVED_MEASURES = 4
MAX_POINTS = 96


def find_moved_measures(
    hosts: Iterable[HostReport], history: TrendHistory, now: datetime, horizon: int
) -> tuple[MovedMeasure, ...]:
    candidates = []
    for host in hosts:
        for measure in measures_to_forecast(host):
            series = history.series.get((host.host, measure.key), ())
            previous_median = _daily_median(series, now)
            if measure.limit is None or previous_median is None:
                continue
            difference = abs(measure.value - previous_median)
            if difference >= MIN_CHANGE_SHARE * measure.limit:
                candidates.append((difference / measure.limit, (host.host, measure, series, previous_median)))
    largest_moves = nlargest(
        MAX_MOVED_MEASURES, candidates, key=itemgetter(0)
    )  # forecasts are slow: make them only for these
    return tuple(_make_moved_measure(*candidate, now, horizon) for _, candidate in largest_moves)


def choose_largest_moves(moved: Iterable[MovedMeasure]) -> tuple[MovedMeasure, ...]:
    return tuple(
        nlargest(
            MAX_MOVED_MEASURES, moved, key=lambda measure: abs(measure.now - measure.before) / (measure.limit or 1)
        )
    )


def _daily_median(series: Sequence[Point], now: datetime) -> float | None:
    values = [point.mean for point in series if now - DAY <= point.at < now]
    return median(values) if values else None


def _make_moved_measure(  # noqa: PLR0917
    host: str, measure: Measure, series: Sequence[Point], previous_median: float, now: datetime, horizon: int
) -> MovedMeasure:
    points = with_current_value(measure, series, now)
    until = now + timedelta(seconds=horizon)
    if measure.limit is not None:
        outlook = forecast_limit(points, measure.limit, now).outlook(now, until)
    else:
        outlook = None
    return MovedMeasure(
        host=host,
        key=measure.key,
        title=measure.title or measure.id,
        unit=measure.unit,
        before=previous_median,
        now=measure.value,
        limit=measure.limit,
        points=tuple((point.at, point.mean) for point in points[-MAX_POINTS:]),
        outlook=outlook,
    )
