"""After any sequence of events, every message agrees with the store and the hosts once things have settled.

`make chaos` tries more and longer sequences. STATUS_SEED repeats one of them.
"""

import os
import random
from pathlib import Path

import pytest

from bot.core.people import Actor
from bot.core.report.request import RunRequest
from bot.engine.alert.inbox import AlertInbox
from tests.fakes.alerts import make_alert, make_delivery
from tests.status.consistency import wait_until_consistent
from tests.status.team import APPROVAL_TTL_SECONDS, HOSTS, Team, open_team
from tests.support.slack_bot import actions
from tests.support.waiting import async_wait_until

pytestmark = pytest.mark.integration

FIRST_SEED = int(os.environ.get("STATUS_SEED") or 1)
RUNS = int(os.environ.get("STATUS_RUNS") or 2)
STEPS = int(os.environ.get("STATUS_STEPS") or 12)
WEIGHT_BY_EVENT = {
    "run": 4,
    "approve": 6,
    "roll back": 3,
    "partial run": 1,
    "terminal run": 1,
    "sweep": 1,
    "several hosts": 1,
    "alert": 1,
    "expiry": 1,
    "restart": 1,
    "outage": 1,
}


async def perform_event(team: Team, event: str, rng: random.Random) -> None:
    host = rng.choice(HOSTS)
    command_by_event = {"run": host, "partial run": f"{host} dns", "sweep": "sweep fleet now"}
    command_by_event["several hosts"] = "propose all value.set value=new because INC-1"
    match event:
        case "approve" | "roll back":
            is_approval = event == "approve"
            action = "change.approve" if is_approval else "change.revert"
            for record in await team.changes("pending" if is_approval else "done"):
                card = await team.card(record)
                if card and action in actions(card) and (is_approval or not record.change.reverts):
                    return await team.press("bob" if is_approval else "alice", record, action)
        case "terminal run":
            team.clock.offset_seconds += 1
            await team.app.operations.diagnose(RunRequest(Actor("assistant", "alice/x"), host), lambda _progress: None)
        case "alert":
            alert = make_alert(starts=team.clock.now(), instance=host)
            await AlertInbox(team.app.store).enqueue(make_delivery(alert))
        case "expiry":
            await team.pass_time(APPROVAL_TTL_SECONDS)
        case "restart":
            await team.stop_bot()
            await team.start_bot()
        case "outage":
            team.slack.faults.arm("status", times=rng.randint(1, 8), status=500)
        case _:
            await team.type(command_by_event[event])
    return None


async def test_every_message_agrees_with_the_store_after_a_few_events(tmp_path: Path) -> None:
    await check_random_events(tmp_path, seed=2, steps=3)


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(FIRST_SEED, FIRST_SEED + RUNS))
async def test_every_message_agrees_with_the_store_once_things_settle(tmp_path: Path, seed: int) -> None:
    await check_random_events(tmp_path, seed, STEPS)


async def check_random_events(tmp_path: Path, seed: int, steps: int) -> None:
    rng = random.Random(seed)
    events = ["run", "approve", *rng.choices(list(WEIGHT_BY_EVENT), list(WEIGHT_BY_EVENT.values()), k=steps)]
    async with open_team(tmp_path, bots=1 + seed % 2) as team:
        for number, event in enumerate(events, 1):
            await perform_event(team, event, rng)
            if number == 1:
                await async_wait_until(lambda: team.changes("pending"))
            await wait_until_consistent(team, events[:number])
        team.slack.faults.disarm()
        await wait_until_consistent(team, events)
        assert await team.changes("done", "reverted"), "the sequence applied nothing"
