"""Fixtures that start the demo as a user would, with independent access to its hosts to verify their state."""

import json
import os
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

import pytest
import pytest_asyncio
import yaml

from netdiag_demo import Fleet
from netdiag_demo.fleet.inventory_files import ADMIN_KEY
from tests.e2e.deployment import PEOPLE, Deployment, open_deployment

NETDIAG = [sys.executable, "-m", "bot"]
START_TIMEOUT = 120.0


@dataclass(frozen=True)
class Demo:
    """A running `netdiag demo`: the contents of its demo.json, and plain ssh into its hosts."""

    info: dict[str, str]
    directory: Path

    @property
    def environment(self) -> dict[str, str]:
        """The environment variables that the demo tells users to export."""
        variables = {"NETDIAG_STATE": self.info["state"], "NETDIAG_INVENTORY": self.info["inventory"]}
        return {**os.environ, **variables, "PYTHONUNBUFFERED": "1"}

    def netdiag(self, *args: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*NETDIAG, *args],
            env=self.environment,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )

    def ssh(self, host: str, command: str) -> str:
        """A command's output on a host. It uses the OpenSSH client, to bypass the code under test."""
        inventory = Path(self.info["inventory"])
        hosts = yaml.safe_load((inventory / "hosts.yaml").read_text())
        defaults = hosts["defaults"]
        entry = hosts["hosts"][host]
        options = [
            f"UserKnownHostsFile={inventory / defaults['known_hosts']}",
            "StrictHostKeyChecking=yes",
            "BatchMode=yes",
            "KexAlgorithms=curve25519-sha256",  # the default costs 0.1 s of CPU time
        ]
        user, key = (
            ("root", ADMIN_KEY) if defaults.get("gate") else (entry.get("user", defaults["user"]), defaults["key"])
        )
        result = subprocess.run(
            ["ssh", "-F", "none", "-i", str(inventory / key), *[w for o in options for w in ("-o", o)],
             f"{user}@{entry['address']}", command],
            capture_output=True, text=True, timeout=60, check=False,
        )  # fmt: skip
        assert result.returncode == 0, f"ssh {host} {command!r}: {result.stderr}"
        return result.stdout

    def run_in_container(self, command: str) -> str:
        """What a command prints in the network namespace of node-3's container."""
        return self.ssh("node-3", f"sudo -n sh -c 'nsenter -t $(cat /run/nginx.pid) -n {command}'")

    def somaxconn(self) -> int:
        """The container's somaxconn, from its kernel."""
        return int(self.run_in_container("cat /proc/sys/net/core/somaxconn"))

    def listener(self) -> tuple[int, int]:
        """Recv-Q and Send-Q of the container's server, from its kernel."""
        fields = self.run_in_container("ss -Hltn sport = :80").split()
        return int(fields[1]), int(fields[2])

    def overflows(self) -> int:
        """The container's ListenOverflows so far."""
        names, values = self.run_in_container("grep ^TcpExt /proc/net/netstat").splitlines()
        return int(dict(zip(names.split()[1:], values.split()[1:], strict=True))["ListenOverflows"])


def start_demo(directory: Path, *args: str, netdiag: Sequence[str] = NETDIAG) -> tuple[subprocess.Popen[bytes], Demo]:
    """Start `netdiag demo` on a free port, and wait until it reports that it is ready."""
    (directory / "demo.ready").unlink(missing_ok=True)  # left behind if the demo was killed
    command = [*netdiag, "demo", "--port", "0", "--state", str(directory), *args]
    with (directory / "demo.log").open("wb") as log:
        process = subprocess.Popen(command, stdout=log, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL)
    try:
        _wait_for(process, directory)
    except BaseException:
        process.terminate()
        process.wait()
        raise
    return process, Demo(json.loads((directory / "demo.json").read_text()), directory)


def _wait_for(process: subprocess.Popen[bytes], directory: Path) -> None:
    deadline = time.monotonic() + START_TIMEOUT
    while not (directory / "demo.ready").exists():
        output = (directory / "demo.log").read_text(errors="replace")
        assert process.poll() is None, f"the demo ended with {process.returncode}:\n{output}"
        assert time.monotonic() < deadline, f"the demo was not ready in {START_TIMEOUT} s:\n{output}"
        time.sleep(0.05)


def stop_demo(process: subprocess.Popen[bytes]) -> int:
    """Send SIGTERM, and return the demo's exit status."""
    process.terminate()
    return process.wait(timeout=60)


@pytest.fixture
def demo(tmp_path: Path) -> Iterator[Demo]:
    """A demo with real hosts."""
    process, instance = start_demo(tmp_path)
    try:
        yield instance
    finally:
        status = stop_demo(process)
    assert status == 0, (tmp_path / "demo.log").read_text(errors="replace")


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def fleet(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Fleet]:
    """Five hosts, of which node-3 and node-4 are faulty.

    Tests that use it run in the event loop of their module, and leave the hosts as they were.
    """
    async with Fleet.up(tmp_path_factory.mktemp("fleet"), hosts=5, people=PEOPLE) as fleet:
        yield fleet


@pytest_asyncio.fixture(loop_scope="module")
async def deployment(fleet: Fleet, tmp_path: Path) -> AsyncIterator[Deployment]:
    """An in-process application for the fleet."""
    async with open_deployment(fleet, tmp_path) as instance:
        yield instance


def select_json_keys(text: str, keys: Sequence[str]) -> list[dict[str, str]]:
    """Chosen keys of each object of a JSON list."""
    return [{key: row[key] for key in keys} for row in json.loads(text)]
