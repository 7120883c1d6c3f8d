"""The checks inside the actions' scripts, given the output of their tools. The other tests here run the real tools."""

import os
from pathlib import Path

import pytest

from bot.actions._ssh_protection import READ_LOGIN_SERVER
from bot.actions.connections.sockets_kill import KILL, READ_SURVIVORS
from bot.actions.ipvs.ipvs_prune import WATCH_ABSENCE
from bot.actions.links._link_stack import RESTORE_STACKED
from bot.actions.links.link_set import READ_LINK
from bot.actions.links.qdisc_reset import CHANGE_AND_RESTORE, FIND_QDISCS, READ_ROOT_QDISC
from bot.actions.routing._route import READ_ROUTE
from bot.actions.routing._rule import COUNT_RULES
from bot.actions.services._engine_restart import RESTART_SCRIPTS
from bot.actions.services.process_terminate import READ_STATE, TERMINATE, TERMINATE_OR_KILL
from bot.actions.services.service_restart import WATCH_SERVICE
from bot.probes.ipvs_servers import READ_OPTIONS
from tests.support.shell_code import define_tool, run_shell

FAILS = None
ROUTE = define_tool("ip", "unicast 10.9.0.0/16 via 10.0.0.2 dev v0 table 7 metric 5") + READ_ROUTE
RULES = define_tool("ip", "5:\tfrom all lookup 7", "5:\tfrom all lookup 77") + COUNT_RULES
QDISC = define_tool("tc", "qdisc tbf 1: root refcnt 2 rate 8bit burst 100b")
LINKS = """ip() { [ "$1" = -o ] && printf '2: eth0: <UP>\\n3: v1@eth0: <UP>\\n4: eth1: <UP>\\n' || echo "$@"; };"""
IPVS = define_tool("saved", "-A -t v:80 -s rr", "-a -t v:80 -r a:80 -m -w 1", "-a -t w:80 -r b:80 -m -w 1")
IPVS += 'ipvsadm() { [ "$1" = -Sn ] && saved || echo "  -> a:80 9 0"; };'
WEIGHTS = define_tool("ipvsadm", "-> a:80 Masq 1 0 0", "-> b:80 Masq 0 0 0") + WATCH_ABSENCE
SIGNALS = 'kill() { echo "$1"; };'
OWN_PROCESS = [os.getpid(), Path("/proc/self/stat").read_text().rpartition(")")[2].split()[19]]
REUSED_PID = [os.getpid(), 0]
CASES = {
    "an SSH server": (define_tool("ss", 'users:(("sshd",pid=7,fd=3))') + READ_LOGIN_SERVER, [80], "yes"),
    "a tunnel": (define_tool("ss", 'users:(("stunnel",pid=7,fd=3))') + READ_LOGIN_SERVER, [80], "yes"),
    "a web server": (define_tool("ss", 'users:(("nginx",pid=7,fd=3))') + READ_LOGIN_SERVER, [80], "no"),
    "unread listeners": (define_tool("ss", status=1) + READ_LOGIN_SERVER, [80], FAILS),
    "a route": (ROUTE, [-4, "10.9.0.0/16", 7, 5], "unicast 10.0.0.2 v0"),
    "a route in another table": (ROUTE, [-4, "10.9.0.0/16", "main", 5], "absent"),
    "a route with another metric": (ROUTE, [-4, "10.9.0.0/16", 7, 0], "absent"),
    "unread routes": (define_tool("ip", status=1) + READ_ROUTE, [], FAILS),
    "a rule": (RULES, [-4, "5: from all lookup 7"], "1"),
    "unread rules": (define_tool("ip", status=1) + COUNT_RULES, [], FAILS),
    "a link that is up": (define_tool("ip", "2: v0: <BROADCAST,UP> mtu 1500") + READ_LINK, ["v0", "state"], "up"),
    "a link that is down": (define_tool("ip", "2: v0: <BROADCAST> mtu 1500") + READ_LINK, ["v0", "state"], "down"),
    "an unread link": (define_tool("ip", status=1) + READ_LINK, ["v0", "state"], FAILS),
    "a stacked link": (LINKS + RESTORE_STACKED, ["eth0", "v1", 1500], "link set dev v1 mtu 1500"),
    "an unrelated link": (LINKS + RESTORE_STACKED, ["eth0", "eth1", 1500], FAILS),
    "the same qdisc": (QDISC + FIND_QDISCS, ["v0", "tbf 1: root rate"], "unchanged"),
    "another qdisc": (QDISC + FIND_QDISCS, ["v0", "tbf 1:", "tbf 2:"], "no tbf 2:"),
    "a rounded shaper": (
        QDISC + READ_ROOT_QDISC,
        ["v0", "qdisc tbf 1: root rate 8bit burst 101b"],
        "qdisc tbf 1: root rate 8bit burst 101b",
    ),
    "an edited shaper": (
        QDISC + READ_ROOT_QDISC,
        ["v0", "qdisc tbf 1: root rate 8bit burst 103b"],
        "qdisc tbf 1: root rate 8bit burst 100b",
    ),
    "a queue length is restored": ('ip() { echo "$6"; };' + CHANGE_AND_RESTORE, ["v0", 2, 1], "2 1"),
    "a queue length is not restored": ('ip() { [ "$6" = 2 ]; };' + CHANGE_AND_RESTORE, ["v0", 2, 1], FAILS),
    "a real server": (IPVS + READ_OPTIONS, ["-t", "v:80", "a:80"], "-m -w 1 -x 9"),
    "a server of another service": (IPVS + READ_OPTIONS, ["-t", "v:80", "b:80"], "absent"),
    "a service of another protocol": (IPVS + READ_OPTIONS, ["-u", "v:80", "a:80"], "no such service"),
    "a server that returns": (WEIGHTS, ["-t", "v:80", "a:80", 0], FAILS),
    "a server that stays drained": (WEIGHTS, ["-t", "v:80", "b:80", 0], ""),
    "a running process": (READ_STATE, OWN_PROCESS, "runs"),
    "a reused PID": (READ_STATE, REUSED_PID, "ended"),
    "a process that ignores SIGTERM": (SIGNALS + TERMINATE, [*OWN_PROCESS, 0], FAILS),
    "SIGKILL for the same process": (SIGNALS + TERMINATE_OR_KILL, [*OWN_PROCESS, 0], "-TERM -CONT -KILL"),
    "no SIGKILL for a reused PID": (SIGNALS + TERMINATE_OR_KILL, [*REUSED_PID, 0], "-TERM -CONT"),
    "a service that stays up": (define_tool("systemctl", "ActiveState=active") + WATCH_SERVICE, ["a", 0], ""),
    "a service that has failed": (define_tool("systemctl", "ActiveState=failed") + WATCH_SERVICE, ["a", 0], FAILS),
    "a crash loop": (
        'systemctl() { echo "ActiveState=active $start"; }; sleep() { start=2; };' + WATCH_SERVICE,
        ["a", 0],
        FAILS,
    ),
    "a rootless container of root": (define_tool("env", "ok") + RESTART_SCRIPTS["rootless"], ["root"], FAILS),
    "a rootless restart that works": (define_tool("env", "ok") + RESTART_SCRIPTS["rootless"], ["nobody"], ""),
    "a rootless restart that fails": (define_tool("env", "error") + RESTART_SCRIPTS["rootless"], ["nobody"], FAILS),
}


