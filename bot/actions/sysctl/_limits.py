"""Holds the limits of network sysctls: what netdiag never sets, the safe range of each number, and why."""

from collections.abc import Callable
from dataclasses import dataclass

from bot.core.ephemeral_ports import DEFAULT_PORTS
from bot.core.report.report import Risk


def _is_any_change(_old: str, _new: str) -> bool:
    return True


def _sets_value(*values: str) -> Callable[[str, str], bool]:
    # the kernel parses 00, +0 and 0x0 as 0
    return lambda _old, new: new.lower().lstrip("+-0x") in [value.lstrip("0") for value in values]


def lowers_value(old: str, new: str) -> bool:
    return old.isdecimal() and new.isdecimal() and int(new) < int(old)


FORBIDDEN_CHANGES: tuple[tuple[str, Callable[[str, str], bool], str], ...] = (
    ("net.ipv4.tcp_tw_recycle", lambda _, new: new != "0", "it breaks clients behind NAT, and Linux 4.12 removed it"),
    ("net.ipv4.tcp_timestamps", _sets_value("0"), "without timestamps there is no PAWS, and tcp_tw_reuse does nothing"),
    ("net.ipv4.tcp_abort_on_overflow", _sets_value("1"), "a short overload would reset client connections"),
    ("net.ipv4.tcp_max_tw_buckets", lowers_value, "the kernel's documentation warns against lowering it"),
    ("net.netfilter.nf_conntrack_max", lowers_value, "connections beyond the new limit would be dropped"),
    ("net.netfilter.nf_conntrack_buckets", lowers_value, "every conntrack lookup would take longer"),
    ("net.netfilter.nf_conntrack_count", _is_any_change, "it is a counter, not a setting"),
    ("net.ipv[46].neigh.default.gc_thresh[123]", lowers_value, "neighbours beyond the new limit would be evicted"),
    ("net.ipv4.tcp_syncookies", _sets_value("0"), "with a full SYN queue, no client could connect"),
    ("net.ipv4.tcp_syncookies", _sets_value("2"), "it is a test mode, in which every client connects by cookie"),
    ("net.ipv[46].conf.*.forwarding", _sets_value("0"), "a router or container host would stop forwarding"),
    ("net.ipv4.ip_forward", _sets_value("0"), "a router or container host would stop forwarding"),
    (
        "net.ipv6.conf.*.forwarding",
        _is_any_change,
        "the host could lose the default route that it learned from router advertisements",
    ),
    ("net.ipv6.conf.*.disable_ipv6", _sets_value("1"), "it removes all IPv6 addresses"),
    ("fs.file-max", lowers_value, "processes could fail to open files and sockets"),
    ("net.ipv[46].route.flush", _is_any_change, "it is a trigger and not a setting, so it could not be rolled back"),
)
"""(key pattern, condition, reason): changes that improve a graph but harm users. netdiag never makes them."""

RISKS: tuple[tuple[str, Risk, str], ...] = (
    ("net.ipv[46].conf.*", Risk.MEDIUM, "it changes which packets are accepted"),
    ("net.ipv4.ip_forward", Risk.HIGH, "the host starts forwarding packets between its networks"),
    ("net.bridge.*", Risk.HIGH, "it changes whether the firewall sees bridged packets"),
    *((f"net.ipv4.{key}", Risk.MEDIUM, "") for key in ("tcp_ecn", "tcp_sack", "tcp_window_scaling", "vs.conntrack")),
    *((key, Risk.MEDIUM, "") for key in ("*.default_qdisc", "*.tcp_congestion_control", "*.tcp_fastopen")),
    ("net.netfilter.*", Risk.MEDIUM, "it changes how conntrack treats packets"),
)


@dataclass(frozen=True, slots=True)
class SafeRange:
    """The safe range of one number.

    `impact_if_lower` and `impact_if_higher` describe the effect of a lower or a much higher value.
    """

    key: str
    minimum: int
    """netdiag never lowers it below this."""
    maximum: int
    """Above this, the risk is high."""
    impact_if_lower: str
    impact_if_higher: str
    bytes_per_unit: int = 0
    """Maximum bytes of memory per unit; 0 if negligible."""
    unit: str = ""
    """What the number counts, if it takes memory."""


