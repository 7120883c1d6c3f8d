"""Tracks which faults each channel has been notified of, through digests or requested reports."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from bot.core.faults.fault import ENDED_STAGES, Fault, FaultStage, Notified
from bot.core.faults.lifecycle import unknown_checks_fingerprint, unreadable_host_fingerprint
from bot.core.sweep.digest import Digest, FaultNotification, UnknownHosts


def _with_notified(fault: Fault, channel: str, notified: Notified) -> Fault:
    return fault.model_copy(update={"told": {**fault.told, channel: notified}})


def mark_notified(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[Fault, ...]:
    by_key = {(fault.host, fault.fingerprint): fault for fault in faults}
    updated = []
    for part in notifications:
        fault = by_key.get((part.host, part.fingerprint))
        if fault is not None:
            updated.append(_with_notified(fault, channel, part.told))
    return tuple(updated)


def mark_answered(faults: Iterable[Fault], channel: str, at: datetime) -> tuple[Fault, ...]:
    """Record that the causes which a run found at `at` were shown in a channel."""
    updated = []
    for fault in faults:
        if at in (fault.last, fault.revised) and not fault.under:
            updated.append(_with_notified(fault, channel, _notified_by_report(fault, channel, at)))
        else:
            updated.append(fault)
    return tuple(updated)


def mark_shown(faults: Iterable[Fault], channel: str, at: datetime) -> tuple[Fault, ...]:
    return tuple(_with_notified(fault, channel, _notified_by_report(fault, channel, at)) for fault in faults)


def remaining_notifications(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[FaultNotification, ...]:
    """The notifications that no other message has superseded.

    Those that the digest itself recorded are included, so that it can be reposted after a crash.
    """
    by_key = {(fault.host, fault.fingerprint): fault.told.get(channel) for fault in faults}
    return tuple(part for part in notifications if _is_remaining(by_key.get((part.host, part.fingerprint)), part))


def _is_remaining(notified: Notified | None, part: FaultNotification) -> bool:
    notified_at = notified.at if notified else None
    return notified == part.told or notified_at == part.before


def undo_notified(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[Fault, ...]:
    parts = {(part.host, part.fingerprint): part for part in notifications}
    updated = []
    for fault in faults:
        part = parts.get((fault.host, fault.fingerprint))
        if part is not None and fault.told.get(channel) == part.told:
            notified = {name: entry for name, entry in fault.told.items() if name != channel}
            if part.was:
                notified[channel] = part.was
            updated.append(fault.model_copy(update={"told": notified}))
    return tuple(updated)


def reduce_digest(digest: Digest, notifications: Sequence[FaultNotification]) -> Digest:
    remaining_keys = {(part.host, part.fingerprint) for part in notifications}
    superseded = {(part.host, part.fingerprint) for part in digest.heard} - remaining_keys
    if not superseded:
        return digest
    items = []
    for item in digest.items:
        affected_hosts = tuple(
            affected for affected in item.places if (affected.host, affected.fingerprint) not in superseded
        )
        if affected_hosts:
            items.append(item.model_copy(update={"places": affected_hosts}))
    unknown_hosts = []
    for group in digest.blind:
        is_new = group.news and any(_unknown_fault_key(host, group) not in superseded for host in group.hosts)
        unknown_hosts.append(group.model_copy(update={"news": is_new}))
    readable_again = tuple(
        host for host in digest.sighted if (host, unreadable_host_fingerprint(host)) not in superseded
    )
    has_new_unknown_hosts = any(group.news for group in unknown_hosts)
    has_updates = any((items, readable_again, digest.missed, has_new_unknown_hosts))
    return digest.model_copy(
        update={
            "items": tuple(items),
            "blind": tuple(unknown_hosts),
            "sighted": readable_again,
            "heard": tuple(notifications),
            "quiet": not has_updates,
        }
    )


def _unknown_fault_key(host: str, group: UnknownHosts) -> tuple[str, str]:
    if group.whole:
        return host, unreadable_host_fingerprint(host)
    return host, unknown_checks_fingerprint(host, group.reason)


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
