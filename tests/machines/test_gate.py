"""The gate on a booted machine, with its installer and the real sshd, sudo, systemd and syslog.

test_gate_kernel.py has the actions that need IPVS, modules or conntrack, and `container.restart` is tested in
tests/containers and tests/kubernetes.
"""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.core.gate.requests import PROTOCOL_VERSION
from tests.machines.controller import Netdiag
from tests.machines.gated_host import LIMITS, OPTIONS, RESET_LINK, RULES, SSH, STALL_QDISC, roll_back
from tests.machines.leaking_server import (
    FIND_LEAKER,
    PORT,
    count_leaked,
    propose_and_approve,
    start_leaking_server,
    unmanaged_start_command,
)
from tests.machines.machine import Machine
from tests.support.gate import make_apply_request, set_sysctl


@pytest.fixture(scope="module")
def machine(controller: Machine, release: str) -> Iterator[Machine]:
    with Machine(controller.network, "web", release) as booted_machine:
        booted_machine.sh("systemctl start nginx")
        yield booted_machine


@pytest.fixture(scope="module")
def netdiag(controller: Machine, machine: Machine) -> Netdiag:
    """An installation whose host began in root mode, and was then moved to the gate."""
    installation = Netdiag(controller)
    installation.add(machine)
    assert "this key is root" in installation.cli("doctor").text
    assert installation.install_gate(machine) == "netdiag gate: changed"
    controller.sh(f"sed -i 's/^  user: netdiag.*/&\\n  gate: true/' {installation.directory}/inventory/hosts.yaml")
    assert "gate, read-only" in installation.cli("doctor").text
    return installation


@pytest.fixture(autouse=True)
def _limits(machine: Machine, netdiag: Netdiag) -> None:
    machine.write(LIMITS, RULES)


@pytest.mark.parametrize("shell", ["dash", "bash", "busybox"])
def test_the_key_gets_no_shell_terminal_forwarding_or_sftp(machine: Machine, netdiag: Netdiag, shell: str) -> None:
    if shell == "busybox":
        bin_directory = f"/proc/{machine._init_pid()}/root/usr/bin"
        shutil.copy(Path(str(shutil.which("busybox"))), bin_directory)
    machine.sh(f"ln -sf {shell} /usr/bin/sh")
    try:
        refusal_by_command = {
            f"echo 'touch /tmp/in' | {SSH} netdiag@web": "only reaches the netdiag gate",
            f"echo 'touch /tmp/in' | {SSH} netdiag@web sudo -n sh": "only reaches the netdiag gate",
            f"{SSH} netdiag@web touch /tmp/in </dev/null": "",
            f"{SSH} -tt netdiag@web </dev/null": "PTY allocation request failed",
            f"{SSH} -W 127.0.0.1:80 netdiag@web </dev/null": "administratively prohibited",
            f"{SSH} -o ExitOnForwardFailure=yes -R 8099:127.0.0.1:22 -N netdiag@web": "forwarding failed",
            f"echo 'put /etc/hostname /tmp/in' | timeout 5 sftp {OPTIONS} -b - netdiag@web || echo denied": "denied",
        }
        for command, refusal in refusal_by_command.items():
            assert refusal in netdiag.controller.run(command, user="alice", within=60).text, command
        assert machine.run("test -e /tmp/in").status == 1
        assert machine.run("sudo -n sh -c true", user="netdiag").status == 1
        assert machine.run("sudo -n /usr/libexec/netdiag/gate x", user="netdiag").status == 1
        assert machine.run("touch ~netdiag/.ssh/authorized_keys", user="netdiag").status == 1
        assert netdiag.cli("doctor").status == 0
    finally:
        machine.sh("ln -sf dash /usr/bin/sh")


