"""Chooses a channel for the card of a change that was not requested in Slack."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from bot.core.alert.route import AlertRouting
from bot.core.change.change import Change
from bot.core.hosts.host import Inventory
from bot.core.hosts.selector import selector_includes
from bot.engine.ports.files import SweepConfigSource
from bot.engine.ports.store import FleetHistory


@dataclass(frozen=True, slots=True)
class HostChannels:
    """The sources of candidate channels. `routing` returns the current alert routes."""

    history: FleetHistory
    inventory: Inventory
    sweep_config: SweepConfigSource
    routing: Callable[[], AlertRouting]

    async def rank(self, change: Change) -> Sequence[str]:
        """The candidate channels, best first. Raises StoreUnavailable.

        First come channels that were notified of this fault, then of other faults on the host. Next are the channels of
        sweeps that cover the host, smallest sweep first. Last are the alert channels, starting with the catch-all
        route.
        """
        notifications = [
            (fault.fingerprint == change.fingerprint, notification.at, channel)
            for fault in await self.history.faults(hosts=[change.host])
            for channel, notification in fault.told.items()
        ]
        sweep_channels = []
        for sweep in self.sweep_config.get_config().sweeps.values():
            hosts = [name for name, host in self.inventory.hosts.items() if selector_includes(sweep.target, host)]
            if sweep.enabled and change.host in hosts:
                sweep_channels.append((len(hosts), sweep.channel))
        alert_channels = [route.channel for route in reversed(self.routing().routes)]
        ranked_channels = [
            *(channel for _, _, channel in sorted(notifications, reverse=True)),
            *(channel for _, channel in sorted(sweep_channels)),
            *alert_channels,
        ]
        return [channel for channel in dict.fromkeys(ranked_channels) if channel]
