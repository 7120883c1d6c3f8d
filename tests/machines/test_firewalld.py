"""Debian 13's firewalld with its default settings. It owns its nftables table, as on RHEL 9.5 and later."""

import json
from collections.abc import Callable

import pytest

from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

LAST_RULE = "reject with icmpx admin-prohibited"


@pytest.fixture(scope="module")
def release() -> str:
    return "debian13-firewalld"


@pytest.fixture(autouse=True)
def _start_servers(machine: Machine) -> None:
    machine.sh("systemctl start firewalld nginx")
    machine.wait_until("firewall-cmd --state")
    assert "table inet firewalld { # progname firewalld" in machine.sh("nft list ruleset")


def test_path_names_the_rule_that_rejects_a_closed_port(
    controller: Machine, machine: Machine, boot: Callable[..., Machine]
) -> None:
    netdiag = Netdiag(controller)
    netdiag.add(machine, boot("client"))
    blocked_report = netdiag.json("path", "client", f"{machine.address}:80")
    assert (blocked_report["status"], blocked_report["broken_at"]) == ("broken", "web"), blocked_report["summary"]
    assert LAST_RULE in json.dumps([hop for hop in blocked_report["hops"] if hop["state"] == "bad"])

    machine.sh("firewall-cmd --add-service=http")
    open_result = netdiag.cli("path", "client", f"{machine.address}:80")
    assert open_result.status == 0, open_result.text


def test_a_diagnosis_names_the_rule_only_while_it_rejects_clients(machine: Machine, netdiag: Netdiag) -> None:
    assert netdiag.diagnose(machine)["status"] == "ok"
    with clients(machine, 80, rate=20, timeout=2) as load:
        assert load.measure(2).ok == 0
        findings = netdiag.diagnose(machine)["findings"]
        assert LAST_RULE in json.dumps([finding for finding in findings if finding["severity"] != "info"]), findings

        machine.sh("firewall-cmd --add-service=http")
        assert load.measure(3).failed == 0
        findings = netdiag.diagnose(machine)["findings"]
        assert [finding["summary"] for finding in findings if finding["severity"] == "critical"] == []
