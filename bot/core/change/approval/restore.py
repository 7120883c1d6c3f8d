"""Voids the approvals in a restored backup, which knows nothing of the denials and withdrawals that came after it."""

from collections.abc import Container
from datetime import datetime

from bot.core.change.approval.record import ChangeRecord, Decision, Declined
from bot.core.change.approval.transition_request import TransitionRequest, find_expiry_reason
from bot.core.change.approval.transition_table import ChangeState, ChangeTransition
from bot.core.change.approval.votes import describe_void_approval

_TRANSITION_TO_PENDING = {
    ChangeState.PENDING: ChangeTransition.REVOKE,
    ChangeState.APPROVED: ChangeTransition.CLAIM,
    ChangeState.CLAIMED: ChangeTransition.INTENT,
}


def void_votes(record: ChangeRecord, now: datetime) -> Decision:
    """Return a change that has not been sent to PENDING, without any votes."""
    kind = _TRANSITION_TO_PENDING.get(record.state)
    if kind is None or not record.votes:
        return Declined(record, "it has no votes that could still start it")
    transition = TransitionRequest(record, kind, "system:restore", now)
    void_fields = describe_void_approval("the store was restored from a backup")
    return transition.move_to(ChangeState.PENDING, {}, **void_fields, votes=(), owner=None, lease=None)


def may_start_more(record: ChangeRecord, stored_ids: Container[str], now: datetime) -> bool:
    """Whether the approval of a sent change still covers further hosts, further steps or their rollback."""
    if record.state not in (ChangeState.INTENT, ChangeState.UNKNOWN, ChangeState.DONE):
        return False
    has_more_hosts = any(other.change not in stored_ids for other in record.change.others)
    is_rolling_out = has_more_hosts and not record.stopped and not find_expiry_reason(record.change, now)
    return is_rolling_out or (bool(record.change.later) and not record.effect_note)
