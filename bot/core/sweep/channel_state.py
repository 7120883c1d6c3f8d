"""Tracks which faults each channel has been notified of, through digests or requested reports."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from bot.core.faults.fault import ENDED_STAGES, Fault, FaultStage, Notified
from bot.core.faults.lifecycle import unknown_checks_fingerprint, unreadable_host_fingerprint
from bot.core.sweep.digest import Digest, FaultNotification, UnknownHosts


def mark_notified(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[Fault, ...]:
    by_key = {(fault.host, fault.fingerprint): fault for fault in faults}
    return tuple(
        fault.model_copy(update={"told": {**fault.told, channel: part.told}})
        for part in notifications
        if (fault := by_key.get((part.host, part.fingerprint))) is not None
    )


def mark_answered(faults: Iterable[Fault], channel: str, at: datetime) -> tuple[Fault, ...]:
    """Record that the causes which a run found at `at` were shown in a channel."""
    return tuple(
        mark_shown([fault], channel, at)[0] if at in (fault.last, fault.revised) and not fault.under else fault
        for fault in faults
    )


def mark_shown(faults: Iterable[Fault], channel: str, at: datetime) -> tuple[Fault, ...]:
    return tuple(
        fault.model_copy(update={"told": {**fault.told, channel: _notified_by_report(fault, channel, at)}})
        for fault in faults
    )


def remaining_notifications(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[FaultNotification, ...]:
    """The parts that no other message has reported since.

    The digest's own count, so it can be reposted after a crash.
    """
    by_key = {(fault.host, fault.fingerprint): fault.told.get(channel) for fault in faults}
    return tuple(part for part in notifications if _is_remaining(by_key.get((part.host, part.fingerprint)), part))


def _is_remaining(notified: Notified | None, part: FaultNotification) -> bool:
    return notified == part.told or (notified.at if notified else None) == part.before


def undo_notified(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[Fault, ...]:
    parts = {(part.host, part.fingerprint): part for part in notifications}
    updated = []
    for fault in faults:
        part = parts.get((fault.host, fault.fingerprint))
        if part is not None and fault.told.get(channel) == part.told:
            notified = {name: entry for name, entry in fault.told.items() if name != channel}
            updated.append(fault.model_copy(update={"told": {**notified, channel: part.was} if part.was else notified}))
    return tuple(updated)


def reduce_digest(digest: Digest, notifications: Sequence[FaultNotification]) -> Digest:
    remaining_keys = {(part.host, part.fingerprint) for part in notifications}
    superseded = {
        affected for part in digest.heard if (affected := (part.host, part.fingerprint)) not in remaining_keys
    }
    if not superseded:
        return digest
    items = [
        item.model_copy(update={"places": affected_hosts})
        for item in digest.items
        if (
            affected_hosts := tuple(
                affected for affected in item.places if (affected.host, affected.fingerprint) not in superseded
            )
        )
    ]
    unknown_hosts = [
        part.model_copy(
            update={"news": part.news and not all(_unknown_fault_key(host, part) in superseded for host in part.hosts)}
        )
        for part in digest.blind
    ]
    readable_again = tuple(
        host for host in digest.sighted if (host, unreadable_host_fingerprint(host)) not in superseded
    )
    return digest.model_copy(
        update={
            "items": tuple(items),
            "blind": tuple(unknown_hosts),
            "sighted": readable_again,
            "heard": tuple(notifications),
            "quiet": not (items or readable_again or digest.missed or any(part.news for part in unknown_hosts)),
        }
    )


def _unknown_fault_key(host: str, part: UnknownHosts) -> tuple[str, str]:
    return (host, unreadable_host_fingerprint(host) if part.whole else unknown_checks_fingerprint(host, part.reason))


def make_notification(
    fault: Fault, channel: str, at: datetime, run: str, *, event: bool = False, folded: bool = False
) -> FaultNotification:
    previous = fault.told.get(channel)
    notified = _notified_by_digest(fault, channel, at, run).model_copy(update={"event": event, "folded": folded})
    before = previous.at if previous else None
    return FaultNotification(host=fault.host, fingerprint=fault.fingerprint, told=notified, before=before, was=previous)


def _notified_by_digest(fault: Fault, channel: str, at: datetime, run: str) -> Notified:
    """The notification that a digest makes. A flapping fault is recorded as open, whatever its current stage."""
    if fault.stage in ENDED_STAGES and not fault.flapping:
        stage = fault.stage
    else:
        stage = FaultStage.OPEN
    return Notified(
        stage=stage,
        severity=fault.severity,
        at=_notification_time(fault, channel, at),
        flapping=fault.flapping,
        by=run,
        revised=fault.revised,
    )


def _notified_by_report(fault: Fault, channel: str, at: datetime) -> Notified:
    """The notification that a report makes: the fault is open, unless it is an event. It says nothing of flapping."""
    before = fault.told.get(channel)
    shown_at = _notification_time(fault, channel, at)
    last_open_notification = before if before is not None and before.stage not in ENDED_STAGES else None
    has_ended = fault.stage in (FaultStage.RESOLVING, FaultStage.RESOLVED)
    if fault.event is not None and has_ended:  # the report showed only its event
        event = Notified(
            stage=FaultStage.RESOLVED, severity=fault.event.severity, at=shown_at, revised=fault.revised, event=True
        )
        return last_open_notification or event
    flapping = last_open_notification is not None and last_open_notification.flapping
    return Notified(
        stage=FaultStage.OPEN, severity=fault.severity, at=shown_at, flapping=flapping, revised=fault.revised
    )


def _notification_time(fault: Fault, channel: str, at: datetime) -> datetime:
    """A notification time later than the previous one, even if the clock was set back in between."""
    before = fault.told.get(channel)
    return at if before is None else max(at, before.at + timedelta(microseconds=1))
