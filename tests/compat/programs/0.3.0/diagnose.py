"""Reads facts and diagnoses a host through `bot.api` of 0.3.0."""

import asyncio

from bot.api import RunRequest, load_settings, open_app, select_hosts, terminal_actor


async def main() -> None:
    async with open_app(load_settings({"inventory": ".", "state": "state"})) as app:
        (target,) = select_hosts(app.inventory, "web-*")
        snapshot = await app.operations.observer.visit(target, ["netns"])
        assert any(namespace.host for namespace in snapshot.facts("netns").namespaces.values())
        report = await app.operations.diagnose(RunRequest(terminal_actor(), "web-1", ("rp-filter",)), lambda _: None)
    (host,) = report.hosts
    (finding,) = host.findings
    assert (host.status, finding.id, finding.evidence["rp_filter_all"]) == ("warning", "rp-filter-drops", 1)
    assert (finding.offers[0].action, finding.offers[0].params["value"]) == ("sysctl.set", "2")
    print("ok")


asyncio.run(main())
