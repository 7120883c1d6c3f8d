"""The whole front end against the local Slack with the unmodified client, from the command to the verified change."""

import asyncio
import json
import re
import time
from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest

from bot.actions import catalog as actions_of_netdiag
from bot.adapters.slack import Catalog, SlackFront, SlackTuning, create_slack_clients
from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.outbound.api import PostedMessage
from bot.adapters.slack.outbound.call_queue import CallQueue
from bot.adapters.slack.receipts import CardReceipt, RunThread
from bot.adapters.slack.views.blocks import Message
from bot.adapters.slack.views.card_progress import WORDINGS
from bot.blockkit import find_violations
from bot.core.audit import AuditEvent
from bot.core.change.action_help import describe_action
from bot.core.change.approval import (
    ChangeState,
    Effect,
    Transitioned,
    ask_again,
    claim_change,
    create_proposal,
    replace_change,
)
from bot.core.change.change import LaterStep
from bot.core.change.sequence import list_steps
from bot.core.change.wish import ChangeWish, read_wish
from bot.core.errors import RequestError, Unavailable
from bot.core.hosts.host import Host, Inventory
from bot.core.people import Actor, Standing
from bot.core.report.report import Status
from bot.engine.change.propose import proposal_of_record
from bot.engine.comeback import Pauses
from bot.engine.ports import value_kinds
from netdiag_demo.slack import DeliveryTiming, LocalSlack, StoredMessage
from tests import phrases
from tests.adapters.slack.fake_slack import DONE, FakeDesk, finding, host, report, sick
from tests.adapters.ssh.servers import closed_port
from tests.fakes.approval import ground, plan
from tests.fakes.clock import FakeClock
from tests.fakes.hostile_text import join_runs
from tests.fakes.journal import MemoryJournal
from tests.fakes.notifications import said

MANIFEST = Path(__file__).parents[3] / "slack-manifest.yaml"
OPEN = ["change.approve", "change.deny", "change.details", "change.approve-with-reason"]
"""The buttons and the menu of a card that waits for a decision."""
STOPPABLE, IN_FORCE = ["change.details", "change.deny"], ["change.details", "change.revert"]
INVENTORY = Inventory(
    hosts={name: Host(name=name, address=f"{name}.example") for name in ("node-1", "node-3", "node-4")},
    groups={"ingress": ("node-1", "node-3")},
)


def check(command: Command) -> None:
    """As the application does: the only parameter of a playbook is the port."""
    if command.word is CommandWord.PROPOSE:
        wish = ChangeWish(command.target, "".join(command.playbooks), command.params, command.rest)
        read_wish(actions_of_netdiag(), wish)
        return
    if command.params.keys() - {"port"}:
        raise RequestError('no parameter "prot"; did you mean "port"?')


ACTIONS = {name: describe_action(action) for name, action in actions_of_netdiag().items()}
CATALOG = Catalog(("node-1", "node-3"), ("ingress",), {"listen-queue": "Accept queues"}, INVENTORY, check, ACTIONS)
HEALTHY = "node-3 is healthy. No problems now; there is no earlier check. All 2 checks ran."


@dataclass
class Bot:
    front: SlackFront
    desk: FakeDesk
    journal: MemoryJournal
    clock: FakeClock
    slack: LocalSlack
    stop: asyncio.Event
    task: "asyncio.Task[None] | None" = None

    async def start(self) -> None:
        ready = asyncio.Event()
        self.stop = asyncio.Event()
        self.task = asyncio.get_running_loop().create_task(self.front.run(self.stop, ready))
        waiting = asyncio.get_running_loop().create_task(ready.wait())
        await asyncio.wait({self.task, waiting}, return_when=asyncio.FIRST_COMPLETED)
        waiting.cancel()
        if self.task.done():
            self.task.result()

    async def end(self) -> None:
        self.stop.set()
        if self.task is not None:
            await self.task

    async def card(self, change: str) -> StoredMessage:
        """Wait for the card of a change."""
        receipt: Any = {}
        async with asyncio.timeout(60):
            while not receipt.get("ts"):  # the receipt is stored a moment after the post
                await asyncio.sleep(0.01)
                receipt = self.journal.memory.get(("card", change), {})
        return self.slack.message(receipt["channel"], receipt["ts"])

    async def card_where(self, change: str, condition: Callable[[StoredMessage], object]) -> StoredMessage:
        """Wait until the card of a change meets a condition."""
        receipt = self.journal.memory["card", change]
        await self.slack.until(lambda: condition(self.slack.message(receipt["channel"], receipt["ts"])))
        return self.slack.message(receipt["channel"], receipt["ts"])

    async def card_says(self, change: str, words: str) -> StoredMessage:
        return await self.card_where(change, lambda card: words in read(card))

    async def card_in(self, change: str, moment: str) -> StoredMessage:
        """Wait until the card has a heading of this moment, such as "expired". `cards.yaml` pins the wording."""
        host = self.journal.records[change].change.host
        heads = [re.split(r"\{\w+\}", head.replace("{host}", host)) for head in WORDINGS[moment].heads]
        pattern = "|".join(".+".join(map(re.escape, parts)) for parts in heads)
        return await self.card_where(change, lambda card: re.match(pattern, card.text))

    async def approved_card(self, change: str) -> StoredMessage:
        """Wait until the change is approved, and its card names the approvers and no longer offers to approve."""
        await self.slack.until(lambda: self.journal.records[change].state is ChangeState.APPROVED)
        voters = [vote.person for vote in self.journal.records[change].votes]
        return await self.card_where(
            change, lambda card: "change.approve" not in actions(card) and all(name in read(card) for name in voters)
        )


