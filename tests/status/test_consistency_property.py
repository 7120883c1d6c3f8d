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
from tests.status.team import APPROVAL_TTL_SECONDS, HOSTS, IMPACT, RECOVERY_TEXT, Team, message_text, open_team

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


async def check_cards(team: Team) -> AsyncIterator[str]:
    """What the cards show that the store contradicts."""
    records = await team.changes()
    pending_records = [record for record in records if record.state is ChangeState.PENDING]
    related = {record.change.id: record for record in records}
    for record in records:
        finding = await team.app.store.get_value(value_kinds.FINDING, record.change.id)
        context = CardContext(team.clock.now(), finding=Finding(**finding) if finding else None, related=related)
        card = await team.card(record)
        name = f"{record.change.id} is {record.state}"
        if record not in pending_records and not is_finished(record):
            yield f"{name}, and has not settled"
        elif card is None:
            if record in pending_records:
                yield f"{name}, and has no card"
        elif ("change.approve" in actions(card)) != (record in pending_records):
            yield f"{name}, and its card offers {actions(card)}"
        elif record not in pending_records and not card.text.startswith(describe_phase(record, context).head):
            yield f"{name}, and its card says: {card.text}"
        elif record not in pending_records and context.status(record).describe_hosts()[:40] not in message_text(card):
            yield f"{name}, and its card lacks the hosts: {message_text(card)}"


async def check_messages(team: Team) -> AsyncIterator[str]:
    """What messages and the host list show that the store or the hosts contradict. Only netdiag changes the hosts."""
    messages = team.messages()
    pending_records = await team.changes("pending")
    keys = Counter(str(message.metadata) for message in messages if message.metadata)
    for key in [key for key, count in keys.items() if count > 1]:
        yield f"posted twice: {key}"
    for message in messages:
        if "run.cancel" in actions(message):
            yield f"a run never ended: {message.text}"
        if not pending_records and {"change.take", "change.approve"} & {*actions(message)}:
            yield f"nothing is waiting: {message.text}"
    for host in HOSTS:
        is_fixed = team.hosts.value(host) == "new"
        status = await team.status(host)
        if status is (Status.CRITICAL if is_fixed else Status.OK):
            yield f"{host} is listed as {status}, and its value is {team.hosts.value(host)}"
        for message in [message for message in messages if message.text.startswith((f"{host}:", f"{host} fixed"))]:
            is_report = "run.evidence" in actions(message)
            claims_impact = IMPACT in message.text.replace(f"{IMPACT} (intermittent)", "")
            if (is_fixed and is_report and claims_impact) or (not is_fixed and RECOVERY_TEXT in message.text):
                yield f"the value is {team.hosts.value(host)}: {message.text}"


async def wait_until_consistent(team: Team, events: list[str]) -> None:
    deadline = time.monotonic() + 45
    while True:
        await asyncio.sleep(0.3)
        contradictions = [claim for check in (check_cards, check_messages) async for claim in check(team)]
        if not contradictions:
            return
        assert time.monotonic() < deadline, "\n".join((*contradictions, f"after: {', '.join(events)}"))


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
                await team.wait_until(lambda: team.changes("pending"))
            await wait_until_consistent(team, events[:number])
        team.slack.faults.disarm()
        await wait_until_consistent(team, events)
        assert await team.changes("done", "reverted"), "the sequence applied nothing"
