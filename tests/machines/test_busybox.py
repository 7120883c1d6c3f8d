"""A host that has only BusyBox gets no false statement, and is told what to install."""

import re
from collections.abc import Iterator

import pytest

from tests.machines.busybox import BusyBoxMachine
from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

STALL = "pids=$(pidof nginx); while :; do kill -STOP $pids; sleep 2; kill -CONT $pids; sleep 1; done"


@pytest.fixture
def machine(controller: Machine) -> Iterator[Machine]:
    with BusyBoxMachine(controller.network, "web", "debian12") as booted_machine:
        yield booted_machine


@pytest.fixture
def netdiag(controller: Machine, machine: Machine) -> Netdiag:
    installation = Netdiag(controller)
    assert "missing: flock (package util-linux), ss (package iproute2" in installation.add_as_root(machine).text
    return installation


def test_a_healthy_host_has_no_finding_and_each_gap_names_a_package(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("nginx </dev/null >/dev/null 2>&1")
    with clients(machine, 8080, rate=20):
        host = netdiag.diagnose(machine)
    assert host["findings"] == []
    assert {reason for part in host["coverage"] if part["state"] != "absent" for reason in part["unseen"]} == {
        "ss: not found (install the package iproute2)"
    }
    assert {part["reason"] for part in host["coverage"] if part["state"] == "unknown"} == {
        "ss: not found (install the package iproute2)",
        "tc: BusyBox's applet is not enough (install the package iproute2)",
    }


def test_an_overflow_is_reported_with_what_is_missing_for_the_fix(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh(f"exec </dev/null >/dev/null 2>&1; sysctl -w net.core.somaxconn=8; nginx; sleep 1; ({STALL}) &")
    with clients(machine, 8080, rate=50) as load:
        assert load.measure(4).failed
        host = netdiag.diagnose(machine)
    findings = {finding["id"]: finding for finding in host["findings"]}
    overflow = findings["accept-queue-bursts"]
    assert "without ss" in overflow["short"]
    (queue,) = overflow["evidence"]["queues_without_limit"]
    assert queue.startswith("nginx on 0.0.0.0:8080 (")
    assert "Install iproute2" in overflow["by_hand"][0]["say"]
    assert host["proposals"] == []
    commands = [step["run"] for finding in findings.values() for step in finding["by_hand"]]
    commands += [command for finding in findings.values() for command in finding.get("inspect", ())]
    assert [command for command in commands if re.search(r"\b(ss|nstat|journalctl)\b", command)] == []
