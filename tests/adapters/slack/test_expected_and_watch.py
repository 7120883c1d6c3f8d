"""The Expected button and the watch, in the Slack simulator."""

import asyncio

import pytest

from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.parser import parse_command
from bot.adapters.slack.typed_names import ThreadSubject
from bot.core.errors import RequestError
from tests.adapters.slack.fake_slack import FakeSilences, host
from tests.adapters.slack.test_digest import said
from tests.adapters.slack.test_live import Bot, actions

NAMES = (("listen-queue",), ("node-3", "node-4"))


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("node-3 for 2m", Command(CommandWord.RUN, "node-3", rest="2m")),
        ("watch node-3 listen-queue for 90 s", Command(CommandWord.RUN, "node-3", ("listen-queue",), rest="90 s")),
        ("for 2m", Command(CommandWord.RUN, "node-4", rest="2m")),
        ("node-3 timeline for 2h", Command(CommandWord.TIMELINE, "node-3", rest="2h")),
        ("expect x port=80 because y", Command(CommandWord.EXPECT, rest="node-4 x port=80 because y")),
        ("expected node-3", Command(CommandWord.EXPECTED, "node-3")),
        ("unexpect s1", Command(CommandWord.UNEXPECT, "s1")),
    ],
)
def test_the_commands_are_read_in_the_thread_of_a_host(text: str, command: Command) -> None:
    assert parse_command(text, *NAMES, ThreadSubject("node-4", host="node-4")) == command
    assert parse_command(command.typed("").strip(), *NAMES) == command


@pytest.mark.parametrize("span", ["11m", "1s"])
def test_a_watch_states_its_limit(span: str) -> None:
    with pytest.raises(RequestError, match="between 10 s and 10 min"):
        parse_command(f"node-3 for {span}", *NAMES)


async def test_a_finding_of_a_diagnosis_is_accepted_by_a_form_and_removed_by_a_button(bot: Bot) -> None:
    silences = FakeSilences()
    bot.front.attach(silences=silences)
    bot.desk.changes = ()
    await bot.slack.command("bob", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: any("expected.open" in actions(one) for one in bot.slack.messages("#netops")))
    await bot.slack.until(lambda: not bot.front.waiting)
    root = bot.slack.messages("#netops")[-1]
    await bot.slack.click("bob", "#netops", root.ts, "expected.open")
    await bot.slack.until(lambda: bot.slack.views("bob"))
    await bot.slack.submit_view("bob", {"expected.why": {"expected.why": "a load generator"}})
    await bot.slack.until(lambda: "Marked as expected" in " ".join(map(said, bot.slack.thread("#netops", root.ts))))
    (one,) = silences.held
    assert (one.hosts, one.is_expected, one.why) == ("node-3", True, "a load generator")
    assert one.findings.startswith("accept-queue-overflow ")
    await bot.slack.click("bob", "#netops", bot.slack.thread("#netops", root.ts)[-1].ts, "run.again")
    await bot.slack.until(lambda: not silences.held)


async def test_a_healthy_result_offers_a_watch(bot: Bot) -> None:
    bot.desk.hosts, bot.desk.changes = (host(),), ()
    await bot.slack.command("bob", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: any("run.again" in actions(one) for one in bot.slack.messages("#netops")))
    await bot.slack.click("bob", "#netops", bot.slack.messages("#netops")[-1].ts, "run.again")
    await bot.slack.until(lambda: [ask.watch for ask in bot.desk.asks] == [0, 120])


async def test_watches_are_limited_per_person_and_never_delay_a_diagnosis(bot: Bot) -> None:
    over = asyncio.Event()
    bot.desk.changes, bot.desk.meanwhile = (), over.wait
    for user in ("alice", "alice", "bob", "bob"):  # as many as there are workers for diagnoses
        await bot.slack.command(user, "#netops", "/netdiag node-3 for 10m")
    await bot.slack.until(lambda: len(bot.desk.asks) == 4)
    await bot.slack.command("bob", "#netops", "/netdiag node-3 for 10m")
    await bot.slack.until(lambda: any("2 watches per person" in said(one) for one in bot.slack.ephemerals("bob")))
    await bot.slack.command("bob", "#netops", "/netdiag node-3")
    await bot.slack.until(lambda: len(bot.desk.asks) == 5)
    over.set()
