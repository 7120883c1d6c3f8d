"""Converts between sysctl keys and paths. As in sysctl(8), a slash in a key stands for a dot in an interface name."""

import re
from collections.abc import Mapping
from typing import Any

_SWAP_SEPARATORS = str.maketrans("./", "/.")
_INTERFACE_KEY = re.compile(r"(net\.\w+\.(?:conf|neigh))\.(.+)\.(\w+)")
_ALIAS_BY_KEY = {
    "net.ipv4.ip_forward": "net.ipv4.conf.all.forwarding",
    "net.netfilter.nf_conntrack_max": "net.nf_conntrack_max",
}
TUNING_KEYS = frozenset(
    {
        "fs.file-max",
        "net.core.default_qdisc",
        "net.core.optmem_max",
        "net.core.rmem_default",
        "net.core.wmem_default",
        "net.ipv4.tcp_congestion_control",
        "net.ipv4.tcp_fastopen",
        "net.ipv4.tcp_moderate_rcvbuf",
        "net.ipv4.tcp_no_metrics_save",
        "net.ipv4.tcp_notsent_lowat",
        "net.ipv4.tcp_retries2",
        "net.ipv4.tcp_rfc1337",
        "net.ipv4.tcp_slow_start_after_idle",
        "net.ipv4.tcp_syn_retries",
        "net.ipv4.tcp_synack_retries",
        "net.ipv4.udp_rmem_min",
        "net.ipv4.udp_wmem_min",
        "net.netfilter.nf_conntrack_tcp_timeout_close_wait",
        "net.netfilter.nf_conntrack_tcp_timeout_established",
        "net.netfilter.nf_conntrack_tcp_timeout_fin_wait",
        "net.netfilter.nf_conntrack_tcp_timeout_time_wait",
        "net.netfilter.nf_conntrack_udp_timeout",
        "net.netfilter.nf_conntrack_udp_timeout_stream",
    }
)
"""These have a safe range since 0.6.0. A diagnosis does not read them, and a policy has to opt in to them."""


def read_settings(params: Mapping[str, Any]) -> dict[str, str]:
    """The values that the parameters of `sysctl.set` give, by key."""
    return dict(list_assignments(params))


def list_assignments(params: Mapping[str, Any]) -> list[tuple[str, str]]:
    further = (text.partition("=")[::2] for text in str(params.get("also", "")).split(";") if text.strip())
    pairs = [(str(params.get("key", "")), str(params.get("value", ""))), *further]
    return [(normalize_key(key.strip()), " ".join(value.split())) for key, value in pairs]


def write_settings(settings: Mapping[str, str]) -> dict[str, str]:
    """The parameters of `sysctl.set` for at least one setting."""
    (key, value), *further = settings.items()
    params = {"key": key, "value": value}
    if further:
        params["also"] = "; ".join(f"{name}={text}" for name, text in further)
    return params


def list_names(key: str) -> tuple[str, ...]:
    """The keys for the same value in the kernel, the usual one first."""
    return next((names for names in _ALIAS_BY_KEY.items() if key in names), (key,))


def swap_separators(key_or_path: str) -> str:
    """`net.ipv4.conf.eth1/100.rp_filter` becomes `net/ipv4/conf/eth1.100/rp_filter`, and the reverse."""
    return key_or_path.translate(_SWAP_SEPARATORS)


def normalize_key(key: str) -> str:
    """The key as sysctl(8) spells it: `net.ipv4.conf.eth1.100.rp_filter` gets `eth1/100`."""
    match = _INTERFACE_KEY.fullmatch(key)
    return f"{match[1]}.{match[2].replace('.', '/')}.{match[3]}" if match else key


def find_interface(key: str) -> str:
    """The interface that a key applies to, as `ip` spells it, or "all" or "default". Otherwise ""."""
    match = _INTERFACE_KEY.fullmatch(key)
    return match[2].replace("/", ".") if match else ""