def quick_queue(speed: float) -> CallQueue:
    """Slack's pace, so many times as fast."""
    return CallQueue(lambda: time.monotonic() * speed, lambda seconds: asyncio.sleep(seconds / speed))


def make(
    slack: LocalSlack, journal: MemoryJournal, clock: FakeClock, queue: CallQueue | None = None, **tuning: Any
) -> Bot:
    desk = FakeDesk(journal, clock)
    api, directory = create_slack_clients(
        slack.bot_token, slack.app_token, slack.api_url, queue=queue or quick_queue(50)
    )
    front = SlackFront(
        api,
        desk=desk,
        journal=journal,
        clock=clock,
        catalog=CATALOG,
        directory=directory,
        tuning=SlackTuning(drain=1.0, **tuning),
    )
    return Bot(front, desk, journal, clock, slack, asyncio.Event())


@pytest.fixture
async def slack() -> AsyncIterator[LocalSlack]:
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as local:
        yield local
        assert local.failures == ()
        assert local.invalid_payloads == ()


@pytest.fixture
async def bot(slack: LocalSlack) -> AsyncIterator[Bot]:
    clock = FakeClock()
    made = make(slack, MemoryJournal(clock), clock)
    await made.start()
    yield made
    await made.end()


def read(message: StoredMessage) -> str:
    return json.dumps(join_runs(message.blocks), ensure_ascii=False)


def actions(message: StoredMessage) -> list[str]:
    return [
        element["action_id"] for block in message.blocks if block["type"] == "actions" for element in block["elements"]
    ]


async def asked(bot: Bot) -> tuple[StoredMessage, StoredMessage]:
    """Let Alice diagnose node-3. Returns the parent message and the card of the proposed change."""
    assert (await bot.slack.command("alice", "#netops", "/netdiag node-3")).ok
    card = await bot.card("c10aaaa")
    [parent] = bot.slack.messages("#netops")
    return parent, card


async def test_a_command_becomes_one_message_with_the_harm_and_a_card_in_its_thread(bot: Bot) -> None:
    parent, card = await asked(bot)
    assert parent.text.startswith("node-3: nginx is dropping about 40 connections/s.")
    assert "@U0ALICE" in said(parent), "an answer that must be heard is a new message that names the asker"
    assert [reply.ts for reply in bot.slack.thread("#netops", parent.ts)] == [card.ts]
    assert actions(card) == OPEN
    assert "sysctl -w net.core.somaxconn=4096" in read(card)
    assert find_violations({"text": parent.text, "blocks": list(parent.blocks)}) == []


async def test_an_answer_that_can_wait_takes_the_place_of_the_first_reply(bot: Bot) -> None:
    bot.desk.hosts, bot.desk.changes = (host(),), ()
    bot.desk.meanwhile = lambda: bot.slack.until(lambda: bot.slack.messages("#netops"))
    for _ in range(2):
        await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: [one.text for one in bot.slack.messages("#netops")].count(HEALTHY) == 2)
    assert bot.journal.memory["slack-pace", "1"] == {"seconds": 1.9}, "what the next first reply says"


async def test_the_evidence_opens_at_a_click_also_after_a_restart_and_its_file_comes_into_the_thread(bot: Bot) -> None:
    parent, _ = await asked(bot)
    assert actions(parent) == ["run.evidence", "run.again", "expected.open"]
    await bot.end()
    again = make(bot.slack, bot.journal, bot.clock)
    await again.start()
    await bot.slack.click("bob", "#netops", parent.ts, "run.evidence")
    await bot.slack.until(lambda: bot.slack.views("bob"))
    assert "Dropped: 41.0 connections a second" in said(bot.slack.views("bob")[-1])
    await bot.slack.click_view("bob", "run.file")
    await bot.slack.until(lambda: any(one.files for one in bot.slack.thread("#netops", parent.ts)))
    await bot.slack.until(lambda: "The full report is in the thread." in said(bot.slack.views("bob")[-1]))
    await again.end()


async def test_evidence_that_is_not_kept_any_more_says_to_diagnose_again(bot: Bot) -> None:
    parent, _ = await asked(bot)
    del bot.journal.memory["slack-evidence", "r1"]
    await bot.slack.click("bob", "#netops", parent.ts, "run.evidence")
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert "Diagnose again" in bot.slack.ephemerals("bob")[-1].text


async def test_diagnose_again_answers_anew_and_the_older_message_stops_crying(bot: Bot) -> None:
    parent, _ = await asked(bot)
    bot.desk.changes = ()
    await bot.slack.click("bob", "#netops", parent.ts, "run.again")
    await bot.slack.until(lambda: "diagnosed again" in bot.slack.message("#netops", parent.ts).text)
    newer = bot.slack.messages("#netops")[-1]
    assert newer.text.startswith("node-3: nginx is dropping")
    assert f"p{newer.ts.replace('.', '')}" in read(bot.slack.message("#netops", parent.ts))
    bot.desk.hosts = (host(healthy=("accept-queue-overflow",)),)
    await bot.slack.click("bob", "#netops", newer.ts, "run.again")
    over = "node-3: nginx accepts every connection again."
    await bot.slack.until(lambda: bot.slack.message("#netops", newer.ts).text.startswith(over))


