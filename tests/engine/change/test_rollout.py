"""The same change on several hosts: one approval for exactly these, one host first, and a stop at the first failure."""

import asyncio
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bot.core.change.action import Action
from bot.core.change.approval import ChangeRecord, ChangeState, Effect
from bot.core.change.change_request import DirectChangeRequest, NotProposed
from bot.core.change.policy import ApproverGroup, PolicyRule, RuleApproval
from bot.core.errors import RequestError
from bot.core.hosts.host import Host, Inventory
from bot.core.report.report import Risk
from bot.core.visit.snapshot import Snapshot, VisitResult
from bot.engine.change.rollout import BATCH_SIZE
from bot.engine.change.service import ChangeService
from bot.engine.ports.hosts import ProgramOutput
from tests.fakes.approval import ALICE, BOB, POLICY, make_slack_account
from tests.fakes.changes import NODE, ChangeHarness

HOST_NAMES = [f"node-{number}" for number in range(1, BATCH_SIZE + 3)]


class Fleet:
    """Hosts with one value each, and a bot for all of them."""

    def __init__(self, root: Path) -> None:
        root.mkdir(exist_ok=True)
        self.worlds = {name: ChangeHarness(root / name) for name in HOST_NAMES}
        self.first = self.worlds[HOST_NAMES[0]]
        set_value = self.first.actions["value.set"]

        def plan(params: Any, visit: Snapshot) -> Any:
            return self.worlds[visit.host].actions["value.set"].plan(params, visit)

        self.actions: Mapping[str, Action[Any]] = {"value.set": replace(set_value, plan=plan)}
        hosts = {name: NODE.model_copy(update={"name": name}) for name in HOST_NAMES}
        self.inventory = Inventory(hosts=hosts, groups={"web": tuple(HOST_NAMES[:2])})

    def bot(self) -> ChangeService:
        layout = self.first.host.layout
        return self.first.bot(
            inventory=self.inventory, actions=self.actions, playbooks={}, observer=self, shell=self, layout=layout
        )

    async def visit(self, host: Host, probe_names: Any) -> VisitResult:
        visit = self.worlds[host.name].visit_result()
        return replace(visit, host=host.name) if isinstance(visit, Snapshot) else visit

    async def run(self, host: Host, program: str, **options: Any) -> ProgramOutput | Any:
        host_layout = self.worlds[host.name].host.layout  # each host has its own ledger and lock
        shared_layout = self.first.host.layout
        host_program = program.replace(shared_layout.ledger, host_layout.ledger).replace(
            shared_layout.lock, host_layout.lock
        )
        return await self.worlds[host.name].shell.run(host, host_program, **options)

    @property
    def values(self) -> list[str]:
        return [harness.host.current_value for harness in self.worlds.values()]


@pytest.fixture
def fleet(tmp_path: Path) -> Fleet:
    return Fleet(tmp_path / "fleet")


async def request_rollout(fleet: Fleet, target: str = "all") -> ChangeRecord:
    return await fleet.bot().request_change(
        DirectChangeRequest(target, "value.set", {"value": "new"}, "INC-4711"), make_slack_account(ALICE), "r1"
    )


async def test_one_approval_changes_all_listed_hosts_with_a_canary_first(fleet: Fleet) -> None:
    record = await request_rollout(fleet)
    assert [other.host for other in record.change.others] == HOST_NAMES[1:]
    assert len(fleet.first.store.records) == 1, "the others are no changes yet"
    bot = fleet.bot()
    await bot.approve(record.change.id, make_slack_account(BOB))
    settled_record = await bot.wait_until_settled(record.change.id)
    assert (settled_record.state, settled_record.effect) == (ChangeState.DONE, Effect.NOT_MEASURED)
    assert fleet.values == ["new"] * len(HOST_NAMES)
    records = fleet.first.store.records
    for host in record.change.others:
        other = records[host.change]
        assert (other.state, other.digest, other.change.follows) == (ChangeState.DONE, host.digest, record.change.id)
        assert [vote.person for vote in other.votes] == ["bob"]
    started = [event.change for event in fleet.first.store.events if event.kind == "IntentWritten"]
    settled = [event.change for event in fleet.first.store.events if event.kind == "ChangeSettled"]
    assert started[0] == settled[0] == record.change.id
    last = record.change.others[-1].change
    assert started[-1] == last
    assert settled.index(last) == len(HOST_NAMES) - 1


