"""Records the hosts that are shown on machines that cannot run a fleet."""

import secrets
import tempfile
from datetime import UTC, datetime

from bot import probes
from bot.adapters.files.inventory import load_inventory
from bot.adapters.ssh import HostShell
from netdiag_demo.fleet import replay
from netdiag_demo.fleet.fleet import Fleet


class _SystemClock:
    """The clock of this machine."""

    def now(self) -> datetime:
        return datetime.now(UTC)

    def token(self, bits: int = 128) -> str:
        return secrets.token_hex((bits + 7) // 8)


async def renew_recordings() -> None:
    """Start a fleet, visit each host and save the output."""
    with tempfile.TemporaryDirectory() as directory:
        async with Fleet.up(directory) as fleet:
            inventory = load_inventory(fleet.inventory_dir)
            shell = HostShell(inventory)
            try:
                replay.write_recordings(await replay.record_hosts(inventory, shell, _SystemClock(), probes.catalog()))
            finally:
                await shell.close()