async def test_of_two_answers_at_once_the_later_message_counts(bot: Bot) -> None:
    bot.desk.changes, harm, again = (), "node-3: nginx is dropping", "node-3: diagnosed again"

    async def reads(*texts: str) -> None:
        def same() -> bool:
            found = [one.text for one in bot.slack.messages("#netops")]
            return len(found) == len(texts) and all(map(str.startswith, found, texts))

        await bot.slack.until(same)

    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await reads(harm)
    await bot.slack.command("carol", "#netops", "/netdiag node-3")
    await reads(again, harm)
    older, _ = bot.slack.messages("#netops")
    late = PostedMessage(older.channel, older.ts)
    await bot.front._cards.verdicts.compare(report(sick(), run="r1"), late, replaces=True)
    await reads(again, harm)


async def test_a_fix_that_waits_already_is_decided_on_its_card_and_both_answers_follow(bot: Bot) -> None:
    bot.desk.changes = ({"fingerprint": "accept-queue-overflow"},)
    _, card = await asked(bot)
    waiting = proposal_of_record(bot.journal.records["c10aaaa"])
    bot.desk.hosts, bot.desk.changes = (sick().model_copy(update={"proposals": (waiting,)}),), ()
    await bot.slack.command("carol", "#netops", "/netdiag all")
    await bot.slack.until(lambda: len(bot.slack.messages("#netops")) == 2)
    await bot.slack.until(lambda: "View request" in read(bot.slack.messages("#netops")[-1]))
    newer = bot.slack.messages("#netops")[-1]
    assert f"/p{card.ts.replace('.', '')}" in read(newer)
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.slack.until(lambda: "Approved by bob" in read(bot.slack.message("#netops", newer.ts)))


async def test_a_message_that_nobody_confirms_for_a_day_claims_no_harm_any_more(bot: Bot) -> None:
    parent, _ = await asked(bot)
    bot.clock.tick(86_500)
    told = "node-3: not checked in the last 24 hours."
    await bot.slack.until(lambda: bot.slack.message("#netops", parent.ts).text.startswith(told))
    assert f"{phrases.PAST_IMPACT}: nginx is dropping" in said(bot.slack.message("#netops", parent.ts))


async def test_a_question_about_a_path_is_answered_in_one_message(bot: Bot) -> None:
    assert (await bot.slack.command("alice", "#netops", "/netdiag can web-1 reach db-1:5432?")).ok
    await bot.slack.until(lambda: any("gw-1 has no route" in one.text for one in bot.slack.messages("#netops")))
    [parent] = bot.slack.messages("#netops")
    assert "ip route get 10.0.0.9" in read(parent)
    assert find_violations({"text": parent.text, "blocks": list(parent.blocks)}) == []
    assert actions(parent) == ["path.again", "path.capture"]
    assert (await bot.slack.click("bob", "#netops", parent.ts, "path.capture")).ok
    await bot.slack.until(lambda: any(one.files for one in bot.slack.thread("#netops", parent.ts)))
    told, file = bot.slack.thread("#netops", parent.ts)
    assert "last seen coming to gw-1 by lan" in read(told)
    assert bot.slack.file(file.files[0]) == b"\n\r\r\n"


async def test_the_fix_of_a_path_has_its_card_in_the_thread_and_its_proof_in_the_answer(bot: Bot) -> None:
    bot.desk.mends_paths = True
    assert (await bot.slack.command("alice", "#netops", "/netdiag path web-1 db-1:5432")).ok
    card = await bot.card("cpath")
    [parent] = bot.slack.messages("#netops")
    assert (card.thread_ts, actions(card)) == (parent.ts, OPEN)
    assert phrases.FIX_AWAITS_APPROVAL in parent.text
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    await bot.approved_card("cpath")
    await bot.desk.apply("cpath", Standing(Actor("slack", "T0LOCAL:U0BOB")), DONE, Effect.RESOLVED)
    over = "web-1 can reach db-1:5432 again"
    await bot.slack.until(lambda: over in bot.slack.message("#netops", parent.ts).text)


async def test_the_evidence_of_a_connection_has_a_button_that_asks_for_its_path(bot: Bot) -> None:
    lost = finding(scope={"server": "192.0.2.7:5432", "client": "web/shop"}, evidence={})
    bot.desk.hosts = (host(status=Status.CRITICAL, findings=(lost, finding(fingerprint="other"))),)
    parent, _ = await asked(bot)
    await bot.slack.click("bob", "#netops", parent.ts, "run.evidence")
    await bot.slack.until(lambda: bot.slack.views("bob"))
    await bot.slack.click_view("bob", "run.path")
    told = "node-3/web/shop cannot reach it: gw-1 has no route"
    await bot.slack.until(lambda: any(told in one.text for one in bot.slack.thread("#netops", parent.ts)))


