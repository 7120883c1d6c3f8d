"""Each sweep run has one message, whatever fails in between, with evidence, pictures and cards in its thread."""

import asyncio
from datetime import UTC, datetime
from typing import Any

import pytest

from bot.adapters.slack.outbound.sweep_messages import SlackSweepMessages
from bot.adapters.slack.parser import parse_command
from bot.adapters.slack.receipts import RunThread
from bot.core.change.approval import Effect
from bot.core.people import Actor, Standing
from bot.core.report.report import Severity
from bot.core.report.request import RunProgress
from bot.core.sweep.digest import NewsKind
from bot.core.sweep.sweep import QuietMode
from bot.core.timeline.events import EventKind, TimelineEvent
from bot.core.timeline.timeline import Timeline
from bot.engine.ports.chat import Picture
from tests import phrases
from tests.adapters.slack.fake_slack import (
    DONE,
    SWEEP,
    FakeSilences,
    FakeSweeps,
    digest,
    host,
    item,
    place,
    report,
    sick,
    still,
)
from tests.adapters.slack.test_digest import KEY, said
from tests.adapters.slack.test_live import Bot, actions

START = RunProgress("r1", 0, 3, "reading")
NINE = datetime(2030, 5, 13, 9, 0, tzinfo=UTC)
PICTURE = Picture("fleet-r1.png", "Fleet", "Heat map of 3 hosts: 1 critical, 2 ok.", b"\x89PNG picture")
NEWS = digest(items=(item(),), open=(still(),))


def herald(bot: Bot) -> SlackSweepMessages:
    return bot.front.herald


def shown(bot: Bot) -> list[str]:
    return [said(message) for message in bot.slack.messages("#netops")]


async def told(bot: Bot, **more: Any) -> bool:
    values: dict[str, Any] = {"report": report(sick()), "pictures": (PICTURE,)}
    return await herald(bot).tell(SWEEP, KEY, more.pop("digest", NEWS), **(values | more))


async def test_one_message_goes_from_the_first_host_to_the_digest(bot: Bot) -> None:
    receipt = await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert receipt is not None
    assert "0 of 3 hosts checked so far" in shown(bot)[0]
    assert await told(bot, digest=digest(items=(item(severity=Severity.WARNING),)))
    (message,) = bot.slack.messages("#netops")
    assert message.ts == receipt.ts
    assert "nginx is dropping" in said(message)


async def test_critical_news_is_a_new_message_that_notifies_and_the_first_one_goes(bot: Bot) -> None:
    receipt = await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert receipt is not None
    for _ in range(2):
        assert await told(bot)
    (message,) = bot.slack.messages("#netops")
    assert message.ts != receipt.ts
    assert message.text == "node-3: nginx is dropping about 40 connections/s."


async def test_picture_and_card_stand_in_its_thread_and_the_card_can_be_approved(bot: Bot) -> None:
    receipt = await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert receipt is not None
    await bot.desk.propose("carol", "r1", id="c0sweep00", fingerprint="f-node-3")
    await bot.desk.propose("carol", "r0", id="c0earlier", fingerprint="other")
    assert await told(bot)
    assert "It needs approval from 1 of net-oncall (see thread)." in shown(bot)[0], (
        "and not the one for another finding"
    )
    card = await bot.card("c0sweep00")
    thread = bot.slack.thread("#netops", card.thread_ts or "")
    assert [bool(one.files) for one in thread] == [True, False]
    assert thread[1].ts == card.ts
    (file,) = [bot.slack.desk.world.files[name] for name in thread[0].files]
    assert (file.content, file.alt, file.mimetype) == (PICTURE.png, PICTURE.alt, "image/png")
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c0sweep00")


async def test_cards_wait_until_the_findings_stand(bot: Bot) -> None:
    receipt = await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert receipt is not None
    await bot.desk.propose("carol", "r1", id="c0sweep00")
    bot.clock.tick(2)
    await asyncio.sleep(0.3)
    assert bot.slack.thread("#netops", receipt.ts) == ()


