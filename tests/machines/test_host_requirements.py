"""Host requirements for a change: the sysctl files at boot, logind, and the installed tools."""

import pytest

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

KEY = "net.core.somaxconn"
LOGIND_DROP_IN = "/etc/systemd/logind.conf.d/kill.conf"
ONE_MORE_LOGIN = """
iptables -A INPUT -p tcp --dport 22 --syn -m limit --limit 1/hour --limit-burst 1 -j ACCEPT
iptables -A INPUT -p tcp --dport 22 --syn -j REJECT
"""


def propose_somaxconn(netdiag: Netdiag, *params: str) -> str:
    """Request a change of somaxconn. Returns what the terminal shows."""
    return netdiag.cli("propose", "web", "sysctl.set", f"key={KEY}", *params, "--reason=test").text


def approve(netdiag: Netdiag) -> str:
    """Approve the only pending change, which must succeed. Returns its id."""
    (pending,) = netdiag.pending()
    result = netdiag.approve(pending["change"])
    assert result["state"] == "done", result
    return pending["change"]


def read_somaxconn(machine: Machine) -> str:
    return machine.sh(f"sysctl -n {KEY}")


def configure_logind(machine: Machine, *lines: str) -> None:
    machine.write(LOGIND_DROP_IN, "\n".join(("[Login]", *lines, "")))
    machine.sh("systemctl restart systemd-logind")


def test_persist_survives_a_reboot_and_its_rollback_does_too(machine: Machine, netdiag: Netdiag) -> None:
    machine.write("/etc/sysctl.conf", f"# tuning\n{KEY} = 128\n")
    machine.write("/usr/lib/sysctl.d/60-vendor.conf", "-net/core/somaxconn = 256\r\nnet.core.somax* = 300\r\n")
    machine.write("/usr/lib/sysctl.d/99-z.conf", f"{KEY} = 512\n")
    machine.sh("ln -s /dev/null /etc/sysctl.d/99-z.conf")
    machine.reboot()
    # Debian 13 no longer has the symlink through which systemd reads /etc/sysctl.conf.
    line, boot_value = {
        "debian12": ("/etc/sysctl.conf:2", "128"),
        "debian13": ("/usr/lib/sysctl.d/60-vendor.conf:1", "256"),
    }[machine.release]
    assert read_somaxconn(machine) == boot_value
    assert f"not persistent {line} sets {boot_value} at boot" in propose_somaxconn(netdiag, "value=4096")
    result = netdiag.cli("approve", netdiag.pending()[0]["change"], "--yes", user="bob").text
    assert f"not persistent: {line} sets {boot_value} at boot" in result

    assert "persist somaxconn 4096" in propose_somaxconn(netdiag, "value=4096", "persist=true")
    approve(netdiag)
    propose_somaxconn(netdiag, "value=8192", "persist=true")
    change_id = approve(netdiag)
    machine.reboot()
    assert read_somaxconn(machine) == "8192"

    rollback = netdiag.cli("revert", change_id)
    assert rollback.status == 0, rollback.text
    approve(netdiag)
    machine.reboot()
    assert read_somaxconn(machine) == "4096"


def test_persist_is_refused_where_ufw_resets_the_value(machine: Machine, netdiag: Netdiag) -> None:
    machine.write("/etc/ufw/sysctl.conf", "net/core/somaxconn=200\n")
    machine.write(f"/etc/sysctl.d/zz-netdiag-{KEY}.conf", f"{KEY} = 1024\n")
    machine.sh("ufw allow 22/tcp; ufw logging off; ufw --force enable; systemctl enable ufw")
    machine.reboot()
    assert read_somaxconn(machine) == "200"
    assert "/etc/ufw/sysctl.conf:1 sets 200 at boot" in propose_somaxconn(netdiag, "value=8192", "persist=true")
    assert not netdiag.pending()


def test_the_rollback_outlives_a_session_whose_processes_logind_kills(machine: Machine, netdiag: Netdiag) -> None:
    configure_logind(machine, "KillUserProcesses=yes")
    assert "the rollback runs in its own scope" in netdiag.cli("doctor", "web").text
    propose_somaxconn(netdiag, "value=8192")
    (pending,) = netdiag.pending()
    ledger_directory = f"/var/lib/netdiag/changes/{pending['change']}"
    machine.sh(ONE_MORE_LOGIN)
    command = f"cd {netdiag.directory}; NETDIAG_STATE=$PWD/state netdiag approve {pending['change']} --yes"
    netdiag.controller.sh(f"systemd-run --unit=approval --collect --uid=bob sh -c '{command}'")
    try:
        machine.wait_until(f"grep -q applied {ledger_directory}/state")
    finally:
        netdiag.controller.sh("systemctl kill --signal=KILL approval")  # this ends its SSH session
    machine.wait_until("! grep -qs /session- /proc/[0-9]*/cgroup")
    machine.wait_until(f"grep -q reverted {ledger_directory}/state")
    assert read_somaxconn(machine) == "4096"
    # Inside the session, logind's SIGTERM would have cut short the 20 s in which the change can be confirmed.
    armed_at, reverted_at = map(
        float, machine.sh(f"stat -c %.1Y {ledger_directory}/deadman {ledger_directory}/state").split()
    )
    assert reverted_at - armed_at > 19
    machine.wait_until("! systemctl list-units --all 'netdiag-*' | grep -q scope")


@pytest.mark.parametrize("setting", ["KillUserProcesses=yes", "KillOnlyUsers=netdiag"])
def test_without_a_scope_the_change_is_refused_until_the_advice_is_followed(
    machine: Machine, netdiag: Netdiag, setting: str
) -> None:
    machine.sh("rm /usr/bin/busctl")
    configure_logind(machine, setting)
    advice = "add netdiag to KillExcludeUsers="
    assert advice in propose_somaxconn(netdiag, "value=8192")
    assert not netdiag.pending()
    assert advice in netdiag.cli("doctor", "web").text

    configure_logind(machine, setting, "KillExcludeUsers=root netdiag")
    propose_somaxconn(netdiag, "value=8192")
    approve(netdiag)
    assert read_somaxconn(machine) == "8192"


def test_doctor_and_a_proposal_report_what_the_host_lacks(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("systemctl start nginx redis-server")
    version = machine.sh("systemctl --version").split()[1]
    report = netdiag.cli("doctor", "web").text
    assert f"systemd {version}; redis-server.service cannot reload" in report
    assert "all required tools are installed" in report
    assert "nginx.service" not in report

    machine.sh("rm /usr/sbin/sysctl")
    missing_tool = "sysctl (package procps or procps-ng)"
    assert missing_tool in netdiag.cli("doctor", "web").text
    assert missing_tool in propose_somaxconn(netdiag, "value=8192")
    assert not netdiag.pending()
