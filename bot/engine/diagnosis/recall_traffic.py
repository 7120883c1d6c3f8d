"""Judges failing connections by what worked at earlier visits, with a second look where counters ask for one."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Protocol, runtime_checkable

import structlog

from bot.core.hosts.host import Host, HostFailure, Transport
from bot.core.visit.probe import Facts, Probe, Unknown
from bot.core.visit.snapshot import Snapshot, VisitResult
from bot.core.visit.totals import Comparison
from bot.probes.failing_flows import PROBE
from bot.probes.failing_flows.facts import FailingFlowsFacts
from bot.probes.failing_flows.logs import LOG_FIELDS
from bot.probes.failing_flows.memory import TrafficMemory, TrafficVisit
from bot.probes.failing_flows.outages import name_destination
from bot.probes.failing_flows.second_look import IDLE_LOGS, RARE_FAILURES, RareFailures
from bot.probes.identity import IdentityFacts
from bot.probes.listen_queues import ListenFacts
from bot.probes.netns import NetnsFacts
from bot.probes.packet_filter import PacketFilterFacts
from bot.probes.tcp_ext import TcpExtFacts

log = structlog.get_logger()


@runtime_checkable
class VariantReader(Protocol):
    """A reader that reaches the host itself."""

    async def look_again(self, host: Host, variant: Probe[Any]) -> VisitResult:
        """Run a variant of a probe in a visit of its own."""
        ...


async def recall_traffic(reader: object, host: Host, seen: Snapshot, comparison: Comparison) -> Snapshot:
    """Return the snapshot with its comparison, which then holds the memory to store."""
    facts, identity = seen.facts(PROBE.name), seen.facts("identity")
    kept = [one for one in comparison.kept if PROBE.name in one.memory]
    boot = identity.boot_id if isinstance(identity, IdentityFacts) else ""
    latest = max(
        kept,
        key=lambda one: (one.boot == boot, one.uptime if one.boot == boot else one.taken.timestamp()),
        default=None,
    )
    memory = TrafficMemory.model_validate(latest.memory[PROBE.name]) if latest else TrafficMemory()
    if not isinstance(facts, FailingFlowsFacts) or not isinstance(identity, IdentityFacts):
        # The counters would be compared over the wrong period, but what worked must outlive this visit.
        return _attach(seen, comparison, memory.model_copy(update={"totals": {}}) if latest else None)
    seconds = (
        identity.uptime - latest.uptime if latest and latest.boot == boot and latest.uptime < identity.uptime else None
    )
    visit = TrafficVisit(facts, _list_listeners(seen), _read_totals(seen), seen.taken.timestamp(), memory, seconds)
    second = logs = None
    if isinstance(reader, VariantReader) and host.transport is not Transport.REPLAY:
        second = await _look_again(reader, host, RARE_FAILURES) if visit.needs_second_look() else None
        logs = await _look_again(reader, host, IDLE_LOGS) if visit.has_missed_logs() else None
    facts, memory = visit.conclude(second if isinstance(second, RareFailures) else None)
    if logs:
        facts = facts.model_copy(update={name: getattr(logs, name) for name in LOG_FIELDS})
    return _attach(replace(seen, outcomes={**seen.outcomes, PROBE.name: (facts,)}), comparison, memory)


def _attach(seen: Snapshot, comparison: Comparison, memory: TrafficMemory | None) -> Snapshot:
    stored = {PROBE.name: memory.model_dump(mode="json")} if memory else {}
    return replace(seen, comparison=replace(comparison, memory=stored))


async def _look_again(reader: VariantReader, host: Host, variant: Probe[Any]) -> Facts | None:
    """None if it fails: the first visit's findings stand, and a host without python3 is not unknown for that."""
    seen = await reader.look_again(host, variant)
    facts = Unknown(seen.reason) if isinstance(seen, HostFailure) else seen.facts(variant.name)
    if isinstance(facts, Unknown):
        log.info("second.look.failed", host=host.name, why=facts.reason)
        return None
    return facts


def _list_listeners(seen: Snapshot) -> list[str]:
    sockets = seen.facts("listen_queues")
    listeners = sockets.listeners if isinstance(sockets, ListenFacts) else []
    return [name_destination(one.address, one.port) for one in listeners if one.netns_label == "host"]


def _read_totals(seen: Snapshot) -> Mapping[str, int]:
    counters, spaces, firewall = map(seen.facts, ("tcp_ext", "netns", "packet_filter"))
    totals: dict[str, int] = {}
    if isinstance(counters, TcpExtFacts) and isinstance(spaces, NetnsFacts):
        totals["accepted"] = sum(one.value.get("PassiveOpens", 0) for one in counters.namespaces.values())
        for netns in (key for key, space in spaces.namespaces.items() if space.host and key in counters.namespaces):
            own = Counter(counters.namespaces[netns].value)
            totals["outbound"] = own["AttemptFails"] + own["TCPSynRetrans"]
            # resets that a program caused by closing its own socket are routine
            totals["refused"] = own["OutRsts"] - own["TCPAbortOnData"] - own["TCPAbortOnClose"]
    if isinstance(firewall, PacketFilterFacts) and firewall.lost_ever is not None:
        totals["dropped"] = firewall.lost_ever
    return totals