async def test_a_run_that_failed_leaves_the_cards_of_its_changes_in_its_thread(bot: Bot) -> None:
    receipt = await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert receipt is not None
    await bot.desk.propose("carol", "r1", id="c0sweep00")
    assert await herald(bot).say(receipt.channel, KEY, "The sweep Nightly failed", ("no answer",))
    assert await bot.card("c0sweep00")
    await herald(bot).progress(SWEEP, receipt, RunProgress("r1", 2, 3, "n2"))
    assert "failed" in shown(bot)[0]


async def test_nothing_is_remembered_of_a_message_whose_run_is_over(bot: Bot) -> None:
    for number in range(3):
        assert await herald(bot).begin(SWEEP, f"r{number}", f"{KEY}:{number}", START)
    assert await herald(bot).tell(SWEEP, f"{KEY}:0", NEWS, report=None, pictures=())
    assert await herald(bot).say(SWEEP.channel, f"{KEY}:1", "The sweep Nightly failed", ("no answer",))
    assert len(herald(bot)._edited) == 1, "of the one that is under way"


async def test_telling_again_doubles_nothing(bot: Bot) -> None:
    await herald(bot).begin(SWEEP, "r1", KEY, START)
    for _ in range(3):
        assert await told(bot)
    assert len(bot.slack.messages("#netops")) == 1
    assert len(bot.slack.thread("#netops", bot.slack.messages("#netops")[0].ts)) == 1


async def test_a_second_attempt_after_a_restart_edits_the_same_message(bot: Bot) -> None:
    first = await herald(bot).begin(SWEEP, "r1", KEY, START)
    again = SlackSweepMessages(bot.front._api, bot.journal, bot.front._cards)
    assert await again.begin(SWEEP, "r1", KEY, RunProgress("r1", 1, 3, "again")) == first
    assert await again.tell(SWEEP, KEY, NEWS, report=None, pictures=())
    assert len(bot.slack.messages("#netops")) == 1


async def test_a_digest_that_was_never_begun_is_posted(bot: Bot) -> None:
    assert await told(bot)
    assert "nginx is dropping" in shown(bot)[0]
    thread = await RunThread.of(bot.journal, "r1")
    assert thread is not None
    assert thread.ts == bot.slack.messages("#netops")[0].ts


@pytest.mark.parametrize(
    ("fault", "method"),
    [
        ("lost_reply", "chat.postMessage"),
        ("lost_reply", "chat.update"),
        ("rate_limit", "chat.postMessage"),
    ],
)
async def test_what_slack_does_to_one_reply_doubles_nothing(bot: Bot, fault: str, method: str) -> None:
    more = {"retry_after": 1} if fault == "rate_limit" else {}
    bot.slack.faults.arm(fault, method, times=1, **more)
    await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert await told(bot)
    assert len(bot.slack.messages("#netops")) == 1
    assert "nginx is dropping" in shown(bot)[0]


async def test_a_post_whose_end_a_crash_cut_off_is_found_again(bot: Bot) -> None:
    await herald(bot).begin(SWEEP, "r1", KEY, START)
    await bot.journal.replace("slack-post", KEY, {"channel": "C0NETOPS", "ts": "", "shown": ""})
    again = SlackSweepMessages(bot.front._api, bot.journal, bot.front._cards)
    assert await again.tell(SWEEP, KEY, NEWS, report=None, pictures=())
    assert len(bot.slack.messages("#netops")) == 1


async def test_a_picture_whose_upload_a_crash_cut_off_stands_there_once(bot: Bot) -> None:
    assert await told(bot)
    await bot.journal.replace("slack-shared", f"{KEY}:{PICTURE.name}", {"done": False})
    assert await told(bot)
    root = bot.slack.messages("#netops")[0].ts
    assert sum(bool(one.files) for one in bot.slack.thread("#netops", root)) == 1


async def test_a_picture_that_slack_refuses_is_told_in_words(bot: Bot) -> None:
    bot.slack.faults.arm("error", "files.getUploadURLExternal", error="file_uploads_disabled", times=5)
    assert await told(bot)
    thread = bot.slack.thread("#netops", bot.slack.messages("#netops")[0].ts)
    assert "could not be uploaded (file_uploads_disabled)" in " ".join(map(said, thread))
    assert PICTURE.alt in " ".join(map(said, thread))


