"""The page works like Slack in a real browser. Elements are found by role and label, as people find them."""

import re
import time
from collections.abc import AsyncIterator
from dataclasses import dataclass
from typing import Any

import pytest
import pytest_asyncio
from playwright.async_api import Browser, Page, expect
from slack_bolt.async_app import AsyncApp
from slack_sdk.web.async_client import AsyncWebClient

from netdiag_demo.slack import LocalSlack
from netdiag_demo.slack.model import Workspace
from netdiag_demo.slack.state import PageUpdate
from tests.conftest import fresh_page
from tests.demo.slack.conftest import connected, open_client, workspace

pytestmark = [pytest.mark.needs("browser"), pytest.mark.asyncio(loop_scope="module")]
expect.set_options(timeout=60_000)  # milliseconds; starting the browser can take long on a busy machine

HOSTILE_TEXTS = [
    "<script>document.title='owned'</script>",
    "<img src=x onerror=\"document.title='owned'\">",
    "[click](javascript:document.title='owned')",
    "<javascript:document.title='owned'|click>",
    "*bold* _italic_ `code` <!channel> <@U0BOB>",
    "&lt;b&gt;already escaped&lt;/b&gt; &amp;amp;",
    "\u202egnp.exe \u200bzero width",
]


def text(words: str) -> dict[str, Any]:
    return {"type": "plain_text", "text": words}


def button(action_id: str, words: str, **more: Any) -> dict[str, Any]:
    return {"type": "button", "action_id": action_id, "text": text(words), **more}


CONFIRM = {"title": text("Sure?"), "text": text("It goes to node-3."), "confirm": text("Yes"), "deny": text("No")}
CARD = [
    {"type": "header", "text": text("node-3: 1 critical")},
    {
        "type": "actions",
        "elements": [
            button("approve", "Approve", style="primary", confirm=CONFIRM),
            button("deny", "Deny", style="danger"),
            {
                "type": "overflow",
                "action_id": "more",
                "options": [{"text": text("Show evidence"), "value": "evidence"}],
            },
        ],
    },
]
FORM = {
    "type": "modal",
    "callback_id": "run",
    "title": text("Diagnose"),
    "submit": text("Run"),
    "blocks": [
        {
            "type": "input",
            "block_id": "target",
            "label": text("Target"),
            "element": {"type": "plain_text_input", "action_id": "t"},
        },
        {
            "type": "input",
            "block_id": "books",
            "optional": True,
            "label": text("Playbooks"),
            "element": {
                "type": "multi_static_select",
                "action_id": "b",
                "options": [{"text": text(name), "value": name} for name in ("listen-queue", "sockets")],
            },
        },
        {
            "type": "input",
            "block_id": "near",
            "optional": True,
            "label": text("Near"),
            "element": {"type": "external_select", "action_id": "n", "min_query_length": 1},
        },
    ],
}


def listeners(app: AsyncApp) -> None:
    @app.command("/netdiag")
    async def run(ack: Any, command: Any, client: Any) -> None:
        await ack()
        if command["text"]:
            text = f"Diagnosing {command['text']}"
            posted = await client.chat_postMessage(channel=command["channel_id"], text=text, blocks=CARD)
            await client.chat_postMessage(channel=command["channel_id"], thread_ts=posted["ts"], text="evidence")
        else:
            await client.views_open(trigger_id=command["trigger_id"], view=FORM)

    @app.action("approve")
    async def approve(ack: Any, body: Any, client: Any) -> None:
        await ack()
        text = f"Approved by <@{body['user']['id']}>"
        await client.chat_update(channel=body["channel"]["id"], ts=body["message"]["ts"], text=text, blocks=[])

    @app.action("more")
    async def more(ack: Any, action: Any, respond: Any) -> None:
        await ack()
        await respond(text=f"chose {action['selected_option']['value']}")

    @app.options("n")
    async def suggest_options(ack: Any, payload: Any) -> None:
        await ack(options=[{"text": text(f"{payload['value']}-7"), "value": "seven"}])

    @app.view("run")
    async def on_submit(ack: Any, view: Any, client: Any) -> None:
        values = view["state"]["values"]
        if values["target"]["t"]["value"] != "node-3":
            await ack(response_action="errors", errors={"target": "No such host; did you mean node-3?"})
            return
        await ack()
        playbooks = [value["value"] for value in values["books"]["b"]["selected_options"]]
        chosen = values["near"]["n"]["selected_option"]["value"]
        await client.chat_postMessage(channel="C0NETOPS", text=f"ran {playbooks} near {chosen}")

    @app.event("app_home_opened")
    async def home(event: Any, client: Any) -> None:
        blocks = [{"type": "header", "text": text(f"Hello {event['user']}")}]
        await client.views_publish(user_id=event["user"], view={"type": "home", "blocks": blocks})

    @app.event(re.compile(".+"))
    async def ignore_event() -> None:
        return None


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def running() -> AsyncIterator[LocalSlack]:
    """Start a workspace with the bot."""
    async with workspace() as local_slack, connected(local_slack, listeners):
        yield local_slack


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def client(running: LocalSlack) -> AsyncIterator[AsyncWebClient]:
    async with open_client(running) as web_client:
        yield web_client


