"""After any sequence of events, every message agrees with the store and the hosts once things have settled.

`make chaos` tries more and longer sequences. STATUS_SEED repeats one of them.
"""

import asyncio
import os
import random
import time
from collections import Counter
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.card_progress import describe_phase
from bot.core.change.approval import ChangeState
from bot.core.people import Actor
from bot.core.report.report import Finding, Status
from bot.core.report.request import RunRequest
from bot.core.status.change import is_finished
from bot.engine.alert.inbox import AlertInbox
from bot.engine.ports import value_kinds
from tests.adapters.slack.test_live import actions
from tests.fakes.alerts import make_alert, make_delivery
from tests.status.team import HOSTS, IMPACT, RELIEF, TTL, Team, open_team, read

FIRST = int(os.environ.get("STATUS_SEED") or 1)
RUNS = int(os.environ.get("STATUS_RUNS") or 2)
STEPS = int(os.environ.get("STATUS_STEPS") or 12)
WEIGHTS = {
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


async def act(team: Team, event: str, chance: random.Random) -> None:
    host = chance.choice(HOSTS)
    typed = {"run": host, "partial run": f"{host} dns", "sweep": "sweep fleet now"}
    typed["several hosts"] = "propose all value.set value=new because INC-1"
    match event:
        case "approve" | "roll back":
            approves = event == "approve"
            action = "change.approve" if approves else "change.revert"
            for record in await team.changes("pending" if approves else "done"):
                card = await team.card(record)
                if card and action in actions(card) and (approves or not record.change.reverts):
                    return await team.press("bob" if approves else "alice", record, action)
        case "terminal run":
            team.clock.offset_seconds += 1
            await team.app.operations.diagnose(RunRequest(Actor("assistant", "alice/x"), host), lambda _progress: None)
        case "alert":
            sent = make_alert(starts=team.clock.now(), instance=host)
            await AlertInbox(team.app.store).enqueue(make_delivery(sent))
        case "expiry":
            await team.pass_time(TTL)
        case "restart":
            await team.stop_bot()
            await team.start_bot()
        case "outage":
            team.slack.faults.arm("status", times=chance.randint(1, 8), status=500)
        case _:
            await team.type(typed[event])
    return None


async def check_cards(team: Team) -> AsyncIterator[str]:
    """What the cards show that the store contradicts."""
    records = await team.changes()
    waiting = [record for record in records if record.state is ChangeState.PENDING]
    related = {record.change.id: record for record in records}
    for record in records:
        finding = await team.app.store.get_value(value_kinds.FINDING, record.change.id)
        around = CardContext(team.clock.now(), finding=Finding(**finding) if finding else None, related=related)
        card = await team.card(record)
        name = f"{record.change.id} is {record.state}"
        if record not in waiting and not is_finished(record):
            yield f"{name}, and has not settled"
        elif card is None:
            if record in waiting:
                yield f"{name}, and has no card"
        elif ("change.approve" in actions(card)) != (record in waiting):
            yield f"{name}, and its card offers {actions(card)}"
        elif record not in waiting and not card.text.startswith(describe_phase(record, around).head):
            yield f"{name}, and its card says: {card.text}"
        elif record not in waiting and around.status(record).describe_hosts()[:40] not in read(card):
            yield f"{name}, and its card lacks the hosts: {read(card)}"


async def check_messages(team: Team) -> AsyncIterator[str]:
    """What messages and the host list show that the store or the hosts contradict. Only netdiag changes the hosts."""
    messages = team.messages()
    waiting = await team.changes("pending")
    keys = Counter(str(message.metadata) for message in messages if message.metadata)
    for key in [key for key, count in keys.items() if count > 1]:
        yield f"posted twice: {key}"
    for message in messages:
        if "run.cancel" in actions(message):
            yield f"a run never ended: {message.text}"
        if not waiting and {"change.take", "change.approve"} & {*actions(message)}:
            yield f"nothing is waiting: {message.text}"
    for host in HOSTS:
        fixed = team.hosts.value(host) == "new"
        status = await team.status(host)
        if status is (Status.CRITICAL if fixed else Status.OK):
            yield f"{host} is listed as {status}, and its value is {team.hosts.value(host)}"
        for message in [message for message in messages if message.text.startswith((f"{host}:", f"{host} fixed"))]:
            reports = "run.evidence" in actions(message)
            if (fixed and reports and IMPACT in message.text) or (not fixed and RELIEF in message.text):
                yield f"the value is {team.hosts.value(host)}: {message.text}"


async def settle(team: Team, story: list[str]) -> None:
    end = time.monotonic() + 45
    while True:
        await asyncio.sleep(0.3)
        untrue = [claim for check in (check_cards, check_messages) async for claim in check(team)]
        if not untrue:
            return
        assert time.monotonic() < end, "\n".join((*untrue, f"after: {', '.join(story)}"))


@pytest.mark.parametrize("seed", range(FIRST, FIRST + RUNS))
async def test_every_message_agrees_with_the_store_once_things_settle(tmp_path: Path, seed: int) -> None:
    chance = random.Random(seed)
    story = ["run", "approve", *chance.choices(list(WEIGHTS), list(WEIGHTS.values()), k=STEPS)]
    async with open_team(tmp_path, bots=1 + seed % 2) as team:
        for number, event in enumerate(story, 1):
            await act(team, event, chance)
            if number == 1:
                await team.wait_until(lambda: team.changes("pending"))
            await settle(team, story[:number])
        team.slack.faults.disarm()
        await settle(team, story)
        assert await team.changes("done", "reverted"), "the sequence applied nothing"
