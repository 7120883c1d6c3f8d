"""An approver's DM shows the card of the change, accepts the same decisions and stays up to date."""

from collections.abc import AsyncIterator, Callable
from dataclasses import replace

import pytest

from bot.core.change.approval import ChangeState, Effect
from bot.core.people import AccountStatus, Actor
from netdiag_demo.slack import LocalSlack, StoredMessage
from tests.adapters.slack.fake_slack import DONE
from tests.adapters.slack.notices import list_dms, make_bot
from tests.fakes import approval
from tests.fakes.clock import FakeClock
from tests.fakes.notifications import message_text
from tests.fakes.store import MemoryStore
from tests.support.slack_bot import APPLIED_ACTIONS, MANIFEST, Bot, actions, request_diagnosis

pytestmark = pytest.mark.integration(quick=1)

CHANGE_ID = "c10aaaa"


@pytest.fixture
async def bot() -> AsyncIterator[Bot]:
    clock = FakeClock()
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        running_bot = make_bot(slack, MemoryStore(clock), clock)
        await running_bot.start()
        await request_diagnosis(running_bot)
        yield running_bot
        await running_bot.end()
        assert slack.failures == ()
        assert slack.invalid_payloads == ()


async def wait_for_dm(bot: Bot, person: str, condition: Callable[[StoredMessage], object] = bool) -> StoredMessage:
    await bot.slack.wait_until(lambda: any(map(condition, list_dms(bot, person))))
    return list_dms(bot, person)[0]


async def click(bot: Bot, person: str, action: str) -> None:
    message = await wait_for_dm(bot, person, lambda message: action in actions(message))
    assert (await bot.slack.click(person, message.channel, message.ts, action)).ok


async def read_private_answer(bot: Bot, person: str) -> str:
    await bot.slack.wait_until(lambda: bot.slack.ephemerals(person))
    return message_text(bot.slack.ephemerals(person)[-1])


async def test_an_approval_in_a_dm_updates_the_thread_and_every_dm(bot: Bot) -> None:
    assert message_text(await bot.card(CHANGE_ID)) in message_text(await wait_for_dm(bot, "bob"))
    await click(bot, "bob", "change.approve")
    card = await bot.approved_card(CHANGE_ID)
    assert [vote.person for vote in bot.store.records[CHANGE_ID].votes] == ["bob"]
    for person in ("bob", "carol"):
        message = await wait_for_dm(bot, person, lambda message: message_text(card) in message_text(message))
        assert "change.approve" not in actions(message)

    await bot.operations.apply(CHANGE_ID, AccountStatus(Actor("slack", "T0LOCAL:U0BOB")), DONE, Effect.RESOLVED)
    await wait_for_dm(bot, "carol", lambda message: actions(message) == [*APPLIED_ACTIONS, "change.open"])
    await click(bot, "bob", "change.revert")
    assert "Rollback requested" in await read_private_answer(bot, "bob")


async def test_a_denial_in_a_dm_asks_for_a_reason(bot: Bot) -> None:
    await click(bot, "bob", "change.deny")
    await bot.slack.wait_until(lambda: bot.slack.views("bob"))
    await bot.slack.submit_view("bob", {"deny.reason": {"deny.reason": "not during the sale"}})
    message = await wait_for_dm(bot, "carol", lambda message: "not during the sale" in message_text(message))
    assert actions(message) == ["change.open"]
    assert bot.store.records[CHANGE_ID].state is ChangeState.DENIED


async def test_a_dm_still_works_after_a_restart(bot: Bot) -> None:
    await wait_for_dm(bot, "bob")
    await wait_for_dm(bot, "carol")
    await bot.end()
    restarted_bot = make_bot(bot.slack, bot.store, bot.clock)
    await restarted_bot.start()
    await click(restarted_bot, "bob", "change.approve")
    await restarted_bot.approved_card(CHANGE_ID)
    await restarted_bot.end()


async def test_an_approver_who_became_a_guest_cannot_approve_in_a_dm(bot: Bot) -> None:
    await wait_for_dm(bot, "bob")
    people = bot.slack.state.workspace.people
    guest = replace(people["U0BOB"], is_restricted=True)
    bot.slack.state.workspace = replace(bot.slack.state.workspace, people={**people, guest.id: guest})
    await click(bot, "bob", "change.approve")
    assert "is a guest" in await read_private_answer(bot, "bob")
    assert bot.store.records[CHANGE_ID].votes == ()


async def test_a_copied_button_in_the_same_dm_is_rejected(bot: Bot) -> None:
    message = await wait_for_dm(bot, "bob")
    copy = await bot.front._api.client.chat_postMessage(channel="U0BOB", text="copy", blocks=list(message.blocks))
    await bot.slack.click("bob", message.channel, copy["ts"], "change.approve")
    assert "not on the card" in await read_private_answer(bot, "bob")
    assert bot.store.records[CHANGE_ID].votes == ()
    assert bot.store.events[-1].kind == "ClickRefused"


async def test_the_kill_switch_and_expiry_remove_the_approve_button_from_a_dm(bot: Bot) -> None:
    await wait_for_dm(bot, "bob")
    await bot.operations.halt(approval.make_slack_account(approval.ALICE), "bad rollout")
    on_hold_message = await wait_for_dm(bot, "bob", lambda message: "bad rollout" in message_text(message))
    assert "change.approve" not in actions(on_hold_message)
    bot.clock.tick(3600)
    expired_message = await wait_for_dm(bot, "bob", lambda message: message.text.startswith("Nobody approved"))
    assert not {"change.approve", "change.deny"} & set(actions(expired_message))