async def test_an_outage_leaves_the_digest_to_be_told_again(bot: Bot) -> None:
    bot.slack.faults.arm("error", "chat.postMessage", error="fatal_error", times=8)
    assert await herald(bot).begin(SWEEP, "r1", KEY, START) is None
    assert not await told(bot)
    assert await told(bot)
    assert len(bot.slack.messages("#netops")) == 1


async def test_a_store_that_is_down_leaves_the_digest_to_be_told_again(bot: Bot) -> None:
    bot.journal.down = "the disk is full"
    assert not await told(bot)
    bot.journal.down = ""
    assert await told(bot)
    assert len(bot.slack.messages("#netops")) == 1


async def test_a_message_that_somebody_deleted_is_posted_anew(bot: Bot) -> None:
    await herald(bot).begin(SWEEP, "r1", KEY, START)
    bot.slack.desk.delete(bot.slack.messages("#netops")[0])
    assert await told(bot)
    assert "nginx is dropping" in shown(bot)[0]


async def test_a_channel_that_others_read_is_told_nothing(bot: Bot) -> None:
    bot.slack.faults.arm("error", "conversations.info", error="internal_error", times=4)
    assert not await told(bot)
    assert bot.slack.messages("#netops") == ()


async def test_a_herald_without_slack_says_that_nothing_was_told(bot: Bot) -> None:
    await bot.end()
    assert not await told(bot)
    assert await herald(bot).begin(SWEEP, "r1", KEY, START) is None
    assert await herald(bot).say("C0NETOPS", "k", "title", ()) is None
    bot.task = None


async def test_progress_edits_at_most_now_and_then_and_never_over_the_digest(bot: Bot) -> None:
    receipt = await herald(bot).begin(SWEEP, "r1", KEY, START)
    assert receipt is not None
    before = len(bot.slack.calls)
    for done in range(50):
        await herald(bot).progress(SWEEP, receipt, RunProgress("r1", done, 50, "host"))
    assert len(bot.slack.calls) == before, "it was just posted"
    herald(bot)._edited[receipt.ts].at -= 60
    await herald(bot).progress(SWEEP, receipt, RunProgress("r1", 42, 50, "host"))
    assert "42 of 50" in shown(bot)[0]
    assert await told(bot)
    await herald(bot).progress(SWEEP, receipt, RunProgress("r1", 43, 50, "host"))
    assert "nginx is dropping" in shown(bot)[0]


@pytest.mark.parametrize(
    ("quiet", "expected", "parts"),
    [(QuietMode.LINE, "nothing new", 1), (QuietMode.DIGEST, "Reverse path filter is strict", 5)],
)
async def test_a_quiet_sweep_is_as_long_as_it_is_configured(
    bot: Bot, quiet: QuietMode, expected: str, parts: int
) -> None:
    sweep = SWEEP.__class__(**{name: getattr(SWEEP, name) for name in SWEEP.__slots__} | {"quiet": quiet})
    assert await herald(bot).tell(sweep, KEY, digest(quiet=True, open=(still(),)), report=None, pictures=())
    (message,) = bot.slack.messages("#netops")
    assert expected in said(message)
    assert len(message.blocks) == parts
    assert bot.slack.thread("#netops", message.ts) == ()


async def test_a_sweep_without_a_channel_posts_nothing(bot: Bot) -> None:
    silent = SWEEP.__class__(**{name: getattr(SWEEP, name) for name in SWEEP.__slots__} | {"channel": ""})
    assert await herald(bot).begin(silent, "r1", KEY, START) is None
    assert await herald(bot).tell(silent, KEY, NEWS, report=None, pictures=())
    assert bot.slack.messages("#netops") == ()


async def test_a_short_message_is_said_once_and_edited_by_its_key(bot: Bot) -> None:
    first = await herald(bot).say("C0NETOPS", "missed:1", "2 runs missed", ["the bot was down"])
    assert await herald(bot).say("C0NETOPS", "missed:1", "3 runs missed", ["the bot was down"]) == first
    assert shown(bot) == ["3 runs missed the bot was down"]


