"""netdiag works with the logins of hardened hosts, or gives a remedy that makes it work."""

import re

import pytest

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine

HARDENING_SCRIPTS = {
    "sudo I/O logs": "echo 'Defaults use_pty,log_input,log_output' >/etc/sudoers.d/security",
    "hidepid, noexec /tmp": "mount -o remount,hidepid=2 /proc; mount -o remount,noexec /tmp",
    "zsh": "usermod -s /usr/bin/zsh netdiag",
    "fish": "usermod -s /usr/bin/fish netdiag",
    "tcsh": "usermod -s /usr/bin/tcsh netdiag",
    "banner, noisy .bashrc, German": """
        usermod -s /bin/bash netdiag
        sed -i '1i echo Willkommen; printf "no newline"; stty -ixon; export TMOUT=2' ~netdiag/.bashrc
        echo 'Banner /etc/issue.net' >/etc/ssh/sshd_config.d/banner.conf
        systemctl restart ssh
        localedef -i de_DE -f UTF-8 de_DE.UTF-8
        printf 'LANG=de_DE.UTF-8\\nLC_ALL=de_DE.UTF-8\\nLANGUAGE=de\\n' >/etc/default/locale
        """,
}
ADVICE = re.compile(r"this line to (\S+) on the host: (.+)")


def assert_healthy(netdiag: Netdiag, after: str = "") -> None:
    result = netdiag.cli("run", "web")
    assert result.status == 0, f"{after}\n{result.stdout}{result.stderr}"
    assert "without root" not in result.text, after


def assert_can_change(netdiag: Netdiag, machine: Machine) -> None:
    proposal_result = netdiag.cli(
        "propose", "web", "sysctl.set", "key=net.core.somaxconn", "value=8192", "--reason=test"
    )
    assert proposal_result.status == 0, proposal_result.text
    (change,) = netdiag.pending()
    result = netdiag.approve(change["change"])
    assert result["state"] == "done", result
    assert machine.sh("sysctl -n net.core.somaxconn") == "8192"


def find_doctor_advice(netdiag: Netdiag) -> re.Match[str] | None:
    (row,) = [row for row in netdiag.json("doctor") if row["about"] == "web"]
    return ADVICE.search(row["remedy"] or "")


def apply_advice(advice: re.Match[str], machine: Machine) -> None:
    machine.sh(f"cat >>{advice[1]}; chmod 0440 {advice[1]}; visudo -cf {advice[1]}", stdin=advice[2] + "\n")


def test_common_hardening_works_without_extra_configuration(machine: Machine, netdiag: Netdiag) -> None:
    for name, script in HARDENING_SCRIPTS.items():
        machine.sh(script)
        assert_healthy(netdiag, name)
    assert_can_change(netdiag, machine)


@pytest.mark.parametrize("option", ["requiretty", "noexec", "log_subcmds", "intercept"])
def test_advice_for_a_sudoers_option_restores_root_access(option: str, machine: Machine, netdiag: Netdiag) -> None:
    machine.write("/etc/sudoers.d/security", f"Defaults {option}\n")
    advice = ADVICE.search(netdiag.diagnose(machine)["not_root"])
    assert advice
    assert f"!{option}" in advice[2]
    apply_advice(advice, machine)
    assert_healthy(netdiag)
    assert_can_change(netdiag, machine)


def test_following_doctor_advice_fixes_all_sudo_obstacles(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("rm /etc/sudoers.d/netdiag")
    machine.write("/etc/sudoers.d/security", "Defaults requiretty, noexec, log_subcmds\n")
    for _ in range(4):  # sudo reveals one obstacle at a time
        if advice := find_doctor_advice(netdiag):
            apply_advice(advice, machine)
    assert netdiag.cli("doctor").status == 0
    assert_healthy(netdiag)


def test_without_sudo_hidden_processes_are_unknown_and_not_healthy(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("rm /etc/sudoers.d/netdiag; mount -o remount,hidepid=2 /proc")
    host = netdiag.diagnose(machine)
    assert (host["status"], [finding["id"] for finding in host["findings"]]) == ("unknown", ["logs-not-searched"])
    assert "NOPASSWD" in host["not_root"]


def test_a_login_that_pam_delays_by_25_seconds_works(machine: Machine, netdiag: Netdiag) -> None:
    machine.sh("echo 'session optional pam_exec.so type=open_session /bin/sleep 25' >>/etc/pam.d/sshd")
    assert netdiag.cli("doctor").status == 0
    assert_healthy(netdiag)
    assert_can_change(netdiag, machine)
