"""Approval cards in a browser. The title, the caveats and *Approve* fit on one phone screen."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import product
from pathlib import Path

import pytest
import yaml
from playwright.async_api import Browser, expect
from slack_sdk.web.async_client import AsyncWebClient

from bot.adapters.files.playbooks.layout import list_pack_files
from bot.adapters.slack.views.change_card import build_change_card
from bot.core.change.change import Change, Plan
from bot.core.playbook.file_format import RESTART_ACTIONS
from bot.core.timestamps import format_timestamp
from netdiag_demo.slack import LocalSlack
from tests.conftest import fresh_page
from tests.fakes.approval import HOST, build_change, make_conditions, make_pending_record
from tests.fakes.clock import START
from tests.playbooks.shipped import DIRECTORY
from tests.support.action_cases import CASES_WITH_PLAN, CATALOG, make_snapshot, read_case

MEASURE_CARD = """card => [...card.querySelectorAll("button")].find(button => button.innerText == "Approve")
    .getBoundingClientRect().bottom - card.querySelector("h1, h2, h3, [role=heading]").getBoundingClientRect().top"""


def list_notes() -> Iterator[tuple[str, str]]:
    """The action and each note of every step in the built-in playbooks."""
    for path in list_pack_files(DIRECTORY):
        findings = yaml.load(path.read_text(), yaml.CSafeLoader).get("findings", ())
        for step in (step for finding in findings for fix in finding.get("fixes", ()) for step in fix["steps"]):
            notes = step.get("notes", "")
            texts = [notes] if isinstance(notes, str) else [note["text"] for note in notes]
            yield from product(RESTART_ACTIONS if "restart" in step else step.keys() & CATALOG.keys(), texts)


def list_longest_changes() -> Iterator[Change]:
    """For each action, the case with the most text, and the longest note."""
    notes = dict(sorted(list_notes(), key=lambda item: len(item[1])))
    plans: dict[str, list[Plan]] = {}
    for path in CASES_WITH_PLAN:
        case, action = read_case(path), CATALOG[path.parent.name]
        plan = action.plan(action.params.model_validate(case["with"]), make_snapshot(case))
        plans.setdefault(action.name, []).append(plan)
    for name, candidates in plans.items():
        plan = max(candidates, key=lambda plan: len(plan.impact + plan.not_fixed + plan.keep + plan.why))
        yield build_change(
            action=name, plan=plan, say=notes.get(name, ""), because="nginx is dropping connections on :80"
        )


@pytest.mark.needs("browser")
@pytest.mark.asyncio(loop_scope="module")  # the browser's event loop
async def test_the_longest_card_of_each_action_fits(browser: Browser, screenshot_dir: Path | None) -> None:
    window = await browser.new_context(viewport={"width": 390, "height": 844})
    heights = {}
    async with await LocalSlack.start(rates=False) as slack, fresh_page(window) as page:
        client = AsyncWebClient(slack.bot_token, base_url=slack.api_url)
        await page.goto(slack.url)
        log = page.get_by_role("log", name="Messages in")
        for change in list_longest_changes():
            card = build_change_card(make_pending_record().model_copy(update={"change": change}), "token", START)
            sent = await client.chat_postMessage(channel=slack.channels["netops"], **card.body())
            posted = log.locator(f'[data-ts="{sent["ts"]}"]')
            await expect(posted).to_contain_text("Approve", timeout=60_000)
            heights[change.action] = await posted.evaluate(MEASURE_CARD)
            if screenshot_dir:
                await page.screenshot(path=screenshot_dir / f"card-{change.action}.png")
        available = await log.evaluate("log => log.clientHeight")
    assert available < 844
    assert {action: height for action, height in heights.items() if height > available} == {}


PURGE_CACHE = {
    "description": "Delete old files from nginx's cache. Backends get more requests until it refills",
    "risk": "high",
    "user": "www-data",
    "timeout": 60,
    "parameters": {"minutes": "number 0..10080"},
    "command": ["/usr/local/sbin/purge-cache", "{minutes}"],
    "rollback": [],
    "sha256": {"command": "1" * 64, "declaration": "2" * 64},
    "refused": "",
}
"""The example of docs/runbooks.md, which shows this card."""


@pytest.mark.needs("browser")
@pytest.mark.asyncio(loop_scope="module")
async def test_the_card_of_a_script_shows_its_command_description_and_user(
    browser: Browser, screenshot_dir: Path | None
) -> None:
    action = CATALOG["script.run"]
    params = action.params.model_validate({"script": "purge-cache", "minutes": "60"})
    plan = action.plan(params, make_snapshot({"facts": {"scripts": {"declared": {"purge-cache": PURGE_CACHE}}}}))
    now = datetime.now(UTC)  # the simulator shows the real time above the card
    change = build_change(
        host="web-1",
        action=action.name,
        plan=plan,
        now=now,
        expires=format_timestamp(now + timedelta(minutes=15)),
        because="nginx's cache is running out of disk space",
    )
    conditions = make_conditions(now, host=HOST.model_copy(update={"name": change.host}))
    card = build_change_card(make_pending_record(change, conditions=conditions), "token", now)
    window = await browser.new_context(viewport={"width": 900, "height": 844})
    async with await LocalSlack.start(rates=False) as slack, fresh_page(window) as page:
        await page.goto(slack.url)
        client = AsyncWebClient(slack.bot_token, base_url=slack.api_url)
        sent = await client.chat_postMessage(channel=slack.channels["netops"], **card.body())
        posted = page.locator(f'[data-ts="{sent["ts"]}"]')
        for text in ("/usr/local/sbin/purge-cache 60", PURGE_CACHE["description"], "runs as www-data"):
            await expect(posted).to_contain_text(text, timeout=60_000)
        if screenshot_dir:
            await posted.screenshot(path=screenshot_dir / "script.png")