async def test_a_diagnosis_stands_in_the_message_of_its_alert_and_follows_it(bot: Bot) -> None:
    alert = ("C0NETOPS", "alert:1", "▲ 1 alert firing: Errors", ["firing: Errors on node-3"])
    receipt = await herald(bot).say(*alert)
    assert receipt is not None
    await bot.desk.propose("carol", "r9", id="c0alert00", fingerprint="accept-queue-overflow")
    found = report(sick(), run="r9")
    for _ in range(2):
        assert await herald(bot).diagnosed(receipt, found)
    card = await bot.card("c0alert00")
    assert [one.ts for one in bot.slack.thread("#netops", receipt.ts)] == [card.ts]
    outcome = "node-3: critical: nginx on 0.0.0.0:80: accept queue full, 129/128, +41.0/s dropped"
    assert await herald(bot).say(*alert[:3], [*alert[3], outcome]) == receipt
    (message,) = bot.slack.messages("#netops")
    assert message.text.startswith("node-3: nginx is dropping about 40 connections/s.")
    assert "firing: Errors on node-3" in said(message)
    assert outcome not in said(message), "the message says it already"
    assert await herald(bot).say(*alert[:2], "✔ resolved: Errors", ["resolved: Errors on node-3"], "Resolved: Errors")
    assert bot.slack.messages("#netops")[0].text.startswith("Resolved: Errors.")


async def test_a_second_diagnosis_of_an_alert_is_a_reply_and_a_healthy_host_none(bot: Bot) -> None:
    receipt = await herald(bot).say("C0NETOPS", "alert:1", "▲ 2 alerts firing: Errors", [])
    assert receipt is not None
    for run, seen in (("r7", sick()), ("r8", sick("node-4")), ("r9", host("node-5"))):
        assert await herald(bot).diagnosed(receipt, report(seen, run=run))
    assert shown(bot)[0].startswith("node-3: nginx is dropping")
    (reply,) = bot.slack.thread("#netops", receipt.ts)
    assert reply.text.startswith("node-4: nginx is dropping")


async def test_what_was_given_up_leaves_the_cards_of_its_changes_in_the_thread_of_what_was_said(bot: Bot) -> None:
    receipt = await herald(bot).say("C0NETOPS", "alert:1", "NodeDown", [])
    assert receipt is not None
    await bot.desk.propose("carol", "r9", id="c0alert00")
    for _ in range(2):
        assert await herald(bot).adopt(receipt, "r9")
    card = await bot.card("c0alert00")
    assert [one.ts for one in bot.slack.thread("#netops", receipt.ts)] == [card.ts]


async def test_a_sweep_ends_what_an_older_answer_told_and_hides_nothing_that_is_still_so(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: ("slack-verdict", "r1") in bot.journal.memory)
    for seen, heading in (
        (sick(), "node-3: nginx is dropping about 40"),
        (host(healthy=("accept-queue-overflow",)), "node-3: nginx accepts every connection again"),
    ):
        assert await told(bot, digest=digest(quiet=True, run="r8"), report=report(seen, run="r8"), pictures=())
        assert shown(bot)[0].startswith(heading)


async def test_what_was_resolved_by_a_change_is_told_in_the_digest(bot: Bot) -> None:
    await herald(bot).begin(SWEEP, "r1", KEY, START)
    await bot.desk.propose("carol", "r1", id="c0sweep00", fingerprint="f-node-3")
    assert await told(bot)
    card = await bot.card("c0sweep00")
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c0sweep00")
    standing = Standing(Actor("slack", f"{bot.slack.team_id}:U0BOB", "bob"))
    await bot.desk.apply("c0sweep00", standing, DONE, Effect.RESOLVED)
    bot.front._cards.wake.set()
    await bot.slack.until(lambda: "node-3: fixed. nginx accepts every connection again" in shown(bot)[0])


async def test_a_line_that_was_only_still_open_is_updated_when_a_fix_resolves_it(bot: Bot) -> None:
    known = still("node-3", severity=Severity.CRITICAL, places=(place(),))
    new = item(severity=Severity.WARNING, places=(place("node-4", harm="DNS lookups are slow"),))
    assert await told(bot, digest=digest(run="r8", items=(new,), open=(known,)), report=None)
    assert "node-3: nginx is dropping about 40 connections/s Still open for 3 d, critical" in shown(bot)[0]
    await bot.desk.propose("carol", "r1", id="c0sweep00", fingerprint="f-node-3")
    await RunThread("C0NETOPS", bot.slack.messages("#netops")[0].ts).keep(bot.journal, "r1")
    card = await bot.card("c0sweep00")
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c0sweep00")
    standing = Standing(Actor("slack", f"{bot.slack.team_id}:U0BOB", "bob"))
    await bot.desk.apply("c0sweep00", standing, DONE, Effect.RESOLVED)
    bot.front._cards.wake.set()
    await bot.slack.until(lambda: "Fixed node-3: nginx accepts every connection again" in shown(bot)[0])
    assert "is dropping" not in shown(bot)[0]


