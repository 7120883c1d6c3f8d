"""Builds the findings for measures that are approaching their limit or have just reached it."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime

from bot.core.durations import format_duration, format_duration_range
from bot.core.numbers import format_number, format_rate
from bot.core.report.measure import Measure, format_scope
from bot.core.report.report import Finding, HostReport, Severity
from bot.core.text import format_count
from bot.core.trends.finding_kinds import LIMIT, make_trend_finding
from bot.core.trends.forecast import HOUR, Confidence, Forecast, forecast_limit
from bot.core.trends.history import Point, TrendHistory
from bot.core.trends.slope import Slope

MIN_SHARE_OF_LIMIT = 0.1
"""Measures below this share of their limit get no forecast, so their history is not read."""


def measures_to_forecast(host: HostReport) -> Sequence[Measure]:
    return [measure for measure in host.measures if measure.filled is not None and measure.filled >= MIN_SHARE_OF_LIMIT]


def with_current_value(measure: Measure, known: Sequence[Point], now: datetime) -> Sequence[Point]:
    if known and known[-1].at >= now:
        return known
    return [*known, Point(now, 0, 1, measure.value, measure.value, measure.value, measure.limit)]


def list_limits_ahead(
    hosts: Iterable[HostReport], past: TrendHistory, now: datetime, horizon: int
) -> Mapping[str, Sequence[Finding]]:
    found = ((host.host, tuple(find_limits_ahead(host, past, now, horizon))) for host in hosts)
    return {name: findings for name, findings in found if findings}


def find_limits_ahead(host: HostReport, past: TrendHistory, now: datetime, horizon: int) -> Iterator[Finding]:
    for measure in measures_to_forecast(host):
        known = past.series.get((host.host, measure.key), ())
        limit = measure.limit
        if limit is None or not known:
            continue
        if measure.value >= limit:
            if known[-1].high >= limit > min(point.low for point in known):
                yield _limit_reached_finding(host, measure, limit)
            continue
        seen = forecast_limit(with_current_value(measure, known, now), limit, now)
        if seen.confidence is not Confidence.NONE and seen.soonest is not None and seen.soonest <= horizon:
            yield _limit_ahead_finding(host, measure, limit, seen)


def _limit_ahead_finding(host: HostReport, measure: Measure, limit: float, seen: Forecast) -> Finding:
    rise = seen.slope
    assert rise is not None
    assert seen.soonest is not None
    soon = seen.confidence is Confidence.LIKELY and seen.latest is not None and seen.latest < HOUR
    likely = Severity.CRITICAL if soon else Severity.WARNING
    severity = likely if seen.confidence is Confidence.LIKELY else Severity.INFO
    when = format_duration_range(seen.soonest, seen.latest)
    also = [finding.id for finding in _findings_of_same_process(host, measure)]
    return make_trend_finding(
        LIMIT,
        host.host,
        harm=f"approaching the limit for {_measure_name(measure)}",
        title="Approaching a limit",
        severity=severity,
        playbook=measure.playbook,
        scope={"measure": measure.id, **measure.scope},
        summary=f"{_describe_usage(measure, limit)}: will reach the limit in {when} ({seen.confidence})",
        cause=_explain_forecast(measure, rise, seen, also),
        evidence={
            "value": measure.value,
            "limit": limit,
            "filled": measure.value / limit,
            "per_hour": rise.rate * HOUR,
            "per_hour_low": rise.low * HOUR,
            "per_hour_high": rise.high * HOUR,
            "reached_in_seconds": round(seen.soonest),
            "reached_in_seconds_at_the_latest": None if seen.latest is None else round(seen.latest),
            "confidence": seen.confidence.value,
            "visits": rise.count,
            "seen_for_seconds": round(rise.span),
            "also_found": also,
            "unit": measure.unit,
        },
    )


def _limit_reached_finding(host: HostReport, measure: Measure, limit: float) -> Finding:
    worse = next(
        (finding for finding in _findings_of_same_process(host, measure) if finding.severity is not Severity.INFO), None
    )
    return make_trend_finding(
        LIMIT,
        host.host,
        harm=f"reached the limit for {_measure_name(measure)}",
        title="Limit reached",
        severity=Severity.CRITICAL,
        playbook=measure.playbook,
        scope={"measure": measure.id, **measure.scope},
        summary=f"{_describe_usage(measure, limit)}: at the limit",
        cause=f"It has been at the limit for the last two readings. {measure.at_limit}".strip(),
        evidence={"value": measure.value, "limit": limit, "reached_in_seconds": 0, "unit": measure.unit},
        explained_by=worse.fingerprint if worse else None,
    )


def _describe_usage(measure: Measure, limit: float) -> str:
    place = format_scope(measure.scope)
    return (
        f"{place + ': ' if place else ''}{_measure_name(measure)} {format_number(measure.value)} of "
        f"{format_number(limit)}"
    )


def _measure_name(measure: Measure) -> str:
    name = measure.title or measure.id
    return name[:1].lower() + name[1:] if name[1:2].islower() else name


def _explain_forecast(measure: Measure, rise: Slope, seen: Forecast, also: Sequence[str]) -> str:
    risen = f"{format_rate(rise.rate)} over {format_duration(rise.span)}"
    parts = [
        f"It rose by {risen} ({format_count(rise.count, 'sample')}): {seen.why}.",
        measure.at_limit,
        f"The same process also has {', '.join(also)}." if also else "",
        "The limit has not been reached yet. Look for a leak, or raise the limit, before it is."
        if seen.confidence is Confidence.LIKELY
        else "It may level off first, so check again before acting.",
    ]
    return " ".join(part for part in parts if part)


def _findings_of_same_process(host: HostReport, measure: Measure) -> Sequence[Finding]:
    process, inside = measure.scope.get("process"), measure.scope.get("namespace")
    return [
        finding
        for finding in host.findings
        if process is not None
        and finding.scope.get("process") == process
        and inside in (None, finding.evidence.get("namespace"))
    ]
