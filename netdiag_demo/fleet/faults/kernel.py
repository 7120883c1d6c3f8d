"""Faults of a whole kernel, such as full tables and small limits. They run on a guest, not in this machine's kernel."""

from typing import Final

from netdiag_demo.fleet.faults.fault import InjectedFault, ScriptStep, SupervisorCommand

LAB: Final = "lab-1"
CLIENT: Final = "client-2"


def _guest_fault(
    name: str, symptoms: str, inject: str, heal: str, *, traffic: str = "", client_cleanup: str = ""
) -> InjectedFault:
    """Return a fault made by shell lines on the guest and, optionally, traffic from the client.

    The traffic starts last and ends first. `client_cleanup` runs on the client once the fault is removed.
    """
    inject_steps: tuple[ScriptStep | SupervisorCommand, ...] = (ScriptStep(LAB, inject),) if inject else ()
    heal_steps: tuple[ScriptStep | SupervisorCommand, ...] = (ScriptStep(LAB, heal),) if heal else ()
    if traffic:
        inject_steps = (*inject_steps, ScriptStep(CLIENT, f"load {name} {traffic}"))
        heal_steps = (ScriptStep(CLIENT, f"unload {name}"), *heal_steps)
    if client_cleanup:
        heal_steps = (*heal_steps, ScriptStep(CLIENT, client_cleanup))
    return InjectedFault(name, "kernel", LAB, symptoms, inject_steps, heal_steps)


def _sysctl_fault(
    name: str,
    symptoms: str,
    key: str,
    value: str,
    *,
    load: str = "",
    traffic: str = "",
    client_cleanup: str = "",
    guest_cleanup: str = "",
) -> InjectedFault:
    """Return a fault that changes one sysctl of the guest and restores the old value."""
    backup_file = f"/run/was-{key}"
    inject = f"[ -e {backup_file} ] || sysctl -n {key} >{backup_file}\nsysctl -qw '{key}={value}'\n"
    heal = f'[ ! -e {backup_file} ] || sysctl -qw "{key}=$(cat {backup_file})"\nrm -f {backup_file}\n{guest_cleanup}\n'
    if load:
        inject = f"{inject}load {name} {load}\n"
        heal = f"unload {name}\n{heal}"
    return _guest_fault(name, symptoms, inject, heal, traffic=traffic, client_cleanup=client_cleanup)


# SSH connections are not tracked, so that they keep working. The guest's kernel has no nftables support for IPv4.
LIMIT_CONNTRACK: Final = """\
iptables-legacy -t raw -F
iptables-legacy -t raw -A PREROUTING -p tcp --dport 22 -j CT --notrack
iptables-legacy -t raw -A OUTPUT -p tcp --sport 22 -j CT --notrack
iptables-legacy -F INPUT
iptables-legacy -A INPUT -m conntrack --ctstate INVALID
sysctl -qw net.netfilter.nf_conntrack_max=64
"""
RESTORE_CONNTRACK: Final = """\
[ ! -e /proc/sys/net/netfilter/nf_conntrack_max ] || {
    sysctl -qw net.netfilter.nf_conntrack_max=65536
    iptables-legacy -t raw -F
    iptables-legacy -F INPUT
    modprobe -r xt_CT xt_conntrack nf_conntrack iptable_raw iptable_filter
}
"""
SHRINK_NEIGHBOR_TABLE: Final = """\
ip neigh replace @NET@.1 lladdr \
    "$(ip neigh show @NET@.1 dev eth0 | sed 's/.*lladdr \\([^ ]*\\).*/\\1/')" dev eth0 nud permanent
sysctl -qw net.ipv4.neigh.default.gc_thresh1=2 net.ipv4.neigh.default.gc_thresh2=4 \
    net.ipv4.neigh.default.gc_thresh3=8
load neighbour-overflow strangers @BACK@ 9
"""
RESTORE_NEIGHBOR_TABLE: Final = """\
unload neighbour-overflow
sysctl -qw net.ipv4.neigh.default.gc_thresh3=1024 net.ipv4.neigh.default.gc_thresh2=512 \
    net.ipv4.neigh.default.gc_thresh1=128
ip neigh flush dev eth1
"""
SKEW_CLOCK: Final = """\
[ -e /run/was-clock ] || {
    echo $(($(date +%s) - $(cut -d. -f1 /proc/uptime))) >/run/was-clock
    date -s "@$(($(date +%s) + 300))" >/dev/null
}
"""
RESTORE_CLOCK: Final = """\
[ ! -e /run/was-clock ] || date -s "@$(($(cat /run/was-clock) + $(cut -d. -f1 /proc/uptime)))" >/dev/null
rm -f /run/was-clock
"""

