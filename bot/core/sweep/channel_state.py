"""Tracks which faults each channel has been notified of, through digests or requested reports."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from bot.core.faults.fault import ENDED_STAGES, Fault, FaultStage, Notified
from bot.core.faults.observation import unknown_checks_fingerprint, unreadable_host_fingerprint
from bot.core.sweep.digest import Digest, FaultNotification, UnknownHosts


def _with_notified(fault: Fault, channel: str, notified: Notified) -> Fault:
    return fault.model_copy(update={"told": {**fault.told, channel: notified}})


def mark_notified(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[Fault, ...]:
    by_key = {(fault.host, fault.fingerprint): fault for fault in faults}
    updated_faults = []
    for notification in notifications:
        fault = by_key.get((notification.host, notification.fingerprint))
        if fault is not None:
            updated_faults.append(_with_notified(fault, channel, notification.told))
    return tuple(updated_faults)


def mark_answered(faults: Iterable[Fault], channel: str, at: datetime) -> tuple[Fault, ...]:
    """Record that the causes which a run found at `at` were shown in a channel."""
    updated_faults = []
    for fault in faults:
        if at in (fault.last, fault.revised) and not fault.under:
            updated_faults.append(_with_notified(fault, channel, _notified_by_report(fault, channel, at)))
        else:
            updated_faults.append(fault)
    return tuple(updated_faults)


def mark_shown(faults: Iterable[Fault], channel: str, at: datetime) -> tuple[Fault, ...]:
    return tuple(_with_notified(fault, channel, _notified_by_report(fault, channel, at)) for fault in faults)


def remaining_notifications(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[FaultNotification, ...]:
    """The notifications that no other message has superseded.

    Those that the digest itself recorded are included, so that it can be reposted after a crash.
    """
    notified_by_fault = {(fault.host, fault.fingerprint): fault.told.get(channel) for fault in faults}
    return tuple(
        notification
        for notification in notifications
        if _is_remaining(notified_by_fault.get((notification.host, notification.fingerprint)), notification)
    )


def _is_remaining(notified: Notified | None, notification: FaultNotification) -> bool:
    notified_at = notified.at if notified else None
    return notified == notification.told or notified_at == notification.before


def undo_notified(
    faults: Iterable[Fault], notifications: Iterable[FaultNotification], channel: str
) -> tuple[Fault, ...]:
    notifications_by_key = {
        (notification.host, notification.fingerprint): notification for notification in notifications
    }
    updated_faults = []
    for fault in faults:
        notification = notifications_by_key.get((fault.host, fault.fingerprint))
        if notification is not None and fault.told.get(channel) == notification.told:
            notified_by_channel = {name: entry for name, entry in fault.told.items() if name != channel}
            if notification.was:
                notified_by_channel[channel] = notification.was
            updated_faults.append(fault.model_copy(update={"told": notified_by_channel}))
    return tuple(updated_faults)


def reduce_digest(digest: Digest, notifications: Sequence[FaultNotification]) -> Digest:
    remaining_keys = {(notification.host, notification.fingerprint) for notification in notifications}
    superseded_keys = {(notification.host, notification.fingerprint) for notification in digest.heard} - remaining_keys
    if not superseded_keys:
        return digest
    items = []
    for item in digest.items:
        affected_hosts = tuple(
            affected for affected in item.places if (affected.host, affected.fingerprint) not in superseded_keys
        )
        if affected_hosts:
            items.append(item.model_copy(update={"places": affected_hosts}))
    unknown_groups = []
    for group in digest.blind:
        is_new = group.news and any(_unknown_fault_key(host, group) not in superseded_keys for host in group.hosts)
        unknown_groups.append(group.model_copy(update={"news": is_new}))
    readable_again = tuple(
        host for host in digest.sighted if (host, unreadable_host_fingerprint(host)) not in superseded_keys
    )
    has_new_unknown_hosts = any(group.news for group in unknown_groups)
    has_updates = any((items, readable_again, digest.missed, digest.drained, has_new_unknown_hosts))
    return digest.model_copy(
        update={
            "items": tuple(items),
            "blind": tuple(unknown_groups),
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
    previous_notification = fault.told.get(channel)
    notified = _notified_by_digest(fault, channel, at, run).model_copy(update={"event": event, "folded": folded})
    previous_at = previous_notification.at if previous_notification else None
    return FaultNotification(
        host=fault.host, fingerprint=fault.fingerprint, told=notified, before=previous_at, was=previous_notification
    )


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
    previous_notification = fault.told.get(channel)
    shown_at = _notification_time(fault, channel, at)
    last_open_notification = (
        previous_notification
        if previous_notification is not None and previous_notification.stage not in ENDED_STAGES
        else None
    )
    has_ended = fault.stage in (FaultStage.RESOLVING, FaultStage.RESOLVED)
    if fault.event is not None and has_ended:  # the report showed only its event
        event_notification = Notified(
            stage=FaultStage.RESOLVED, severity=fault.event.severity, at=shown_at, revised=fault.revised, event=True
        )
        return last_open_notification or event_notification
    is_flapping = last_open_notification is not None and last_open_notification.flapping
    return Notified(
        stage=FaultStage.OPEN, severity=fault.severity, at=shown_at, flapping=is_flapping, revised=fault.revised
    )


def _notification_time(fault: Fault, channel: str, at: datetime) -> datetime:
    """A notification time later than the previous one, even if the clock was set back in between."""
    previous_notification = fault.told.get(channel)
    return at if previous_notification is None else max(at, previous_notification.at + timedelta(microseconds=1))
