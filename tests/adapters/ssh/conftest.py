"""Fixtures for the SSH tests: a running sshd, and shells that are closed after the test."""

from collections.abc import AsyncIterator, Callable, Iterator
from pathlib import Path

import pytest

from bot.adapters.ssh import HostShell
from bot.core.hosts.host import Host
from tests.adapters.ssh.servers import Sshd, make_inventory, sshd

ShellFactory = Callable[..., HostShell]


@pytest.fixture
def server(tmp_path: Path) -> Iterator[Sshd]:
    """A new sshd for one test."""
    with sshd(tmp_path / "sshd") as running_server:
        yield running_server


@pytest.fixture
async def make_shell() -> AsyncIterator[ShellFactory]:
    """Creates shells for hosts, and closes them after the test."""
    shells: list[HostShell] = []

    def make(*hosts: Host) -> HostShell:
        shells.append(HostShell(make_inventory(*hosts)))
        return shells[-1]

    yield make
    for shell in shells:
        await shell.close()
        await shell.close()  # safe to call twice