async def test_a_table_of_pods_is_a_parent_message_and_a_table_in_its_thread(bot: Bot) -> None:
    assert (await bot.slack.command("alice", "#netops", "/netdiag node-3 pods")).ok
    await bot.slack.until(lambda: any("400 in CLOSE_WAIT" in read(one) for one in bot.slack.messages("#netops")))
    [parent] = bot.slack.messages("#netops")
    assert parent.text.startswith("Pods on node-3")
    await bot.slack.until(lambda: len(bot.slack.thread("#netops", parent.ts)) > 0)
    reply = bot.slack.thread("#netops", parent.ts)[-1]
    assert [block["type"] for block in reply.blocks].count("table") == 1


async def test_approval_application_and_proof_edit_the_one_card_and_end_in_a_revert_button(bot: Bot) -> None:
    _, card = await asked(bot)
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    approved = await bot.approved_card("c10aaaa")
    assert actions(approved) == STOPPABLE
    assert bot.journal.records["c10aaaa"].state is ChangeState.APPROVED
    bob = Standing(Actor("slack", "T0LOCAL:U0BOB"))
    await bot.desk.apply("c10aaaa", bob, DONE, Effect.RESOLVED)
    done = await bot.card_in("c10aaaa", "resolved")
    assert actions(done) == IN_FORCE
    await bot.slack.until(lambda: "no new overflows" in read(bot.slack.thread("#netops", done.thread_ts or "")[-1]))


async def test_a_step_with_the_same_approval_has_a_card_only_if_people_must_decide(bot: Bot) -> None:
    await asked(bot)
    later = LaterStep(change="c2step", action="service.reload", with_={"unit": "nginx"}, plan=plan())
    first = await bot.desk.propose("slack:T0LOCAL:U0ALICE", "r1", id="c1first", later=(later,), step=1, steps=2)
    card = await bot.card("c1first")
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    await bot.approved_card("c1first")
    await bot.desk.apply("c1first", Standing(Actor("slack", "T0LOCAL:U0BOB")), DONE)
    await bot.card_says("c1first", "step 1 of 2 done, the next one is running")
    second = create_proposal(list_steps(first.change)[1], ground(bot.clock.now()), asker=first.asker, run="r1")
    assert isinstance(second, Transitioned)
    votes = bot.journal.records["c1first"].votes
    approved = second.record.model_copy(update={"state": ChangeState.APPROVED, "votes": votes})
    await bot.journal.create(approved, second.events)
    await bot.slack.until(
        lambda: bot.journal.memory[value_kinds.SLACK_FOLLOWED, "serial"]["serial"] >= bot.journal.serials["c2step"]
    )
    assert ("card", "c2step") not in bot.journal.memory
    # nobody can look the approver up: somebody else has to decide
    await bot.journal.transact("c2step", lambda at: claim_change(at, {}, ground(bot.clock.now()), owner="test"))
    assert actions(await bot.card("c2step")) == OPEN
    await bot.card_says("c1first", "step 1 of 2 done, step 2 of 2 needs your attention")
    records = bot.journal.records
    lasting = first.change.model_copy(update={"later": (later.model_copy(update={"plan": plan(reversible=False)}),)})
    undone = records["c1first"].model_copy(update={"state": ChangeState.REVERTED, "change": lasting})
    for state, stays in ((ChangeState.EXPIRED, False), (ChangeState.DONE, True)):
        records["c2step"] = records["c2step"].model_copy(update={"state": state})
        assert (await bot.front.herald.follower.read_context(undone)).status(undone).stays_in_part == stays


async def test_the_parent_message_says_that_its_cause_is_resolved(bot: Bot) -> None:
    bot.desk.changes = ({"fingerprint": "accept-queue-overflow"},)
    parent, card = await asked(bot)
    assert parent.text.startswith("node-3: nginx is dropping")
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    await bot.approved_card("c10aaaa")
    await bot.desk.apply("c10aaaa", Standing(Actor("slack", "T0LOCAL:U0BOB")), DONE, Effect.RESOLVED)
    over = "node-3: fixed. nginx accepts every connection again."
    await bot.slack.until(lambda: bot.slack.message("#netops", parent.ts).text.startswith(over))


async def test_an_answer_that_comes_late_does_not_hide_what_the_card_says_by_then(
    bot: Bot, monkeypatch: pytest.MonkeyPatch
) -> None:
    await asked(bot)
    cards, bob, shown, go_on = bot.front.herald.follower, Standing(Actor("slack", "T0LOCAL:U0BOB")), [], asyncio.Event()

    async def update(_posted: PostedMessage, message: Message, **_urgency: Any) -> None:
        shown.append(json.dumps(message.blocks))
        await go_on.wait()

    receipt = await CardReceipt.of(bot.journal, "c10aaaa")
    approved = await bot.desk.approve("c10aaaa", bob)
    await bot.desk.deny("c10aaaa", bob, "not during the sale")
    assert receipt is not None
    monkeypatch.setattr(cards.api, "update", update)
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(cards.show(approved.record))  # it is denied by now
        while not shown:
            await asyncio.sleep(0)
        tasks.create_task(cards.answer_click(approved.record, receipt))
        await asyncio.sleep(0)
        go_on.set()
    assert "not during the sale" in shown[-1]


