"""Converts between sysctl keys and paths. As in sysctl(8), a slash in a key stands for a dot in an interface name."""

import re

_SWAP_SEPARATORS = str.maketrans("./", "/.")
_INTERFACE_KEY = re.compile(r"(net\.\w+\.(?:conf|neigh))\.(.+)\.(\w+)")
_ALIAS_BY_KEY = {
    "net.ipv4.ip_forward": "net.ipv4.conf.all.forwarding",
    "net.netfilter.nf_conntrack_max": "net.nf_conntrack_max",
}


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
