"""Asks for leads through `bot.api` of 0.4.0. A host with a proven cause has none."""

import asyncio

from bot.api import RunRequest, load_settings, open_app, terminal_actor


async def main() -> None:
    async with open_app(load_settings({"inventory": ".", "state": "state"})) as app:
        request = RunRequest(terminal_actor(), "web-1", ("rp-filter",), with_leads=True)
        report = await app.operations.diagnose(request, lambda _: None)
    (host,) = report.hosts
    assert [finding.id for finding in host.findings] == ["rp-filter-drops"]
    assert (host.leads, host.leads_unread) == ((), ())
    print("ok")


asyncio.run(main())