async def test_the_revert_button_proposes_the_inverse_as_a_card_of_its_own(bot: Bot) -> None:
    _, card = await asked(bot)
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    await bot.desk.apply("c10aaaa", Standing(Actor("slack", "T0LOCAL:U0BOB")), DONE, Effect.RESOLVED)
    done = await bot.card_in("c10aaaa", "resolved")
    assert actions(done) == IN_FORCE
    assert (await bot.slack.click("carol", "#netops", card.ts, "change.revert")).ok
    inverse = await bot.card("undoc10aaaa")
    assert "sysctl -w net.core.somaxconn=128" in read(inverse)
    assert actions(inverse) == OPEN


async def test_the_requester_cannot_approve_and_is_told_who_may(bot: Bot) -> None:
    _, card = await asked(bot)
    await bot.slack.click("alice", "#netops", card.ts, "change.approve")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    [told] = bot.slack.ephemerals("alice")
    assert told.text == f"{phrases.OWN_CHANGE}, so another member of net-oncall must approve it."
    assert bot.journal.records["c10aaaa"].state is ChangeState.PENDING


async def test_a_guest_cannot_approve(bot: Bot) -> None:
    _, card = await asked(bot)
    await bot.slack.click("dave", "#netops", card.ts, "change.approve")
    await bot.slack.until(lambda: bot.slack.ephemerals("dave"))
    assert "guest" in bot.slack.ephemerals("dave")[-1].text
    assert bot.journal.records["c10aaaa"].votes == ()


async def denied(bot: Bot, person: str, ts: str, why: str = "not during the sale") -> None:
    """Press Deny and submit the form with the reason."""
    await bot.slack.click(person, "#netops", ts, "change.deny")
    await bot.slack.until(lambda: bot.slack.views(person))
    await bot.slack.submit_view(person, {"deny.reason": {"deny.reason": why}})


async def test_a_denied_card_has_no_buttons_and_says_why(bot: Bot) -> None:
    _, card = await asked(bot)
    await denied(bot, "bob", card.ts)
    shown = await bot.card_says("c10aaaa", "not during the sale")
    assert actions(shown) == []
    assert "change.details" not in read(shown)
    assert bot.journal.records["c10aaaa"].reason.endswith(": not during the sale")


async def test_a_denial_needs_a_reason(bot: Bot) -> None:
    _, card = await asked(bot)
    await bot.slack.click("bob", "#netops", card.ts, "change.deny")
    await bot.slack.until(lambda: bot.slack.views("bob"))
    assert "net.core.somaxconn 128 → 4096" in str(join_runs(bot.slack.views("bob")[0].blocks))
    refused = await bot.slack.submit_view("bob", {"deny.reason": {"deny.reason": "  "}})
    assert "deny.reason" in refused.errors
    assert bot.journal.records["c10aaaa"].state is ChangeState.PENDING


async def test_who_may_not_deny_is_told_so_after_the_form(bot: Bot) -> None:
    _, card = await asked(bot)
    await denied(bot, "dave", card.ts)
    await bot.slack.until(lambda: bot.slack.ephemerals("dave"))
    assert "guest" in bot.slack.ephemerals("dave")[-1].text
    assert bot.journal.records["c10aaaa"].state is ChangeState.PENDING


async def test_an_approval_may_have_a_reason_which_stays_on_the_card_and_in_the_log(bot: Bot) -> None:
    _, card = await asked(bot)
    menu = card.blocks[-2]["elements"][-1]
    assert [option["text"]["text"] for option in menu["options"]] == ["Approve with a reason…"]
    assert (
        await bot.slack.click("bob", "#netops", card.ts, "change.approve-with-reason", menu["options"][0]["value"])
    ).ok
    await bot.slack.until(lambda: bot.slack.views("bob"))
    assert "net.core.somaxconn 128 → 4096" in str(join_runs(bot.slack.views("bob")[0].blocks))
    assert "deny.reason" in (await bot.slack.submit_view("bob", {"deny.reason": {"deny.reason": " "}})).errors
    assert bot.journal.records["c10aaaa"].state is ChangeState.PENDING
    assert (await bot.slack.submit_view("bob", {"deny.reason": {"deny.reason": "INC-4711,\nshop is down"}})).ok
    shown = await bot.card_says("c10aaaa", ": INC-4711, shop is down")
    assert actions(shown) == STOPPABLE
    [entry] = [event for event in bot.journal.events if event.kind == "ChangeApproved"]
    assert (entry.actor, entry.data["why"]) == ("slack:T0LOCAL:U0BOB", "INC-4711, shop is down")


async def test_who_may_not_approve_is_told_so_after_the_form(bot: Bot) -> None:
    _, card = await asked(bot)
    token = card.blocks[-2]["elements"][-1]["options"][0]["value"]
    await bot.slack.click("alice", "#netops", card.ts, "change.approve-with-reason", token)
    await bot.slack.until(lambda: bot.slack.views("alice"))
    await bot.slack.submit_view("alice", {"deny.reason": {"deny.reason": "it is urgent"}})
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert phrases.OWN_CHANGE in bot.slack.ephemerals("alice")[-1].text
    assert bot.journal.records["c10aaaa"].votes == ()


async def test_a_card_that_nobody_approved_in_time_loses_its_buttons(bot: Bot) -> None:
    parent, _ = await asked(bot)
    bot.clock.tick(1801)
    assert actions(await bot.card_in("c10aaaa", "expired")) == ["run.again"]
    [card] = [one for one in bot.slack.thread("#netops", parent.ts) if "run.again" in actions(one)]
    assert (await bot.slack.click("bob", "#netops", card.ts, "run.again")).ok
    await bot.slack.until(lambda: len(bot.desk.asks) == 2)


