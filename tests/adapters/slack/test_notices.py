"""Approvers are told by direct message or in the thread, reminded, and left in peace once somebody acts."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from bot.adapters.slack import SlackFront, SlackTuning, create_slack_clients
from bot.adapters.slack.outbound.on_call import SlackUsergroups
from bot.adapters.slack.receipts import RunThread
from bot.blockkit import find_violations
from bot.core.change.approval import ask_again
from bot.core.change.change import Change
from bot.core.change.notices import NoticeRules, OnCallKind, OnCallSource
from bot.engine.change.notices import NoticeService
from netdiag_demo.slack import LocalSlack, StoredMessage
from netdiag_demo.slack.manifest import load_manifest
from netdiag_demo.slack.model import UserGroup
from tests import phrases
from tests.adapters.slack.fake_slack import FakeDesk
from tests.adapters.slack.test_live import CATALOG, MANIFEST, OPEN, Bot, actions, asked, denied, quick_queue
from tests.engine.change.test_notices import Files
from tests.fakes.approval import POLICY
from tests.fakes.clock import FakeClock
from tests.fakes.hostile_text import join_runs
from tests.fakes.journal import MemoryJournal
from tests.fakes.notifications import said

PEOPLE = {name: frozenset({f"slack:U0{name.upper()}"}) for name in ("alice", "bob", "carol")}


def make(slack: LocalSlack, journal: MemoryJournal, clock: FakeClock, **rules: Any) -> Bot:
    files = Files(replace(POLICY, people=PEOPLE), NoticeRules(next_after=0, **rules))
    api, directory = create_slack_clients(slack.bot_token, slack.app_token, slack.api_url, queue=quick_queue(50))
    desk = FakeDesk(journal, clock)
    notices = NoticeService(journal, files, files, clock, {OnCallKind.SLACK: SlackUsergroups(api)})
    front = SlackFront(
        api, desk=desk, journal=journal, clock=clock, catalog=CATALOG, directory=directory,
        tuning=SlackTuning(drain=1.0), notices=notices,
    )  # fmt: skip
    return Bot(front, desk, journal, clock, slack, asyncio.Event())


def direct(bot: Bot, person: str) -> list[StoredMessage]:
    return list(bot.slack.messages(bot.slack.dm(person)))


async def says(bot: Bot, person: str, *texts: str) -> None:
    """Wait until the person's direct messages begin with these texts."""
    assert bot.front._notices is not None
    bot.front._notices.wake.set()
    found: list[str] = []

    def same() -> bool:
        found[:] = [message.text for message in direct(bot, person)]
        return len(found) == len(texts) and all(map(str.startswith, found, texts))

    try:
        await bot.slack.until(same)
    except TimeoutError:
        raise AssertionError(f"{person} reads {found}") from None


async def test_approvers_are_asked_and_reminded_until_somebody_takes_care_and_then_only_read_the_outcome() -> None:
    clock = FakeClock()
    journal = MemoryJournal(clock)
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        bot = make(slack, journal, clock)
        await bot.start()
        parent, card = await asked(bot)
        assert "approval from bob or carol" in said(card), "who gets a direct message is not mentioned besides"
        await says(bot, "bob", "alice requested a fix. node-3: ")
        [first] = direct(bot, "bob")
        assert actions(first) == [*OPEN, "change.open", "change.take"]
        link = first.blocks[-1]["elements"][0]["url"]
        permalink = await bot.front._api.client.chat_getPermalink(channel=card.channel, message_ts=card.ts)
        assert link == permalink["permalink"]
        clock.tick(1200)
        for person in ("bob", "carol"):  # one message a fix: the reminder replaces the first
            await says(bot, person, "10 minutes left to approve or deny. node-3: ")
        assert direct(bot, "alice") == []
        await slack.until(lambda: "change.take" in actions(slack.message("#netops", parent.ts)))
        assert (await slack.click("bob", "#netops", parent.ts, "change.take")).ok
        await says(bot, "bob", "You are on it. node-3: ")
        await says(bot, "carol", f"bob {phrases.TAKEN}. node-3: ")
        await slack.until(lambda: "change.take" not in actions(slack.message("#netops", parent.ts)))
        assert all(find_violations({"text": m.text, "blocks": list(m.blocks)}) == [] for m in direct(bot, "carol"))
        await bot.end()

        bot = make(slack, journal, clock)
        await bot.start()
        assert (await slack.click("bob", "#netops", card.ts, "change.approve")).ok
        await says(bot, "bob", "You approved the fix on node-3. No action needed.")
        await says(bot, "carol", "bob approved the fix on node-3. No action needed.")

        await RunThread("C0NETOPS", parent.ts).keep(bot.journal, "r2")
        await bot.desk.propose("slack:T0LOCAL:U0ALICE", "r2", id="c2", requester="alice")
        later = "alice requested a fix."  # which does not change what was said before
        await says(bot, "bob", "You approved the fix on node-3. No action needed.", later)
        await bot.end()


