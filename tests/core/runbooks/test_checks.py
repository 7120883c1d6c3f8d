"""Declared checks follow the Nagios plugin convention, and run without privileges and within limits."""

from pathlib import Path

import pytest

from bot.core.visit.probe import Unknown
from tests.fakes.runbooks import RunbookHost
from tests.support.waiting import wait_until

pytestmark = pytest.mark.needs("root")

PLUGINS = Path("/usr/lib/nagios/plugins")


def declare(host: RunbookHost, settings: str = "", **checks: str) -> None:
    for name, code in checks.items():
        host.install(f"own/{name}", code)
    host.declare("".join(f"[check {name}]\ncommand = ROOT/own/{name}\n{settings}\n" for name in checks))


def test_the_exit_status_the_first_line_and_the_performance_data_are_the_result(host: RunbookHost) -> None:
    declare(
        host,
        good="printf 'OK'",
        warn=r"printf 'WARNING - slow|time=0.5s;1;2;0\r\nsecret detail\nmore | a=1\nb=2%%\n'; echo secret >&2; exit 1",
        bad="exit 2",
        lost="echo 'UNKNOWN - no such disk'; exit 3",
        odd="echo 0; exit 9",
        flood="yes",
    )
    facts = host.read("checks")
    results = {name: (item.status, item.output, list(item.metrics)) for name, item in facts.results.items()}
    assert results == {
        "good": ("ok", "OK", []),
        "warn": ("warning", "WARNING - slow", ["time", "a", "b"]),
        "bad": ("critical", "", []),
    }
    assert facts.unknown == {
        "lost": "it reported UNKNOWN: UNKNOWN - no such disk",
        "odd": "it exited with status 9: 0",
        "flood": "it printed more than 64 KiB: y",
    }


@pytest.mark.parametrize(("settings", "user"), [("", "nobody"), ("user = daemon", "daemon"), ("user = root", "root")])
def test_a_check_runs_as_nobody_unless_the_owner_names_a_user(host: RunbookHost, settings: str, user: str) -> None:
    capabilities = "$(grep -c '^CapEff:.0*$' /proc/self/status)"
    declare(
        host, settings, who=f"echo $(id -un) {capabilities} $(env | grep -c -e SECRET -e NETDIAG) $(ls /proc/self/fd)"
    )
    assert host.read("checks").results["who"].output == f"{user} {int(user != 'root')} 0 0 1 2 3"


def test_a_check_that_hangs_is_critical_runs_once_and_delays_no_other_probe(debian: RunbookHost) -> None:
    declare(debian, "user = root\ntimeout = 11", hung="sleep 100 & echo $! >>LOG; wait", good="echo OK")
    visit = debian.visit("checks", "identity", "kernel_modules")
    results = visit.facts("checks").results
    assert (results["hung"].critical, results["hung"].output) == (True, "timed out after 11 s")
    assert results["good"].status == "ok"
    assert not isinstance(visit.facts("identity"), Unknown)
    (child,) = debian.logged()
    wait_until(lambda: not Path(f"/proc/{child}/fd/1").exists(), "the end of the child", 30)


def test_checks_run_at_the_same_time(host: RunbookHost) -> None:
    barrier_script = "echo >>LOG; until [ $(wc -l <LOG) = 2 ]; do sleep 0.1; done"
    declare(host, "user = root\ntimeout = 30", first=barrier_script, second=barrier_script)
    assert [result.status for result in host.read("checks").results.values()] == ["ok", "ok"]


def test_a_check_that_cannot_run_leaves_the_others_alone(host: RunbookHost) -> None:
    host.install("own/open", "echo >>LOG").chmod(0o777)
    host.install("own/private", ":").chmod(0o700)
    host.declare("""
        [check open]
        command = ROOT/own/open
        user = root
        [check private]
        command = ROOT/own/private
        [check stranger]
        command = /bin/true
        user = no-such-user
        [check good]
        command = /bin/true
        """)
    facts = host.read("checks")
    assert (list(facts.results), host.logged()) == (["good"], [])
    assert facts.unknown == {
        "open": f"anyone can write {host.root}/own/open",
        "private": "its user may not execute it",
        "stranger": "there is no user no-such-user",
    }


@pytest.mark.needs(str(PLUGINS / "check_disk"))
def test_debians_plugins_work_unchanged(debian: RunbookHost) -> None:
    debian.declare(f"""
        [check disk]
        command = {PLUGINS}/check_disk -w 100% -c 0% -p /
        [check load]
        command = {PLUGINS}/check_load -w 9999,9999,9999 -c 9999,9999,9999
        [check dummy]
        command = {PLUGINS}/check_dummy 2 "it's down"
        [check icmp]
        command = {PLUGINS}/check_icmp -H 127.0.0.1 -n 1 -w 9000,100% -c 9000,100%
        [check usage]
        command = {PLUGINS}/check_tcp
        """)
    facts = debian.read("checks")
    statuses = {name: item.status for name, item in facts.results.items()}
    assert statuses == {"disk": "warning", "load": "ok", "dummy": "critical", "icmp": "ok"}
    assert facts.results["dummy"].output == "CRITICAL: it's down"
    assert list(facts.results["load"].metrics) == ["load1", "load5", "load15"]
    assert 0 < facts.results["disk"].metrics["/"].value < facts.results["disk"].metrics["/"].max
    assert list(facts.unknown) == ["usage"]
