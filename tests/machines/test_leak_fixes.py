"""The fixes and manual steps for socket leaks and stuck queues do what they say on real systemd units."""

from collections.abc import Iterator
from typing import Any

import pytest

from tests.machines.controller import Netdiag
from tests.machines.leaking_server import (
    FIND_LEAKER,
    LEAKED_SOCKETS,
    approve,
    count_leaked,
    propose_and_approve,
    start_leaking_server,
    unmanaged_start_command,
)
from tests.machines.machine import Machine

SEND_DATAGRAMS = """
import socket
for port in range(1000, 1500):
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sender:
        sender.sendto(bytes(100), ("198.18.0.2", port))
"""


@pytest.fixture(scope="module")
def machine(controller: Machine, release: str) -> Iterator[Machine]:
    """These tests share one machine, because each only starts transient units."""
    with Machine(controller.network, "web", release) as booted_machine:
        yield booted_machine


@pytest.fixture(scope="module")
def netdiag(controller: Machine, machine: Machine) -> Netdiag:
    installation = Netdiag(controller)
    installation.add(machine)
    return installation


@pytest.fixture(autouse=True)
def _stop_units(machine: Machine) -> Iterator[None]:
    yield
    machine.run("systemctl stop --no-block 'run-*' crashing || :; systemctl kill -s KILL 'run-*'")
    machine.run(f"kill -KILL $({FIND_LEAKER})")
    machine.wait_until(f"! {FIND_LEAKER}")


def manual_step(report: dict[str, Any], finding: str, step_text: str) -> str:
    (matching_finding,) = [item for item in report["findings"] if item["id"] == finding]
    (step,) = [step for step in matching_finding["by_hand"] if step_text in step["say"]]
    return step["run"]


@pytest.mark.parametrize(
    ("start", "action"),
    [
        pytest.param("systemd-run -p Restart=always python3 /opt/leaker.py 0", "service.restart", id="main process"),
        pytest.param(
            "systemd-run -p Restart=on-failure -p TimeoutStopSec=8 sh -c 'python3 /opt/leaker.py ignore & wait'",
            "service.restart",
            id="worker that ignores SIGTERM",
        ),
        pytest.param(
            "systemd-run -p KillMode=process sh -c 'python3 /opt/leaker.py 0 & exec sleep 900'",
            "process.terminate",
            id="job of a unit like cron",
        ),
        pytest.param(unmanaged_start_command("12"), "process.terminate", id="slow stop"),
        pytest.param(unmanaged_start_command("ignore"), "process.terminate", id="ignores SIGTERM"),
    ],
)
def test_the_offered_fix_frees_the_leaked_sockets(machine: Machine, netdiag: Netdiag, start: str, action: str) -> None:
    start_leaking_server(machine, start)
    assert count_leaked(machine) == LEAKED_SOCKETS
    (proposal,) = netdiag.diagnose(machine, "socket-fds")["proposals"]
    assert proposal["action"] == action
    result = approve(netdiag, proposal["change"])
    assert (result["state"], result["effect"]) == ("done", "not-measured"), result  # it has no clients
    assert count_leaked(machine) == 0


def test_a_stopped_process_handles_its_sigterm(machine: Machine, netdiag: Netdiag) -> None:
    pid = start_leaking_server(machine, unmanaged_start_command("0"))
    machine.sh(f"kill -STOP {pid}")
    assert propose_and_approve(netdiag, "process.terminate", f"pid={pid}")["state"] == "done"
    assert count_leaked(machine) == 0


def test_a_restart_that_does_not_bring_the_service_back_is_not_done(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("systemctl start nginx")
    # An error in nginx.conf would fail the configuration test, and the restart would never run.
    machine.write("/etc/systemd/system/nginx.service.d/fail.conf", "[Service]\nExecStartPre=/bin/false\n")
    machine.sh("systemctl daemon-reload")
    result = propose_and_approve(netdiag, "service.restart", "unit=nginx")
    assert result["state"] == "failed"
    assert "ActiveState=failed" in result["reason"]
    assert machine.sh("systemctl show -P ActiveState nginx") == "failed"

    crash = "[ -e /run/started ] && { sleep 2; exit 1; }; touch /run/started; exec sleep 900"
    machine.sh(f"systemd-run --unit=crashing -p Restart=always sh -c '{crash}'")
    result = propose_and_approve(netdiag, "service.restart", "unit=crashing")
    assert result["state"] == "failed"
    assert "crashing.service exited within 5 s" in result["reason"]

    machine.sh("systemd-run --unit=guarded -p RefuseManualStop=yes sleep 900")
    proposal_result = netdiag.cli("propose", "web", "service.restart", "unit=guarded", "--reason=test")
    assert "systemd refuses to restart guarded.service" in proposal_result.text
    assert proposal_result.status != 0


def test_killed_connections_are_gone_although_their_client_reconnects(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("systemctl start redis-server; systemd-run -p Restart=always redis-cli -r 3000 -i 0.1 ping")
    list_peers = "ss -Htn state established sport = :6379 | awk '{ print $4 }' | grep ."
    machine.wait_until(list_peers)
    peers_before = machine.sh(list_peers)
    result = propose_and_approve(netdiag, "sockets.kill", "state=established", "port=6379")
    assert result["state"] == "done", result
    machine.wait_until(list_peers)
    assert machine.sh(list_peers) != peers_before


def test_the_manual_steps_for_a_leak_work_as_printed(machine: Machine, netdiag: Netdiag) -> None:
    pid = start_leaking_server(
        machine, "systemd-run -p PrivateNetwork=yes -p LimitNOFILE=320:4096 python3 /opt/leaker.py 0"
    )
    report = netdiag.diagnose(machine, "socket-fds")
    assert machine.sh(manual_step(report, "close-wait-leak", "remote addresses")).count(f"pid={pid},") == 10
    assert machine.sh(manual_step(report, "fd-near-limit", "Count")).endswith("socket")
    machine.sh(manual_step(report, "fd-near-limit", "double"))
    assert machine.sh(f"prlimit --pid {pid} --nofile --noheadings -o SOFT,HARD").split() == ["640", "4096"]


def test_the_manual_steps_for_a_stalled_htb_class_work_as_printed(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("""
        ip link add v0 up type veth peer name v1; ip link set v1 up
        ip address add 198.18.0.1/24 dev v0
        ip neighbour add 198.18.0.2 lladdr 02:00:00:00:00:02 dev v0
        tc qdisc add dev v0 root handle 1: htb default 7
        tc class add dev v0 parent 1: classid 1:7 htb rate 8bit quantum 1500
        tc qdisc add dev v0 parent 1:7 pfifo limit 1000
    """)
    machine.sh("python3 -", stdin=SEND_DATAGRAMS)
    report = netdiag.diagnose(machine, "tx-queue")
    assert not report["proposals"], "a flush cannot fix the rate, and a rollback could not restore the classes"
    assert " v0 " in machine.sh(manual_step(report, "sockets-held-by-kernel", "Find the qdisc"))
    assert "rate 8bit" in machine.sh(manual_step(report, "tx-queue-stuck", "rate is too low"))
    machine.sh(manual_step(report, "tx-queue-stuck", "delete the shaper"))
    assert not netdiag.diagnose(machine, "tx-queue")["findings"]
