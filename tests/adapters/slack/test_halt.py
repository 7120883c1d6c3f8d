"""The kill switch in Slack: one approver stops all changes, and a quorum resumes them."""

import pytest

from bot.core.change.approval import ChangeState
from bot.core.people import AccountStatus, Actor
from netdiag_demo.slack import StoredMessage
from tests import phrases
from tests.adapters.slack.test_digest import message_text
from tests.adapters.slack.test_live import Bot, actions, make_bot, request_diagnosis


async def ask(bot: Bot, person: str, typed: str) -> str:
    """The answer that the user gets."""
    before = len(bot.slack.ephemerals(person))
    await bot.slack.command(person, "#netops", f"/netdiag {typed}")
    await bot.slack.wait_until(lambda: len(bot.slack.ephemerals(person)) > before)
    return message_text(bot.slack.ephemerals(person)[-1])


async def test_halt_needs_one_approver_and_resume_needs_two(bot: Bot) -> None:
    assert f"{phrases.HALT_CONFIRMED}." in await ask(bot, "alice", "halt it's *bad* <!channel>")
    assert (await bot.store.read_halt_reason()).startswith("it's *bad* <!channel> (alice, ")
    assert "alice agreed. 1 more must agree: " in await ask(bot, "alice", "resume")
    assert phrases.NEEDS_SECOND_PERSON in await ask(bot, "alice", "resume")
    assert "Changes have resumed." in await ask(bot, "bob", "resume")
    assert await bot.store.read_halt_reason() == ""


@pytest.mark.parametrize("typed", ["halt bad rollout", "resume"])
async def test_a_guest_can_neither_stop_nor_resume(bot: Bot, typed: str) -> None:
    answer = await ask(bot, "dave", typed)
    assert "Not done." in answer
    assert "guest" in answer
    assert await bot.store.read_halt_reason() == ""


async def test_stopping_needs_a_reason(bot: Bot) -> None:
    assert "halt REASON" in await ask(bot, "alice", "halt")
    assert await bot.store.read_halt_reason() == ""


async def test_halt_by_mention_is_confirmed_in_the_thread(bot: Bot) -> None:
    root = (await bot.slack.post_as("bob", "#netops", "everything is on fire")).message
    assert root is not None
    await bot.slack.post_as("alice", "#netops", "@netdiag halt everything is on fire", root.ts)
    await bot.slack.wait_until(
        lambda: phrases.HALT_CONFIRMED in " ".join(map(message_text, bot.slack.thread("#netops", root.ts)))
    )
    assert (await bot.store.read_halt_reason()).startswith("everything is on fire")


async def test_a_reason_names_people_and_channels_as_its_author_saw_them(bot: Bot) -> None:
    posted = (
        await bot.slack.post_as("alice", "#netops", "@netdiag halt ask @bob in #netops & <b> @here first")
    ).message
    assert posted is not None
    await bot.slack.wait_until(
        lambda: phrases.HALT_CONFIRMED in " ".join(map(message_text, bot.slack.thread("#netops", posted.ts)))
    )
    assert (await bot.store.read_halt_reason()).startswith("ask @bob in #netops & <b> @here first")


async def wait_for_message(bot: Bot, words: str) -> StoredMessage:
    """Wait until a message in the channel says something."""
    await bot.slack.wait_until(lambda: any(words in message_text(message) for message in bot.slack.messages("#netops")))
    return next(message for message in bot.slack.messages("#netops") if words in message_text(message))


async def test_halt_is_announced_once_in_a_channel_with_a_waiting_change(bot: Bot) -> None:
    _, card = await request_diagnosis(bot)
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    alice = AccountStatus(Actor("terminal", "alice"))
    assert (await bot.operations.halt(alice, "bad rollout")).changed, "at a terminal, not in Slack"
    message = await wait_for_message(bot, f"{phrases.HALTED}, 1 change on hold")
    assert "Stopped by alice at" in message_text(message)
    assert "2 approvers must agree." in message_text(message)
    assert "Runs on resume: node-3: net.core.somaxconn 128 → 4096" in message_text(message)
    await bot.end()
    bot = make_bot(bot.slack, bot.store, bot.clock)
    await bot.start()
    try:
        await bot.front._halts.poll_once()
        assert (
            len([message for message in bot.slack.messages("#netops") if phrases.HALTED in message_text(message)]) == 1
        )
        assert phrases.HALTED in await ask(bot, "bob", "status")

        await bot.slack.click("alice", "#netops", message.ts, "halt.resume")
        await bot.slack.wait_until(lambda: bot.slack.ephemerals("alice"))
        shown = bot.slack.ephemerals("alice")[-1]
        assert not shown.thread_ts
        assert "1 approved change will start as soon as changes resume." in message_text(shown)
        assert "Approved by bob." in message_text(shown)
        assert actions(shown) == ["halt.cancel", "halt.resume"]
        await bot.slack.click("alice", "#netops", shown.ts, "halt.resume")
        await wait_for_message(bot, "alice agreed. 1 more must agree: ")
        await bot.slack.wait_until(lambda: bot.slack.thread("#netops", message.ts))
        assert "alice asked to resume changes" in message_text(bot.slack.thread("#netops", message.ts)[-1])

        assert "1 approved change will start" in await ask(bot, "bob", "resume")
        shown = bot.slack.ephemerals("bob")[-1]
        await bot.slack.click("bob", "#netops", shown.ts, "halt.cancel")
        await bot.slack.wait_until(
            lambda: "No approved changes are waiting" in message_text(bot.slack.ephemerals("bob")[-1])
        )
        assert bot.store.records["c10aaaa"].state is ChangeState.DENIED
        await bot.slack.open_home("bob")
        await bot.slack.wait_until(lambda: bot.slack.home("bob"))
        assert phrases.HALTED in str(bot.slack.home("bob"))
        await bot.slack.click_view("bob", "halt.resume", view=bot.slack.home("bob"))
        await wait_for_message(bot, "Changes have resumed. alice and bob agreed.")
        assert "alice stopped all changes earlier" in message_text(bot.slack.message("#netops", message.ts))
        assert not await bot.store.read_halt_reason()
        await bot.slack.wait_until(lambda: phrases.HALTED not in str(bot.slack.home("bob")))
    finally:
        await bot.end()
