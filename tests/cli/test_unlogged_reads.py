"""A read still answers if the audit log cannot record it, and says so."""

import json
from pathlib import Path

import pytest

from bot.adapters.store import Store
from bot.engine.ports.store import StoreUnavailable
from netdiag_demo.fleet.inventory_files import write_yaml
from netdiag_demo.fleet.replay import RECORDINGS

pytestmark = pytest.mark.integration(quick=1)


@pytest.mark.parametrize(
    "command", ["diagnose web-1 conntrack", "path web-1 web-1:80", "pods web-1", "show web-1 routes", "sockets web-1"]
)
def test_the_warning_is_on_stderr_and_in_the_json(
    netdiag, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    async def fail(_store: Store, _events: object) -> None:
        raise StoreUnavailable("the disk is full")

    host = {"address": "127.0.0.1", "transport": "replay", "recording": str(RECORDINGS / "node-1.yaml")}
    write_yaml(tmp_path / "inventory/hosts.yaml", {"hosts": {"web-1": host}})
    assert "unlogged" not in json.loads(netdiag(*command.split(), "--format", "json").stdout)
    monkeypatch.setattr(Store, "append", fail)
    result = netdiag(*command.split(), "--format", "json")
    assert "not recorded in the audit log: the disk is full" in result.stderr
    assert json.loads(result.stdout)["unlogged"] == "the disk is full"
