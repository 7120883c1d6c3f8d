"""Defines the parts of a fleet: groups of hosts in addition to the numbered ones, each for certain kinds of faults.

Example: `Fleet.up(directory, hosts=0, parts=["ipvs"])`. `netdiag_demo.fleet.faults` defines the faults of each part.
"""

import shutil
from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Final

from netdiag_demo.fleet import machine
from netdiag_demo.fleet.plan import HostRole, HostService

HostSpec = tuple[str, int, HostRole]
"""A host's name, the last byte of its addresses, and its role."""

GUEST_MEMORY: Final = 128  # megabytes of memory; the guest's kernel leaves about 100 of them

VIP: Final = "@NET@.220"
"""The address of the services that the director balances."""

EXPECTED_SERVICES: Final[Mapping[str, tuple[str, ...]]] = MappingProxyType(
    {
        f"{VIP}:80/tcp": ("@BACK@.222:80", "@BACK@.223:80"),
        f"{VIP}:443/tcp": ("@BACK@.222:80", "@BACK@.222:6379"),
        f"{VIP}:6379/tcp": ("@BACK@.222:6379",),
        f"{VIP}:8080/tcp": ("@BACK@.223:80", "10.77.0.4:80"),
    }
)
# Answers to requests from the back network go back through the director, which reverses the NAT.
BACK_ROUTES: Final = (
    "rule add from @BACK@.0/24 lookup 100",
    "route add @BACK@.0/24 dev eth1 table 100",
    "route add default via @BACK@.221 dev eth1 table 100",
)
DIRECTOR: Final = HostRole(
    {"role": "director"},
    memory=GUEST_MEMORY,
    modules=("ip_vs", "ip_vs_rr", "ip_vs_wrr", "vxlan"),
    back=True,
    links=(
        f"address add {VIP}/32 dev eth0",
        "link add vx0 type vxlan id 77 local @BACK@.221 remote @BACK@.224 dstport 4789 dev eth1",
        "address add 10.77.0.1/24 dev vx0",
        "link set vx0 up",
    ),
    sysctls=("net.ipv4.ip_forward=1", "net.ipv4.conf.all.rp_filter=0"),
    start=f"""\
ipvsadm -C
ipvsadm -A -t {VIP}:80 -s rr
ipvsadm -a -t {VIP}:80 -r @BACK@.222:80 -m
ipvsadm -a -t {VIP}:80 -r @BACK@.223:80 -m
ipvsadm -A -t {VIP}:6379 -s rr
ipvsadm -a -t {VIP}:6379 -r @BACK@.222:6379 -m
ipvsadm -A -t {VIP}:8080 -s rr
ipvsadm -a -t {VIP}:8080 -r @BACK@.223:80 -m
ipvsadm -a -t {VIP}:8080 -r 10.77.0.4:80 -m
""",
    balances=EXPECTED_SERVICES,
)
WEB: Final = HostService("web", ("api.py", "80"))
CACHE: Final = HostService("cache", ("api.py", "6379"))
RP_FILTER_OFF: Final = ("net.ipv4.conf.all.rp_filter=0", "net.ipv4.conf.eth1.rp_filter=0")
REAL_SERVER: Final = HostRole({"role": "web"}, (WEB,), back=True, links=BACK_ROUTES, sysctls=RP_FILTER_OFF)
CACHE_SERVER: Final = HostRole({"role": "web"}, (WEB, CACHE), back=True, links=BACK_ROUTES, sysctls=RP_FILTER_OFF)
# Requests reach this server through a tunnel, and answers leave by the back network. This asymmetric routing works as
# long as no strict reverse path filter is active.
TUNNELED_SERVER: Final = HostRole(
    {"role": "web"},
    (WEB,),
    back=True,
    links=(
        "link add vx0 type vxlan id 77 local @BACK@.224 remote @BACK@.221 dstport 4789 dev eth1",
        "address add 10.77.0.4/24 dev vx0",
        "link set vx0 up",
        *BACK_ROUTES,
        "rule add from 10.77.0.0/24 lookup 100",
        "route add 10.77.0.0/24 dev vx0 table 100",
    ),
    sysctls=(*RP_FILTER_OFF, "net.ipv4.conf.vx0.rp_filter=2"),
)
CLIENT: Final = HostRole({"role": "client"}, sysctls=("net.ipv4.tcp_tw_reuse=0",))

GATEWAY_VIP: Final = "@NET@.230"


def _gateway_role(priority: int) -> HostRole:
    return HostRole(
        {"role": "gateway"},
        (
            HostService("syslog", ("syslog.py",), {"READY": "/dev/log"}),
            HostService("tracked", ("api.py", "8080")),
            HostService("keepalived", ("/usr/sbin/keepalived", "--dont-fork", "-p", "/run/keepalived-main.pid")),
        ),
        files={
            "etc/keepalived/keepalived.conf": f"""\
global_defs {{
    router_id lab
    script_user root
    enable_script_security
    vrrp_garp_master_refresh 30
}}
vrrp_script tracked {{
    script "/bin/sh /etc/netdiag-demo/tracked.sh"
    interval 1
    timeout 2
    fall 2
    rise 2
    weight -60
}}
vrrp_instance VI_1 {{
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority {priority}
    advert_int 1
    virtual_ipaddress {{
        {GATEWAY_VIP}/24 dev eth0
    }}
    track_script {{
        tracked
    }}
}}
""",
        },
    )


