"""Errors of Slack or the network: no decision is lost, no message is posted twice, other work goes on."""

import asyncio
import json
from collections.abc import AsyncIterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from bot.adapters.slack import SlackFront, create_slack_clients
from bot.adapters.slack.inbound.inbox import STORE_DOWN_TEXT, Inbox
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.preflight import check_workspace
from bot.adapters.slack.session import clean_environment, is_loopback
from bot.core.audit import ChainHead, find_anchors
from bot.core.change.approval import ChangeState
from bot.core.errors import ConfigError
from bot.core.people import Actor, Standing
from bot.core.report.report import Status
from bot.core.sweep.next_run import LEASE
from bot.engine.ports import value_kinds
from bot.engine.ports.store import Amend, JournalDown, Place, Values
from netdiag_demo.slack import DeliveryTiming, LocalSlack, StoredMessage, UserGroup
from tests import phrases
from tests.adapters.slack.fake_slack import FakeDesk, finding, host
from tests.adapters.slack.test_live import CATALOG, MANIFEST, OPEN, Bot, actions, asked, denied, make, quick_queue, read
from tests.adapters.ssh.servers import closed_port
from tests.fakes.clock import FakeClock
from tests.fakes.journal import MemoryJournal

GROUPS = (UserGroup("S0NET", "net-oncall", "Network on call", ("U0BOB",)),)


@pytest.fixture
async def slack() -> AsyncIterator[LocalSlack]:
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST, usergroups=GROUPS) as local:
        yield local
        assert local.failures == ()


@pytest.fixture
async def bot(slack: LocalSlack) -> AsyncIterator[Bot]:
    clock = FakeClock()
    made = make(slack, MemoryJournal(clock), clock)
    await made.start()
    yield made
    await made.end()


async def test_an_edit_that_slack_refused_for_now_is_made_later(bot: Bot) -> None:
    _, card = await asked(bot)
    bot.slack.faults.arm("error", "chat.update", error="internal_error", times=2)
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")


async def test_an_outage_of_slack_is_outlived(bot: Bot) -> None:
    _, card = await asked(bot)
    bot.slack.faults.arm("status", "chat.update", status=503, times=2)
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    bot.slack.faults.arm("status", "users.info", status=503)
    bot.slack.faults.arm("status", "conversations.info", status=503)
    await denied(bot, "carol", card.ts)
    await bot.slack.until(lambda: bot.slack.ephemerals("carol"))
    assert "could not be looked up" not in bot.slack.ephemerals("carol")[-1].text


async def test_a_rate_limit_is_waited_out(bot: Bot) -> None:
    bot.slack.faults.arm("rate_limit", "chat.postMessage", retry_after=1, times=2)
    parent, _ = await asked(bot)
    assert "nginx is dropping" in bot.slack.message("#netops", parent.ts).text


