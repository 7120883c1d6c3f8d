"""Adds the crash loops to a visit. Only a host with recent automatic restarts pays for a second visit."""

from dataclasses import replace

from bot.core.hosts.host import Host
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import Snapshot
from bot.engine.diagnosis.traffic_history import VariantReader, run_variant
from bot.probes.container_engine.facts import ContainerEngineFacts
from bot.probes.crashes import CrashesFacts, build_crashes_probe
from bot.probes.crashes.loops import is_suspect_container, is_suspect_unit, judge_container, judge_unit
from bot.probes.failing_flows import PROBE
from bot.probes.failing_flows.facts import CrashLoop, FailingFlowsFacts
from bot.probes.identity import IdentityFacts
from bot.probes.units import UnitsFacts

MAX_SUSPECTS = 20
"""The number of units, and of containers, whose exits are read."""


async def add_crash_loops(reader: VariantReader, host: Host, snapshot: Snapshot) -> Snapshot:
    facts = snapshot.facts(PROBE.name)
    if not isinstance(facts, FailingFlowsFacts):
        return snapshot
    loops = await _find_loops(reader, host, snapshot)
    if loops == []:
        return snapshot
    facts = facts.model_copy(update={"crash_loops": loops})
    return replace(snapshot, outcomes={**snapshot.outcomes, PROBE.name: (facts,)})


async def _find_loops(reader: VariantReader, host: Host, snapshot: Snapshot) -> list[CrashLoop] | None:
    """None if no loop was found, but one cannot be ruled out."""
    identity = snapshot.facts("identity")
    services = snapshot.facts("units")
    engines = snapshot.facts("container_engine")
    if not isinstance(identity, IdentityFacts) or not isinstance(services, UnitsFacts):
        return None
    units = [unit for unit in services.units.values() if is_suspect_unit(unit, identity.uptime)]
    all_containers = engines.containers if isinstance(engines, ContainerEngineFacts) else []
    containers = [container for container in all_containers if is_suspect_container(container, identity.epoch)]
    if not units and not containers:
        return []
    probe = build_crashes_probe([unit.name for unit in units[:MAX_SUSPECTS]], containers[:MAX_SUSPECTS])
    history = await run_variant(reader, host, probe)
    exits = history.exits if isinstance(history, CrashesFacts) else {}
    verdicts = [judge_unit(unit, exits.get(unit.name, ())) for unit in units]
    verdicts += (judge_container(container, exits.get(container.id, ()), identity.epoch) for container in containers)
    loops = [verdict for verdict in verdicts if isinstance(verdict, CrashLoop)]
    return None if not loops and any(isinstance(verdict, Unknown) for verdict in verdicts) else loops