QUEUE: Final = HostRole({"role": "queue"}, back=True, sysctls=("net.ipv4.conf.all.rp_filter=0",))
LOW_MEMORY_GUEST: Final = HostRole(
    {"role": "memory"},
    (HostService("hoard", ("leaky_server.py", "hoard", "9000", "8192", "511")),),
    memory=96,
    sysctls=("net.ipv4.tcp_mem=900 1200 1800",),
)
NON_READING_SERVER: Final = HostRole(
    {"role": "client"}, (HostService("hoard", ("leaky_server.py", "hoard", "9000", "8192", "511")),)
)
SPARE_GUEST: Final = HostRole(
    {"role": "lab"},
    (HostService("web", ("api.py", "80")),),
    memory=GUEST_MEMORY,
    modules=("dummy", "veth"),
    back=True,
    sysctls=("net.ipv4.conf.all.rp_filter=0", "net.ipv4.tcp_syncookies=1"),
    start="""\
modprobe bonding max_bonds=0
ip -batch - <<EOF
link add bond1 type bond mode active-backup miimon 100
link add b0 type veth peer name b0p
link add b1 type veth peer name b1p
link set b0 master bond1
link set b1 master bond1
link set b0p up
link set b1p up
link set bond1 up
address add 10.66.0.1/24 dev bond1
EOF
""",
    files={"etc/resolv.conf": "nameserver @NET@.238\n"},
)
LAB_CLIENT: Final = HostRole(
    {"role": "client"},
    (
        WEB,
        HostService("hoard", ("leaky_server.py", "hoard", "9000", "8192", "511")),
        HostService("dns", ("dns.py", "@NET@.238")),
    ),
    back=True,
    sysctls=("net.ipv4.tcp_tw_reuse=0", "net.ipv4.conf.all.rp_filter=0"),
)

PARTS: Final[Mapping[str, Sequence[HostSpec]]] = MappingProxyType(
    {
        # An IPVS director, three real servers (one behind a tunnel) and a client.
        "ipvs": (
            ("lb-1", 221, DIRECTOR),
            ("web-1", 222, CACHE_SERVER),
            ("web-2", 223, REAL_SERVER),
            ("web-3", 224, TUNNELED_SERVER),
            ("client-1", 225, CLIENT),
        ),
        # Two hosts with keepalived that share an address. Each tracks a process.
        "vrrp": (("gw-1", 231, _gateway_role(150)), ("gw-2", 232, _gateway_role(100))),
        # A host with a second interface whose transmit queue can be stopped.
        "queue": (("queue-1", 235, QUEUE),),
        # A guest with so little memory that TCP can use up its limit, and a server that never reads.
        "memory": (("mem-1", 236, LOW_MEMORY_GUEST), ("client-3", 239, NON_READING_SERVER)),
        # A guest for faults in parts of the kernel that other hosts share with the machine, and a client.
        "kernel": (("lab-1", 237, SPARE_GUEST), ("client-2", 238, LAB_CLIENT)),
    }
)
DEMO_PARTS: Final = ("ipvs",)
"""The parts of `netdiag demo`, if this machine can run them."""
FULL_DEMO_PARTS: Final = (*DEMO_PARTS, "vrrp")
"""The parts of `netdiag demo --full`."""

TOOLS_BY_PART: Final[Mapping[str, Mapping[str, str]]] = MappingProxyType(
    {"ipvs": {"ipvsadm": "ipvsadm"}, "vrrp": {"keepalived": "keepalived"}}
)
"""Additional tools that a part needs on the machine, with their packages."""


def fleet_unavailable_reason(names: Sequence[str] = ()) -> str | None:
    """Return why this machine cannot run a fleet with these parts, with advice, or None if it can."""
    reason = machine.host_unavailable_reason()
    if reason is not None:
        return reason
    required_tools = {tool: package for name in names for tool, package in TOOLS_BY_PART.get(name, {}).items()}
    missing_tools = {
        tool: package for tool, package in required_tools.items() if shutil.which(tool, path=machine.PATH) is None
    }
    if missing_tools:
        return f"{', '.join(missing_tools)} missing; install: {' '.join(sorted(set(missing_tools.values())))}"
    has_guests = any(role.memory for _, _, role in get_part_hosts(names))
    return machine.guest_unavailable_reason() if has_guests else None


def get_part_hosts(names: Sequence[str]) -> tuple[HostSpec, ...]:
    """Return the hosts of the given parts. Raises ValueError for an unknown part."""
    unknown_parts = [name for name in names if name not in PARTS]
    if unknown_parts:
        raise ValueError(f"unknown part {unknown_parts[0]!r}; known: {', '.join(PARTS)}")
    return tuple(spec for name in dict.fromkeys(names) for spec in PARTS[name])