@dataclass(frozen=True)
class OpenPage:
    """The page, its errors, and the empty workspace."""

    page: Page
    errors: list[str]
    empty_workspace: Workspace


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def opened(running: LocalSlack, browser: Browser) -> AsyncIterator[OpenPage]:
    """Open the page once for all tests: opening it takes longer than most of them."""
    errors: list[str] = []
    async with fresh_page(await browser.new_context()) as page:
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("console", lambda text: errors.append(text.text) if text.type == "error" else None)
        await page.goto(running.url)
        await expect(composer(page)).to_be_visible()
        yield OpenPage(page, errors, running.state.workspace)


@pytest.fixture
def slack(running: LocalSlack, opened: OpenPage) -> LocalSlack:
    """Empty the workspace for each test."""
    running.state.commit(opened.empty_workspace, PageUpdate("reload", {}))
    return running


@pytest_asyncio.fixture(loop_scope="module")
async def page(slack: LocalSlack, opened: OpenPage) -> AsyncIterator[Page]:
    """Act as Alice in an empty #netops. Errors and blocked resources in the browser fail the test."""
    await opened.page.evaluate("location.hash = '/as/alice/c/C0NETOPS'")
    await expect(channel(opened.page).get_by_role("article")).to_have_count(0)
    yield opened.page
    assert opened.errors == []


def composer(page: Page) -> Any:
    return page.get_by_role("textbox", name="Message #netops")


def channel(page: Page) -> Any:
    return page.get_by_role("log", name="Messages in #netops")


async def test_token_is_removed_from_the_url(page) -> None:
    assert "token" not in page.url


async def test_enter_sends_a_message_and_incoming_messages_appear(slack, page) -> None:
    await composer(page).fill("node-3 is *slow*, @bob")
    await composer(page).press("Enter")
    article = channel(page).get_by_role("article", name="Alice Moreau")
    await expect(article.locator("strong", has_text="slow")).to_be_visible()
    await expect(composer(page)).to_have_value("")
    assert slack.messages("#netops")[0].text == "node-3 is *slow*, <@U0BOB>"
    await slack.post_as("bob", "#netops", "I see")
    await expect(channel(page).get_by_text("I see")).to_be_visible()


async def test_slash_command_autocompletes_and_its_message_appears(page) -> None:
    await composer(page).press_sequentially("/net")
    await expect(page.get_by_role("listbox", name="Commands").get_by_role("option")).to_contain_text("/netdiag")
    await composer(page).press("Tab")
    await expect(composer(page)).to_have_value("/netdiag ")
    await expect(page.get_by_text("TARGET [playbook]")).to_be_visible()
    await composer(page).press_sequentially("node-3")
    await composer(page).press("Enter")
    await expect(channel(page).get_by_role("heading", name="node-3: 1 critical")).to_be_visible()


async def test_mention_autocompletes(slack, page) -> None:
    await composer(page).press_sequentially("hello @netd")
    await composer(page).press("Enter")
    await expect(composer(page)).to_have_value("hello @netdiag ")
    await composer(page).press("Enter")
    await expect(channel(page).get_by_text("@netdiag")).to_be_visible()
    assert slack.messages("#netops")[0].text == "hello <@U0NETDIAG>"


async def test_a_button_asks_for_confirmation_and_then_the_message_changes(slack, page) -> None:
    await slack.command("alice", "#netops", "/netdiag node-3")
    action_button = channel(page).get_by_role("button", name="Approve")
    await action_button.click()
    await page.get_by_role("alertdialog", name="Sure?").get_by_role("button", name="No").click()
    await expect(action_button).to_be_visible()
    await action_button.click()
    await page.get_by_role("alertdialog", name="Sure?").get_by_role("button", name="Yes").click()
    await expect(channel(page).get_by_text("Approved by @alice")).to_be_visible()
    await expect(action_button).to_have_count(0)


async def test_button_shows_busy_and_then_an_error_if_unacknowledged(slack, page, monkeypatch) -> None:
    from netdiag_demo.slack import DeliveryTiming

    await slack.command("alice", "#netops", "/netdiag node-3")
    monkeypatch.setattr(slack.state.socket_mode, "timing", DeliveryTiming(ack=0.5))
    slack.faults.arm("drop", "interactive")
    action_button = channel(page).get_by_role("button", name="Deny")
    await action_button.click()
    await expect(action_button).to_have_attribute("aria-busy", "true")
    await expect(channel(page).get_by_role("alert")).to_contain_text("netdiag did not respond")
    await expect(action_button).not_to_have_attribute("aria-busy", "true")


