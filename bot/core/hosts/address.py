"""Recognizes IP addresses, and distinguishes private ones from public ones."""

import ipaddress
import re

_IPV6_ZONE = re.compile(r"[A-Za-z0-9_.-]{1,15}")
_PRIVATE_NETWORKS = [
    ipaddress.ip_network(text)
    for text in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")
]


def is_address(text: str) -> bool:
    """Whether a text is an IPv4 or IPv6 address, with at most an interface name as its zone."""
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    _, percent, zone = text.partition("%")  # ipaddress accepts almost any text here
    return not percent or _IPV6_ZONE.fullmatch(zone) is not None


def is_internal(text: str) -> bool:
    """Whether a text is an address that scanners on the internet cannot have."""
    return is_address(text) and any(ipaddress.ip_address(text) in network for network in _PRIVATE_NETWORKS)
