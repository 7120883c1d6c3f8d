"""The main workflow at the terminal: one operating-system user requests a change, and another approves it."""

import asyncio
import grp
import json
import os
import subprocess
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from bot.app import open_app
from bot.settings import Settings
from netdiag_demo import Fleet

pytestmark = pytest.mark.needs("fleet")

ROOT = Path(__file__).parents[2]
PEOPLE = {"alice": {"terminal": "root"}, "bob": {"terminal": "daemon"}}


@dataclass
class Deployment:
    """A fleet, a bot that carries out changes, and a state directory that its group shares with approvers."""

    fleet: Fleet
    state: Path
    python: Path

    async def netdiag(self, *words: str, user: str | None = None) -> subprocess.CompletedProcess[str]:
        """The command as root or another user of this machine would run it."""
        variables = {"NETDIAG_STATE": str(self.state), "NETDIAG_INVENTORY": str(self.fleet.inventory_dir)}
        setpriv_prefix = ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups"] if user else []
        return await asyncio.to_thread(
            subprocess.run,
            [*setpriv_prefix, self.python, "-m", "bot", *words],
            env={**os.environ, **variables}, cwd="/", capture_output=True, text=True, timeout=120, check=False,
        )  # fmt: skip

    async def json(self, *words: str, user: str | None = None, status: int = 0) -> Any:
        """The document on standard output."""
        result = await self.netdiag(*words, "--format", "json", user=user)
        assert result.returncode == status, result.stdout + result.stderr
        return json.loads(result.stdout)


@pytest.fixture
def shared(public_path: Path) -> Path:
    """A directory set up as in docs/operations.md, for approvals by several users at the terminal."""
    state = public_path / "state"
    state.mkdir()
    os.chown(state, 0, grp.getgrnam("daemon").gr_gid)
    state.chmod(0o2770)
    return public_path


@pytest.fixture
async def deployment(shared: Path, installed_python: Path) -> AsyncIterator[Deployment]:
    async with Fleet.up(shared / "fleet", people=PEOPLE) as fleet:
        for path in (shared / "fleet", fleet.inventory_dir):
            os.chmod(path, 0o755)
        settings = Settings(state=shared / "state", inventory=fleet.inventory_dir, playbooks=ROOT / "playbooks")
        async with open_app(settings) as app, asyncio.TaskGroup() as tasks:
            bot = tasks.create_task(app.change_service.apply_approved())
            yield Deployment(fleet, shared / "state", installed_python)
            bot.cancel()


async def run_in_container(fleet: Fleet, *command: str) -> str:
    return (await fleet.exec_in_container("node-3", "nginx", list(command))).stdout


async def test_diagnose_approve_and_verify_from_the_terminal(deployment: Deployment) -> None:
    report = await deployment.json("run", "node-3", "listen-queue", status=1)
    (host,) = report["hosts"]
    assert (report["schema"], host["status"]) == ("netdiag.report/1", "critical")
    assert host["findings"][0]["id"] == "accept-queue-overflow"
    (proposal,) = host["proposals"]
    assert (proposal["action"], proposal["for"]) == ("sysctl.set", "accept-queue-overflow")
    assert await run_in_container(deployment.fleet, "cat", "/proc/sys/net/core/somaxconn") == "128\n"

    refused = await deployment.netdiag("approve", proposal["change"])
    assert refused.returncode == 1
    assert "someone else" in refused.stdout
    assert await run_in_container(deployment.fleet, "cat", "/proc/sys/net/core/somaxconn") == "128\n"

    approved_change = await deployment.json("approve", proposal["change"], user="daemon")
    assert (approved_change["state"], approved_change["effect"]) == ("done", "resolved")
    assert [step["action"] for step in approved_change["later"]] == ["service.restart"]
    assert await run_in_container(deployment.fleet, "cat", "/proc/sys/net/core/somaxconn") == "4096\n"
    assert (await run_in_container(deployment.fleet, "ss", "-Hltn", "sport = :80")).split()[2] == "4096"

    assert (await deployment.json("run", "node-3", "listen-queue"))["hosts"][0]["findings"] == []
    assert (await deployment.netdiag("audit", "verify")).returncode == 0