async def test_overflow_menu_choice_gets_an_ephemeral_reply(slack, page) -> None:
    await slack.command("alice", "#netops", "/netdiag node-3")
    await channel(page).get_by_role("button", name="More options").click()
    await page.get_by_role("menuitem", name="Show evidence").click()
    answer = channel(page).get_by_role("article").filter(has_text="Only visible to you")
    await expect(answer).to_contain_text("chose evidence")
    await page.reload()
    await expect(composer(page)).to_be_visible()
    await expect(channel(page).get_by_role("heading", name="node-3: 1 critical")).to_be_visible()
    await expect(answer).to_have_count(0)


async def test_a_modal_shows_errors_and_then_closes(slack, page) -> None:
    await composer(page).fill("/netdiag")
    await composer(page).press("Enter")
    modal = page.get_by_role("dialog", name="Diagnose")
    await modal.get_by_role("button", name="Run").click()
    await expect(modal.get_by_role("alert")).to_have_text("Please complete this required field.")
    await modal.get_by_label("Target").fill("node-33")
    await modal.get_by_role("combobox", name="Playbooks").fill("sock")
    await modal.get_by_role("option", name="sockets").click()
    await modal.get_by_role("combobox", name="Near").fill("rack")
    await modal.get_by_role("option", name="rack-7").click()
    await modal.get_by_role("button", name="Run").click()
    await expect(modal.get_by_role("alert")).to_have_text("No such host; did you mean node-3?")
    await expect(modal.get_by_label("Target")).to_have_value("node-33")
    await modal.get_by_label("Target").fill("node-3")
    await modal.get_by_role("button", name="Run").click()
    await expect(modal).to_have_count(0)
    await expect(channel(page).get_by_text("ran ['sockets'] near seven")).to_be_visible()


async def test_escape_closes_a_modal(page) -> None:
    await composer(page).fill("/netdiag")
    await composer(page).press("Enter")
    modal = page.get_by_role("dialog", name="Diagnose")
    await expect(modal).to_be_visible()
    await page.keyboard.press("Escape")
    await expect(modal).to_have_count(0)


async def test_a_thread_opens_beside_the_channel_takes_replies_and_refuses_commands(slack, page) -> None:
    await slack.command("alice", "#netops", "/netdiag node-3")
    await channel(page).get_by_role("button", name="1 reply, view thread").click()
    thread = page.get_by_role("complementary", name="Thread")
    await expect(thread.get_by_text("evidence")).to_be_visible()
    await thread.get_by_role("textbox", name="Reply").fill("thanks")
    await thread.get_by_role("textbox", name="Reply").press("Enter")
    await expect(channel(page).get_by_role("button", name="2 replies, view thread")).to_be_visible()
    await thread.get_by_role("textbox", name="Reply").fill("/netdiag node-4")
    await thread.get_by_role("textbox", name="Reply").press("Enter")
    await expect(thread.get_by_text("/netdiag is not supported in threads. Sorry!")).to_be_visible()
    await page.get_by_role("button", name="Close thread").click()
    await expect(thread).to_be_hidden()


async def test_user_switcher_changes_the_acting_user(slack, page) -> None:
    await page.get_by_role("radio", name="Dave Rossi (guest)").click()
    await expect(page.get_by_role("radio", name="Dave Rossi (guest)")).to_be_checked()
    await expect(page.get_by_role("link", name="general")).to_have_count(0)
    await composer(page).fill("hello from a guest")
    await composer(page).press("Enter")
    await expect(channel(page).get_by_role("article", name="Dave Rossi")).to_be_visible()
    assert slack.messages("#netops")[0].user == "U0DAVE"
    await page.get_by_role("radio", name="Bob Okafor").click()
    await expect(page.get_by_role("link", name="general")).to_be_visible()


async def test_messages_in_other_channels_are_marked_unread(slack, page) -> None:
    await slack.post_as("bob", "#netdiag-audit", "head 1")
    await slack.post_as("bob", "#netdiag-audit", "head 2")
    await page.get_by_role("link", name="netdiag-audit, 2 unread").click()
    await expect(page.get_by_role("link", name="netdiag-audit", exact=True)).to_be_visible()


async def test_the_home_tab_greets_and_a_direct_message_is_announced(page, client) -> None:
    await page.get_by_role("link", name="netdiag", exact=True).click()
    await expect(page.get_by_role("heading", name="Hello U0ALICE")).to_be_visible()
    await client.chat_postMessage(channel="U0ALICE", text="a fix waits for you &amp; Bob")
    await expect(page.get_by_role("link", name="netdiag, 1 unread")).to_be_visible()
    await page.get_by_role("button", name="a fix waits for you & Bob").click()
    await expect(page.get_by_role("log").get_by_text("a fix waits for you & Bob")).to_be_visible()
    await expect(page.get_by_role("link", name="netdiag", exact=True)).to_be_visible()


