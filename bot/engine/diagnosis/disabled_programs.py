"""Adds to a visit why the missing programs are down. Only a host that lacks one pays for the reading."""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any

from bot.core.visit.probe import Probe
from bot.core.visit.snapshot import Snapshot, VisitResult
from bot.engine.diagnosis.unit_failures import read_failures
from bot.probes.programs import ProgramsFacts
from bot.probes.unit_details import UnitDetailsFacts, build_units_probe
from bot.probes.units import UnitsFacts


async def mark_disabled_programs(snapshot: Snapshot, read: Callable[[Probe[Any]], Awaitable[VisitResult]]) -> Snapshot:
    facts = snapshot.facts("programs")
    units = snapshot.facts("units")
    expected = snapshot.expect.get("programs")
    has_systemd = isinstance(units, UnitsFacts) and units.manager == "systemd"
    if not (has_systemd and isinstance(facts, ProgramsFacts) and isinstance(expected, list | tuple)):
        return snapshot
    running = {name for program in facts.running if not program.container for name in (program.name, program.unit)}
    missing = [name for name in map(str, expected) if running.isdisjoint((name, f"{name}.service"))]
    visit = await read(build_units_probe(missing)) if missing else None
    details = visit.facts("unit_details") if isinstance(visit, Snapshot) else None
    if not isinstance(details, UnitDetailsFacts):
        return snapshot
    switched_off = {
        name: unit.switched_off
        for name, unit in details.units.items()
        if unit.switched_off and (unit.state == "inactive" or unit.is_down_on_purpose())
    }
    failures = await read_failures(read, {name: unit.result for name, unit in details.units.items()})
    marked_facts = facts.model_copy(update={"switched_off": switched_off, "failures": failures})
    return replace(snapshot, outcomes={**snapshot.outcomes, "programs": (marked_facts,)})
