"""Commands run in this process, each with a state directory of its own."""

import asyncio
import functools
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import typer.testing
from typer.testing import CliRunner

from bot.adapters.store import Store
from bot.app import SystemClock
from bot.cli import cli, commands, config_directory

assert commands.__all__, "importing them registers them"
typer.testing._get_command = functools.cache(typer.testing._get_command)  # it rebuilds all commands on each call
Netdiag = Callable[..., Any]


@pytest.fixture(autouse=True)
def _logs(restored_logs: None) -> None:
    """Every command redirects logging."""


@pytest.fixture(autouse=True)
def _forget_config_option() -> Iterator[None]:
    """`--config` would otherwise also apply to later commands in this process that do not have the option."""
    yield
    config_directory.set(None)


@pytest.fixture
def initialized_state(tmp_path: Path) -> Path:
    """The state directory of `netdiag`, with an initialised store, because read-only commands do not create one."""

    async def create_store() -> None:
        await (await Store.open(tmp_path / "state", SystemClock())).close()

    asyncio.run(create_store())
    return tmp_path / "state"


@pytest.fixture
def netdiag(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Netdiag:
    """Run `netdiag WORDS…` with an inventory of one local host."""
    inventory = tmp_path / "inventory"
    inventory.mkdir()
    (inventory / "hosts.yaml").write_text("hosts: {here: {address: localhost, transport: local}}\n")
    monkeypatch.setenv("NETDIAG_STATE", str(tmp_path / "state"))
    monkeypatch.setenv("NETDIAG_INVENTORY", str(inventory))
    monkeypatch.setenv("COLUMNS", "200")
    return lambda *args: CliRunner().invoke(cli, [str(word) for word in args])