def test_both_modes_have_the_same_findings(machine: Machine, netdiag: Netdiag) -> None:
    edit = "sed -i '/gate: true/d; s/user: netdiag/user: root/' root-mode/hosts.yaml"
    netdiag.controller.sh(f"cd {netdiag.directory}; cp -a inventory root-mode; {edit}")
    keys = netdiag.controller.sh("cat /home/alice/.ssh/id_ed25519.pub")
    machine.write("/root/.ssh/authorized_keys", keys + "\n")
    start_leaking_server(machine, unmanaged_start_command("0"))
    try:
        gate_report, root_report = netdiag.diagnose(machine), netdiag.diagnose(machine, "--inventory=root-mode")
    finally:
        machine.sh(f"kill -KILL $({FIND_LEAKER}); rm /root/.ssh/authorized_keys")
    fingerprints = [
        sorted(finding["fingerprint"] for finding in report["findings"]) for report in (gate_report, root_report)
    ]
    assert fingerprints[0] == fingerprints[1] != []
    assert gate_report["coverage"] == root_report["coverage"]
    assert gate_report["healthy"] == root_report["healthy"]


def test_a_change_outside_the_limits_is_not_proposed(machine: Machine, netdiag: Netdiag) -> None:
    refusal = netdiag.cli("propose", "web", "sysctl.set", "net.ipv4.tcp_fin_timeout=30", "--reason=test")
    rule = "allow sysctl.set host net.ipv4.tcp_fin_timeout 30"
    assert refusal.status == 1
    assert rule in refusal.text
    machine.sh(f"echo {rule} >>{LIMITS}")
    change = propose_and_approve(netdiag, "sysctl.set", "net.ipv4.tcp_fin_timeout=30")
    assert change["state"] == "done"
    log = machine.sh("journalctl -t netdiag-gate -o cat")
    assert "\nvisit: probes: " in log
    assert f"refused: {LIMITS} needs the line `{rule}`" in log
    assert f"apply {change['change']}: sysctl.set pid=0 net.ipv4.tcp_fin_timeout 30" in log


ROUTE = "ip route add 198.51.100.0/24 via 198.18.0.2"
RULE = "priority=100 src=198.18.0.0/24 table=100"
REVERSIBLE_CHANGES = {
    "sysctl.set net.core.somaxconn=4096 persist=true": ("", "sysctl net.core.somaxconn; ls /etc/sysctl.d"),
    "link.set dev=v0 attribute=mtu value=1400": ("", "cat /sys/class/net/v0/mtu"),
    "link.set dev=v0 attribute=tso value=off": ("", "ethtool -k v0"),
    "route.add to=198.51.100.0/24 via=198.18.0.2 dev=v0": ("", "ip route"),
    "route.replace to=198.51.100.0/24 via=198.18.0.3 dev=v0": (ROUTE, "ip route"),
    "route.delete to=198.51.100.0/24": (ROUTE, "ip route"),
    f"rule.add {RULE}": ("", "ip rule"),
    f"rule.delete {RULE}": ("ip rule add priority 100 from 198.18.0.0/24 table 100", "ip rule"),
    "qdisc.reset device=v0 how=default": (STALL_QDISC, "tc qdisc show dev v0 | cut -d ' ' -f 2"),
}


@pytest.mark.parametrize("words", REVERSIBLE_CHANGES)
def test_a_change_is_applied_and_rolled_back(machine: Machine, netdiag: Netdiag, words: str) -> None:
    set_up, read_command = REVERSIBLE_CHANGES[words]
    machine.sh(RESET_LINK + set_up)
    state_before = machine.sh(read_command)
    change = propose_and_approve(netdiag, *words.split())
    assert change["state"] == "done", change
    assert machine.sh(read_command) != state_before
    roll_back(netdiag, change["change"])
    assert machine.sh(read_command) == state_before


