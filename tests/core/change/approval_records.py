"""Change records in each state."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from bot.core.change import approval
from bot.core.change.approval import ChangeOutcome, ChangeRecord, ChangeState, Decision, Declined, Transitioned
from bot.core.people import AccountStatus
from tests.fakes.approval import (
    ALICE,
    BOB,
    CAROL,
    DAVE,
    build_change,
    make_conditions,
    make_pending_record,
    make_slack_account,
)
from tests.fakes.clock import START

LATER = START + timedelta(seconds=10)
DEADLINE = START + timedelta(seconds=60)
AFTER_EXPIRY = START + timedelta(hours=1)
READBACK = (("net.core.somaxconn", "4096"),)
DONE = ChangeOutcome(ChangeState.DONE, "net.core.somaxconn is 4096", READBACK)
CURRENT_ACCOUNTS = {account.actor.key: account for account in map(make_slack_account, (ALICE, BOB, CAROL, DAVE))}


def expect_transition(decision: Decision) -> ChangeRecord:
    assert isinstance(decision, Transitioned), decision.reason
    return decision.record


def expect_declined(decision: Decision) -> str:
    assert isinstance(decision, Declined), decision.record.state
    return decision.reason


def make_approved(record: ChangeRecord | None = None, *people: AccountStatus) -> ChangeRecord:
    record = record or make_pending_record()
    for account in people or (make_slack_account(ALICE),):
        record = expect_transition(approval.approve_change(record, account, make_conditions()))
    assert record.state is ChangeState.APPROVED
    return record


def make_claimed(record: ChangeRecord | None = None) -> ChangeRecord:
    return expect_transition(
        approval.claim_change(record or make_approved(), CURRENT_ACCOUNTS, make_conditions(), owner="one")
    )


def make_sent(record: ChangeRecord | None = None) -> ChangeRecord:
    record = record or make_claimed()
    return expect_transition(approval.record_intent(record, make_conditions(), fence=record.fence, deadline=DEADLINE))


def make_settled(state: ChangeState) -> ChangeRecord:
    return expect_transition(
        approval.settle_change(make_sent(), ChangeOutcome(state, "so it came", READBACK), LATER, fence=1)
    )


def event_data(decision: Decision) -> dict[str, Any]:
    [event] = decision.events
    return dict(event.data)


REPLACEMENT = make_pending_record(build_change(id="c0ffee02"))
RECORD_IN_STATE: dict[ChangeState, Callable[[], ChangeRecord]] = {
    ChangeState.PENDING: make_pending_record,
    ChangeState.APPROVED: make_approved,
    ChangeState.DENIED: lambda: expect_transition(
        approval.deny_change(make_pending_record(), make_slack_account(BOB), "no", make_conditions())
    ),
    ChangeState.EXPIRED: lambda: expect_transition(approval.expire_change(make_pending_record(), AFTER_EXPIRY)),
    ChangeState.REPLACED: lambda: expect_transition(
        approval.replace_change(make_pending_record(), REPLACEMENT, "the host has changed", LATER)
    ),
    ChangeState.CLAIMED: make_claimed,
    ChangeState.INTENT: make_sent,
    ChangeState.UNKNOWN: lambda: expect_transition(approval.end_expired_claim(make_sent(), AFTER_EXPIRY)),
    **{
        state: lambda state=state: make_settled(state)
        for state in (ChangeState.DONE, ChangeState.FAILED, ChangeState.STALE, ChangeState.REVERTED)
    },
}
