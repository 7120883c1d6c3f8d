"""Faults of a VRRP pair that cause takeovers: stalls, lost advertisements, a flapping tracked process."""

from typing import Final

from netdiag_demo.fleet.faults.fault import InjectedFault, ScriptStep, SupervisorCommand


def _recurring_fault(name: str, host: str, symptoms: str, kind: str) -> InjectedFault:
    """Return a recurring fault that lasts longer than three advertisement intervals, which causes takeovers."""
    arguments = {"host": host, "kind": kind, "on": 4.5, "off": 6.0}
    return InjectedFault(
        name,
        "vrrp",
        host,
        symptoms,
        (SupervisorCommand("start_recurring_fault", arguments),),
        (SupervisorCommand("stop_recurring_fault", {"host": host, "kind": kind}),),
    )


FLAP_TRACKED_PROCESS: Final = """\
[ -s /run/flap.pid ] && kill -0 "$(cat /run/flap.pid)" 2>/dev/null || {
    setsid sh -c 'while :; do service tracked stop; sleep 4; service tracked start; sleep 4; done' \
        </dev/null >/dev/null 2>&1 &
    echo $! >/run/flap.pid
}
"""

# Bursts are longer than three advertisement intervals, and pauses are long enough for the address to return. The
# tracked check is disabled meanwhile. keepalived never runs it with real-time priority, so it would starve in the same
# group and time out, which is a different fault.
STARVE_KEEPALIVED: Final = """\
cd /etc/keepalived
[ -f with-check.conf ] || {
    cp keepalived.conf with-check.conf
    awk '/track_script/ { gone = 1 } !gone { print } /}/ { gone = 0 }' with-check.conf >keepalived.conf
    kill -HUP "$(cat /run/keepalived-main.pid)"
    becomes 'grep -q "Reload complete" /var/log/syslog'
}
load greed greed "$(cat /run/ration)" keepalived 5 6
waited() { cat $(pgrep keepalived | sed 's|.*|/proc/&/schedstat|') | awk '{ sum += $2 / 1e9 } END { print int(sum) }'; }
before=$(waited)
starves() { [ $(($(waited) - before)) -ge 2 ] || ps -C keepalived -o cls= | grep -qE 'RR|FF'; }
becomes starves || {
    echo "this kernel's scheduler gives keepalived its turn within the quota" >&2
    unload greed
    exit 1
}
"""
END_STARVATION: Final = """\
unload greed
cd /etc/keepalived
[ ! -f with-check.conf ] || { mv with-check.conf keepalived.conf; kill -HUP "$(cat /run/keepalived-main.pid)"; }
"""

FAULTS: Final = (
    _recurring_fault(
        "vrrp-stalls",
        "gw-1",
        "takeovers in both logs; 'A thread timer expired' on gw-1, which freezes for seconds at a time",
        "freeze",
    ),
    InjectedFault(
        "vrrp-starved",
        "vrrp",
        "gw-1",
        "takeovers in both logs; 'A thread timer expired' on gw-1, and keepalived's run delay grows: its control group"
        " uses up its CPU quota in bursts (nr_throttled)",
        inject=(SupervisorCommand("add_cpu_quota", {"host": "gw-1"}), ScriptStep("gw-1", STARVE_KEEPALIVED)),
        heal=(ScriptStep("gw-1", END_STARVATION), SupervisorCommand("remove_cpu_quota", {"host": "gw-1"})),
    ),
    _recurring_fault(
        "vrrp-adverts-lost",
        "gw-2",
        "takeovers in both logs without late timers: gw-2 does not receive advertisements that gw-1 sends in time",
        "deaf",
    ),
    InjectedFault(
        "vrrp-split-brain",
        "vrrp",
        "gw-2",
        "both routers are master and have the address: neither receives the other's advertisements",
        inject=(
            SupervisorCommand("block_multicast", {"host": "gw-1", "deaf": True}),
            SupervisorCommand("block_multicast", {"host": "gw-2", "deaf": True}),
        ),
        heal=(
            SupervisorCommand("block_multicast", {"host": "gw-1", "deaf": False}),
            SupervisorCommand("block_multicast", {"host": "gw-2", "deaf": False}),
        ),
    ),
    InjectedFault(
        "vrrp-tracked-flaps",
        "vrrp",
        "gw-1",
        "takeovers because the process that gw-1 tracks stops and starts: 'received lower priority' and failed scripts",
        inject=(ScriptStep("gw-1", FLAP_TRACKED_PROCESS),),
        heal=(
            ScriptStep(
                "gw-1",
                """\
[ ! -s /run/flap.pid ] || kill -- -"$(cat /run/flap.pid)" 2>/dev/null || :
rm -f /run/flap.pid
service tracked start
""",
            ),
        ),
    ),
)