def test_an_unconfirmed_change_is_rolled_back_and_logged(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh(RESET_LINK)
    change = set_sysctl().model_copy(update={"confirm_within": 5})
    netdiag.controller.sh(
        f"{SSH} netdiag@web", user="alice", stdin=f"f00d\t{PROTOCOL_VERSION}\t{make_apply_request(change)}\n"
    )
    machine.wait_until(f"journalctl -t netdiag-gate -o cat | grep -x 'change {change.id}: rolled back'")
    assert machine.sh("sysctl -n net.core.somaxconn") == "128"


def test_keepalived_is_made_real_time_and_rolled_back(machine: Machine, netdiag: Netdiag) -> None:
    instance = "vrrp_instance a {\n interface v0\n virtual_router_id 7\n virtual_ipaddress {\n 198.18.0.9\n }\n}\n"
    machine.write("/etc/keepalived/keepalived.conf", instance)
    machine.sh(f"{RESET_LINK}systemctl start keepalived")
    try:
        machine.wait_until("ip address | grep -F 198.18.0.9")
        pid = machine.sh("pgrep -n keepalived")
        change = propose_and_approve(netdiag, "process.realtime", f"pid={pid}")
        assert (change["state"], "SCHED_RR" in machine.sh(f"chrt -p {pid}")) == ("done", True), change
        roll_back(netdiag, change["change"])
        assert "SCHED_OTHER" in machine.sh(f"chrt -p {pid}")
    finally:
        machine.sh("systemctl stop keepalived")


def test_irreversible_actions_work_through_the_gate(machine: Machine, netdiag: Netdiag) -> None:
    for action in ("service.reload", "service.restart"):
        state_before = machine.sh("pgrep nginx")
        assert propose_and_approve(netdiag, action, "unit=nginx")["state"] == "done"
        assert machine.sh("pgrep nginx") != state_before
    pid = start_leaking_server(machine, unmanaged_start_command("0"))
    assert propose_and_approve(netdiag, "sockets.kill", "state=close-wait", f"port={PORT}")["state"] == "done"
    assert count_leaked(machine) == 0
    assert propose_and_approve(netdiag, "process.terminate", f"pid={pid}")["state"] == "done"
    assert machine.run(FIND_LEAKER).status == 1


def test_path_connects_and_captures_where_the_limits_allow(machine: Machine, netdiag: Netdiag) -> None:
    destination = f"{netdiag.controller.address}:22"
    assert f"allow connect host {netdiag.controller.address} 22 tcp" in netdiag.cli("path", "web", destination).text
    machine.sh(f"printf 'allow connect host {netdiag.controller.address}/24 22\\nallow capture host\\n' >>{LIMITS}")
    report = netdiag.json("path", "web", destination, "--capture")
    assert report["capture"]["packets"] > 0, report
    assert netdiag.cli("path", "web", destination).status == 0


def test_doctor_reports_old_files_and_a_key_that_also_opens_a_shell(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("rm /usr/libexec/netdiag/current/probes/bonding.*")
    machine.sh("sed -i 's/^.* ssh-/ssh-/' ~netdiag/.ssh/authorized_keys")
    result = netdiag.cli("doctor")
    assert result.status == 1
    assert "this key also opens a shell" in result.text
    assert "another release for bonding" in result.text
    assert netdiag.install_gate(machine) == "netdiag gate: changed"
    assert netdiag.cli("doctor").status == 0


def test_the_installer_is_idempotent_keeps_the_limits_and_uninstalls(machine: Machine, netdiag: Netdiag) -> None:
    assert netdiag.install_gate(machine) == "netdiag gate: up to date"
    with pytest.raises(AssertionError, match="already exists for another purpose"):
        netdiag.install_gate(machine, "install", "--user=postgres")
    assert netdiag.install_gate(machine, "install", "--user=diag") == "netdiag gate: changed"
    assert "only reaches" in netdiag.controller.run(f"echo id | {SSH} diag@web", user="alice").text
    assert netdiag.install_gate(machine, "uninstall", "--user=diag") == "netdiag gate: changed"
    assert machine.run("id diag || ls -d /home/diag || ls /usr/libexec/netdiag || ls /etc/sudoers.d/netdiag*").status
    assert machine.sh(f"cat {LIMITS}") == RULES.strip()
