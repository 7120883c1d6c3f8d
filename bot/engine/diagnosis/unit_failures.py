"""Reads why services have failed, for every finding that would otherwise propose to start them."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from bot.core.visit.probe import Probe
from bot.core.visit.snapshot import Snapshot, VisitResult
from bot.probes._shared.unit_stop import UnitFailure
from bot.probes.unit_failures import UnitFailuresFacts, build_failures_probe


async def read_failures(
    read: Callable[[Probe[Any]], Awaitable[VisitResult]], result_by_unit: Mapping[str, str]
) -> Mapping[str, UnitFailure]:
    """The known reasons. Only a service that exits with an error logs one."""
    names = [name for name, result in result_by_unit.items() if result == "exit-code"]
    visit = await read(build_failures_probe(names)) if names else None
    facts = visit.facts("unit_failures") if isinstance(visit, Snapshot) else None
    return facts.units if isinstance(facts, UnitFailuresFacts) else {}