async def test_rollout_stops_after_the_batch_in_which_a_host_fails(fleet: Fleet) -> None:
    record = await request_rollout(fleet)
    bot = fleet.bot()
    fleet.worlds[HOST_NAMES[2]].host.value.write_text("somebody's\n")
    await bot.approve(record.change.id, make_slack_account(BOB))
    await bot.wait_until_settled(record.change.id)
    assert fleet.values == ["new", "new", "somebody's", "new", "new", "new", "old"]
    assert record.change.others[-1].change not in fleet.first.store.records


async def test_rollout_continues_after_a_restart(fleet: Fleet) -> None:
    record = await request_rollout(fleet)
    first = fleet.bot()
    second = fleet.bot()
    await first.approve(record.change.id, make_slack_account(BOB))
    await first.apply_one(record.change.id)  # and dies
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        worker_task = tasks.create_task(second.apply_approved())
        while fleet.values != ["new"] * len(HOST_NAMES):
            await asyncio.sleep(0.05)
        worker_task.cancel()
    assert [harness.host.write_count for harness in fleet.worlds.values()] == [1] * len(HOST_NAMES)


async def test_if_the_first_host_fails_no_other_is_touched(fleet: Fleet) -> None:
    record = await request_rollout(fleet)
    fleet.first.host.value.write_text("somebody's\n")
    bot = fleet.bot()
    await bot.approve(record.change.id, make_slack_account(BOB))
    assert (await bot.wait_until_settled(record.change.id)).state is ChangeState.STALE
    assert fleet.values == ["somebody's", *["old"] * (len(HOST_NAMES) - 1)]


async def test_policy_tightened_during_a_rollout_stops_it(fleet: Fleet) -> None:
    record = await request_rollout(fleet, "web")
    bot = fleet.bot()
    await bot.approve(record.change.id, make_slack_account(BOB))
    assert not isinstance(await bot.apply_one(record.change.id), RequestError)
    deny_rule = PolicyRule(HOST_NAMES[1], frozenset(Risk), None)
    fleet.first.policy.current = replace(POLICY, rules=(deny_rule, *POLICY.rules))
    await bot.wait_until_settled(record.change.id)
    assert fleet.values[:2] == ["new", "old"]
    assert fleet.first.event_kinds().count("ProposalRefused") == 1


async def test_incompatible_hosts_must_be_requested_separately(fleet: Fleet) -> None:
    strict_rule = PolicyRule(HOST_NAMES[1], frozenset(Risk), RuleApproval(2, ("net-oncall",), 900))
    fleet.first.policy.current = replace(POLICY, rules=(strict_rule, *POLICY.rules))
    with pytest.raises(NotProposed, match=r"node-1 needs 1 of .* but node-2 needs 2 of .*; request them separately"):
        await request_rollout(fleet, "web")
    fleet.first.policy.current = POLICY
    fleet.worlds[HOST_NAMES[1]].host.value.write_text("new\n")
    with pytest.raises(NotProposed, match=r"node-2: nothing to do.* Request it for the other hosts: node-1$"):
        await request_rollout(fleet, "web")
    assert not fleet.first.store.records


async def test_hosts_with_different_approver_groups_cannot_share_an_approval(fleet: Fleet) -> None:
    rule = PolicyRule(HOST_NAMES[1], frozenset(Risk), RuleApproval(1, ("dba",), 1800))
    groups = {**POLICY.groups, "dba": ApproverGroup(("carol",))}
    fleet.first.policy.current = replace(POLICY, groups=groups, rules=(rule, *POLICY.rules))
    with pytest.raises(NotProposed, match=r"node-1 needs 1 of net-oncall .* node-2 needs 1 of dba"):
        await request_rollout(fleet, "web")
    assert not fleet.first.store.records
