"""On a phone, the demo's suggestions lead through the main fix and all five operations, on real hosts."""

import re

import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import Demo
from tests.e2e.phone import Phone, phone
from tests.e2e.story import PHONE, TIMEOUT_MS, await_clients, browser, click_and_confirm  # noqa: F401
from tests.support.waiting import wait_until

__all__ = ["phone"]

pytestmark = pytest.mark.needs("browser", "fleet:ipvs", "ssh")


def count_refused_calls(demo: Demo, address: str) -> int:
    """How many of six connections from the client fail."""
    connect = f"bash -c ': </dev/tcp/{address.replace(':', '/')}' 2>/dev/null || echo refused"
    return demo.ssh("client-1", f"for _ in 1 2 3 4 5 6; do {connect}; done").count("refused")


def test_suggestions_lead_through_all_five_operations(phone: Phone, demo: Demo) -> None:
    page = phone.page
    await_clients(demo, failing=True)
    phone.screenshot("start")
    phone.open_thread(phone.send_next("node-3", "nginx is dropping connections"))
    phone.approve("Bob", lambda: demo.somaxconn() == 4096)
    await_clients(demo, failing=False)
    phone.screenshot("fixed")
    phone.close_thread()

    phone.send_next("sockets node-4", "node-4.*legacy")
    phone.send_next("queues node-3", "node-3.*queue.*/4,?096")

    phone.send_next("set node-1", "node-1.*somaxconn.*8192")
    phone.approve("Alice", lambda: demo.ssh("node-1", "sysctl -n net.core.somaxconn") == "8192\n")

    wait_until(lambda: "lb-1 is up" in (demo.directory / "demo.log").read_text())
    phone.send_next("ipvs-table lb-1", ":8000")
    service = re.search(r"TCP +(\S+:6379)", demo.ssh("lb-1", "ipvsadm -Ln"))[1]
    assert count_refused_calls(demo, service) > 0
    phone.send_next("prune lb-1", "ipvsadm -d ")
    phone.approve("Bob", lambda: ":8000" not in demo.ssh("lb-1", "ipvsadm -Ln"))
    assert count_refused_calls(demo, service) == 0

    phone.send_next("timeouts lb-1", "ipvsadm --set")
    phone.approve("Alice", lambda: "900 30 300" in demo.ssh("lb-1", "ipvsadm -L --timeout"))

    phone.send_next("audit", "4 changes")
    expect(page.get_by_role("button", name="Next:")).to_have_count(0)
