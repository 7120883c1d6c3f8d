"""Through the gate, `show` agrees with systemctl and the journal."""

import json

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine


def test_services_and_logs_agree_with_systemd(controller: Machine, machine: Machine) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, gate=True)
    machine.run("systemd-run --wait --unit=shop sh -c 'echo connect to 10.7.0.2:5432: Connection refused; exit 3'")
    machine.sh("systemctl start nginx; journalctl --sync")

    def list_units() -> set[tuple[str, str]]:
        units = json.loads(machine.sh("systemctl list-units --all --type=service,socket --output=json"))
        # The units of a login come and go with netdiag's own.
        return {(u["unit"], u["active"]) for u in units if u["load"] != "not-found" and "@" not in u["unit"]}

    before = list_units()
    (host,) = netdiag.json("show", machine.name, "services")["hosts"]
    after = list_units()
    states = {(row["name"], row["state"]) for row in host["rows"]}
    assert host["unread"] == []
    assert {("shop.service", "failed"), ("nginx.service", "active")} <= before & after <= states
    assert "shop.service failed (exit-code, status 3" in netdiag.cli("show", machine.name, "services", "failed").stdout

    machine.sh("systemctl disable --now nginx; systemctl daemon-reload")
    (host,) = netdiag.json("show", machine.name, "services", "name=nginx")["hosts"]
    assert [(row["name"], row["state"]) for row in host["rows"]] == [("nginx.service", "inactive")]

    (host,) = netdiag.json("show", machine.name, "logs", "10.7.0.2")["hosts"]
    line_count = int(machine.sh("journalctl -q | grep -c 10.7.0.2:5432"))
    assert sum(row["count"] for row in host["rows"] if row["section"] == "journal") == line_count


def test_private_reads_find_a_unit_even_after_it_has_failed(controller: Machine, machine: Machine) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, gate=True)
    machine.sh("echo 'allow private-reads' >>/etc/netdiag/limits; systemctl start nginx")
    machine.run("systemd-run --wait --unit=cart sh -c 'echo pool exhausted, token=CANARY; exit 3'")
    machine.sh("systemd-run --unit=relay -E http_proxy=http://bob:CANARY@proxy:3128 sleep 600; journalctl --sync")
    assert "pool exhausted, token=***" in netdiag.cli("tail", machine.name, "cart").stdout
    assert "http_proxy=http://***@proxy:3128" in netdiag.cli("show", machine.name, "config", "relay").stdout
    assert "worker_connections" in netdiag.cli("show", machine.name, "config", "nginx").stdout