async def test_who_asks_while_slack_puts_off_everything_is_told_so_and_answered_later(
    slack: LocalSlack, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.adapters.slack.outbound.reply_to.DELAY", 0.01)
    clock = FakeClock()
    bot = make(slack, MemoryJournal(clock), clock, quick_queue(2_000))
    await bot.start()
    bot.slack.faults.arm("rate_limit", "conversations.info", retry_after=60, times=8)  # longer than an outage may last
    parent, card = await asked(bot)
    assert "nginx is dropping" in bot.slack.message("#netops", parent.ts).text
    assert "One moment." in bot.slack.ephemerals("alice")[0].text
    bot.slack.faults.arm("rate_limit", "conversations.info", retry_after=60)
    bot.slack.faults.arm("rate_limit", "users.info", retry_after=60, times=8)
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    await bot.end()


async def test_while_the_store_is_busy_people_are_acknowledged_and_hear_later_what_became_of_it(
    bot: Bot, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.adapters.slack.inbound.accept.PATIENCE", 0.01)
    free, amend = asyncio.Event(), bot.journal.amend

    async def amend_later(places: Sequence[Place], to: Amend) -> Values:
        await free.wait()
        return await amend(places, to)

    monkeypatch.setattr(bot.journal, "amend", amend_later)
    assert (await bot.slack.command("alice", "#netops", "/netdiag node-3")).ok
    assert not bot.slack.messages("#netops")
    free.set()
    card = await bot.card("c10aaaa")
    free.clear()
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    bot.journal.down = "disk full"
    free.set()
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert STORE_DOWN_TEXT in bot.slack.ephemerals("bob")[-1].text
    bot.journal.down = ""


async def test_a_mention_is_stored_before_it_is_acknowledged_and_counts_once_if_that_takes_long(
    bot: Bot, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bot.slack.desk.link, "pace", DeliveryTiming(ack=0.1, retries=(0.01, 0.01)))
    amend, before = bot.journal.amend, list[str]()

    def fates() -> list[str]:
        return [one.fate for one in bot.slack.sent if one.envelope["type"] == "events_api"]

    async def amend_late(places: Sequence[Place], to: Amend) -> Values:
        if any(key.startswith("mention:") for _, key in places):
            await bot.slack.until(fates)
            before.extend(fates())
        return await amend(places, to)

    monkeypatch.setattr(bot.journal, "amend", amend_late)
    await bot.slack.post_as("alice", "#netops", "@netdiag node-3")
    await bot.card("c10aaaa")
    await bot.slack.until(lambda: "acked" in fates() or len(fates()) == 3)
    assert set(before) == {"timeout"}
    assert len(bot.desk.asks) == 1


async def test_who_clicked_just_before_the_store_went_away_is_told_that_it_does_not_count(
    bot: Bot, monkeypatch: pytest.MonkeyPatch
) -> None:
    _, card = await asked(bot)
    recall = bot.journal.recall

    async def lose_tokens(kind: str, key: str) -> Mapping[str, Any] | None:
        if kind == value_kinds.SLACK_TOKEN:
            raise JournalDown("the server is gone")
        return await recall(kind, key)

    monkeypatch.setattr(bot.journal, "recall", lose_tokens)
    assert (await bot.slack.click("bob", "#netops", card.ts, "change.approve")).ok
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert "Not recorded" in bot.slack.ephemerals("bob")[-1].text


async def test_a_lost_reply_while_posting_a_card_leaves_one_card(bot: Bot) -> None:
    async def break_the_next_reply() -> None:
        await bot.slack.until(lambda: bot.slack.messages("#netops"))

    bot.desk.meanwhile = break_the_next_reply
    bot.desk.hosts = ()
    bot.slack.faults.arm("lost_reply", "chat.postMessage", times=5)
    _, card = await asked(bot)
    [parent] = bot.slack.messages("#netops")
    assert [m.ts for m in bot.slack.thread("#netops", parent.ts) if actions(m)] == [card.ts]


async def test_a_late_writer_does_not_turn_a_card_back(bot: Bot) -> None:
    _, card = await asked(bot)
    before = bot.journal.records["c10aaaa"]
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    await bot.front._cards.show(before)
    assert "change.approve" not in actions(bot.slack.message("#netops", card.ts))


async def test_a_click_counts_also_before_it_is_stored_where_the_card_is(
    bot: Bot, monkeypatch: pytest.MonkeyPatch
) -> None:
    replace_, recall, looked_up = bot.journal.replace, bot.journal.recall, asyncio.Event()

    def cards() -> list[StoredMessage]:
        return [one for parent in bot.slack.messages("#netops") for one in bot.slack.thread("#netops", parent.ts)]

    async def replace_later(kind: str, key: str, value: Mapping[str, Any]) -> None:
        if kind == value_kinds.CARD and value["ts"]:
            await looked_up.wait()
        await replace_(kind, key, value)

    async def look_up(kind: str, key: str) -> Mapping[str, Any] | None:
        found = await recall(kind, key)
        if kind == value_kinds.CARD and cards():
            looked_up.set()
        return found

    monkeypatch.setattr(bot.journal, "replace", replace_later)
    monkeypatch.setattr(bot.journal, "recall", look_up)
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.slack.until(cards)
    assert await bot.slack.click("bob", "#netops", cards()[0].ts, "change.approve")
    await bot.slack.until(lambda: "change.approve" not in actions(cards()[0]))
    assert bot.journal.records["c10aaaa"].state is ChangeState.APPROVED


async def test_a_deleted_card_stops_nothing(bot: Bot) -> None:
    _, card = await asked(bot)
    await bot.front._api.client.chat_delete(channel="C0NETOPS", ts=card.ts)
    await bot.desk.approve("c10aaaa", Standing(_actor("U0BOB")))
    await bot.slack.command("bob", "#netops", "/netdiag node-1")
    assert actions(await bot.card("c20aaaa")) == OPEN


async def test_a_run_that_breaks_inside_is_told_in_its_parent_message(bot: Bot) -> None:
    async def break_() -> None:
        raise RuntimeError("a bug")

    bot.desk.meanwhile = break_
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: any("did not finish" in m.text for m in bot.slack.messages("#netops")))
    bot.desk.meanwhile = None
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.card("c20aaaa")


async def test_a_lookup_that_fails_refuses_the_click(bot: Bot) -> None:
    _, card = await asked(bot)
    bot.slack.faults.arm("error", "users.info", error="fatal_error")
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert "could not be looked up: fatal_error" in bot.slack.ephemerals("bob")[-1].text
    assert bot.journal.records["c10aaaa"].state is ChangeState.PENDING
    assert await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")


async def test_a_channel_that_cannot_be_looked_up_refuses_the_click(bot: Bot) -> None:
    _, card = await asked(bot)
    bot.slack.faults.arm("error", "conversations.info", error="fatal_error")
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.slack.until(lambda: bot.slack.ephemerals("bob"))
    assert "channel could not be looked up" in bot.slack.ephemerals("bob")[-1].text


async def test_an_exhausted_response_url_falls_back_to_a_message_for_the_presser(bot: Bot) -> None:
    _, card = await asked(bot)
    bot.slack.faults.arm("delay", "interactive", seconds=0.3)
    pressing = asyncio.get_running_loop().create_task(bot.slack.click("alice", "#netops", card.ts, "change.approve"))
    await asyncio.sleep(0.1)
    bot.slack.exhaust_response_urls()
    await pressing
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert phrases.OWN_CHANGE in bot.slack.ephemerals("alice")[-1].text


async def test_a_form_whose_trigger_expired_says_what_to_type_instead_and_breaks_nothing(bot: Bot) -> None:
    bot.slack.faults.arm("error", "views.open", error="expired_trigger_id")
    await bot.slack.command("alice", "#netops", "/netdiag")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert "/netdiag diagnose TARGET" in read(bot.slack.ephemerals("alice")[-1])
    await asked(bot)


async def test_a_run_that_was_cut_off_by_a_restart_says_so_and_keeps_its_proposals(slack: LocalSlack) -> None:
    clock = FakeClock()
    journal = MemoryJournal(clock)
    first = make(slack, journal, clock)

    async def hang() -> None:
        await first.desk.propose("slack:T0LOCAL:U0ALICE", "r1", id="c10aaaa")
        await slack.until(lambda: journal.memory.get(("thread", "r1")))
        first.stop.set()
        await asyncio.sleep(60)

    first.desk.meanwhile = hang
    await first.start()
    await slack.command("alice", "#netops", "/netdiag node-3")
    await first.end()
    second = make(slack, journal, clock)
    await second.start()
    await slack.until(lambda: "restarted" in read(slack.messages("#netops")[-1]))
    assert actions(await second.card("c10aaaa")) == OPEN
    await second.end()


async def test_a_bot_that_wakes_up_leaves_the_run_that_another_one_has_taken_over(bot: Bot) -> None:
    async def sleep_long() -> None:
        await bot.slack.until(lambda: bot.journal.memory.get(("thread", "r1")))
        bot.clock.tick(LEASE + 1)
        await Inbox(bot.journal, {}, frozenset(), clock=bot.clock, bot="another").recover()

    bot.desk.meanwhile = sleep_long
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: bot.desk.asks and not bot.front.waiting)
    [parent] = bot.slack.messages("#netops")
    assert "nginx is dropping" not in read(parent)
    assert not bot.slack.ephemerals("alice")


