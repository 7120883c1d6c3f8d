"""Prepares a host's history for display: the curve, rate and forecast of each measure, and the host's faults."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Any

from bot.core.faults.fault import ENDED_STAGES, Fault
from bot.core.playbook.keywords import FindingMatches
from bot.core.playbook.playbook import Playbook
from bot.core.report.measure import split_measure_key
from bot.core.trends.forecast import Forecast, forecast_limit
from bot.core.trends.history import HostHistory, MeasureCurve, Point
from bot.core.trends.slope import Slope, fit_slope

BARS = "▁▂▃▄▅▆▇█"
GAP = " "
_EVENT_FIELDS = {"id", "playbook", "fingerprint", "summary", "period"}


@dataclass(frozen=True, slots=True)
class MeasureHistory:
    """One measure over time: its curve, the line fitted through all points, and its forecast."""

    curve: MeasureCurve
    line: Slope | None
    ahead: Forecast | None

    @property
    def limit(self) -> float | None:
        return self.curve.points[-1].limit

    @property
    def rate(self) -> float:
        """The current rate of change per second: from the forecast if there is one, else from the whole curve."""
        rise = self.ahead.slope if self.ahead else None
        return rise.rate if rise else self.line.rate if self.line else 0.0


def titles_by_measure(playbooks: Iterable[Playbook]) -> Mapping[str, tuple[str, str]]:
    return {rule.id: (rule.title, rule.unit) for book in playbooks for rule in book.measures}


def measure_histories(past: HostHistory, pattern: str = "*") -> Sequence[MeasureHistory]:
    found = [
        MeasureHistory(curve, _fit_line(curve.points, past.until), _forecast_limit(curve.points, past.until))
        for curve in past.curves
        if curve.points and (fnmatchcase(curve.key, pattern) or fnmatchcase(split_measure_key(curve.key)[0], pattern))
    ]
    return sorted(found, key=lambda series: (-_share_of_limit(series), series.curve.key))


def narrow_history(past: HostHistory, matches: FindingMatches, playbooks: Mapping[str, Playbook]) -> HostHistory:
    """Keep the faults and events of the matching findings, and the measures of their playbooks."""
    books = [playbooks[one.playbook] for one in matches.candidates if one.playbook in playbooks]
    measures = {rule.id for book in books for rule in book.measures}
    return replace(
        past,
        curves=[curve for curve in past.curves if split_measure_key(curve.key)[0] in measures],
        faults=[fault for fault in past.faults if fault.id in matches.ids],
        events=[event for event in past.events if event.id in matches.ids],
        only=tuple(one.id for one in matches.candidates),
    )


def _share_of_limit(series: MeasureHistory) -> float:
    return series.curve.points[-1].mean / series.limit if series.limit else 0.0


def _fit_line(points: Sequence[Point], now: datetime) -> Slope | None:
    return fit_slope([((point.at - now).total_seconds() + point.step / 2, point.mean) for point in points])


def _forecast_limit(points: Sequence[Point], now: datetime) -> Forecast | None:
    limit = points[-1].limit
    return None if limit is None else forecast_limit(points, limit, now)


def draw_sparkline(
    points: Sequence[Point], since: datetime, until: datetime, width: int = 24, *, from_zero: bool = False
) -> str:
    """Draw the points as one line of block characters, scaled from lowest to highest value. No visits leave a gap.

    With `from_zero`, only 0 gets the lowest bar, so that a single drop rate or a small one stands out.
    """
    stretch = (until - since).total_seconds() / width
    cells: list[list[float]] = [[] for _ in range(width)]
    for point in points:
        at = int(((point.at - since).total_seconds() + point.step / 2) / stretch) if stretch > 0 else 0
        if 0 <= at <= width:
            cells[min(at, width - 1)].append(point.mean)
    values = [sum(cell) / len(cell) if cell else None for cell in cells]
    known = [value for value in values if value is not None]
    low, high = min(known, default=0.0), max(known, default=0.0)
    low = min(low, 0.0) if from_zero else low

    def draw(value: float) -> str:
        lowest = 1 if from_zero and value > 0 else 0
        return BARS[min(len(BARS) - 1, max(lowest, int((value - low) / ((high - low) or 1.0) * len(BARS))))]

    return "".join(GAP if value is None else draw(value) for value in values)


def host_document(past: HostHistory, found: Sequence[MeasureHistory]) -> Mapping[str, Any]:
    return {
        "host": past.host,
        "since": past.since.isoformat(timespec="seconds"),
        "until": past.until.isoformat(timespec="seconds"),
        "measures": [_measure_document(series) for series in found],
        "faults": [_fault_document(fault) for fault in past.faults],
        "events": [event.model_dump(mode="json", include=_EVENT_FIELDS) for event in past.events],
    }


def _measure_document(series: MeasureHistory) -> Mapping[str, Any]:
    curve, ahead = series.curve, series.ahead
    name, place = split_measure_key(curve.key)
    return {
        "id": name,
        "scope": dict(place),
        "title": curve.title,
        "unit": curve.unit,
        "limit": series.limit,
        "per_hour": series.rate * 3600,
        "forecast": None
        if ahead is None
        else {
            "confidence": ahead.confidence.value,
            "why": ahead.why,
            "soonest_seconds": ahead.soonest,
            "latest_seconds": ahead.latest,
        },
        "points": [
            [point.at.isoformat(timespec="seconds"), point.step, point.low, point.mean, point.high]
            for point in curve.points
        ],
    }


def _fault_document(fault: Fault) -> Mapping[str, Any]:
    return {
        "id": fault.id,
        "playbook": fault.playbook,
        "severity": fault.severity.value,
        "fingerprint": fault.fingerprint,
        "summary": fault.summary,
        "open": fault.stage not in ENDED_STAGES,
        "first": fault.first.isoformat(timespec="seconds"),
        "since": fault.since.isoformat(timespec="seconds"),
        "last": fault.last.isoformat(timespec="seconds"),
        "times": fault.times,
    }
