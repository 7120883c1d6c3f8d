"""Selects and describes events: findings about a period in the past."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from bot.core.durations import MINUTE
from bot.core.report.order import root_causes
from bot.core.report.report import Finding, HostReport, Period, Severity

COUNT_KEY = "count"
"""The evidence of a counter's event that has its increase."""
RECENT_WINDOW = timedelta(hours=6)
"""A diagnosis mentions the events that earlier visits found within this time."""
MAX_EVENTS = 200
"""Stored events per host. The oldest are deleted first."""
MAX_PER_VISIT = 10
_LOG_TIME_TOLERANCE = timedelta(seconds=30)
"""Two visits date the same log message differently, by as much as their logins took."""


class _DatedEvent(NamedTuple):
    period: Period
    event: Finding


def is_counter_event(finding: Finding) -> bool:
    return finding.period is not None and finding.period.start < finding.period.end


def describe_period(period: Period) -> str:
    """`between 19:02 and 19:12 UTC`, with seconds for a short period and with dates for one that spans midnight."""
    start = period.start.astimezone(UTC)
    end = period.end.astimezone(UTC)
    clock = "%H:%M:%S" if end - start < timedelta(seconds=2 * MINUTE) else "%H:%M"
    time_format = clock if start.date() == end.date() else f"%Y-%m-%d {clock}"
    if start == end:
        return f"at {end:%H:%M} UTC"
    return f"between {start:{time_format}} and {end:{time_format}} UTC"


def describe_event(event: Finding) -> str:
    """One sentence with the event's time. The summary of a log message has its age instead, which goes stale."""
    if event.period is None or is_counter_event(event):
        return event.summary
    return f"{event.harm or event.title} {describe_period(event.period)}"


def list_earlier_events(host: HostReport) -> Sequence[Finding]:
    """The events to show beside the verdict, without their symptoms."""
    return [finding for finding in root_causes(host) if finding.fingerprint in host.earlier_events]


def list_events_to_keep(host: HostReport) -> Sequence[tuple[Period, Finding]]:
    """The events that are stored for later diagnoses and for timelines. Symptoms are left out."""
    earlier = host.earlier_events if host.covered_since else ()
    serious = [
        finding
        for finding in root_causes(host)
        if finding.severity is not Severity.INFO or finding.fingerprint in earlier
    ]
    return [(finding.period, finding) for finding in serious if finding.period][:MAX_PER_VISIT]


def drop_repeats(events: Iterable[Finding]) -> Sequence[Finding]:
    """Omit an event if others give the same occurrence a more exact time. Returns the rest, oldest first.

    A sweep and a diagnosis each compare with their own previous visit, so both find the same increase.
    """
    dated = [_DatedEvent(event.period, event) for event in events if event.period]
    dated.sort(key=lambda item: item.period.end - item.period.start)
    distinct: list[_DatedEvent] = []
    for period, event in dated:
        tolerance = timedelta() if is_counter_event(event) else _LOG_TIME_TOLERANCE
        within = [
            other
            for inner, other in distinct
            if other.fingerprint == event.fingerprint
            and period.start - tolerance <= inner.start
            and inner.end <= period.end + tolerance
        ]
        if sum(map(_count, within)) < _count(event):
            distinct = [item for item in distinct if item.event not in within]
            distinct.append(_DatedEvent(period, event))
    distinct.sort(key=lambda item: item.period.end)
    return [item.event for item in distinct]


def _count(event: Finding) -> int:
    count = event.evidence.get(COUNT_KEY)
    return count if isinstance(count, int) else 1


def add_recent_events(host: HostReport, stored: Iterable[Finding], now: datetime) -> HostReport:
    """Add the latest occurrence of each recent event that this visit did not find itself, as `info`."""
    current = {finding.fingerprint for finding in host.findings} | {finding.fingerprint for finding in host.expected}
    checked = {*host.healthy, *(finding.id for finding in host.findings)}
    latest = {}
    for event in drop_repeats(stored):
        is_recent = event.period is not None and now - event.period.end <= RECENT_WINDOW
        if is_recent and event.id in checked and event.fingerprint not in current:
            latest[event.fingerprint] = event
    recent = [_as_info_event(event) for event in reversed(latest.values())]
    if not recent:
        return host
    earlier = (*host.earlier_events, *(event.fingerprint for event in recent))
    return host.model_copy(update={"findings": (*host.findings, *recent), "earlier_events": earlier})


def _as_info_event(event: Finding) -> Finding:
    description = describe_event(event)
    return event.model_copy(
        update={"severity": Severity.INFO, "summary": description, "short": f"{description}.", "explained_by": None}
    )
