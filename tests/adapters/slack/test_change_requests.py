"""Users request changes by name, with a command or a form, and none of their input is lost."""

import json
from dataclasses import replace
from itertools import product

import pytest

from bot.adapters.slack import Catalog
from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.views.change_summary import build_change_summary
from bot.adapters.slack.views.forms import change_request as form
from bot.adapters.slack.views.forms.run import RunFormOrigin
from bot.blockkit import find_violations
from bot.core.change.approval import Effect
from bot.core.change.guide import Target
from bot.core.people import AccountStatus, Actor
from tests.adapters.slack.fake_slack import DONE
from tests.adapters.slack.test_contract import CATALOGS
from tests.adapters.slack.test_live import ACTIONS, CATALOG, PENDING_ACTIONS, Bot, actions, blocks_json
from tests.fakes.notifications import message_text

SET_COMMAND = "/netdiag set node-3 net.core.somaxconn=4096 because INC-4711"
VALUE_FIELD = f"{form.PARAMETER}value"


async def test_typed_change_request_posts_a_card_and_claims_no_measured_effect(bot: Bot) -> None:
    assert (await bot.slack.command("alice", "#netops", SET_COMMAND)).ok
    card = await bot.card("cw1")
    assert (card.thread_ts, actions(card)) == (None, PENDING_ACTIONS)
    assert "“INC-4711”" in message_text(card)
    record = await bot.operations.store.get("cw1")
    assert record is not None
    assert "its effect is not measured" in json.dumps(build_change_summary(record, "token"))
    await bot.slack.command("carol", "#netops", SET_COMMAND)
    await bot.slack.wait_until(lambda: bot.slack.ephemerals("carol"))
    assert f"p{card.ts.replace('.', '')}" in blocks_json(bot.slack.ephemerals("carol")[-1]), "one wish has one card"
    await bot.slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("cw1")
    await bot.operations.apply("cw1", AccountStatus(Actor("slack", "T0LOCAL:U0BOB")), DONE, Effect.NOT_MEASURED)
    assert "effect was not measured" in message_text(await bot.card_says("cw1", "change applied"))


async def test_form_keeps_its_input_until_the_request_is_accepted(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag set node-3 net.core.somaxconn=1 because INC-1")
    await bot.slack.wait_until(lambda: bot.slack.ephemerals("alice"))
    refusal = bot.slack.ephemerals("alice")[-1]
    assert "never sets net.core.somaxconn below 128" in refusal.text
    assert (await bot.slack.click("alice", "#netops", refusal.ts, form.OPEN_CHANGE_FORM)).ok
    await bot.slack.wait_until(lambda: bot.slack.views("alice"))

    def view_json() -> str:
        return json.dumps(list(bot.slack.views("alice")[-1].blocks), ensure_ascii=False)

    await bot.slack.wait_until(lambda: "Reading the current values" not in view_json())
    assert "INC-1" in view_json()
    await bot.slack.click_view("alice", form.ACTION, "ipvs.timeouts")
    await bot.slack.wait_until(lambda: "tcpfin 120" in view_json())
    field = f"{form.PARAMETER}tcpfin"
    invalid_submission = await bot.slack.submit_view("alice", {field: {field: "99999"}})
    assert "a number from 0 to 3600" in invalid_submission.errors[field]
    await bot.slack.click_view("alice", form.ACTION, "sysctl.set")
    await bot.slack.wait_until(lambda: "net.core.somaxconn: 128" in view_json())
    selection = {form.TARGET: {form.TARGET: "key=net.core.somaxconn"}}
    assert (await bot.slack.submit_view("alice", selection | {VALUE_FIELD: {VALUE_FIELD: "1"}})).ok
    await bot.slack.wait_until(lambda: "below 128" in view_json())
    assert '"initial_value": "1"' in view_json()
    assert (await bot.slack.submit_view("alice", selection | {VALUE_FIELD: {VALUE_FIELD: "4096"}})).ok
    await bot.slack.wait_until(lambda: "is waiting for approval." in view_json())
    assert "INC-1" in message_text(await bot.card("cw3"))
    assert bot.operations.change_requests[-1].params == {"key": "net.core.somaxconn", "value": "4096"}


async def test_a_choice_made_just_before_the_current_values_arrive_is_shown(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag propose node-3 sysctl.set")
    await bot.slack.wait_until(lambda: any("somaxconn: 128" in str(view.blocks) for view in bot.slack.views("alice")))
    stale_view = replace(bot.slack.views("alice")[-1], hash="before-the-values")
    await bot.slack.click_view("alice", form.ACTION, "ipvs.timeouts", view=stale_view)
    await bot.slack.wait_until(lambda: "tcpfin 120" in str(bot.slack.views("alice")[-1].blocks))


async def test_incomplete_request_in_a_mention_offers_the_form(bot: Bot) -> None:
    await bot.slack.post_as("alice", "#netops", "@netdiag restart nginx on node-3")
    [root] = bot.slack.messages("#netops")
    await bot.slack.wait_until(lambda: bot.slack.thread("#netops", root.ts))
    await bot.slack.click("alice", "#netops", bot.slack.thread("#netops", root.ts)[-1].ts, form.OPEN_CHANGE_FORM)
    await bot.slack.wait_until(lambda: bot.slack.views("alice"))
    assert '"initial_value": "nginx"' in json.dumps(list(bot.slack.views("alice")[-1].blocks))


def test_the_form_keeps_the_arguments_of_a_script() -> None:
    arguments = {"jail": "sshd", "address": "fd00::1"}
    command = Command(CommandWord.PROPOSE, "node-1", ("script.run",), {"script": "unban", **arguments}, "x")
    view = form.build_change_request_form(CATALOG, RunFormOrigin("C1"), command)
    (field,) = (block["element"] for block in view["blocks"] if block.get("block_id") == form.ARGUMENTS)
    state = {form.ARGUMENTS: {form.ARGUMENTS: {"value": field["initial_value"].replace("jail=", "jail = ")}}}
    assert form.read_change_request_form(state).params == arguments


async def test_sockets_query_is_answered_in_one_short_message(bot: Bot) -> None:
    await bot.slack.command("alice", "#netops", "/netdiag sockets node-3")
    expected = "node-3: shop[812] has the most sockets, 900."
    await bot.slack.wait_until(lambda: any(message.text == expected for message in bot.slack.messages("#netops")))
    assert "94 % of its sockets" in blocks_json(bot.slack.messages("#netops")[-1])


@pytest.mark.parametrize("catalog", [CATALOG, *CATALOGS.values()], ids=["real", *CATALOGS])
def test_change_request_form_is_valid_block_kit(catalog: Catalog) -> None:
    for action, count in product(["", *ACTIONS], [None, 0, 2, 500]):
        targets = [Target({"key": f"net.{number}", "netns": "4"}, "x" * 99) for number in range(count or 0)]
        selection = Command(
            CommandWord.PROPOSE, "node-1", (action,) if action else (), {"key": "net.1", "value": "4"}, "x"
        )
        refusal = f"It is refused: {'y' * 900}"
        view = form.build_change_request_form(
            catalog, RunFormOrigin(""), selection, None if count is None else targets, refusal
        )
        assert find_violations(view) == []
