"""A change that is asked for by name goes the way of a finding's offer, and claims no more than it can prove."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bot.core.change.approval import ChangeRecord, ChangeState, Declined, Effect
from bot.core.change.change_request import DirectChangeRequest, InvalidParameter, NotProposed
from bot.core.change.policy import Policy, Refusal
from bot.core.errors import RequestError
from bot.core.hosts.host import Inventory
from bot.core.people import AccountStatus, Actor
from tests.fakes.approval import ALICE, BOB, POLICY, make_slack_account
from tests.fakes.changes import CONNECTION_FAILURE, INVENTORY, NODE, ChangeHarness


@pytest.fixture
def world(tmp_path: Path) -> ChangeHarness:
    return ChangeHarness(tmp_path / "host")


async def ask(world: ChangeHarness, value: str = "new", reason: str = "INC-4711", **given: Any) -> ChangeRecord:
    params: Mapping[str, str] = given.pop("params", {"value": value})
    change_request = DirectChangeRequest(
        given.pop("target", "node-3"), given.pop("action", "value.set"), params, reason
    )
    return await world.bot(**given.pop("ports", {})).request_change(
        change_request, given.pop("standing", make_slack_account(ALICE)), given.pop("run", "r1")
    )


async def test_request_matching_an_offer_is_verified_by_the_finding(world: ChangeHarness) -> None:
    record = await ask(world)
    change = record.change
    assert (change.reason, change.requester, change.finding, change.because) == (
        "INC-4711", "alice", "value-wrong", "it serves an old value",
    )  # fmt: skip
    assert change.then is not None, "the next step of the finding's fix comes after it"
    assert b"INC-4711" in change.canonical_json()
    bot = world.bot()
    own = await bot.approve(change.id, make_slack_account(ALICE))
    assert isinstance(own, Declined)
    assert own.kind is Refusal.OWN_CHANGE
    await bot.approve(change.id, make_slack_account(BOB))
    done = await bot.wait_until_settled(change.id)
    assert (done.state, done.effect, world.host.current_value) == (ChangeState.DONE, Effect.RESOLVED, "new")


async def test_request_without_a_finding_is_applied_with_no_measured_effect(world: ChangeHarness) -> None:
    record = await ask(world, "other", ports={"playbooks": {}})
    assert (record.change.finding, record.change.fingerprint, record.change.playbook) == ("", "", "")
    bot = world.bot()
    await bot.approve(record.change.id, make_slack_account(BOB))
    done = await bot.wait_until_settled(record.change.id)
    assert (done.state, done.effect) == (ChangeState.DONE, Effect.NOT_MEASURED)
    assert done.readback == (("the value", "other"),)
    back = await bot.revert(record.change.id, make_slack_account(ALICE))
    assert (back.change.reason, back.change.reverts) == ("", record.change.id)
    await bot.approve(back.change.id, make_slack_account(BOB))
    assert (await bot.wait_until_settled(back.change.id)).state is ChangeState.DONE
    assert world.host.current_value == "old"


REFUSED: dict[str, tuple[dict[str, Any], type[RequestError], str]] = {
    "a stranger": ({"standing": make_slack_account("T0TEAM:U0EVE")}, NotProposed, "not in the access policy"),
    "a guest": ({"standing": AccountStatus(Actor("slack", ALICE), "is a guest")}, NotProposed, "is a guest"),
    "no policy": ({"policy": Policy()}, NotProposed, "no access policy"),
    "what is so already": ({"value": "old"}, NotProposed, "it is old already"),
    "a dead host": ({"seen": CONNECTION_FAILURE}, NotProposed, "connection refused"),
    "an unknown host": ({"target": "node-4"}, RequestError, 'did you mean "node-3"'),
    "an unknown action": ({"action": "value.st"}, RequestError, 'did you mean "value.set"'),
    "an unknown parameter": ({"params": {"vaule": "1"}}, InvalidParameter, 'did you mean "value"'),
    "a missing parameter": ({"params": {}}, InvalidParameter, "needs value: expected text"),
    "no reason": ({"reason": " \n"}, RequestError, "a reason is required"),
    "a novel": ({"reason": "x" * 301}, RequestError, "the reason is too long"),
    "a whole fleet": ({"target": "all"}, RequestError, "has 22 hosts, but a change may cover at most 20"),
}


@pytest.mark.parametrize("case", REFUSED)
async def test_invalid_request_is_rejected_with_advice(world: ChangeHarness, case: str) -> None:
    given, kind, expected = REFUSED[case]
    given = dict(given)
    world.policy.current = given.pop("policy", POLICY)
    if seen := given.pop("seen", None):
        world.visit_result = lambda: seen
    if given.get("target") == "all":
        twins = {name: NODE.model_copy(update={"name": name}) for name in (f"web-{number}" for number in range(21))}
        given["ports"] = {"inventory": Inventory(hosts={**INVENTORY.hosts, **twins})}
    with pytest.raises(kind, match=expected):
        await ask(world, **given)
    assert not world.store.records
    assert ("ProposalRefused" in world.event_kinds()) is (case in {"a stranger", "a guest", "no policy"})


async def test_duplicate_request_joins_the_open_change_unless_its_reason_differs(world: ChangeHarness) -> None:
    first = await ask(world, "other")
    again = await ask(world, "other", standing=make_slack_account(BOB), run="r2")
    assert again.change.id == first.change.id
    other = await ask(world, "other", "INC-4712", standing=make_slack_account(BOB), run="r3")
    assert (other.change.requester, other.change.reason) == ("bob", "INC-4712")
    assert (await world.record(first.change.id)).state is ChangeState.REPLACED
    proposed = await world.propose(run="r4")
    assert proposed.change != other.change.id, "another value is another fix"


async def test_offer_does_not_replace_a_direct_request(world: ChangeHarness) -> None:
    wished = await ask(world)
    offered = await world.propose(run="r2")
    assert offered.change == wished.change.id


async def test_without_root_nothing_is_proposed(world: ChangeHarness) -> None:
    world.visit_result = lambda: replace(world.snapshot(), not_root_reason="no sudo")
    with pytest.raises(NotProposed, match="changing node-3 requires root: no sudo"):
        await ask(world)