async def test_commands_and_checks_open_as_a_view_and_the_card_follows_the_kill_switch(bot: Bot) -> None:
    _, card = await asked(bot)
    assert (await bot.slack.click("carol", "#netops", card.ts, "change.details")).ok
    await bot.slack.until(lambda: bot.slack.views("carol"))
    await bot.slack.click_view("carol", "change.program")
    await bot.slack.until(lambda: len(bot.slack.views("carol")) == 2)
    shown = json.dumps(join_runs(bot.slack.views("carol")[-1].blocks))
    assert "sysctl -n net.core.somaxconn" in shown
    assert bot.journal.records["c10aaaa"].digest in shown
    await bot.desk.halt(Standing(Actor("slack", "T0LOCAL:U0BOB")), "bad rollout")
    assert actions(await bot.card_says("c10aaaa", "bob stopped all changes at")) == STOPPABLE
    for person in ("U0BOB", "U0ALICE"):
        await bot.desk.resume(Standing(Actor("slack", f"T0LOCAL:{person}")))
    await bot.card_where("c10aaaa", lambda card: actions(card) == OPEN)


async def test_who_asks_for_the_same_later_hears_the_end_and_a_replaced_card_leads_to_the_newer(bot: Bot) -> None:
    _, card = await asked(bot)
    question = (await bot.slack.post_as("carol", "#netops", "is node-3 sick?")).message
    assert question is not None
    await RunThread("C0NETOPS", question.ts, "U0CAROL").keep(bot.journal, "r2")
    now = bot.clock.now()
    await bot.journal.transact("c10aaaa", lambda at: ask_again(at, "slack:T0LOCAL:U0CAROL", "r2", now))
    await denied(bot, "bob", card.ts)
    await bot.slack.until(lambda: bot.slack.thread("#netops", question.ts))
    [told] = bot.slack.thread("#netops", question.ts)
    assert told.text == "node-3: bob denied this change. Nothing was changed."
    assert "U0CAROL" in read(told)
    older = await bot.desk.propose("slack:T0LOCAL:U0CAROL", "r2", id="c3older")
    newer = await bot.desk.propose("slack:T0LOCAL:U0CAROL", "r2", id="c4newer")
    await bot.card("c4newer")
    await bot.journal.transact(older.change.id, lambda at: replace_change(at, newer, "the host has changed", now))
    assert actions(await bot.card_says("c3older", "Open the newer card")) == []


async def test_a_click_delivered_twice_counts_once(bot: Bot) -> None:
    _, card = await asked(bot)
    bot.slack.faults.arm("duplicate", "interactive")
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    assert len(bot.journal.records["c10aaaa"].votes) == 1
    assert bot.slack.ephemerals("bob") == ()


async def test_a_command_delivered_twice_reads_the_hosts_once(bot: Bot) -> None:
    bot.slack.faults.arm("duplicate", "slash_commands")
    await asked(bot)
    assert len(bot.desk.asks) == 1


async def test_a_lost_reply_does_not_post_twice(bot: Bot) -> None:
    bot.slack.faults.arm("lost_reply", "chat.postMessage", times=1)
    parent, _ = await asked(bot)
    assert len(bot.slack.messages("#netops")) == 1
    assert "nginx is dropping" in bot.slack.message("#netops", parent.ts).text