@pytest.mark.parametrize("news", [NewsKind.EVENT, NewsKind.NEW])
async def test_a_sweep_that_misses_an_event_or_a_fault_that_it_keeps_open_does_not_call_it_resolved(
    bot: Bot, news: NewsKind
) -> None:
    missed = place(fingerprint="accept-queue-overflow", last_seen=NINE)
    assert await told(bot, digest=digest(items=(item(news, places=(missed.model_copy(update={"last_seen": None}),)),)))
    before = shown(bot)[0]
    later = digest(quiet=True, run="r8", open=(still("node-3", places=(missed,)),) if news is NewsKind.NEW else ())
    calm = report(host(healthy=("accept-queue-overflow",)), run="r8")
    assert await herald(bot).tell(SWEEP, f"{KEY}:later", later, report=calm, pictures=())
    assert shown(bot)[0] == before


# --- orders ----------------------------------------------------------------------------------------------------------


@pytest.fixture
def desks(bot: Bot) -> tuple[FakeSweeps, FakeSilences]:
    sweeps, silences = FakeSweeps(), FakeSilences()

    async def picture(host: str) -> Picture | None:
        return PICTURE if host == "node-3" else None

    async def timeline(target: str, since: str, _actor: Actor) -> Timeline:
        events = [
            TimelineEvent(
                NINE,
                EventKind.CHANGE,
                "x",
                f"{since} event {n} at 25:61 UTC (change c0ffee{n})",
                (target,),
                brief=f"{since} event {n} at 25:61 UTC",
            )
            for n in range(20)
        ]
        return Timeline((target,), NINE, NINE, tuple(events), missing=("all before",))

    bot.front.attach(sweeps=sweeps, silences=silences, picture=picture, timeline=timeline)
    return sweeps, silences


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("sweeps", "every 1 h. "),
        ("sweep nightly now", "Running sweep nightly."),
        ("sweep nightly pause 2h the router's move", "The nightly sweep is paused until"),
        ("sweep nightly pause for 2h because of the move", "of the move"),
        ("sweep nightly resume", "The nightly sweep has resumed."),
        ("sweep nigtly now", 'no sweep "nigtly"; did you mean "nightly"?'),
        ("sweep nightly", phrases.error_of(parse_command, "sweep nightly", ())),
        ("sweep", "every 1 h. "),
        ("sweep nightly pause", phrases.error_of(parse_command, "sweep nightly pause", ())),
        ("sweep nightly pause 2h", phrases.error_of(parse_command, "sweep nightly pause 2h", ())),
        ("silence node-3 rp-filter-drops for 2h because it's the move", "it's the move"),
        ("silence node-3", phrases.error_of(parse_command, "silence node-3", ())),
        ("silence nowhere for 1h because x", 'no host "nowhere"'),
        ("silences", "Nothing is silenced."),
        ("unsilence s1", "no silence s1 is in force"),
        ("unsilence", '"unsilence" needs an id'),
        ("sweps", "every 1 h. "),
    ],
)
async def test_orders_are_answered_with_what_was_done_or_the_remedy(
    bot: Bot, desks: tuple[FakeSweeps, FakeSilences], typed: str, expected: str
) -> None:
    await bot.slack.command("alice", "#netops", f"/netdiag {typed}")
    await bot.slack.until(lambda: bot.slack.ephemerals("alice"))
    assert expected in said(bot.slack.ephemerals("alice")[-1])


async def test_orders_work_after_a_mention_in_a_thread_and_name_who_gave_them(
    bot: Bot, desks: tuple[FakeSweeps, FakeSilences]
) -> None:
    root = (await bot.slack.post_as("bob", "#netops", "the router moves")).message
    assert root is not None
    await bot.slack.post_as("alice", "#netops", "@netdiag sweep nightly pause 2h the router's move", root.ts)
    await bot.slack.until(lambda: "is paused" in " ".join(map(said, bot.slack.thread("#netops", root.ts))))
    assert desks[0].asked == [("pause", "nightly", f"slack:{bot.slack.team_id}:U0ALICE")]


