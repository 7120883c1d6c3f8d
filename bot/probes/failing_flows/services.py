"""Remembers which services have been listening, and decides which of them are down although they should be running."""

from collections.abc import Collection, Mapping, Sequence

from pydantic import Field

from bot.core.durations import DAY, HOUR, MINUTE
from bot.core.frozen_model import FrozenModel
from bot.probes._listings.queues import AcceptQueue, QueueListing
from bot.probes.failing_flows.facts import StoppedService
from bot.probes.unit_states import UnitState, UnitStatesFacts
from bot.probes.units import UnitsFacts

DEPLOY_SECONDS = 2 * MINUTE
STARTUP_SECONDS = 10 * MINUTE
"""A JVM or a recovering database runs for minutes before it listens."""
MAX_PORTS = 500


class ServiceMemory(FrozenModel):
    """The TCP listeners of the host's own namespace. Times are Unix seconds by the bot's clock."""

    ports: Sequence[int] = ()
    """Those of the previous visit."""
    ports_by_unit: Mapping[str, Sequence[int]] = Field(default_factory=dict)
    looked_up: Sequence[int] = ()
    """The ports whose owners are known, or have no service."""
    looked_up_at: float = 0.0
    missing: Sequence[str] = ()
    """The units that had none of their ports in the previous visit."""
    reported: Mapping[str, bool] = Field(default_factory=dict)
    """The units that were down in the previous visit, and whether that was confirmed."""

    def needs_owners(self, ports: Collection[int], now: float) -> bool:
        """Finding owners is expensive. It is done once a new port has lasted for two visits, and otherwise daily."""
        steady = set(self.ports).intersection(ports)
        return bool(steady) and (not steady.issubset(self.looked_up) or abs(now - self.looked_up_at) > DAY)

    def add_owners(self, listing: QueueListing | None, netns: str, units: UnitsFacts, now: float) -> "ServiceMemory":
        found: dict[str, set[int]] = {}
        for queue in listing.queues if listing else ():
            port = queue.listener.rpartition(":")[2]
            unit = _find_unit(queue, units)
            if unit and (queue.netns, queue.protocol) == (netns, "tcp") and port in map(str, self.ports):
                found.setdefault(unit, set()).add(int(port))
        taken = set[int]().union(*found.values())
        ports_by_unit = {unit: ports for unit, ports in self.ports_by_unit.items() if taken.isdisjoint(ports)}
        ports_by_unit |= {unit: sorted(ports) for unit, ports in found.items()}
        # A failed lookup is repeated after an hour, and not in every sweep.
        looked_up_at = now if listing else now - DAY + HOUR
        return self.model_copy(
            update={"ports_by_unit": ports_by_unit, "looked_up": self.ports, "looked_up_at": looked_up_at}
        )

    def list_missing(self, ports: Collection[int]) -> list[str]:
        return [unit for unit, own_ports in self.ports_by_unit.items() if set(own_ports).isdisjoint(ports)]

    def advance(self, ports: Collection[int], stopped: Mapping[str, bool]) -> "ServiceMemory":
        """Forget the units that have been without their ports for two visits, unless they are down."""
        missing = self.list_missing(ports)
        retired = set(missing).intersection(self.missing).difference(stopped)
        return ServiceMemory(
            ports=sorted(ports)[:MAX_PORTS],
            ports_by_unit={unit: own_ports for unit, own_ports in self.ports_by_unit.items() if unit not in retired},
            looked_up=[port for port in self.looked_up if port in ports],
            looked_up_at=self.looked_up_at,
            missing=missing,
            reported=stopped,
        )


def _find_unit(queue: AcceptQueue, units: UnitsFacts) -> str | None:
    return units.of_pid.get((queue.process or "").rpartition("[")[2].rstrip("]"))


def is_running(name: str, units: UnitsFacts) -> bool:
    return name in units.of_pid.values()


def is_socket_activated(name: str, units: UnitsFacts) -> bool:
    return any(socket.service == name for socket in units.sockets.values())


def has_listener(service: StoppedService, listing: QueueListing, units: UnitsFacts) -> bool:
    """It may have moved to another port or a Unix socket, or have opened its port since the visit began."""
    return any(service.unit in (_find_unit(queue, units), queue.place) for queue in listing.queues)


def judge_service(
    name: str, memory: ServiceMemory, states: UnitStatesFacts, seconds_since_visit: float
) -> StoppedService | None:
    """For a service without any listener. None if it need not have one."""
    unit = next((unit for unit in states.units if unit.name == name), UnitState(name=name, state="inactive", detail=""))
    if name not in (states.started_at_boot or ()) or unit.service_type == "oneshot":
        return None
    seconds = unit.seconds_ago or 0.0
    has_changed_since = unit.seconds_ago is not None and seconds < seconds_since_visit
    has_crashed = unit.result not in ("", "success") and not unit.was_stopped
    if unit.detail == "running":
        if not has_changed_since and name not in memory.reported:
            return None  # it closed the port while running, as when a job of cron ends
        state = "is running without a listener"
        is_confirmed = memory.reported.get(name, False) or seconds >= STARTUP_SECONDS
    else:
        state = "was stopped" if unit.was_stopped else "is not running"
        if has_crashed:
            state = f"has failed ({unit.last_exit or unit.result})"
        # An init script's unit stays active when its daemon dies, so its age says nothing.
        is_old = unit.state != "active" and seconds >= DEPLOY_SECONDS
        is_confirmed = is_old or (name in memory.missing and (has_crashed or not has_changed_since))
    return StoppedService(
        unit=name,
        program=name.removesuffix(".service"),
        ports=list(memory.ports_by_unit[name]),
        state=state,
        confirmed=is_confirmed,
        running=unit.detail == "running",
    )
