"""Settings and faults for a machine behind the gate."""

from tests.machines.controller import Netdiag
from tests.machines.leaking_server import approve

OPTIONS = "-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null"
SSH = f"ssh {OPTIONS}"
LIMITS = "/etc/netdiag/limits"
RULES = """
allow read
allow sysctl.set host net.core.somaxconn 1024..65535
allow service.reload host nginx.service
allow service.restart host nginx.service
allow link.set host v0
allow route.add host 198.51.100.0/24
allow route.replace host 198.51.100.0/24
allow route.delete host 198.51.100.0/24
allow rule.add host 100..199
allow rule.delete host 100..199
allow qdisc.reset host v0
allow sockets.kill host close-wait
allow process.terminate host python3
allow process.realtime host keepalived
"""


def roll_back(netdiag: Netdiag, change: str) -> None:
    result = netdiag.cli("revert", change)
    assert result.status == 0, result.text
    assert approve(netdiag, netdiag.pending()[0]["change"])["state"] == "done"


RESET_LINK = """
ip link del v0 2>/dev/null || :; while ip rule del priority 100 2>/dev/null; do :; done
ip link add v0 type veth peer name v1; ip link set v0 up; ip link set v1 up; ip address add 198.18.0.1/24 dev v0
sysctl -qw net.core.somaxconn=128
"""

STALL_QDISC = """
tc qdisc add dev v0 root handle 1: tbf rate 8bit burst 1600 limit 100000
ip neigh add 198.18.0.2 lladdr 02:00:00:00:00:02 dev v0
for n in $(seq 300); do echo $n >/dev/udp/198.18.0.2/9; done
"""