async def test_long_evidence_is_whole_in_the_file_that_somebody_asks_for(bot: Bot) -> None:
    evidence = {f"socket {n}": "x" * 300 for n in range(400)}
    bot.desk.hosts = (host("node-3", Status.CRITICAL, findings=(finding(evidence=evidence),)),)
    parent, _ = await asked(bot)
    await bot.slack.click("alice", "#netops", parent.ts, "run.evidence")
    await bot.slack.until(lambda: bot.slack.views("alice"))
    await bot.slack.click_view("alice", "run.file")
    await bot.slack.until(lambda: any(m.files for m in bot.slack.thread("#netops", parent.ts)))
    [shared] = [m for m in bot.slack.thread("#netops", parent.ts) if m.files]
    assert bot.slack.file(shared.files[0]).count(b"x" * 300) == 400


async def test_the_signed_head_is_anchored_after_a_change_and_reads_back(slack: LocalSlack) -> None:
    clock = FakeClock()
    journal = MemoryJournal(clock)
    head = ChainHead("00000000-0000-4000-8000-000000000000", 7, "a" * 64, "b" * 128)

    async def signed() -> ChainHead:
        return head

    api, directory = create_slack_clients(slack.bot_token, slack.app_token, slack.api_url)
    front = SlackFront(
        api,
        desk=FakeDesk(journal, clock),
        journal=journal,
        clock=clock,
        catalog=CATALOG,
        directory=directory,
        head=signed,
    )
    front._anchor.channel = "C0AUDIT"
    with clean_environment(slack.api_url):
        await api.open()
        assert await front._anchor.post()
        assert await front._anchor.post()
        await api.close()
    [posted] = slack.messages("#netdiag-audit")
    assert find_anchors(json.dumps(posted.blocks)) == (head,)


