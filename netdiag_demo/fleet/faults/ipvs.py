"""Faults of an IPVS director: wrong real servers, long timeouts, and problems with tunnels and reverse path filters."""

from typing import Final

from netdiag_demo.fleet.faults.fault import InjectedFault, ScriptStep

VIP: Final = "@NET@.220"

# Only unloading the module empties the connection table at once. Services and timeouts are restored afterwards.
EMPTY_CONNECTION_TABLE: Final = """\
timeouts=$(ipvsadm -L --timeout | sed 's/[^0-9 ]//g')
ipvsadm -Sn >/run/ipvs.saved
ipvsadm -C
modprobe -r ip_vs_wrr ip_vs_rr ip_vs
modprobe -a ip_vs ip_vs_rr ip_vs_wrr
ipvsadm -R </run/ipvs.saved
ipvsadm --set $timeouts
"""


def _wrong_server_fault(name: str, server: str, symptoms: str) -> InjectedFault:
    """Return a fault that adds a wrong real server to the cache service."""
    service = f"-t {VIP}:6379 -r {server}"
    return InjectedFault(
        name,
        "ipvs",
        "lb-1",
        symptoms,
        inject=(
            ScriptStep("lb-1", f"ipvsadm -Ln | grep -q ' {server} ' || ipvsadm -a {service} -m"),
            ScriptStep("client-1", f"load {name} calls {VIP} 6379 5"),
        ),
        heal=(
            ScriptStep("client-1", f"unload {name}"),
            ScriptStep("lb-1", f"! ipvsadm -Ln | grep -q ' {server} ' || ipvsadm -d {service}"),
        ),
    )


def _harmless_table_state(name: str, symptoms: str, inject: str, heal: str) -> InjectedFault:
    """Return a harmless state of the director's table that looks like a fault."""
    return InjectedFault(
        name, "ipvs", "lb-1", symptoms, (ScriptStep("lb-1", inject),), (ScriptStep("lb-1", heal),), harmless=True
    )


def _reverse_path_fault(name: str, symptoms: str, inject: str, *, harmless: bool = False) -> InjectedFault:
    """Return a fault that sets the reverse path filter on the real server behind the tunnel."""
    default_sysctls = "net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.vx0.rp_filter=2"
    return InjectedFault(
        name,
        "ipvs",
        "web-3",
        symptoms,
        inject=(ScriptStep("web-3", f"sysctl -qw {inject}"), ScriptStep("client-1", f"load {name} calls {VIP} 8080 5")),
        heal=(ScriptStep("client-1", f"unload {name}"), ScriptStep("web-3", f"sysctl -qw {default_sysctls}")),
        harmless=harmless,
    )


FAULTS: Final = (
    _wrong_server_fault(
        "stale-real-server",
        "@BACK@.223:8000",
        "an extra real server on a port where nothing listens: every second connection is refused",
    ),
    _wrong_server_fault(
        "dead-real-server",
        "@BACK@.240:6379",
        "an extra real server at an unused address: every second connection hangs in SYN_RECV",
    ),
    _harmless_table_state(
        "drained-real-server",
        "a real server at weight 0, on purpose",
        f"ipvsadm -e -t {VIP}:80 -r @BACK@.223:80 -m -w 0",
        f"ipvsadm -e -t {VIP}:80 -r @BACK@.223:80 -m -w 1",
    ),
    _harmless_table_state(
        "two-ports",
        "a service that uses two ports of one real server; both answer",
        f"""\
ipvsadm -Ln | grep -q ' {VIP}:443 ' || ipvsadm -A -t {VIP}:443 -s rr
for port in 80 6379; do
    ipvsadm -Ln -t {VIP}:443 | grep -q " @BACK@.222:$port " || ipvsadm -a -t {VIP}:443 -r @BACK@.222:$port -m
done
""",
        f"! ipvsadm -Ln | grep -q ' {VIP}:443 ' || ipvsadm -D -t {VIP}:443",
    ),
    InjectedFault(
        "long-fin-timeout",
        "ipvs",
        "lb-1",
        "hundreds of connections in FIN_WAIT for up to 15 minutes: the director's tcpfin timeout is 900 s",
        inject=(
            ScriptStep("lb-1", "ipvsadm --set 900 900 300"),
            ScriptStep("client-1", f"load long-fin-timeout parted {VIP} 80 600"),
        ),
        heal=(
            ScriptStep("client-1", "unload long-fin-timeout"),
            ScriptStep("lb-1", "ipvsadm --set 900 120 300\n" + EMPTY_CONNECTION_TABLE),
        ),
    ),
    InjectedFault(
        "time-wait-heavy",
        "ipvs",
        "lb-1",
        "thousands of connections in TIME_WAIT on the director, from clients that open a new one for each request",
        inject=(ScriptStep("client-1", f"load time-wait-heavy hung_up {VIP} 80 1500"),),
        heal=(ScriptStep("client-1", "unload time-wait-heavy"), ScriptStep("lb-1", EMPTY_CONNECTION_TABLE)),
    ),
    InjectedFault(
        "tunnel-mtu",
        "ipvs",
        "web-3",
        "the tunnel's MTU leaves no room for its headers: it is 1450 on a link with MTU 1450",
        inject=(ScriptStep("web-3", "ip link set eth1 mtu 1450"),),
        heal=(ScriptStep("web-3", "ip link set eth1 mtu 1500"),),
    ),
    _reverse_path_fault(
        "strict-rp-filter",
        "IPReversePathFilter rises on the real server behind the tunnel, and its connections (half of all) hang",
        "net.ipv4.conf.vx0.rp_filter=1",
    ),
    _reverse_path_fault(
        "strict-rp-filter-everywhere",
        "as strict-rp-filter, but set in conf.all; the interface has 0, and the larger value is in effect",
        "net.ipv4.conf.vx0.rp_filter=0 net.ipv4.conf.all.rp_filter=1",
    ),
    _reverse_path_fault(
        "loose-rp-filter",
        "rp_filter is 1 on the interface and 2 in conf.all, so loose mode is in effect and drops nothing",
        "net.ipv4.conf.all.rp_filter=2 net.ipv4.conf.vx0.rp_filter=1",
        harmless=True,
    ),
)