async def test_a_click_while_the_journal_is_down_is_not_acknowledged(bot: Bot) -> None:
    _, card = await asked(bot)
    link, generous = bot.slack.desk.link, bot.slack.desk.link.pace
    bot.journal.down, link.pace = "disk full", DeliveryTiming()  # Slack's own deadline
    assert not (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    bot.journal.down, link.pace = "", generous
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    await bot.approved_card("c10aaaa")


async def test_a_copied_button_on_another_message_does_not_count(bot: Bot) -> None:
    _, card = await asked(bot)
    copy = await bot.front._api.client.chat_postMessage(channel="C0NETOPS", text="copy", blocks=list(card.blocks))
    await bot.slack.click("bob", "#netops", copy["ts"], "change.approve")
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert "not on the card" in bot.slack.ephemerals("bob")[-1].text
    assert bot.journal.records["c10aaaa"].votes == ()
    assert [event.kind for event in bot.journal.events][-1] == "ClickRefused"


async def test_a_misspelt_host_is_asked_back_and_a_press_diagnoses_the_right_one(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag nod-3")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    asked = bot.slack.ephemerals("alice")[-1]
    assert asked.text == "There is no host nod-3. Did you mean node-3?"
    assert [button["text"]["text"] for button in asked.blocks[-1]["elements"]] == ["Diagnose node-3"]
    assert not bot.desk.asks
    assert (await bot.slack.click("alice", "#netops", asked.ts, "run.again")).ok
    assert (await bot.card("c10aaaa")).channel == "C0NETOPS"
    assert bot.desk.asks[0].target == "node-3"


async def test_only_who_asked_can_cancel_a_running_question(bot: Bot) -> None:
    bot.desk.meanwhile = asyncio.Event().wait
    await bot.slack.command("alice", "#netops", "/netdiag is node-3 ok?")
    await bot.slack.until(lambda: bot.slack.messages("#netops"))
    [parent] = bot.slack.messages("#netops")
    assert actions(parent) == ["run.cancel"]
    await bot.slack.click("bob", "#netops", parent.ts, "run.cancel")
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert "Only the requester" in bot.slack.ephemerals("bob")[-1].text
    await bot.slack.click("alice", "#netops", parent.ts, "run.cancel")
    await bot.slack.until(lambda: "cancelled" in read(bot.slack.message("#netops", parent.ts)))
    assert actions(bot.slack.message("#netops", parent.ts)) == []
    bot.desk.meanwhile = None
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    assert await bot.card("c20aaaa"), "the next question is answered"


@pytest.mark.parametrize("typed", ["audit", "changes", "history node-3"])
async def test_a_guest_reads_neither_the_log_nor_changes(bot: Bot, typed: str) -> None:
    await asked(bot)
    await bot.slack.command("dave", "#netops", f"/netdiag {typed}")
    await bot.slack.until(lambda: bot.slack.ephemerals("dave"))
    assert "Only members" in bot.slack.ephemerals("dave")[-1].text
    await bot.slack.open_home("dave")
    await bot.slack.until(lambda: bot.slack.home("dave"))
    assert "somaxconn" not in json.dumps(bot.slack.home("dave").blocks)  # type: ignore[union-attr]


async def test_a_missing_scope_is_told_in_words(bot: Bot) -> None:
    bot.slack.faults.arm("error", "conversations.info", error="missing_scope")
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert "Ask in a channel" in bot.slack.ephemerals("alice")[-1].text


async def test_an_unknown_target_is_told_to_the_asker_alone(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag nowhere")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert "node-3" in bot.slack.ephemerals("alice")[-1].text
    assert bot.slack.messages("#netops") == ()


async def test_a_channel_without_the_bot_is_answered_with_how_to_invite_it(bot: Bot) -> None:
    await bot.slack.command("alice", "#general", "/netdiag node-3")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert "/invite" in bot.slack.ephemerals("alice")[-1].text
    assert bot.slack.messages("#general") == ()


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("help", "netdiag help"),
        ("playbooks", "Playbooks: 1"),
        ("changes", "Changes"),
        ("sweeps", phrases.NO_SWEEPS),
        ("audit", "Audit log"),
        ("history node-3", "History of node-3"),
        ("status", "netdiag status"),
        ("node-3 lisen-queue", "Did you mean listen-queue?"),
        ("hosts", "3 hosts. 3 not checked recently."),
    ],
)
async def test_questions_are_answered_to_the_asker_alone(bot: Bot, typed: str, expected: str) -> None:
    await bot.slack.command("alice", "#netops", f"/netdiag {typed}")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert expected in bot.slack.ephemerals("alice")[-1].text


async def test_the_history_of_a_host_tells_what_was_found_on_it_and_on_no_other(bot: Bot) -> None:
    hosts = {
        "node-1": {"status": "critical", "findings": ["accept-queue-overflow"]},
        "node-3": {"status": "warning", "findings": ["close-wait-leak"]},
    }
    read = AuditEvent("HostsRead", "schedule:fleet", "2030-05-13T09:00:00Z", None, {"run": "r7", "hosts": hosts})
    await bot.journal.append([read])
    await bot.slack.command("alice", "#netops", "/netdiag history node-3")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    told = json.dumps(join_runs(bot.slack.ephemerals("alice")[-1].blocks))
    assert "close-wait-leak" in told
    assert "accept-queue-overflow" not in told
    assert "critical" not in told


async def test_a_mention_in_a_thread_is_answered_in_that_thread(bot: Bot) -> None:
    root = (await bot.slack.post_as("bob", "#netops", "the ingress is slow")).message
    assert root is not None
    await bot.slack.post_as("alice", "#netops", "@netdiag node-3", root.ts)
    card = await bot.card("c10aaaa")
    assert card.thread_ts == root.ts
    assert [m.ts for m in bot.slack.messages("#netops")] == [root.ts]
    await bot.slack.post_as("alice", "#netops", "@netdiag help", root.ts)
    await bot.slack.until(lambda: "netdiag help" in bot.slack.thread("#netops", root.ts)[-1].text)


async def test_the_form_asks_for_what_is_missing_and_shows_the_command_that_means_the_same(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag")
    await bot.slack.until(lambda: bot.slack.views("alice"))
    await bot.slack.click_view("alice", "form.target", "node-3")
    await bot.slack.until(lambda: "/netdiag node-3" in json.dumps(join_runs(bot.slack.views("alice")[-1].blocks)))
    chosen = {"form.target": {"form.target": "node-3"}}
    wrong = await bot.slack.submit_view("alice", chosen | {"form.params": {"form.params": "prot=443"}})
    assert 'did you mean "port"?' in wrong.errors["form.params"], "the form stays open, with what was typed"
    done = await bot.slack.submit_view("alice", chosen | {"form.params": {"form.params": "port=443"}})
    assert done.ok, done
    assert (await bot.card("c10aaaa")).channel == "C0NETOPS"


async def test_a_mention_without_words_offers_the_form(bot: Bot) -> None:
    await bot.slack.post_as("alice", "#netops", "@netdiag")
    [root] = bot.slack.messages("#netops")
    await bot.slack.until(lambda: bot.slack.thread("#netops", root.ts))
    offer = bot.slack.thread("#netops", root.ts)[-1]
    await bot.slack.click("alice", "#netops", offer.ts, "form.open")
    await bot.slack.until(lambda: bot.slack.views("alice"))
    await bot.slack.submit_view("alice", {"form.target": {"form.target": "node-3"}})
    assert (await bot.card("c10aaaa")).thread_ts == root.ts


async def test_the_home_shows_what_waits(bot: Bot) -> None:
    await asked(bot)
    await bot.slack.open_home("bob")
    await bot.slack.until(lambda: bot.slack.home("bob"))
    home = bot.slack.home("bob")
    assert home is not None
    assert "net.core.somaxconn 128 → 4096" in json.dumps(join_runs(home.blocks), ensure_ascii=False)


async def test_the_bot_comes_back_after_a_burned_socket_address(bot: Bot) -> None:
    bot.slack.faults.arm("burned_ticket", times=1)
    await bot.slack.cut()
    await bot.slack.until(lambda: not bot.slack.connections)
    await bot.slack.until(lambda: bot.slack.connections, 60)
    await asked(bot)


async def test_a_click_taken_before_a_crash_is_carried_out_after_it(slack: LocalSlack) -> None:
    clock = FakeClock()
    journal = MemoryJournal(clock)
    first = make(slack, journal, clock)
    await first.start()
    _, card = await asked(first)
    # The process dies between the acknowledgement and the work: the click is stored but not carried out.
    first.front._inbox.go = lambda job: None  # type: ignore[method-assign]
    assert (await slack.click("bob", "#netops", card.ts, "change.approve")).ok
    await first.end()
    assert journal.records["c10aaaa"].votes == ()
    second = make(slack, journal, clock)
    await second.start()
    await second.approved_card("c10aaaa")
    assert journal.records["c10aaaa"].state is ChangeState.APPROVED
    await second.end()


@pytest.mark.parametrize(
    ("method", "fault", "said"),
    [
        ("auth.test", {"kind": "error", "error": "token_revoked"}, "refused the bot token (xoxb-...): token_revoked"),
        ("apps.connections.open", {"kind": "error", "error": "invalid_auth"}, "refused the app-level token"),
        ("auth.test", {"kind": "status", "status": 500}, "not reachable"),
        ("auth.test", {"kind": "error", "error": "service_unavailable"}, "not reachable"),
    ],
)
async def test_a_slack_that_is_away_or_refuses_a_token_is_waited_for_and_says_why(
    slack: LocalSlack, method: str, fault: dict[str, Any], said: str
) -> None:
    slack.faults.arm(fault.pop("kind"), method, 5, **fault)
    clock = FakeClock()
    made = make(slack, MemoryJournal(clock), clock, pauses=Pauses(0.02, 0.02))
    starting = asyncio.get_running_loop().create_task(made.start())
    while said not in await made.front.find_trouble():
        assert not starting.done(), "it connected without having said why it waited"
        await asyncio.sleep(0)
    await starting
    assert await made.front.find_trouble() == ""
    await made.end()


async def test_a_missing_scope_is_told_and_stops_only_what_needs_it(slack: LocalSlack) -> None:
    """As after an upgrade that needs another scope, until somebody reinstalls the app."""
    whole = slack.desk.manifest
    slack.desk.manifest = replace(whole, scopes=whole.scopes - {"files:write"})
    clock = FakeClock()
    made = make(slack, MemoryJournal(clock), clock)
    await made.start()
    assert "the bot token lacks files:write" in await made.front.find_trouble()
    await slack.command("alice", "#netops", "/netdiag help")
    await slack.until(lambda: slack.ephemerals("alice"))
    slack.desk.manifest, made.front._api._checked = whole, -1e9
    assert await made.front.find_trouble() == ""
    await made.end()


async def test_a_bot_that_waits_for_slack_can_be_stopped() -> None:
    clock = FakeClock()
    with closed_port() as port:
        api, directory = create_slack_clients("xoxb-x", "xapp-x", f"http://127.0.0.1:{port}/api/")
        journal = MemoryJournal(clock)
        front = SlackFront(
            api, desk=FakeDesk(journal, clock), journal=journal, clock=clock, catalog=CATALOG, directory=directory
        )
        stop = asyncio.Event()
        asyncio.get_running_loop().call_later(0.05, stop.set)
        async with asyncio.timeout(60):
            await front.run(stop)
        with pytest.raises(Unavailable, match="not connected to Slack"):  # an approval must not be lost by that
            await directory.standing("slack:T0LOCAL:U0BOB")


async def test_a_command_without_a_free_worker_is_reported_once(
    slack: LocalSlack, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.adapters.slack.inbound.waiting.QUEUE_INTERVAL", 0.02)
    clock = FakeClock()
    bot = make(slack, MemoryJournal(clock), clock, runs_at_once=0)
    await bot.start()
    await slack.command("alice", "#netops", "/netdiag node-3")
    await slack.until(lambda: slack.ephemerals("alice"))
    await bot.end()  # waits a second for the job, which is 50 more checks of the queue
    [notice] = slack.ephemerals("alice")
    assert "Waiting for earlier requests" in notice.text
