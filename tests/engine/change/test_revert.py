"""Tests that a revert says what it does, and never brings back a state that its action never sets."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bot.core.change.action import Refused
from bot.core.change.approval import ChangeState
from bot.core.change.change import Change, Plan, Undo
from bot.core.errors import RequestError
from bot.core.hosts.host import Inventory
from bot.core.people import AccountStatus, Actor
from bot.core.report.report import Risk
from bot.engine.change.revert import inverse_change
from tests import phrases
from tests.fakes.approval import build_change, make_plan
from tests.fakes.changes import ChangeHarness, ToValue

BOB = AccountStatus(Actor("slack", "T0TEAM:U0BOB"))
DAVE = AccountStatus(Actor("slack", "T0TEAM:U0DAVE"))
UNDO = Undo(
    summary="net.core.somaxconn 4096 -> 128",
    impact="the queue of new listeners is short again",
    not_fixed="listeners keep their queue",
    risk=Risk.MEDIUM,
    title="lower the queue limit again",
    does="Lets 128 connections wait instead of 4,096.",
)
LASTING = (("sh", "-c", "write the file"),)


def revert(made: Change, new: str = "c1") -> Change:
    return inverse_change(made, new, "n", "bob", "v")


def test_rollback_uses_the_undo_text_of_the_action() -> None:
    first = build_change(
        plan=make_plan().model_copy(update={"undo": UNDO, "lasting": LASTING, "rests": 60}),
        because="shop drops connections",
        say="Helps if the server asks for a longer queue.",
        step=1,
        steps=2,
    )
    undone = revert(first)
    assert (undone.because, undone.say) == ("", ""), "what was said about the fix is not true of its undo"
    assert (undone.step, undone.steps) == (0, 0), "it is no step of the fix"
    back = undone.plan
    assert (back.title, back.does) == (UNDO.title, UNDO.does)
    assert back.summary == "revert c0ffee01: net.core.somaxconn 4096 -> 128"
    assert (back.impact, back.not_fixed, back.risk) == (UNDO.impact, UNDO.not_fixed, Risk.MEDIUM)
    assert (back.steps, back.inverse) == (first.plan.inverse, (*first.plan.steps, *LASTING))
    assert (back.precondition, back.verify) == (first.plan.verify, first.plan.precondition)
    assert (back.lasting, back.rests) == ((), 0)


def test_rollback_of_a_change_without_undo_text_uses_generic_text() -> None:
    first = build_change()
    back = revert(first).plan
    assert back.summary == "revert c0ffee01: restore the previous state (net.core.somaxconn 128 -> 4096)"
    assert back.impact == "the effects of change c0ffee01 end; see its card for details"
    assert back.impact != first.plan.impact
    assert (back.title, back.does) == ("roll back an earlier change", "Restores the state before change c0ffee01.")


def test_rollback_of_a_rollback_uses_the_original_text() -> None:
    first = build_change(plan=make_plan().model_copy(update={"undo": UNDO}))
    again = revert(revert(first), "c2").plan
    assert again.summary == "revert c1: net.core.somaxconn 128 -> 4096"
    assert (again.steps, again.impact, again.risk) == (first.plan.steps, first.plan.impact, first.plan.risk)


@pytest.fixture
def world(tmp_path: Path) -> ChangeHarness:
    return ChangeHarness(tmp_path)


async def test_a_revert_can_be_reverted_and_the_first_change_stays_reverted(world: ChangeHarness) -> None:
    bot = world.bot()
    ids = [await world.propose_and_approve(bot)]
    await bot.apply_one(ids[0])
    for value in ("old", "new"):
        back = (await bot.revert(ids[-1], DAVE)).change.id
        await bot.approve(back, BOB)
        await bot.apply_one(back)
        assert world.host.current_value == value
        ids.append(back)
    states = [(await world.record(change)).state for change in ids]
    assert states == [ChangeState.REVERTED, ChangeState.REVERTED, ChangeState.DONE]


async def test_a_host_that_left_the_inventory_is_not_reverted(world: ChangeHarness) -> None:
    first = await world.propose_and_approve()
    await world.bot().apply_one(first)
    with pytest.raises(RequestError, match=phrases.HOST_REMOVED):
        await world.bot(inventory=Inventory(hosts={})).revert(first, DAVE)


async def test_rollback_to_a_state_that_the_action_forbids_is_refused(world: ChangeHarness) -> None:
    def evaluate(params: ToValue, undone: Plan) -> Refused | None:
        assert params.value == "new"
        return Refused("old is never set") if undone.precondition[0].expect == "old" else None

    actions: dict[str, Any] = dict(world.actions)
    actions["value.set"] = replace(actions["value.set"], evaluate_undo=evaluate)
    bot = world.bot(actions=actions)
    first = await world.propose_and_approve(bot)
    await bot.apply_one(first)
    with pytest.raises(RequestError, match="cannot be rolled back: old is never set"):
        await bot.revert(first, BOB)
    with pytest.raises(RequestError, match="no longer exists"):
        await world.bot(actions={}).revert(first, BOB)
