"""A sweep from end to end: the real engine finds a fault, the bot reports it, a click fixes it, and the bot says so."""

import asyncio
import re
from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.chart import ChartPainter
from bot.adapters.slack import SlackFront, SlackTuning, create_slack_clients
from bot.core.change.approval import ChangeState
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.sweep.sweep import Sweep
from bot.engine.faults.silences import SilenceService
from bot.engine.ports.store import JournalDown
from netdiag_demo.slack import LocalSlack, StoredMessage
from tests.adapters.slack.test_digest import said
from tests.adapters.slack.test_live import CATALOG, MANIFEST, actions, quick_queue
from tests.fakes import fleet as fakes
from tests.fakes.fleet import Fleet
from tests.fakes.remedy import INVENTORY, World

SWEEP: Sweep = replace(fakes.SWEEP, channel="C0NETOPS", title="Fleet")


@dataclass
class Team:
    """A channel with the bot, and the host that its sweep reads."""

    fleet: Fleet
    world: World
    slack: LocalSlack
    front: SlackFront

    async def sweep(self, sweep: Sweep = SWEEP, after: float = 5) -> SweepRun:
        return await self.fleet.sweep(sweep, after)

    def told(self) -> list[str]:
        return [said(message) for message in self.slack.messages("#netops")]

    def thread(self, root: StoredMessage) -> tuple[StoredMessage, ...]:
        return self.slack.thread("#netops", root.ts)


@pytest.fixture
async def team(tmp_path: Path) -> AsyncIterator[Team]:
    world = World(tmp_path / "host")
    fleet = Fleet(playbooks={"values": world.playbook})
    fleet.clock.time = datetime.now(UTC)  # the host's clock is this machine's clock, so the test must use it too
    fleet.inventory = INVENTORY
    fleet.eyes.hosts = {"node-3": lambda: replace(world.snapshot(), taken=fleet.clock.now())}
    remedy = world.bot(journal=fleet.journal, clock=fleet.clock)
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        api, directory = create_slack_clients(slack.bot_token, slack.app_token, slack.api_url, queue=quick_queue(50))
        desk = replace(fleet.desk(), remedy=remedy)
        front = SlackFront(
            api, desk=desk, journal=fleet.journal, clock=fleet.clock, catalog=CATALOG, directory=directory,
            tuning=SlackTuning(drain=1.0),
        )  # fmt: skip
        fleet.sweeper = fleet.process(remedy=remedy, herald=front.herald, painter=ChartPainter())
        stop, ready = asyncio.Event(), asyncio.Event()
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(front.run(stop, ready))
            driving = tasks.create_task(remedy.drive())
            await ready.wait()
            yield Team(fleet, world, slack, front)
            stop.set()
            driving.cancel()
        assert slack.failures == ()


def buttons(thread: tuple[StoredMessage, ...]) -> list[StoredMessage]:
    return [message for message in thread if "change.approve" in actions(message)]


async def test_a_fault_is_found_told_cured_by_a_click_and_told_as_resolved(team: Team) -> None:
    assert (await team.sweep()).phase is RunPhase.TOLD
    (root,) = team.slack.messages("#netops")
    assert re.match(r"0 of 1 host healthy in the \S+ sweep node-3: it serves an old value New, critical", said(root))
    await team.slack.until(lambda: buttons(team.thread(root)))
    thread = team.thread(root)
    assert [team.slack.desk.world.files[name].mimetype for name in thread[0].files] == ["image/png"]
    assert thread[-1] == buttons(thread)[0], "the findings come first"

    await team.slack.click("bob", "#netops", buttons(team.thread(root))[0].ts, "change.approve")
    (record,) = team.fleet.journal.records
    await team.slack.until(lambda: team.fleet.journal.records[record].state is ChangeState.DONE, 60)
    assert team.world.host.now_is == "new"
    await team.slack.until(lambda: "node-3: fixed" in team.told()[0], 60)
    await team.sweep()
    assert "Resolved: it serves an old value." in team.told()[-1]


async def test_what_stays_is_one_line_and_its_change_is_not_proposed_twice(team: Team) -> None:
    await team.sweep()
    assert (await team.sweep()).phase is RunPhase.TOLD
    assert "nothing new. Still open for 1 min: node-3, it serves an old value." in team.told()[-1]
    assert len(team.slack.messages("#netops")) == 2
    assert len(team.fleet.journal.records) == 1


async def test_the_owner_of_a_sweep_cannot_approve_what_it_proposes(team: Team) -> None:
    await team.sweep()
    (root,) = team.slack.messages("#netops")
    await team.slack.until(lambda: buttons(team.thread(root)))
    await team.slack.click("alice", "#netops", buttons(team.thread(root))[0].ts, "change.approve")
    await team.slack.until(lambda: team.slack.ephemerals("alice"))
    assert team.world.host.now_is == "old"


async def test_what_slack_did_not_take_is_told_later_with_its_card_and_once(team: Team) -> None:
    team.slack.faults.arm("error", "chat.postMessage", error="fatal_error", times=8)
    judged = await team.sweep()
    assert judged.phase is RunPhase.JUDGED
    assert team.told() == []
    team.slack.faults.disarm()
    for _ in range(2):
        assert (await team.fleet.sweeper.retell(SWEEP, judged)).phase is RunPhase.TOLD
    (root,) = team.slack.messages("#netops")
    assert re.match(r"0 of 1 host healthy in the \S+ sweep node-3: it serves an old value New, critical", said(root))
    await team.slack.until(lambda: buttons(team.thread(root)))
    assert len(buttons(team.thread(root))) == 1


async def test_a_store_that_is_down_is_told_though_nothing_can_be_remembered(team: Team) -> None:
    team.fleet.journal.down = "the disk is full"
    await team.fleet.sweeper.trouble(SWEEP, "the disk is full")
    (told,) = team.told()
    assert told.startswith("Sweeps are suspended: the store is down the disk is full")
    team.fleet.journal.down = ""


async def test_a_database_that_is_away_all_night_is_told_once(team: Team, monkeypatch: pytest.MonkeyPatch) -> None:
    async def fail(*_: Any) -> None:
        raise JournalDown("connection refused")

    with monkeypatch.context() as away:
        away.setattr(team.fleet.journal, "recall", fail)  # unlike a full disk, it cannot even be read
        for _ in range(3):
            await team.fleet.sweeper.trouble(SWEEP, "connection refused")
            team.fleet.clock.time += timedelta(seconds=30)
    assert len(team.told()) == 1


async def test_a_finding_that_is_silenced_in_the_channel_is_not_told(team: Team) -> None:
    fleet = team.fleet
    desk = SilenceService(
        fleet.history, fleet.journal, fleet.policy, fleet.clock, fleet.inventory, {"values": team.world.playbook}
    )
    team.front.attach(silences=desk)
    await team.slack.command("alice", "#netops", "/netdiag silence node-3 for 2h because of the move")
    await team.slack.until(lambda: team.slack.ephemerals("alice"))
    assert "every finding on node-3" in said(team.slack.ephemerals("alice")[-1])
    await team.sweep()
    assert "nothing new" in team.told()[0]
    assert "Suppressed: 1 finding" in team.told()[0]
    assert "of the move" in team.told()[0]
    await team.slack.command("dave", "#netops", "/netdiag silence all for 2h because x")
    await team.slack.until(lambda: team.slack.ephemerals("dave"))
    assert "guest" in said(team.slack.ephemerals("dave")[-1])
    team.fleet.clock.tick(7_200)
    await team.sweep()
    assert "New, critical." in team.told()[-1]