SAFE_RANGES: tuple[SafeRange, ...] = (
    SafeRange(
        "net.core.somaxconn", 128, 65_535,
        "a burst of more than {new} connections overflows a new listener's queue",
        "clients may time out while they wait in a queue of {new}",
    ),
    SafeRange(
        "net.core.netdev_budget", 128, 10_000,
        "a CPU may drop packets during bursts",
        "processes on the same CPU are starved for longer",
    ),
    SafeRange(
        "net.core.netdev_budget_usecs", 1_000, 50_000,
        "a CPU may drop packets during bursts",
        "processes on the same CPU are starved for longer",
    ),
    SafeRange(
        "net.core.netdev_max_backlog", 1_000, 250_000,
        "packets are dropped once {new} are queued",
        "a queue that long adds latency",
        bytes_per_unit=2_048, unit="packets per CPU",
    ),
    SafeRange(
        "net.core.[rw]mem_max", 131_072, 536_870_912,
        "applications that request larger buffers drop more packets",
        "a single socket may take that much memory",
    ),
    SafeRange(
        "net.ipv4.tcp_fin_timeout", 15, 300,
        "a slower peer gets a reset",
        "closed connections take memory for longer",
    ),
    SafeRange(
        "net.ipv4.tcp_keepalive_time", 60, 32_767,
        "silent peers are cut off sooner",
        "connections to dead peers linger, and firewalls expire idle ones",
    ),
    SafeRange(
        "net.ipv4.tcp_keepalive_intvl", 10, 300,
        "a short outage cuts idle connections sooner",
        "connections to dead peers linger",
    ),
    SafeRange(
        "net.ipv4.tcp_keepalive_probes", 3, 50,
        "a short outage cuts idle connections sooner",
        "connections to dead peers linger",
    ),
    SafeRange(
        "net.ipv4.tcp_max_orphans", 4_096, 1_048_576,
        "connections beyond {new} are reset, and their last data is lost",
        "each can take up to 64 kB of memory",
    ),
    SafeRange(
        "net.ipv4.tcp_max_syn_backlog", 128, 262_144,
        "without SYN cookies, SYNs are dropped as a queue approaches {new}",
        "a SYN flood takes more memory",
        bytes_per_unit=304, unit="half-open connections per listener",
    ),
    SafeRange(
        "net.ipv4.tcp_max_tw_buckets", 4_096, 4_194_304,
        "connections beyond {new} skip TIME_WAIT, and delayed packets can corrupt new ones",
        "TIME_WAIT sockets take more memory",
        bytes_per_unit=256, unit="connections in TIME_WAIT",
    ),
    SafeRange(
        "net.ipv[46].ip*frag_high_thresh", 262_144, 268_435_456,
        "fragments are dropped once {new} bytes are waiting for reassembly",
        "incomplete packets take more memory",
    ),
    SafeRange(
        "net.ipv[46].neigh.default.gc_thresh[123]", 128, 1_048_576,
        "with more than {new} neighbours, some cannot be reached",
        "a scan fills more memory",
        bytes_per_unit=1_024, unit="neighbours",
    ),
    SafeRange(
        "net.netfilter.nf_conntrack_max", 16_384, 16_777_216,
        "new connections beyond {new} are dropped",
        "connections take more memory",
        bytes_per_unit=320, unit="conntrack entries",
    ),
    SafeRange(
        "net.netfilter.nf_conntrack_buckets", 1_024, 4_194_304,
        "each conntrack lookup takes longer",
        "the table is locked while it is rehashed",
    ),
    SafeRange(
        "fs.file-max", 65_536, 2**63 - 1,
        "processes fail to open files and sockets beyond {new}",
        "open files take more memory",
    ),
    SafeRange(
        "net.core.[rw]mem_default", 65_536, 33_554_432,
        "new UDP and Unix sockets drop packets or block sooner",
        "every new UDP or Unix socket may take that much memory",
    ),
    SafeRange(
        "net.core.optmem_max", 10_240, 33_554_432,
        "socket filters and multicast joins may fail with ENOBUFS",
        "the options of a single socket may take that much memory",
    ),
    SafeRange(
        "net.ipv4.tcp_notsent_lowat", 16_384, 2**32 - 1,
        "senders wake up more often, which can reduce throughput",
        "more unsent data waits in each socket",
    ),
    SafeRange(
        "net.ipv4.tcp_retries2", 5, 30,
        "an outage cuts connections sooner: after about 13 s at 5, and 100 s at 8",
        "connections to dead peers linger",
    ),
    SafeRange(
        "net.ipv4.tcp_syn_retries", 2, 10,
        "connect() fails sooner during a short outage",
        "connect() to a dead host hangs for longer",
    ),
    SafeRange(
        "net.ipv4.tcp_synack_retries", 1, 10,
        "clients on lossy paths fail to connect more often",
        "a SYN flood occupies the SYN queue for longer",
    ),
    SafeRange(
        "net.ipv4.udp_[rw]mem_min", 4_096, 1_048_576,
        "UDP sockets drop packets sooner under memory pressure",
        "every UDP socket may keep that much memory beyond udp_mem",
    ),
    SafeRange(
        "net.netfilter.nf_conntrack_tcp_timeout_established", 600, 864_000,
        "NAT and the firewall forget connections that are idle for {new} s",
        "abandoned connections fill the conntrack table",
    ),
    SafeRange(
        "net.netfilter.nf_conntrack_tcp_timeout_*_wait", 10, 3_600,
        "late packets of closing connections are marked INVALID after {new} s",
        "closed connections fill the conntrack table",
    ),
    SafeRange(
        "net.netfilter.nf_conntrack_udp_timeout*", 10, 3_600,
        "NAT and the firewall drop UDP replies after {new} idle seconds",
        "finished flows fill the conntrack table",
    ),
)  # fmt: skip

STRICT_RP_FILTER = ("net.ipv4.conf.*.rp_filter", "1")
MIN_EPHEMERAL_PORTS = 10_000
FIRST_EPHEMERAL_PORT = DEFAULT_PORTS.start
MIN_BUFFER_BYTES = (4_096, 16_384, 262_144)
"""The lowest values of tcp_rmem and tcp_wmem in bytes. The last limits throughput to 42 Mbit/s at an RTT of 50 ms."""
MAX_BUFFER_BYTES = (1_048_576, 16_777_216, 536_870_912)
"""Above one of these, the risk is high."""
MAX_SYSCTL_VALUE = 2_147_483_647
MAX_RAISE_FACTOR = 2
MAX_MEMORY_DIVISOR = 4
"""The new limit may be at most the host's memory divided by this."""
MIN_MEMORY_DIVISOR = 64
"""No limit is lowered below the host's memory divided by this. The kernel's own limits are 5 to 10 % of the memory."""


def find_largest_value(key: str) -> int:
    """Most sysctls are a C int. These two are wider, and their usual defaults are at the limit."""
    return {"fs.file-max": 2**63 - 1, "net.ipv4.tcp_notsent_lowat": 2**32 - 1}.get(key, MAX_SYSCTL_VALUE)
