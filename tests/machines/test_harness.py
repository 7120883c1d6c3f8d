"""The other tests rely on these properties of the machines."""

from tests.machines.clients import clients
from tests.machines.controller import Netdiag
from tests.machines.machine import Machine


def test_a_reboot_keeps_files_and_resets_sysctls(machine: Machine) -> None:
    assert machine.sh(". /etc/os-release; echo $ID$VERSION_ID") == machine.release
    machine.write("/etc/sysctl.d/50-ttl.conf", "net.ipv4.ip_default_ttl = 99\n")
    machine.sh("sysctl -w net.core.somaxconn=77")
    machine.reboot()
    assert machine.sh("sysctl -n net.ipv4.ip_default_ttl net.core.somaxconn").split() == ["99", "4096"]


def test_clients_count_failures_and_the_gateway_has_no_route_out(machine: Machine) -> None:
    assert [line.split()[0] for line in machine.network.sh("ip route").splitlines()] == ["10.91.0.0/24"]
    with clients(machine, 80, rate=20) as load:
        assert set(load.measure(1).outcomes) == {"ConnectionRefusedError"}
        machine.sh("systemctl start nginx")
        assert set(load.measure(1).outcomes) == {"ok"}


def test_a_change_that_alice_requests_and_bob_approves_is_applied(machine: Machine, netdiag: Netdiag) -> None:
    result = netdiag.cli("propose", "web", "sysctl.set", "key=net.core.somaxconn", "value=8192", "--reason=test")
    assert result.status == 0, result.text
    (change,) = netdiag.pending()
    assert netdiag.approve(change["change"], user="alice")["refused"]
    assert netdiag.approve(change["change"])["state"] == "done"
    assert machine.sh("sysctl -n net.core.somaxconn") == "8192"
