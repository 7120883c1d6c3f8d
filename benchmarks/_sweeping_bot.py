"""Runs the bot over replayed hosts, in a process of its own, until it gets SIGTERM.

    python -m benchmarks._sweeping_bot DIR      with NETDIAG_SLACK_... as for `netdiag serve`

The directory has the inventory that `write_fleet` wrote there. Nothing is sent to any host: even the faulty hosts
are recordings, and their changes never start.
"""

import asyncio
import gc
import os
import signal
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from benchmarks._replayed import Meter, ReaddressingShell, write_inventory
from bot.adapters.ssh.replay import HOST_KEY
from bot.app import open_app
from bot.app.serve import run_bot
from bot.core.hosts.host import Host, HostFailure, Transport
from bot.engine.ports.hosts import ProgramOutput, Shell
from bot.settings import CHECKED_OUT_PLAYBOOKS, load_settings
from netdiag_demo.fleet.inventory_files import write_policy, write_yaml
from netdiag_demo.fleet.replay import RECORDINGS

PREFLIGHT_END = "netdiag-preflight-end"
FIRST_VISIT_MARKER = "the first visit begins"
"""Printed when the sweep has started."""
RESPONSE_SECONDS = 3.0
"""Seconds that a host takes to answer."""


@dataclass(frozen=True)
class RecordedHosts:
    """Answers for every host from its recording, after the time that a real one takes."""

    inner: Shell

    async def run(
        self, host: Host, program: str, *, deadline: float, max_bytes: int, fresh: bool = False, silence: float = 0
    ) -> ProgramOutput | HostFailure:
        del fresh, silence  # a recording has no connection
        if PREFLIGHT_END in program:  # a recording has only visits; these hosts have every tool that a change needs
            answer = f"logout spared\n{PREFLIGHT_END}\n".encode()
            return ProgramOutput(stdout=answer, status=0, root=True, root_reason="", host_key=HOST_KEY)
        if host.name == "host-00001":
            print(FIRST_VISIT_MARKER, flush=True)
        await asyncio.sleep(RESPONSE_SECONDS)
        replay_host = host.model_copy(update={"transport": Transport.REPLAY})
        return await self.inner.run(replay_host, program, deadline=deadline, max_bytes=max_bytes)

    async def close(self) -> None:
        await self.inner.close()


def write_fleet(
    directory: Path, size: int, faulty_hosts: Sequence[str], people: Mapping[str, str], channel: str
) -> None:
    """Write the inventory of a bot that continuously sweeps `size` healthy hosts, and may change the faulty ones."""
    write_inventory(directory / "fleet", size, "healthy")
    config_dir = directory / "own"
    config_dir.mkdir()
    hosts = {
        name: {"address": f"127.0.100.{number}", "recording": str(RECORDINGS / "node-3.yaml"), "labels": {"role": "db"}}
        for number, name in enumerate(faulty_hosts, 1)
    }
    write_yaml(config_dir / "hosts.yaml", {"hosts": hosts})
    write_policy(config_dir, {name: {"slack": user} for name, user in people.items()}, "never")
    sweep = {
        "every": "1m",
        "timeout": "20m",
        "overlap": "wait",
        "target": "role=web",
        "channel": channel,
        "quiet": "line",
    }
    write_yaml(config_dir / "sweeps.yaml", {"sweeps": {"fleet": sweep}})


async def serve(directory: Path) -> None:
    """Run the bot until SIGTERM."""
    overrides = {
        "inventory": f"{directory / 'own'},{directory / 'fleet'}",
        "config": directory / "own",
        "state": directory / "state",
        "playbooks": CHECKED_OUT_PLAYBOOKS,
    }
    stop = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stop.set)
    async with open_app(load_settings(overrides, os.environ), is_service=True) as app:
        shell = RecordedHosts(ReaddressingShell(app.shell, Meter()))
        observer = replace(app.operations.observer, shell=shell)
        app.change_service.shell = shell
        app.change_service.observer = observer
        app.file_watcher.start()
        await run_bot(
            replace(app, operations=replace(app.operations, observer=observer)), stop=stop, ready=asyncio.Event()
        )


if __name__ == "__main__":
    gc.set_threshold(50_000)  # as `netdiag` does
    asyncio.run(serve(Path(sys.argv[1])))
