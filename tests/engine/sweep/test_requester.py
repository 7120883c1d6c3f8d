"""With `owner_approval`, whoever starts a sweep manually cannot approve its fix."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.core.change import approval
from bot.engine.sweep.claimed_run import SweepContext, claim_manual_run
from tests.fakes.approval import ALICE, BOB, POLICY, make_conditions, make_slack_account
from tests.fakes.changes import INVENTORY, ChangeHarness
from tests.fakes.fleet import SWEEP, FakeFleet


@pytest.mark.parametrize(
    ("enabled", "starter", "approvers"),
    [(True, "", {ALICE, BOB}), (True, ALICE, {BOB}), (True, BOB, {ALICE}), (False, "", {BOB}), (False, BOB, {BOB})],
)
async def test_who_may_approve_the_fix_of_alices_sweep(tmp_path, enabled, starter, approvers):
    harness = ChangeHarness(tmp_path / "host")
    harness.policy.current = policy = replace(POLICY, owner_approval=enabled)
    fleet = FakeFleet(playbooks={"values": harness.playbook})
    fleet.clock.time = datetime.now(UTC)
    fleet.inventory = INVENTORY
    fleet.observer.hosts = {"node-3": lambda: replace(harness.snapshot(), taken=fleet.clock.now())}
    fleet.sweeper = fleet.make_sweeper(change_service=harness.bot(store=fleet.store, clock=fleet.clock))
    sweep = replace(SWEEP, owner="alice")
    if starter:
        context = SweepContext(fleet.plans, fleet.history, fleet.sweeper, fleet.store, harness.policy, fleet.clock, "a")
        await fleet.sweeper.run(sweep, await claim_manual_run(context, sweep, f"slack:{starter}"))
    else:
        await fleet.sweep(sweep, 1)
    (record,) = fleet.store.records.values()
    conditions = make_conditions(fleet.clock.now(), policy)
    decisions = {user: approval.approve_change(record, make_slack_account(user), conditions) for user in (ALICE, BOB)}
    assert {user for user, decision in decisions.items() if isinstance(decision, approval.Transitioned)} == approvers