async def test_an_app_without_direct_messages_calls_whoever_is_on_call_in_the_thread() -> None:
    clock = FakeClock()
    manifest = replace(load_manifest(MANIFEST), messages_tab=False)
    duty = UserGroup("S0DUTY", "on-duty", "On duty", ("U0DAVE", "U0CAROL"))
    async with await LocalSlack.start(rates=False, app_manifest=manifest, usergroups=(duty,)) as slack:
        bot = make(
            slack, MemoryJournal(clock), clock, on_call={"net-oncall": (OnCallSource(OnCallKind.SLACK, duty.id),)}
        )
        await bot.start()
        parent, card = await asked(bot)
        clock.tick(1200)
        await says(bot, "bob")

        def calls() -> list[StoredMessage]:
            replies = slack.thread("#netops", parent.ts)
            return [one for one in replies if one.text.startswith("A fix needs your approval. node-3: ")]

        await slack.until(calls)
        (called,) = calls()
        assert [part["user_id"] for part in called.blocks[0]["elements"][1]["elements"] if part["type"] == "user"] == [
            "U0CAROL"
        ]
        assert bot.journal.memory["slack-notices", "refused"] == {"fault": "messages_tab_disabled"}
        assert (await slack.click("carol", "#netops", called.ts, "change.take")).ok
        await slack.until(lambda: slack.message("#netops", called.ts).text.startswith(f"carol {phrases.TAKEN}."))
        assert (await slack.click("bob", "#netops", card.ts, "change.approve")).ok
        ended = "bob approved the fix on node-3. No action needed. net.core.somaxconn 128 → 4096."
        await slack.until(lambda: slack.message("#netops", called.ts).text == ended)
        await bot.end()


async def home(bot: Bot, person: str, words: str) -> str:
    """Open Home, and wait until it has these words."""
    await bot.slack.open_home(person)
    await bot.slack.until(lambda: (view := bot.slack.home(person)) is not None and words in str(join_runs(view.blocks)))
    view = bot.slack.home(person)
    assert view is not None
    assert find_violations({"type": "home", "blocks": list(view.blocks)}) == []
    return str(join_runs(view.blocks))


async def test_home_begins_with_what_waits_for_its_reader_and_can_diagnose_and_stop() -> None:
    clock = FakeClock()
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        bot = make(slack, MemoryJournal(clock), clock)
        await bot.start()
        await asked(bot)
        assert "/archives/C0NETOPS/p" in await home(bot, "bob", "1 fix needs your approval")
        assert "Waiting for other approvers:" in await home(bot, "alice", "Nothing needs your approval")
        assert "node-3" not in await home(bot, "dave", "Diagnose hosts")

        assert (await slack.click_view("alice", "home.run", view=slack.home("alice"))).ok
        await slack.until(lambda: slack.views("alice"))
        values = {"form.target": {"form.target": "node-1"}, "form.channel": {"form.channel": "C0NETOPS"}}
        assert (await slack.submit_view("alice", values)).ok
        await slack.until(lambda: len(slack.messages("#netops")) == 2)
        assert [ask.target for ask in bot.desk.asks] == ["node-3", "node-1"]

        assert (await slack.click_view("bob", "home.halt", view=slack.home("bob"))).ok
        await slack.until(lambda: slack.views("bob"))
        assert (await slack.submit_view("bob", {"home.halt-reason": {"home.halt-reason": "bad rollout"}})).ok
        await slack.until(lambda: any(phrases.HALT_CONFIRMED in message.text for message in direct(bot, "bob")))
        assert "bad rollout" in await bot.journal.halted()
        await bot.end()


async def test_what_is_asked_outside_of_slack_has_its_card_where_people_read_about_the_host() -> None:
    clock, channels = FakeClock(), ["D0ALICE", "C0GENERAL", "C0NETOPS"]

    async def rank(_change: Change) -> Sequence[str]:
        return channels

    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        bot = make(slack, MemoryJournal(clock), clock)
        bot.front.attach(channels=rank)
        await bot.start()
        for number, asker in enumerate(("assistant:alice/portal", "terminal:alice")):
            await bot.desk.propose(asker, f"r{number}", id=f"c{number}", requester="alice", reason="INC-1")
            card = await bot.card(f"c{number}")
            assert (card.channel, card.thread_ts) == ("C0NETOPS", None), "others read it, and the bot is in it"
            await denied(bot, "bob", card.ts)
            await slack.until(lambda card=card: slack.thread("#netops", card.ts))
            assert "U0ALICE" in str(slack.thread("#netops", card.ts)[-1].blocks), "who asked hears the end"
        assert "Requested by alice's assistant portal" in said(await bot.card("c0"))

        found = await bot.desk.propose("terminal:alice", "r2", id="c2", requester="alice")
        await bot.desk.propose("terminal:alice", "r3", id="c3", requester="alice", reason="INC-3")
        await bot.card("c3")
        assert ("card", "c2") not in bot.journal.memory, "what a diagnosis at a terminal offers is seen there"
        await RunThread("C0NETOPS", card.ts).keep(bot.journal, "r4")
        await bot.journal.transact("c2", lambda at: ask_again(at, "slack:T0LOCAL:U0BOB", "r4", clock.now()))
        assert (await bot.card("c2")).thread_ts == card.ts, "until somebody finds the same in Slack"
        assert found.run == "r2"

        channels.remove("C0NETOPS")
        await bot.desk.propose("terminal:alice", "r5", id="c5", requester="alice", reason="INC-5")
        await says(bot, "alice", "No approver was notified of c5: no channel is set up for changes on node-3.")
        await bot.end()
