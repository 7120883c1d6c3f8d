"""`process.realtime` and the manual steps of the `vrrp` playbook, on keepalived under the distribution's unit."""

import re

from tests.machines.controller import Netdiag
from tests.machines.machine import Machine
from tests.machines.router_pair import CONFIG, DROP_VRRP, HAS_VIP, Pair, pair, start_keepalived

__all__ = ["pair"]

STALL = 'pid=$(cat /run/vrrp.pid); kill -STOP "$pid"; sleep 5; kill -CONT "$pid"; sleep 2'
RELOAD = "systemctl reload keepalived; sleep 2"

JOURNALCTL_219 = """#!/bin/sh
case " $* " in *short-unix*) echo "Unknown output format 'short-unix'." >&2; exit 1 ;; esac
exec journalctl.real "$@"
"""


def test_realtime_priority_survives_a_reload_and_needs_the_named_line_for_a_restart(
    machine: Machine, netdiag: Netdiag
) -> None:
    read_scheduling = 'ps -o cls=,rtprio= -p "$(cat /run/vrrp.pid)" | xargs'
    start_keepalived(machine, 150)
    machine.wait_until(HAS_VIP)
    pid = machine.sh("cat /run/vrrp.pid")
    result = netdiag.cli("propose", machine.name, "process.realtime", f"pid={pid}", "--reason=test")
    assert result.status == 0, result.text
    (pending,) = netdiag.pending()
    card = netdiag.cli("changes", "show", pending["change"]).text
    assert netdiag.approve(pending["change"])["state"] == "done"
    assert machine.sh(f"{RELOAD}; {HAS_VIP}; {read_scheduling}") == "RR 50"
    assert machine.sh(f"systemctl restart keepalived; {read_scheduling}") == "TS -"

    ((line, path),) = re.findall(r'add "(.+?)" to global_defs in (\S+)\.', card)
    assert machine.sh(f"sed -i '/^global_defs/a {line}' {path}; {RELOAD}; {read_scheduling}") == "RR 50"
    machine.sh("systemctl restart keepalived")
    machine.wait_until(f'[ "$({read_scheduling})" = "RR 50" ]')


def test_the_last_step_ends_a_split_brain(pair: Pair) -> None:
    pair.backup.sh(DROP_VRRP % "input")
    pair.backup.wait_until(HAS_VIP)
    pair.follow(pair.steps("vrrp-split-brain")[-1])
    assert pair.stays_on(pair.master)


def test_the_steps_for_a_killed_keepalived_remove_the_address_or_start_it(pair: Pair) -> None:
    pair.master.sh("systemctl kill --signal=STOP keepalived; systemctl kill --signal=KILL keepalived")
    pair.backup.wait_until(HAS_VIP)
    assert pair.master.run("keepalived -t").status != 0
    restart, _check, remove = pair.steps("vrrp-daemon-gone")
    pair.follow(remove)
    assert pair.holders() == [pair.backup]
    pair.follow(restart)
    assert pair.stays_on(pair.master)


def test_the_steps_for_a_silent_master_resume_it_or_show_the_rule(pair: Pair) -> None:
    pair.master.sh('kill -STOP "$(cat /run/vrrp.pid)"')
    pair.backup.wait_until(HAS_VIP)
    pair.follow(pair.steps("vrrp-sender-silent")[0])
    assert pair.stays_on(pair.master)
    pair.master.sh(DROP_VRRP % "output")
    pair.backup.wait_until(HAS_VIP)
    assert re.search(r"protocol (vrrp|112) drop", pair.follow(pair.steps("vrrp-sender-silent")[0]))


def test_a_longer_advert_interval_outlasts_the_stalls(pair: Pair) -> None:
    pair.master.sh("; ".join([STALL] * 3))
    log_step, *_, workaround_step = pair.steps("vrrp-flapping")
    assert "timer expired" in pair.follow(log_step)
    assert "raise advert_int" in workaround_step["say"]
    for router in (pair.master, pair.backup):
        router.sh(f"sed -i 's/advert_int 1/advert_int 3/' {CONFIG}; systemctl reload keepalived")
    assert pair.stays_on(pair.master)
    failovers_before = pair.failovers()
    pair.master.sh(STALL)
    assert pair.failovers() == failovers_before


def test_a_preempt_delay_keeps_the_address_away_from_a_flapping_check(pair: Pair) -> None:
    flap = f"touch /run/unhealthy; while {HAS_VIP}; do sleep 0.5; done; sleep 2; rm /run/unhealthy"
    for _ in range(2):
        pair.master.sh(flap)
        pair.master.wait_until(HAS_VIP)
    log_step, *_, workaround_step = pair.steps("vrrp-flapping")
    assert "VRRP_Script(healthy) failed" in pair.follow(log_step)
    (line,) = re.findall(r"preempt_delay \d+", workaround_step["say"])
    for router in (pair.master, pair.backup):
        router.sh(f"sed -i '/state BACKUP/a {line}' {CONFIG}; {RELOAD}")
    pair.master.sh(flap)
    assert pair.stays_on(pair.backup)


def test_a_flapping_address_is_found_with_the_journalctl_of_rhel_7(pair: Pair) -> None:
    pair.backup.sh("mv /usr/bin/journalctl /usr/bin/journalctl.real")
    pair.backup.write("/usr/bin/journalctl", JOURNALCTL_219)
    pair.backup.sh("chmod +x /usr/bin/journalctl")
    for _ in range(3):
        pair.backup.sh(DROP_VRRP % "input")
        pair.backup.wait_until(HAS_VIP)
        pair.backup.sh("nft delete table inet test")
        pair.backup.wait_until(f"! {HAS_VIP}")
    findings = pair.netdiag.diagnose(pair.backup, "vrrp")["findings"]
    assert "vrrp-flapping" in {finding["id"] for finding in findings}
