"""On a phone and with real hosts: a topic, a comparison, a healthy answer, leads, and a digest after its fix."""

import re
from pathlib import Path

import pytest
import yaml
from playwright.sync_api import Locator, expect

from tests.e2e.conftest import Demo
from tests.e2e.phone import Phone, phone  # noqa: F401
from tests.e2e.story import TIMEOUT_MS, browser, send_command  # noqa: F401
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.needs("browser", "fleet:ipvs", "ssh"), pytest.mark.slow]
LOG_ERRORS = 'for _ in 1 2 3 4; do echo "$(date "+%F %T") connect to 10.7.0.2:5432: Connection refused"; done'


def ask(user: Phone, request: str, answer: str, screenshot: str) -> Locator:
    send_command(user.page, f"/netdiag {request}")
    message = user.messages.filter(has_text=re.compile(answer)).last
    expect(message).to_be_visible(timeout=TIMEOUT_MS)
    user.screenshot(screenshot)
    return message


def test_a_lead_links_to_its_topic(phone: Phone, demo: Demo) -> None:  # noqa: F811
    ask(phone, "show me the routing table on node-3", r"node-3: \d+ routes", "topic")
    ask(phone, "node-2", "Covered", "no network fault found")
    demo.ssh("node-1", f"sysctl -w net.ipv4.tcp_sack=0; {LOG_ERRORS} >/var/log/shop.log")
    ask(phone, "show node-* sysctls", "tcp_sack is 1 on 3 hosts, and 0 on node-1", "comparison")
    ask(phone, "node-1", "shop.log has", "leads").get_by_role("button", name="Show logs").click()
    expect(phone.page.get_by_text("(4 lines, last").last).to_be_attached(timeout=TIMEOUT_MS)
    send_command(phone.page, "/netdiag show me the status of nginx on node-3")
    expect(phone.page.get_by_role("button", name="show node-3 services nginx")).to_be_visible(timeout=TIMEOUT_MS)
    phone.screenshot("menu")


def test_a_next_step_is_a_button(phone: Phone) -> None:  # noqa: F811
    ask(phone, "help", "Diagnose a host", "help")
    answer = ask(phone, "path node-1 node-2:5999", "Next steps", "steps")
    expect(answer).to_contain_text("/netdiag path node-1 node-2:5999")
    answer.get_by_role("button", name="Show connections").click()
    expect(phone.page.get_by_text(re.compile(r"\d+ listeners? matching")).last).to_be_attached(timeout=TIMEOUT_MS)
    phone.screenshot("step-answer")


@pytest.fixture
def sweep(demo: Demo) -> dict[str, str]:
    """The demo's sweep, without the hosts that have other faults, and without a scheduled run."""
    fleet = yaml.safe_load(Path(demo.info["inventory"], "sweeps.yaml").read_text())["sweeps"]["fleet"]
    return fleet | {"target": "all,!node-3,!node-4", "cron": "0 0 29 2 *"}


def test_a_recheck_clears_the_symptoms_in_a_digest(sweep: dict[str, str], phone: Phone, demo: Demo) -> None:  # noqa: F811
    page = phone.page
    Path(demo.info["inventory"], "sweeps.yaml").write_text(yaml.safe_dump({"sweeps": {"balancers": sweep}}))
    wait_until(lambda: "lb-1 is up" in (demo.directory / "demo.log").read_text())

    def has_reloaded() -> bool:
        send_command(page, "/netdiag sweeps")
        page.wait_for_timeout(3000)
        return "balancers" in page.locator("body").inner_text()

    wait_until(has_reloaded, every=1)
    digest = ask(phone, "sweep balancers now", "At the time of the sweep", "digest")
    expect(digest).to_contain_text(re.compile("IPVS is still sending.*Symptoms.*client-1", re.DOTALL))
    phone.open_thread(digest)
    phone.approve("Bob", lambda: ":8000" not in demo.ssh("lb-1", "ipvsadm -Ln"))
    phone.close_thread()
    expect(digest).to_contain_text("the recovery is not confirmed", timeout=TIMEOUT_MS)

    send_command(page, "/netdiag client-1,web-2")
    expect(digest).not_to_contain_text("the recovery is not confirmed", timeout=TIMEOUT_MS)
    expect(digest).to_contain_text(re.compile("Fixed at.*client-1: connections to .* were failing", re.DOTALL))
