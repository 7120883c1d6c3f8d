"""Reads facts as the command in the guide of 0.2.0 does, then diagnoses a host that replays a recording of 0.2.0."""

import asyncio

from bot.app import open_app, terminal_actor
from bot.core.hosts.selector import select_hosts
from bot.core.report.request import RunRequest
from bot.settings import load_settings


async def main() -> None:
    async with open_app(load_settings({"inventory": ".", "state": "state"})) as app:
        (target,) = select_hosts(app.inventory, "web-*")
        seen = await app.desk.observer.look(target, ["netns"])
        assert any(namespace.host for namespace in seen.facts("netns").namespaces.values())
        report = await app.desk.diagnose(RunRequest(terminal_actor(), "web-1", ("rp-filter",)), lambda _: None)
    (host,) = report.hosts
    (finding,) = host.findings
    assert (host.status, finding.id, finding.evidence["rp_filter_all"]) == ("warning", "rp-filter-drops", 1)
    assert (finding.offers[0].action, finding.offers[0].params["value"]) == ("sysctl.set", "2")
    print("ok")


asyncio.run(main())
