"""`show HOST config` has the files that a real server opens, and `tail` has what it logs, under each of its names."""

import re
import shlex
from pathlib import Path

import pytest
import yaml

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

SERVERS = yaml.safe_load(Path(__file__).with_name("stock_servers.yaml").read_text())


@pytest.fixture
def release() -> str:
    return "debian13-servers"


def start_and_list_opened_files(machine: Machine, instance) -> set[str]:
    """Files that have only comments are left out, because an answer has nothing to show of them."""
    machine.sh(f"{instance.get('prepare', '')}\nsystemctl daemon-reload; : >/run/opened")
    watch = f"inotifywait -mr -e open --format %w%f {instance['watch']}"
    machine.sh(f"systemd-run -u watch -p StandardOutput=append:/run/opened {watch}")
    machine.wait_until("grep -q 'Watches established' /run/opened")
    machine.sh(f"systemctl restart {instance['unit']}")
    machine.wait_until(instance.get("provoke", "true"))
    machine.wait_until("grep -q ^/ /run/opened")
    machine.sh("systemctl stop watch")
    paths = machine.sh("grep ^/ /run/opened | sort -u | xargs grep -d skip -slE '^\\s*[^#;/[:space:]]' || true").split()
    return {path for path in paths if not re.search(instance.get("data", "^$"), path)}


@pytest.mark.parametrize("server", SERVERS)
def test_a_stock_server_is_read_under_each_name(machine: Machine, controller: Machine, server: str) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, gate=True)
    machine.sh("echo allow private-reads >>/etc/netdiag/limits")
    for instance in SERVERS[server]:
        opened = start_and_list_opened_files(machine, instance)
        assert opened
        for name in (instance["unit"], *instance.get("names", ())):
            config = netdiag.json("show", machine.name, "config", name)
            paths = re.findall(r"(?<!\S)/[^\s,]+", " ".join(excerpt["name"] for excerpt in config["excerpts"]))
            shown = set(machine.sh(f"realpath / {shlex.join(paths)}").split()[1:])
            assert (shown, config["unread"]) == (opened, []), name
            log = netdiag.json("tail", machine.name, name, instance["message"])
            assert (bool(log["excerpts"]), log["unread"]) == (True, []), (name, log["notes"])
