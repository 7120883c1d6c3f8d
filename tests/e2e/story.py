"""Browser steps of the main story."""

import re
import time
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Locator, Page, ViewportSize, expect, sync_playwright

from tests.conftest import CHROMIUM_ARGS
from tests.e2e.conftest import Demo
from tests.needs import find_browser

TIMEOUT_MS = 120_000  # milliseconds: a visit takes its window, a change its confirmation, and the machine may be busy
expect.set_options(timeout=TIMEOUT_MS)  # the default of 5 s would make every assertion a test of speed

PHONE: ViewportSize = {"width": 390, "height": 844}


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        chromium = playwright.chromium.launch(executable_path=find_browser(), args=CHROMIUM_ARGS)
        yield chromium
        chromium.close()


def send_command(page: Page, words: str) -> None:
    composer = page.get_by_role("textbox", name="Message #netops")
    composer.fill(words)
    composer.press("Escape")
    composer.press("Enter")


def click_and_confirm(page: Page, on: Locator, name: str) -> None:
    on.get_by_role("button", name=name).click()
    dialog = page.get_by_role("alertdialog")
    expect(dialog).to_be_visible()
    dialog.get_by_role("button").last.click()
    expect(dialog).to_be_hidden()


def await_clients(demo: Demo, *, failing: bool) -> None:
    """Wait until the demo's terminal reports that nginx's clients are failing, or are all being served."""
    deadline = time.monotonic() + TIMEOUT_MS / 1000
    while True:
        log = (demo.directory / "demo.log").read_text()
        counts = re.findall(r"([\d,]+) requests served, ([\d,]+) failed", log)
        if counts and counts[-1][0] != "0" and (counts[-1][1] != "0") == failing:
            return
        assert time.monotonic() < deadline, log
        time.sleep(0.2)
