"""The card of a change that was not requested in a channel is posted to the channel that covers the host."""

from bot.core.alert.route import AlertRoute, AlertRouting
from bot.core.sweep.sweep import IntervalSchedule, Sweep, SweepConfig
from bot.engine.change.channels import HostChannels
from tests.fakes.approval import build_change
from tests.fakes.fleet import FakeFleet, make_full_queues

SWEEPS = {
    name: Sweep(name, IntervalSchedule(3_600), target, channel=channel, enabled=name != "off")
    for name, target, channel in (
        ("fleet", "all", "C-FLEET"), ("some", "node-1,node-2", "C-SOME"), ("quiet", "node-1", ""),
        ("off", "node-1", "C-OFF"), ("other", "node-3", "C-OTHER"),
    )
}  # fmt: skip
ROUTES = AlertRouting((AlertRoute("db", channel="C-DB"), AlertRoute("rest", channel="C-ALERTS")))
DEFAULT_RANKING = ["C-SOME", "C-FLEET", "C-ALERTS", "C-DB"]


async def test_channels_are_ranked_by_fault_then_host_then_sweeps_and_alerts() -> None:
    fleet = FakeFleet(hosts=3, plan=SweepConfig(SWEEPS))
    fleet.observer.hosts["node-1"] = make_full_queues(80, 81)
    channels = HostChannels(fleet.history, fleet.inventory, fleet.plans, lambda: ROUTES)
    assert await channels.rank(build_change(host="node-1")) == DEFAULT_RANKING
    for channel, port in (("C-80", "80"), ("C-81", "81"), ("C-FLEET", "81")):
        fleet.clock.tick(60)
        await fleet.diagnose("node-1", channel, port=port)
    (first,) = [fault for fault in await fleet.history.faults() if "C-80" in fault.told]
    ranked = await channels.rank(build_change(host="node-1", fingerprint=first.fingerprint))
    assert ranked == ["C-80", "C-FLEET", "C-81", "C-SOME", "C-ALERTS", "C-DB"]
