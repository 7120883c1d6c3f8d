"""The simulator diagnoses a team's hosts, but changes nothing, even if their policy lists its users."""

import pytest
from playwright.async_api import expect

from netdiag_demo import Fleet
from tests.e2e.conftest import start_demo, stop_demo

pytestmark = [pytest.mark.needs("fleet", "browser"), pytest.mark.asyncio(loop_scope="module")]
PEOPLE = {"alice": {"slack": "U0ALICE"}, "bob": {"slack": "U0BOB"}}
TIMEOUT_MS = 120_000


async def test_own_hosts_are_read_only(browser, tmp_path, monkeypatch):
    async with Fleet.up(tmp_path / "fleet", hosts=1, people=PEOPLE) as fleet:
        monkeypatch.setenv("NETDIAG_INVENTORY", str(fleet.inventory_dir))
        process, demo = start_demo(tmp_path, "--own-hosts")
        try:
            assert demo.info["url"].startswith("http://127.0.0.1:")
            page = await browser.new_page()
            await page.goto(demo.info["url"])
            messages = page.get_by_role("log", name="Messages in").locator("[data-ts]")
            for command, answer, count in (
                ("node-1 retransmits", "Retransmitted segments:", 1),
                ("set node-1 somaxconn=8192 because INC-1", "policy", 1),
                ("tail node-1 ssh", "policy", 2),
            ):
                await page.locator("textarea").first.fill(f"/netdiag {command}")
                await page.get_by_role("button", name="Send", exact=True).click()
                await expect(messages.filter(has_text=answer)).to_have_count(count, timeout=TIMEOUT_MS)
            await expect(page.get_by_role("button", name="Approve")).to_have_count(0)
        finally:
            assert stop_demo(process) == 0