async def test_reaction_is_added_and_removed(slack, page) -> None:
    await slack.post_as("bob", "#netops", "done")
    await channel(page).get_by_role("article").hover()
    await page.get_by_role("button", name="React with eyes").click()
    reaction = page.get_by_role("button", name="eyes reaction, 1: Alice Moreau")
    await expect(reaction).to_have_attribute("aria-pressed", "true")
    await reaction.click()
    await expect(reaction).to_have_count(0)


async def test_a_shared_log_is_previewed_and_downloaded(page, client) -> None:
    lines = "\n".join(f"line {number}" for number in range(40))
    await client.files_upload_v2(channel="C0NETOPS", content=lines, filename="visit.log", title="Visit")
    await expect(channel(page).get_by_text("line 3")).to_be_visible()
    await channel(page).get_by_role("button", name="Show all 40 lines").click()
    await expect(channel(page).get_by_text("line 39")).to_be_visible()
    async with page.expect_download() as download:
        await channel(page).get_by_role("link", name="Download visit.log").click()
    assert (await download.value).suggested_filename == "visit.log"


async def test_the_theme_follows_the_system_until_it_is_switched(page) -> None:
    root = page.locator("html")
    for scheme in ("dark", "light"):
        await page.emulate_media(color_scheme=scheme)
        await expect(root).to_have_attribute("data-theme", scheme)
    for scheme in ("dark", "light"):
        await page.get_by_role("button", name=f"Switch to {scheme} theme").click()
        await expect(root).to_have_attribute("data-theme", scheme)


def make_blocks_with(words: str, where: str) -> list[dict[str, Any]] | None:
    """Return blocks that contain this text in each place where host output is shown."""
    literal = {"type": "rich_text_preformatted", "elements": [{"type": "text", "text": words}]}
    rows = [[{"type": "raw_text", "text": "head"}], [{"type": "raw_text", "text": words}]]
    blocks_by_kind: dict[str, list[dict[str, Any]]] = {
        "plain": [{"type": "section", "text": text(words)}],
        "mrkdwn": [{"type": "section", "text": {"type": "mrkdwn", "text": words}}],
        "preformatted": [{"type": "rich_text", "elements": [literal]}],
        "table": [{"type": "table", "rows": rows}],
        "markdown": [{"type": "markdown", "text": words}],
    }
    return blocks_by_kind.get(where)


@pytest.mark.parametrize("where", ["text", "plain", "mrkdwn", "preformatted", "table", "markdown"])
async def test_host_output_is_never_rendered_as_markup(page, client, where) -> None:
    for hostile in HOSTILE_TEXTS:
        await client.chat_postMessage(channel="C0NETOPS", text=hostile, blocks=make_blocks_with(hostile, where))
    articles = channel(page).get_by_role("article")
    await expect(articles).to_have_count(len(HOSTILE_TEXTS))
    assert await articles.locator("script, img, iframe, b").count() == 0
    assert await articles.locator("a[href^='javascript:']").count() == 0
    assert "owned" not in await page.title()
    if where in ("preformatted", "table"):
        rendered_texts = [await item.text_content() or "" for item in await articles.all()]
        assert [hostile in words for hostile, words in zip(HOSTILE_TEXTS, rendered_texts, strict=True)] == [True] * len(
            HOSTILE_TEXTS
        )


async def test_phone_layout_shows_local_times_and_highlights_mentions(page, client) -> None:
    await page.set_viewport_size({"width": 390, "height": 780})
    due = {"type": "date", "timestamp": int(time.time()) + 86_400, "format": "{time}, {date_short_pretty}"}
    people = [{"type": "user", "user_id": name} for name in ("U0ALICE", "U0BOB")]
    line = {"type": "rich_text_section", "elements": [*people, {"type": "text", "text": " decide by "}, due]}
    blocks = [{"type": "rich_text", "elements": [line]}]
    await client.chat_postMessage(channel="C0NETOPS", text="decide", blocks=blocks)
    last_message = channel(page).get_by_role("article").last
    await expect(last_message).to_contain_text(
        re.compile(r"@alice@bob decide by [0-9]{1,2}:[0-9]{2}( [AP]M)?, tomorrow")
    )
    await expect(last_message.locator(".mention-me")).to_have_text("@alice")
    await page.get_by_role("button", name="Open the sidebar").click()
    await page.get_by_role("link", name="general").click()
    await expect(page.get_by_role("heading", name="general", exact=True)).to_be_visible()
    assert await page.evaluate("document.documentElement.scrollWidth") <= 390
