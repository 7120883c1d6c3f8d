"""Follows a diagnosis through `bot.api` of 0.7.0, and checks that none of its follow-ups was stopped."""

import asyncio

from bot.api import RunRequest, load_settings, open_app, terminal_actor


async def main() -> None:
    settings = load_settings({"inventory": ".", "state": "state", "min_ready_time": 0})
    assert settings.min_ready_time == 0
    updates = []
    async with open_app(settings) as app:
        report = await app.operations.diagnose(RunRequest(terminal_actor(), "web-1", ("rp-filter",)), updates.append)
    (host,) = report.hosts
    assert [finding.id for finding in host.findings] == ["rp-filter-drops"]
    assert report.unfinished == ()
    assert updates
    assert all(update.verdict for update in updates if update.has_fixes)
    print("ok")


asyncio.run(main())
