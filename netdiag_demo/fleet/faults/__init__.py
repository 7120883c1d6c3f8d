"""Causes and removes faults on a fleet.

    await faults.inject_fault(fleet, "stuck-queue")
    await faults.heal_fault(fleet, "stuck-queue")

Each fault belongs to a part of the fleet (`netdiag_demo.fleet.extra_hosts`), which must be running. To add a fault,
add an entry to a table in one of the other modules of this directory.
"""

import contextlib
from collections.abc import AsyncIterator, Mapping
from itertools import chain
from types import MappingProxyType
from typing import Final

from netdiag_demo.fleet.faults import ipvs, kernel, memory, queue, vrrp
from netdiag_demo.fleet.faults.fault import InjectedFault, ScriptStep, SupervisorCommand
from netdiag_demo.fleet.fleet import Fleet
from netdiag_demo.fleet.machine import FleetError

__all__ = ["FAULTS", "InjectedFault", "active_fault", "heal_all_faults", "heal_fault", "inject_fault"]

FAULTS: Final[Mapping[str, InjectedFault]] = MappingProxyType(
    {fault.name: fault for fault in chain(queue.FAULTS, ipvs.FAULTS, vrrp.FAULTS, memory.FAULTS, kernel.FAULTS)}
)
STEP_TIMEOUT: Final = 90.0  # seconds for one step
PRELUDE: Final = "set -e\n. /etc/netdiag-demo/load.sh\n"


async def inject_fault(fleet: Fleet, name: str) -> None:
    """Cause a fault. Raises KeyError for an unknown fault, and FleetError if it fails or its part is not running."""
    await _run_steps(fleet, FAULTS[name], FAULTS[name].inject)
    fleet.broken.add(name)


async def heal_fault(fleet: Fleet, name: str) -> None:
    """Remove a fault, even if it is not active. Raises the same errors as `inject_fault`."""
    await _run_steps(fleet, FAULTS[name], FAULTS[name].heal)
    fleet.broken.discard(name)


async def heal_all_faults(fleet: Fleet) -> None:
    """Remove every active fault."""
    for name in sorted(fleet.broken):
        await heal_fault(fleet, name)


@contextlib.asynccontextmanager
async def active_fault(fleet: Fleet, name: str) -> AsyncIterator[InjectedFault]:
    """Cause a fault while the `with` block runs."""
    try:
        await inject_fault(fleet, name)
        yield FAULTS[name]
    finally:
        await heal_fault(fleet, name)


async def _run_steps(fleet: Fleet, fault: InjectedFault, steps: tuple[ScriptStep | SupervisorCommand, ...]) -> None:
    if fault.host not in fleet.hosts:
        raise FleetError(f"{fault.name} needs {fault.host}; start the fleet with --parts {fault.part}")
    for step in steps:
        if isinstance(step, SupervisorCommand):
            await fleet.send_command(step.name, **step.arguments)
        elif step.host == "switch":
            result = await fleet.on_switch(["sh", "-ec", fleet.fill(step.script)], within=STEP_TIMEOUT)
            if result.returncode:
                raise FleetError(f"{fault.name}: {result.stderr.strip()}")
        else:
            await fleet.sh(step.host, PRELUDE + fleet.fill(step.script), within=STEP_TIMEOUT)
