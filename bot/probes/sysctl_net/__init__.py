"""Reads the net.* sysctls of network namespaces.

Entering a namespace costs two processes. Apart from the host's, a namespace is therefore read only if it has had drops,
is retransmitting, has waiting connections, or has very many sockets. Global keys (tcp_mem) are listed under the host.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.core.ephemeral_ports import PORT_RANGE_KEY, RESERVED_PORTS_KEY, EphemeralPorts, parse_ephemeral_ports
from bot.core.errors import RequestError
from bot.core.sysctl_key import swap_separators
from bot.core.text import sanitize_text
from bot.core.visit.probe import Cost, Facts, Gather, JoinedFacts, ParseError, Probe, Reading, Sampling, Scope
from bot.core.visit.program import with_parameters
from bot.core.visit.scripts import read_script
from bot.probes._shared.text import require_evidence, require_tools, split_by_namespace

KEYS = (
    "net.core.somaxconn",
    "net.core.netdev_budget",
    "net.core.netdev_budget_usecs",
    "net.core.netdev_max_backlog",
    "net.core.rmem_max",
    "net.core.wmem_max",
    "net.ipv4.ip_forward",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.ipfrag_high_thresh",
    "net.ipv4.tcp_abort_on_overflow",
    "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl",
    "net.ipv4.tcp_keepalive_probes",
    "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_max_orphans",
    "net.ipv4.tcp_max_syn_backlog",
    "net.ipv4.tcp_max_tw_buckets",
    "net.ipv4.tcp_mem",
    "net.ipv4.tcp_mtu_probing",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.tcp_timestamps",
    "net.ipv4.tcp_window_scaling",
    "net.ipv4.tcp_tw_recycle",
    "net.ipv4.tcp_tw_reuse",
    "net.ipv4.tcp_wmem",
    "net.ipv4.udp_mem",
    "net.ipv4.vs.expire_nodest_conn",
    "net.ipv4.conf.all.rp_filter",
    "net.ipv4.conf.default.rp_filter",
    "net.ipv4.neigh.default.gc_thresh1",
    "net.ipv4.neigh.default.gc_thresh2",
    "net.ipv4.neigh.default.gc_thresh3",
    "net.ipv6.conf.all.forwarding",
    "net.ipv6.ip6frag_high_thresh",
    "net.ipv6.neigh.default.gc_thresh1",
    "net.ipv6.neigh.default.gc_thresh2",
    "net.ipv6.neigh.default.gc_thresh3",
    "net.netfilter.nf_conntrack_buckets",
    "net.netfilter.nf_conntrack_count",
    "net.netfilter.nf_conntrack_max",
    "net.netfilter.nf_conntrack_tcp_be_liberal",
)
"""The keys that are read, if the kernel has them."""

SYSCTL_ROOT = "/proc/sys/"


class SysctlFacts(Facts):
    """The net.* sysctls by namespace."""

    namespaces: dict[str, dict[str, str]]
    """Values by namespace id and dotted key, with single spaces. Apart from the host's, a namespace is included only if
    it shows signs of trouble and this user may enter it. Keys that a namespace does not have are left out."""


def find_ephemeral_ports(facts: object, netns: str) -> EphemeralPorts:
    """The range of a namespace, from this probe's facts. `USUAL_PORTS` if it was not read."""
    values = facts.namespaces.get(netns, {}) if isinstance(facts, SysctlFacts) else {}
    return parse_ephemeral_ports(values.get(PORT_RANGE_KEY, ""), values.get(RESERVED_PORTS_KEY, ""))


BUSY_SOCKET_COUNT = 1000
"""A namespace with at least this many TCP sockets, including TIME_WAIT, is always read."""

_ERROR_COUNTERS = (
    "ListenOverflows", "ListenDrops", "TCPReqQFullDrop", "TCPReqQFullDoCookies", "SyncookiesSent", "SyncookiesFailed",
    "TCPTimeWaitOverflow", "IPReversePathFilter",
)  # fmt: skip
"""TcpExt counters that stay at 0 in a healthy namespace."""

_PATHS = tuple(SYSCTL_ROOT + key.replace(".", "/") for key in KEYS)


def _build_gather(paths: Sequence[str], min_sockets: int) -> Gather:
    awk = read_script(
        __name__,
        "gather.awk",
        SYSCTL_NET_PATHS=" ".join(paths),
        SYSCTL_NET_MANY_SOCKETS=min_sockets,
        SYSCTL_NET_ERROR_COUNTERS=" ".join(_ERROR_COUNTERS),
    )
    return Gather(tuple(paths), awk=awk)


def _build_script(paths: Sequence[str]) -> str:
    return require_tools("grep") + read_script(__name__, "read_namespaces.sh", SYSCTL_PATHS=" ".join(paths))


GATHER = _build_gather(_PATHS, BUSY_SOCKET_COUNT)
SCRIPT = _build_script(_PATHS)


EXPECTED_FORMAT = "/proc/sys/KEY:VALUE in a namespace"


def parse_setting(line: str) -> tuple[str, str]:
    """Return the dotted key and the value. Raises ParseError."""
    path, colon, value = line.partition(":")
    if not colon or not path.startswith(SYSCTL_ROOT):
        raise ParseError(f"expected {EXPECTED_FORMAT}, got {line[:60]!r}")
    return sanitize_text(swap_separators(path.removeprefix(SYSCTL_ROOT))), " ".join(sanitize_text(value).split())


def parse(readings: Sequence[Reading], other_facts: JoinedFacts) -> SysctlFacts:
    """Parse `in NAMESPACE` lines, each followed by `PATH:VALUE` lines. Raises ParseError."""
    require_evidence(other_facts, "netns")
    by_namespace = split_by_namespace(readings[-1].text, EXPECTED_FORMAT)
    settings = {inode: dict(map(parse_setting, lines.split("\n"))) for inode, lines in by_namespace.items() if lines}
    settings = {inode: values for inode, values in settings.items() if "net.core.somaxconn" in values}
    if not settings:
        raise ParseError("no kernel parameters")
    return SysctlFacts(namespaces=settings)


PROBE = Probe(
    name="sysctl_net",
    question="Which network sysctls are in effect in each namespace?",
    script=SCRIPT,
    parse=parse,
    facts=SysctlFacts,
    scope=Scope.NETNS,
    sampling=Sampling.LAST,
    cost=Cost.MODERATE,
    timeout=10.0,
    max_bytes=1_048_576,
    after=("netns",),
    gather=GATHER,
)


def require_readable_key(key: str) -> None:
    """Raises RequestError for a key that is secret, or outside net.*."""
    if re.match(r"(?:abi|debug|dev|fs|kernel|sunrpc|user|vm)\.", key) or re.search(r"(?:secret|_key)$", key):
        raise RequestError(f'netdiag only shows non-secret net.* sysctls, not "{sanitize_text(key, 80)}"')


def widen_probe(key: str) -> Probe[SysctlFacts]:
    """Return a probe that enters every namespace and also reads `key`. Raises RequestError for a forbidden key.

    It serves the gates of releases up to 0.3, whose `KEYS` are fewer, so a common key is passed as well.
    """
    require_readable_key(key)
    is_full_key = re.fullmatch(r"net(?:\.[\w-]{1,64}){2,8}", key, re.ASCII)
    gather = replace(_build_gather(_PATHS, 0), extra_script='[ -z "$sysctl_path" ] || grep -sH "" "$sysctl_path"')
    extra_path = SYSCTL_ROOT + key.replace(".", "/") if is_full_key else ""
    return with_parameters(replace(PROBE, gather=gather), sysctl_path=extra_path)
