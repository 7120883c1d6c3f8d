"""The actions that need a kernel of their own, through the gate, with the real sshd, sudo and systemd."""

import shutil
from collections.abc import Iterator

import pytest

from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.gated_host import LIMITS, RESET_LINK, STALL_QDISC, roll_back
from tests.machines.guest import Guest
from tests.machines.leaking_server import propose_and_approve
from tests.machines.machine import Machine
from tests.machines.network import DNS_SERVER, SUBNET

VIP = f"{SUBNET}.200"
UNUSED_ADDRESS = f"{SUBNET}.250"
RULES = f"""
allow read
allow ipvs.prune host {VIP}:80
allow ipvs.drain host {VIP}:80
allow ipvs.timeouts host 900 10..60 300
allow module.load host tcp_bbr
allow flow.delete host 10.96.0.10 53
allow qdisc.reset host v0
"""
DNS_CLIENT = """
import socket, time
client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
client.settimeout(1)
for _ in range(1800):
    client.sendto(bytes.fromhex("000101000001000000000000 016100 00010001"), ("10.96.0.10", 53))
    try:
        client.recv(512)
        open("/run/answered", "w").close()
    except OSError:
        pass
    time.sleep(0.5)
"""
"""A DNS client that keeps its socket, and so its conntrack entry."""


@pytest.fixture(scope="module")
def machine(controller: Machine, release: str) -> Iterator[Machine]:
    if not shutil.which("linux.uml"):
        pytest.skip("these tests need the Debian package user-mode-linux")
    with Guest(controller.network, "web", release) as booted_machine:
        yield booted_machine


@pytest.fixture(scope="module")
def netdiag(controller: Machine, machine: Machine) -> Netdiag:
    installation = Netdiag(controller)
    installation.add(machine, gate=True)
    machine.write(LIMITS, RULES)
    return installation


@pytest.fixture
def director(machine: Machine) -> Iterator[Machine]:
    """A virtual service with the machine's own nginx, and a real server that refuses connections."""
    machine.sh(f"""
        systemctl start nginx
        ip address add {VIP}/32 dev lo
        ipvsadm -A -t {VIP}:80 -s rr
        ipvsadm -a -t {VIP}:80 -r {machine.address}:80 -m
        ipvsadm -a -t {VIP}:80 -r {machine.address}:81 -m
    """)
    yield machine
    machine.sh(f"ipvsadm -C; ip address del {VIP}/32 dev lo; systemctl stop nginx")


@pytest.mark.parametrize("action", ["ipvs.prune", "ipvs.drain"])
def test_a_real_server_gets_no_clients_until_the_rollback(director: Machine, netdiag: Netdiag, action: str) -> None:
    table_before = director.sh("ipvsadm -Sn | sort")
    with clients(director, 80, address=VIP, rate=1, at_most=1500) as load:
        assert load.measure(6).failed > 0
        change = propose_and_approve(netdiag, action, f"service={VIP}:80", f"real_server={director.address}:81")
        assert change["state"] == "done", change
        assert load.measure(6).outcomes.keys() == {"ok"}
        roll_back(netdiag, change["change"])
        assert load.measure(6).failed > 0
    assert director.sh("ipvsadm -Sn | sort") == table_before


def test_ipvs_timeouts_are_set_and_rolled_back(director: Machine, netdiag: Netdiag) -> None:
    change = propose_and_approve(netdiag, "ipvs.timeouts", "tcpfin=30")
    assert director.sh("ipvsadm -Ln --timeout").endswith("900 30 300"), change
    roll_back(netdiag, change["change"])
    assert director.sh("ipvsadm -Ln --timeout").endswith("900 120 300")


def test_a_module_is_loaded_and_unloaded(machine: Machine, netdiag: Netdiag) -> None:
    change = propose_and_approve(netdiag, "module.load", "module=tcp_bbr")
    assert "bbr" in machine.sh("sysctl -n net.ipv4.tcp_available_congestion_control"), change
    roll_back(netdiag, change["change"])
    assert "tcp_bbr" not in machine.sh("lsmod")


def test_a_dns_client_recovers_when_its_stale_flow_is_deleted(machine: Machine, netdiag: Netdiag) -> None:
    rule = "-d 10.96.0.10 -p udp --dport 53 -j DNAT --to-destination"
    machine.write("/opt/resolve.py", DNS_CLIENT)
    machine.sh(
        f"iptables -t nat -A OUTPUT {rule} {UNUSED_ADDRESS}:53; systemd-run --unit=resolve python3 /opt/resolve.py"
    )
    try:
        machine.wait_until(f"conntrack -L -p udp | grep -F src={UNUSED_ADDRESS}")
        machine.sh(f"iptables -t nat -R OUTPUT 1 {rule} {DNS_SERVER}:53; sleep 3; test ! -e /run/answered")
        change = propose_and_approve(netdiag, "flow.delete", "service=10.96.0.10:53", f"backend={UNUSED_ADDRESS}:53")
        assert change["state"] == "done", change
        machine.wait_until("test -e /run/answered")
    finally:
        machine.sh("systemctl stop resolve; iptables -t nat -F OUTPUT")


def test_a_stuck_qdisc_is_flushed_or_replaced_and_restored(machine: Machine, netdiag: Netdiag) -> None:
    show_qdisc = "tc -s qdisc show dev v0"
    machine.sh(RESET_LINK + STALL_QDISC)
    change = propose_and_approve(netdiag, "qdisc.reset", "device=v0", "how=default")
    assert "tbf" not in machine.sh(show_qdisc), change
    roll_back(netdiag, change["change"])
    machine.sh(STALL_QDISC.splitlines()[-1])
    assert "backlog 0b" not in machine.sh(show_qdisc)
    change = propose_and_approve(netdiag, "qdisc.reset", "device=v0", "how=flush")
    assert ("tbf" in machine.sh(show_qdisc), "backlog 0b" in machine.sh(show_qdisc)) == (True, True), change
