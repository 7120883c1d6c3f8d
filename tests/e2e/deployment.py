"""Shared setup for the guarantee tests: a demo fleet in this process, and an application that manages it.

Host state is read without SSH (`Fleet.exec`), so that verification does not depend on the code under test.
"""

import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

from bot.app import App, open_app
from bot.core.change.approval import ChangeRecord, Declined, Transitioned
from bot.core.people import Actor
from bot.core.report.report import HostReport, Proposal
from bot.core.report.request import RunRequest
from bot.settings import Settings
from netdiag_demo import Fleet
from netdiag_demo.fleet.disk import find_python
from tests.lab.nginx_pod import WINDOW

PLAYBOOKS = Path(__file__).parents[2] / "playbooks"
PEOPLE = {"alice": {"terminal": "root"}, "bob": {"terminal": "daemon"}, "carol": {"terminal": "nobody"}}
ALICE = Actor("terminal", "root", "root")
READ_SOMAXCONN = ["cat", "/proc/sys/net/core/somaxconn"]

RESTORE_SCRIPT = """
inside() { nsenter -t "$(cat /run/nginx.pid)" -n "$@"; }
inside sysctl -qw net.core.somaxconn=128
inside ss -Hltn "sport = :80" | grep -q " 128 " || service nginx restart
until inside ss -Hltn "sport = :80" | grep -q " 129 "; do sleep 0.1; done
rm -rf /var/lib/netdiag
"""
"""Undoes what a change did to node-3, and waits until its clients queue again."""


@dataclass
class Deployment:
    """A fleet, and an application that manages it."""

    fleet: Fleet
    app: App
    settings: Settings

    async def diagnose(self, target: str, *playbooks: str) -> dict[str, HostReport]:
        """What `netdiag run` would find."""
        report = await self.app.operations.diagnose(RunRequest(ALICE, target, playbooks), lambda _progress: None)
        return {host.host: host for host in report.hosts}

    async def proposal(self) -> Proposal:
        """The change that is proposed for node-3's container."""
        host_report = (await self.diagnose("node-3", "listen-queue"))["node-3"]
        assert [p.refused for p in host_report.proposals] == [None], host_report
        return host_report.proposals[0]

    async def approve(self, change: str, user: str) -> Transitioned | Declined:
        """As an operating-system user."""
        return await self.app.operations.approve(change, await self.app.directory.get_account(f"terminal:{user}"))

    async def record(self, change: str) -> ChangeRecord:
        """The change as the store has it."""
        change_record = await self.app.store.get(change)
        assert change_record is not None
        return change_record

    async def read_somaxconn(self) -> int:
        """The container's somaxconn, from its kernel."""
        return int((await self.fleet.exec_in_container("node-3", "nginx", READ_SOMAXCONN)).stdout)

    async def wait_for_somaxconn(self, value: int) -> None:
        """Wait until the container's somaxconn has this value, and detect it within milliseconds."""
        wait = f"import time\nwhile int(open('{READ_SOMAXCONN[1]}').read()) != {value}: time.sleep(0.002)"
        result = await self.fleet.exec_in_container(
            "node-3", "nginx", [find_python(), "-I", "-S", "-c", wait], within=60.0
        )
        assert result.returncode == 0, result.stderr

    async def events(self, change: str) -> list[str]:
        """The audit log events of a change, in order."""
        entries = [entry async for entry in self.app.store.entries()]
        return [event.kind for entry in entries if (event := entry.event()).change == change]


@asynccontextmanager
async def open_deployment(fleet: Fleet, directory: Path) -> AsyncIterator[Deployment]:
    """A new application with an inventory of its own, and hosts in their initial state."""
    await fleet.sh("node-3", RESTORE_SCRIPT)
    shutil.copytree(fleet.inventory_dir, directory / "inventory")
    settings = Settings(
        state=directory / "state", inventory=directory / "inventory", playbooks=PLAYBOOKS, window=WINDOW, concurrency=8
    )
    async with open_app(settings) as app:
        yield Deployment(fleet, app, settings)
