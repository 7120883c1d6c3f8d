"""Distinguishes private addresses from public ones."""

import ipaddress

from bot.core.path.question import is_address

_PRIVATE_NETWORKS = [
    ipaddress.ip_network(text)
    for text in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")
]


def is_internal(text: str) -> bool:
    """Whether a text is an address that scanners on the internet cannot have."""
    return is_address(text) and any(ipaddress.ip_address(text) in network for network in _PRIVATE_NETWORKS)