@pytest.mark.parametrize(("script", "arguments", "output"), CASES.values(), ids=CASES)
def test_a_script_reports_the_state_or_fails(script, arguments, output) -> None:
    result = run_shell(script, *arguments)
    assert (FAILS if result.returncode else " ".join(result.stdout.split())) == output


@pytest.mark.parametrize(
    ("before", "later", "is_restarted", "status"),
    [
        ("/web running 7", "/web running 8", True, 0),
        ("/web running 7", "/web running 9", True, 1),
        ("/web running 7", "/web exited 0", True, 1),
        ("/web running 6", "", False, 1),
        ("/web paused 7", "", False, 1),
        ("/other running 7", "", False, 1),
    ],
)
def test_only_the_approved_container_is_restarted_and_it_must_stay_up(before, later, is_restarted, status) -> None:
    tools = f"""
    current='{before}'
    docker() {{ case $* in *restart*) echo restarted ;; *Status*) echo "$current" ;; *) echo 8 ;; esac; }}
    sleep() {{ current='{later}'; }}
    """
    result = run_shell(tools + RESTART_SCRIPTS["docker"], "web", 7, 0)
    assert ("restarted" in result.stdout, result.returncode) == (is_restarted, status)


@pytest.mark.parametrize(("cookie", "status", "survivors"), [(1, 1, "some"), (2, 0, "none")])
def test_only_the_selected_connections_are_closed_and_none_may_survive(tmp_path, cookie, status, survivors) -> None:
    ss = f'ss() {{ [ "$1" != -K ] || {{ echo "$*" >&2; sk={cookie}; }}; printf "Recv-Q\\n0 0 a:80 b:9 sk:$sk\\n"; }};'
    arguments = ("close-wait", 80, tmp_path / "killed")
    assert run_shell(ss + READ_SURVIVORS, *arguments).returncode
    result = run_shell(f"sk=1; {ss}{KILL}", *arguments)
    assert (result.stderr, result.returncode) == ("-K -tn state close-wait ( sport = :80 )\n", status)
    assert run_shell(f"sk={cookie}; {ss}{READ_SURVIVORS}", *arguments).stdout == f"{survivors}\n"
