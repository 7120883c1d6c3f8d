"""Selects the events that a short timeline shows: each finding, approval and fix once."""

from collections.abc import Sequence

from bot.core.timeline.events import EventKind, Importance, TimelineEvent


def select_key_events(events: Sequence[TimelineEvent], limit: int) -> list[TimelineEvent]:
    """The newest key events, oldest first. Diagnoses and refusals only fill the remaining room."""
    latest_by_change = {event.change: event for event in events if event.change and not event.what.endswith("Refused")}
    key_events = [
        event
        for event in events
        if event.importance is Importance.KEY
        or (event.importance is Importance.PROGRESS and latest_by_change.get(event.change) is event)
    ]
    indexes_by_priority = sorted(range(len(key_events)), key=lambda index: _has_priority(key_events[index]))
    return [key_events[index] for index in sorted(indexes_by_priority[-limit:])]


def _has_priority(event: TimelineEvent) -> bool:
    is_refusal = event.kind is EventKind.CHANGE and event.what.endswith("Refused")
    return event.kind is not EventKind.DIAGNOSIS and not is_refusal