async def standing_of(slack: LocalSlack, key: str, groups: tuple[str, ...] = ()) -> Standing:
    with clean_environment(slack.api_url):
        api, directory = create_slack_clients(slack.bot_token, slack.app_token, slack.api_url, lambda: groups)
        await api.open()
        try:
            return await directory.standing(key)
        finally:
            await api.close()


async def test_a_members_standing_names_the_usergroups_that_the_policy_asks_about(slack: LocalSlack) -> None:
    bob = await standing_of(slack, "slack:T0LOCAL:U0BOB", ("S0NET",))
    assert (bob.fault, bob.usergroups, bob.actor.display) == ("", frozenset({"S0NET"}), "bob")
    assert (await standing_of(slack, "slack:T0LOCAL:U0CAROL", ("S0NET",))).usergroups == frozenset()


async def test_a_usergroup_that_cannot_be_looked_up_refuses(slack: LocalSlack) -> None:
    assert (await standing_of(slack, "slack:T0LOCAL:U0BOB", ("S0NOPE",))).fault


@pytest.mark.parametrize("key", ["slack:T0LOCAL:U0DAVE", "slack:T0LOCAL:U0NOBODY", "slack:T0OTHER:U0BOB"])
async def test_guests_strangers_and_nobodies_have_a_fault(slack: LocalSlack, key: str) -> None:
    assert (await standing_of(slack, key)).fault


async def test_the_checkup_names_what_is_wrong_with_its_remedy(slack: LocalSlack) -> None:
    async def rows(*arguments: str) -> list[tuple[str, bool, str, str]]:
        return [row async for row in check_workspace(*arguments)]

    good = await rows(slack.bot_token, slack.app_token, slack.api_url, "C0AUDIT")
    assert [fault for _, fault, _, _ in good] == [False, False]
    outside = await rows(slack.bot_token, slack.app_token, slack.api_url, "C0GENERAL")
    assert outside[-1][1]
    assert "/invite" in outside[-1][3]
    slack.change_channel("#netops", archived=True)
    sweeps = {"channel of sweep nightly": "C0NETOPS"}
    *_, gone = [row async for row in check_workspace(slack.bot_token, slack.app_token, slack.api_url, "", sweeps)]
    assert gone[:3] == ("channel of sweep nightly", True, "#netops is archived")
    assert (await rows("xoxb-wrong", slack.app_token, slack.api_url, ""))[0][1]
    with closed_port() as port:
        nowhere = await rows("xoxb-x", "xapp-x", f"http://127.0.0.1:{port}/api/", "")
    assert "not reachable" in nowhere[0][2]


async def test_a_missing_scope_is_told_at_start(slack: LocalSlack) -> None:
    slack.desk.manifest = replace(slack.desk.manifest, scopes=slack.desk.manifest.scopes - {"files:write"})
    api = SlackApi(slack.bot_token, slack.app_token, slack.api_url)
    with clean_environment(slack.api_url), pytest.raises(ConfigError, match="files:write"):
        await api.open()


def test_only_loopback_forgets_the_proxies() -> None:
    assert is_loopback("http://127.0.0.1:1/api/")
    assert is_loopback("http://localhost/api/")
    assert not is_loopback("https://slack.com/api/")
    assert not is_loopback("https://127.0.0.1.example.com/api/")


def _actor(user: str) -> Actor:
    return Actor("slack", f"T0LOCAL:{user}")
