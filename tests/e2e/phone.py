"""The demo in a browser of the size of a phone."""

import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.e2e.conftest import Demo
from tests.e2e.story import PHONE, TIMEOUT_MS, click_and_confirm

STABILITY_WAIT_MS = 60_000
"""A prune is applied only once its server has been dead for this long."""


class Phone:
    def __init__(self, page: Page, screenshot_dir: Path | None) -> None:
        self.page = page
        self.screenshot_dir = screenshot_dir
        self.channel = page.get_by_role("log", name="Messages in")
        self.messages = self.channel.locator("[data-ts]")

    def send_next(self, command: str, answer: str) -> Locator:
        """Send the suggested command, and return the message that contains the answer."""
        self.page.get_by_role("button", name=f"Next: /netdiag {command}").click()
        self.page.get_by_role("button", name="Send", exact=True).click()
        message = self.messages.filter(has_text=re.compile(answer)).last
        expect(message).to_be_visible(timeout=TIMEOUT_MS)
        self.screenshot(command.partition(" ")[0])
        return message

    def open_thread(self, message: Locator) -> None:
        """Wait until the thread covers the channel. Both have some of the same buttons, and a click that has found
        the channel's would keep waiting for it after it is hidden."""
        message.get_by_role("button", name="view thread").click()
        expect(self.channel).to_be_hidden(timeout=TIMEOUT_MS)

    def close_thread(self) -> None:
        self.page.get_by_role("button", name="Close thread").click()
        expect(self.channel).to_be_visible(timeout=TIMEOUT_MS)

    def switch_to(self, name: str) -> None:
        self.page.get_by_role("button", name="Switch user").click()
        self.page.get_by_role("menuitem", name=name).click()
        expect(self.page.get_by_role("button", name=f"Switch user (now {name}")).to_be_visible()

    def approve(self, name: str, is_applied: Callable[[], bool]) -> None:
        self.switch_to(name)
        button = self.page.get_by_role("button", name="Approve")
        expect(button).to_have_count(1, timeout=TIMEOUT_MS)
        rollback_buttons = self.page.get_by_role("button", name="Roll back")
        finished_changes = rollback_buttons.count()
        click_and_confirm(self.page, self.page.locator("body"), "Approve")
        expect(rollback_buttons).to_have_count(finished_changes + 1, timeout=STABILITY_WAIT_MS + TIMEOUT_MS)
        assert is_applied()  # not earlier: while nginx restarts, there is no process to read its namespace through

    def screenshot(self, name: str) -> None:
        if self.screenshot_dir:
            self.page.screenshot(path=self.screenshot_dir / f"tour-{name}.png")


@pytest.fixture
def phone(browser: Browser, demo: Demo, screenshot_dir: Path | None) -> Iterator[Phone]:
    # On a busy machine, the demo's sweep would propose the prune before the test requests it.
    Path(demo.info["inventory"], "sweeps.yaml").write_text("sweeps: {}\n")
    with browser.new_context(viewport=PHONE, device_scale_factor=2 if screenshot_dir else 1) as context:
        context.set_default_timeout(TIMEOUT_MS)
        page = context.new_page()
        page.goto(demo.info["url"])
        yield Phone(page, screenshot_dir)
