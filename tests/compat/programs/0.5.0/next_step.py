"""Runs a playbook whose next step is a netdiag command, through `bot.api` of 0.5.0."""

import asyncio

from bot.api import RunRequest, load_settings, open_app, terminal_actor


async def main() -> None:
    settings = load_settings({"inventory": ".", "state": "state", "playbooks": "own-playbooks"})
    async with open_app(settings) as app:
        request = RunRequest(terminal_actor(), "web-1", ("routing",))
        report = await app.operations.diagnose(request, lambda _: None)
    (host,) = report.hosts
    (finding,) = host.findings
    assert [step.command for step in finding.by_hand] == ["show web-1 routes"], finding
    assert not host.incomplete
    print("ok")


asyncio.run(main())