FAULTS: Final = (
    _guest_fault(
        "conntrack-full",
        "nf_conntrack_count at nf_conntrack_max, drops in /proc/net/stat/nf_conntrack, 'table full' in the log",
        LIMIT_CONNTRACK,
        RESTORE_CONNTRACK,
        traffic="sources @NET@.237 9 200",
    ),
    _guest_fault(
        "neighbour-overflow",
        "table_fulls rises in /proc/net/stat/arp_cache, 'neighbor table overflow' in the log",
        SHRINK_NEIGHBOR_TABLE,
        RESTORE_NEIGHBOR_TABLE,
    ),
    _sysctl_fault(
        "time-wait-overflow",
        "TCPTimeWaitOverflow rises: tcp_max_tw_buckets is too small for the number of closed connections",
        "net.ipv4.tcp_max_tw_buckets",
        "10",
        load="calls 127.0.0.1 80 20",
    ),
    _sysctl_fault(
        "orphans",
        "the number of orphaned TCP sockets is near tcp_max_orphans, 'too many orphaned sockets' in the log",
        "net.ipv4.tcp_max_orphans",
        "16",
        load="orphans @NET@.238 9000 20",
        client_cleanup="service hoard restart",
    ),
    _guest_fault(
        "udp-receive-errors",
        "RcvbufErrors rises: the program does not read from its UDP socket",
        "load udp-receive-errors sink 5353",
        "unload udp-receive-errors",
        traffic="trickle @NET@.237 5353 200",
    ),
    _guest_fault(
        "syn-flood",
        "SyncookiesSent rises, 'Possible SYN flooding' in the log: SYN packets from unused addresses",
        "",
        "service web restart",  # the kernel logs this once per listener
        traffic="syns @NET@.237 80 1500",
    ),
    _sysctl_fault(
        "syn-queue-drops",
        "ListenDrops rises without ListenOverflows: SYN cookies are off, and the SYN queue is small",
        "net.ipv4.tcp_syncookies",
        "0",
        traffic="syns @NET@.237 80 1500",
        guest_cleanup="service web restart",
    ),
    _guest_fault(
        "retransmits",
        "RetransSegs rises relative to OutSegs: eth1 loses every fifth packet",
        "tc qdisc replace dev eth1 root netem loss 20%\nload retransmits talk @BACK@.238 80",
        "unload retransmits\ntc qdisc del dev eth1 root 2>/dev/null || :",
    ),
    _guest_fault(
        "bond-degraded",
        "one of the two interfaces of bond1 is down in /proc/net/bonding/bond1, and its failure count rises",
        "ip link set b1p down\nbecomes 'grep -q \"MII Status: down\" /proc/net/bonding/bond1'",
        "ip link set b1p up\nbecomes '! grep -q \"MII Status: down\" /proc/net/bonding/bond1'",
    ),
    _sysctl_fault(
        "softnet-drops",
        "the second column of /proc/net/softnet_stat rises: netdev_max_backlog is too small for bursts of packets",
        "net.core.netdev_max_backlog",
        "1",
        load="bursts 127.0.0.1 80",
    ),
    _guest_fault("clock-off", "the clock is five minutes ahead", SKEW_CLOCK, RESTORE_CLOCK),
    InjectedFault(
        "mtu-black-hole",
        "kernel",
        LAB,
        "large packets to the client are silently dropped, so connections with much data hang; small packets pass",
        inject=(
            ScriptStep("switch", "ip link set br1 mtu 1500; ip link set port238.1 mtu 1300"),
            # Without offloads the guest sends full-size packets. Packets segmented later would not exceed the MTU.
            ScriptStep(LAB, "ethtool -K eth1 tso off gso off\nload mtu-black-hole talk @BACK@.238 80"),
        ),
        heal=(
            ScriptStep(LAB, "unload mtu-black-hole\nethtool -K eth1 gso on tso on"),
            ScriptStep("switch", "ip link set port238.1 mtu 1500"),
        ),
    ),
    InjectedFault(
        "dead-resolver",
        "kernel",
        LAB,
        "the name server in /etc/resolv.conf does not answer",
        inject=(ScriptStep(CLIENT, "service dns stop"),),
        heal=(ScriptStep(CLIENT, "service dns start"),),
    ),
    InjectedFault(
        "duplicate-address",
        "kernel",
        LAB,
        "two hosts answer ARP requests for its address on eth1",
        inject=(ScriptStep(CLIENT, "ip address replace @BACK@.237/24 dev eth1"),),
        heal=(
            ScriptStep(
                CLIENT, "! ip address show dev eth1 | grep -q @BACK@.237/ || ip address del @BACK@.237/24 dev eth1"
            ),
        ),
    ),
    InjectedFault(
        "ephemeral-ports-gone",
        "kernel",
        CLIENT,
        "a small ip_local_port_range is full of TIME_WAIT sockets: new connections fail with EADDRNOTAVAIL",
        inject=(
            ScriptStep(
                CLIENT,
                """\
sysctl -qw 'net.ipv4.ip_local_port_range=40000 40060'
load ephemeral-ports-gone used_up @NET@.237 80
""",
            ),
        ),
        heal=(
            ScriptStep(
                CLIENT,
                "unload ephemeral-ports-gone\nsysctl -qw 'net.ipv4.ip_local_port_range=32768 60999'",
            ),
        ),
    ),
    InjectedFault(
        "no-default-route",
        "kernel",
        CLIENT,
        "the default route is missing, and OutNoRoutes rises",
        inject=(
            ScriptStep(CLIENT, "ip route del default 2>/dev/null || :\nload no-default-route trickle 192.0.2.1 9 20"),
        ),
        heal=(ScriptStep(CLIENT, "unload no-default-route\nip route replace default via @NET@.2"),),
    ),
)
