"""The tables of `sockets`, `queues`, `sysctl` and `ipvs-table` fit a phone, even with long names."""

from pathlib import Path

import pytest
from playwright.async_api import Browser, expect
from slack_sdk.web.async_client import AsyncWebClient

from bot.adapters.slack.views.counts import MAX_GAPS, counts_message
from bot.core.report.counts import CountedThing, CountsReport, HostCounts
from netdiag_demo.slack import LocalSlack
from tests.conftest import fresh_page

expect.set_options(timeout=60_000)

POD = "kube-system/ingress-nginx-controller-6d4cf56db6-x7k2p"
ADDRESS = "[2001:db8:85a3:1234:5678:8a2e:370:7334]:8443"
COUNT_SCROLLING_PARTS = """message => [message, ...message.querySelectorAll(".table-scroll, .rich")]
    .filter(part => part.scrollWidth > part.clientWidth).length"""
FIELDS = {
    CountedThing.SOCKETS: ("process", "place", "sockets", "close_wait", "fill"),
    CountedThing.QUEUES: ("process", "place", "listener", "waiting", "limit", "fill"),
    CountedThing.SYSCTL: ("key", "value", "place"),
    CountedThing.IPVS_TABLE: ("service", "real_server", "forward", "weight", "active", "inactive", "place"),
}
ROWS = {
    CountedThing.SOCKETS: [
        ("nginx[812]", "web/shop", 18_400, 12_050, 0.95),
        ("gunicorn[31812]", "gunicorn.service", 81, 0, 0.08),
        ("sshd[22]", "ssh.service", 2, 0, 0.004),
    ],
    CountedThing.QUEUES: [
        ("nginx[812]", "web/shop", "0.0.0.0:80", 129, 128, 1.0),
        ("kubelet[1204]", "kubelet.service", "127.0.0.1:10248", 3, 4096, 0.001),
        ("sshd[22]", "host", "0.0.0.0:22", 0, 128, 0.0),
    ],
    CountedThing.SYSCTL: [
        ("net.core.somaxconn", "4096", "host, web/cart, web/search and 14 more"),
        ("net.core.somaxconn", "128", "web/shop"),
    ],
    CountedThing.IPVS_TABLE: [
        ("10.96.100.10:8080/tcp", "10.244.1.7:8080", "Masq", 1, 240, 1_800, "host"),
        ("10.96.100.10:8080/tcp", "10.244.12.190:8080", "Masq", 0, 0, 0, "host"),
        ("10.96.0.10:53/udp", "none", "", 0, 0, 0, "host"),
    ],
}
LONG_ROWS = {
    CountedThing.SOCKETS: [("nginx_ingress_c[4194303]", POD, 118_400, 112_050, 0.95)],
    CountedThing.QUEUES: [("nginx-ingress-c[4194303]", POD, ADDRESS, 12_000, 65_535, 0.18)],
    CountedThing.SYSCTL: [
        ("net.ipv4.tcp_rmem", "4096 131072 6291456", "host, web/shop, web/cart and 14 more"),
        ("net.netfilter.nf_conntrack_tcp_timeout_established", "432000", "host"),
    ],
    CountedThing.IPVS_TABLE: [(f"{ADDRESS}/tcp", ADDRESS, "Tunnel", 100, 3, 0, "ingress_sbox")],
}


def make_report(thing: CountedThing, *hosts: HostCounts) -> CountsReport:
    return CountsReport(schema=f"netdiag.{thing}/1", run="r1", started="", seconds=1, thing=thing, hosts=hosts)


@pytest.mark.needs("browser")
@pytest.mark.asyncio(loop_scope="module")  # the browser's event loop
@pytest.mark.parametrize(("names", "host_count"), [("usual", 1), ("usual", 2), ("long", 1)])
@pytest.mark.parametrize("thing", CountedThing)
async def test_a_table_needs_no_sideways_scrolling(
    browser: Browser, screenshot_dir: Path | None, thing: CountedThing, names: str, host_count: int
) -> None:
    values = ROWS[thing] + (LONG_ROWS[thing] if names == "long" else [])
    rows = [dict(zip(FIELDS[thing], row, strict=True)) for row in values]
    hosts = [HostCounts(host=f"node-{number + 1}", rows=rows) for number in range(host_count)]
    message = counts_message(make_report(thing, *hosts))
    window = await browser.new_context(viewport={"width": 390, "height": 844}, color_scheme="light")
    async with await LocalSlack.start(rates=False) as slack, fresh_page(window) as page:
        client = AsyncWebClient(slack.bot_token, base_url=slack.api_url)
        await client.chat_postMessage(channel=slack.channels["netops"], text=message.text, blocks=list(message.blocks))
        await page.goto(slack.url)
        posted = page.get_by_role("log", name="Messages in").locator("[data-ts]").last
        await expect(posted).to_be_visible(timeout=60_000)
        if screenshot_dir:
            await page.screenshot(animations="disabled", path=screenshot_dir / f"{thing}-{names}-{host_count}.png")
        assert await posted.evaluate(COUNT_SCROLLING_PARTS) == 0
        assert await page.get_by_role("table").count() == (names == "usual" and thing is not CountedThing.IPVS_TABLE)


def test_notes_that_do_not_fit_are_counted() -> None:
    hosts = [HostCounts(host=f"node-{number}", unread=("timed out",)) for number in range(MAX_GAPS + 4)]
    assert "and 5 more" in str(counts_message(make_report(CountedThing.QUEUES, *hosts)).blocks)