async def test_a_guest_may_order_nothing(bot: Bot, desks: tuple[FakeSweeps, FakeSilences]) -> None:
    for number, typed in enumerate(("sweep nightly now", "silence all for 1h because x"), 1):
        await bot.slack.command("dave", "#netops", f"/netdiag {typed}")
        await bot.slack.until(lambda number=number: len(bot.slack.ephemerals("dave")) == number)
        assert "guest" in said(bot.slack.ephemerals("dave")[-1])
    assert desks[0].asked == []
    assert desks[1].held == []


async def test_the_history_of_a_host_comes_with_its_picture(bot: Bot, desks: tuple[FakeSweeps, FakeSilences]) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag history node-3")
    await bot.slack.until(lambda: bot.slack.messages("#netops"))
    (message,) = bot.slack.messages("#netops")
    assert said(message).startswith(PICTURE.title)
    assert bot.slack.file(message.files[0]) == PICTURE.png
    assert "History of node-3" in said(bot.slack.ephemerals("alice")[-1])


async def test_a_long_timeline_comes_in_short_and_whole_as_a_file(
    bot: Bot, desks: tuple[FakeSweeps, FakeSilences]
) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag timeline node-3 2h")
    await bot.slack.until(lambda: bot.slack.messages("#netops"))
    answer = said(bot.slack.ephemerals("alice")[-1])
    assert answer.startswith("node-3: no open findings")
    assert "2h event 19" in answer
    assert "2h event 7" not in answer
    assert "c0ffee" not in answer, "nobody types the id of a change in Slack"
    assert "8 more events: see the file" in answer
    (message,) = bot.slack.messages("#netops")
    assert b"2h event 4 at" in bot.slack.file(message.files[0])


async def test_a_finding_of_a_digest_is_silenced_by_a_form(bot: Bot, desks: tuple[FakeSweeps, FakeSilences]) -> None:
    assert await told(bot)
    root = bot.slack.messages("#netops")[0]
    assert actions(root) == ["run.evidence", "silence.open", "expected.open"]
    await bot.slack.click("bob", "#netops", root.ts, "silence.open")
    await bot.slack.until(lambda: bot.slack.views("bob"))
    await bot.slack.submit_view(
        "bob", {"silence.what": {"silence.what": "1"}, "silence.why": {"silence.why": "the move"}}
    )
    await bot.slack.until(lambda: "Silenced" in " ".join(map(said, bot.slack.thread("#netops", root.ts))))
    (one,) = desks[1].held
    assert (one.hosts, one.findings, one.why) == ("node-5,node-6", "rp-filter-drops", "the move")


async def test_the_home_shows_sweeps_and_silences(bot: Bot, desks: tuple[FakeSweeps, FakeSilences]) -> None:
    await bot.slack.command("bob", "#netops", "/netdiag silence node-3 for 2h because of the move")
    await bot.slack.until(lambda: desks[1].held)
    await bot.slack.open_home("bob")
    await bot.slack.until(lambda: bot.slack.home("bob"))
    view = bot.slack.home("bob")
    assert view is not None
    words = str(view.body)
    assert "nightly" in words
    assert "of the move" in words


async def test_without_sweeps_orders_say_what_to_configure(bot: Bot) -> None:
    for number, (typed, expected) in enumerate(
        (("sweep nightly now", "inventory/sweeps.yaml"), ("silence all for 1h because x", "keeps no history")), 1
    ):
        await bot.slack.command("alice", "#netops", f"/netdiag {typed}")
        await bot.slack.until(lambda number=number: len(bot.slack.ephemerals("alice")) == number)
        assert expected in said(bot.slack.ephemerals("alice")[-1])


async def test_a_digest_is_posted_for_a_host_that_was_compared_with_an_earlier_visit(bot: Bot) -> None:
    assert await told(bot, report=report(sick().model_copy(update={"covered_since": NINE})))
    assert "nginx is dropping" in shown(bot)[0]
