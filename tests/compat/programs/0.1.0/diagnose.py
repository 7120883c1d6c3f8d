"""Diagnoses a host that replays a recording of 0.1.0."""

import asyncio

from bot.core.ask import Ask

from bot.app import opened, terminal_actor
from bot.settings import load


async def main() -> None:
    async with opened(load({"inventory": ".", "state": "state"})) as app:
        report = await app.desk.diagnose(Ask(terminal_actor(), "web-1", ("rp-filter",)), lambda _: None)
    (host,) = report.hosts
    (finding,) = host.findings
    assert (host.status, finding.id, finding.evidence["rp_filter_all"]) == ("warning", "rp-filter-drops", 1)
    assert (finding.offers[0].action, finding.offers[0].params["value"]) == ("sysctl.set", "2")
    print("ok")


asyncio.run(main())
