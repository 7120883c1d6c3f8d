"""Only votes that can be verified count toward the quorum, both at the claim and just before a change is sent."""

from dataclasses import replace
from itertools import product

import pytest

from bot.core.change import approval
from bot.core.change.approval import ChangeState, Transitioned
from bot.core.report.report import Risk
from bot.core.timestamps import format_timestamp
from tests.core.change.approval_records import DEADLINE, make_approved, make_claimed
from tests.fakes.approval import ALICE, BOB, build_change, make_conditions, make_pending_record, make_slack_account

LOOKUPS = {
    "active": {},
    "failed": {"ineligible_reason": "the lookup failed", "lookup_error": "ratelimited"},
    "deleted": {"ineligible_reason": "the lookup failed", "lookup_error": "user_not_found"},
    "deactivated": {"ineligible_reason": "deactivated"},
}
VOTERS = (make_slack_account(ALICE), make_slack_account(BOB))


@pytest.mark.parametrize("lookups", list(product(LOOKUPS, repeat=2)), ids="-".join)
@pytest.mark.parametrize("next_state", [ChangeState.CLAIMED, ChangeState.INTENT])
def test_a_change_that_needs_two_votes_continues_only_if_both_voters_are_active(next_state, lookups) -> None:
    record = make_approved(make_pending_record(build_change(Risk.HIGH, expires=format_timestamp(DEADLINE))), *VOTERS)
    accounts = {voter.actor.key: replace(voter, **LOOKUPS[name]) for voter, name in zip(VOTERS, lookups, strict=True)}
    if next_state is ChangeState.CLAIMED:
        decision = approval.claim_change(record, accounts, make_conditions(), owner="one")
    else:
        record = make_claimed(record)
        decision = approval.record_intent(record, make_conditions(), fence=1, deadline=DEADLINE, accounts=accounts)
    result = decision.record if isinstance(decision, Transitioned) else record

    kept_votes = lookups.count("active") + lookups.count("failed")
    assert len(result.votes) == kept_votes
    if kept_votes < 2:
        assert result.state is ChangeState.PENDING
    else:
        assert result.state is (record.state if "failed" in lookups else next_state)
