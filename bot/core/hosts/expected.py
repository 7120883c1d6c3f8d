"""Validates and normalises the inventory's `expect` section. `reach` is checked in `bot.core.path.expected`."""

import ipaddress
import re
from collections.abc import Mapping
from typing import Any

EXPECTED_SECTIONS = ("ipvs", "reach")
PROTOCOLS = ("tcp", "udp", "sctp")

_MAX_PORT = 65535
_ENDPOINT = re.compile(r"(?:\[([0-9A-Fa-f:.]{2,45})\]|([0-9.]{7,15})):([0-9]{1,5})")


def merge_expected(base: Any, override: Any) -> Any:
    """Merge two `expect` values recursively. On a conflict, the more specific one (`override`) wins."""
    if not isinstance(base, Mapping) or not isinstance(override, Mapping):
        return override
    merged_values = dict(base)
    for key, value in override.items():
        merged_values[key] = merge_expected(base.get(key), value)
    return merged_values


def normalize_endpoint(text: str) -> str:
    """Normalise an address and port: "192.0.2.1:80", "[2001:db8::1]:80". Raises ValueError."""
    match = _ENDPOINT.fullmatch(text.strip())
    if match is None:
        raise ValueError(f"must be ADDRESS:PORT, such as 192.0.2.1:80 or [2001:db8::1]:80, not {text!r}"[:200])
    bracketed_address, bare_address, port_text = match.groups()
    address = ipaddress.ip_address(bracketed_address or bare_address)
    port = int(port_text)
    is_ipv6 = isinstance(address, ipaddress.IPv6Address)
    if is_ipv6 != bool(bracketed_address) or port > _MAX_PORT:
        raise ValueError(f"{text!r} is not an address and port")
    return f"[{address}]:{port}" if is_ipv6 else f"{address}:{port}"


def normalize_service(text: str) -> str:
    """Normalise a virtual service: "192.0.2.1:80/tcp". Raises ValueError."""
    endpoint, _, protocol = text.rpartition("/")
    if protocol.lower() not in PROTOCOLS:
        raise ValueError(f"must be ADDRESS:PORT/PROTOCOL, such as 192.0.2.1:80/tcp, not {text!r}"[:200])
    return f"{normalize_endpoint(endpoint)}/{protocol.lower()}"


def normalize_ipvs(raw: Any) -> dict[str, list[str]]:
    """Normalise `{"192.0.2.1:80/tcp": ["192.0.2.11:80"]}`: virtual services and real servers. Raises ValueError."""
    if not isinstance(raw, Mapping):
        raise ValueError('must map services to their real servers: {"192.0.2.1:80/tcp": ["192.0.2.11:80"]}')  # noqa: TRY004
    normalized: dict[str, list[str]] = {}
    for key, servers in raw.items():
        virtual_service = normalize_service(str(key))
        if virtual_service in normalized:
            raise ValueError(f"{virtual_service} is listed twice")
        if not isinstance(servers, list | tuple) or not all(isinstance(server, str) for server in servers):
            raise ValueError(f'{virtual_service} must list its real servers: ["192.0.2.11:80"]')
        normalized[virtual_service] = [normalize_endpoint(server) for server in servers]
    return normalized


def normalize_expected(raw: Mapping[str, Any]) -> dict[str, Any]:
    """Validate and normalise the known sections of `expect`. Raises ValueError."""
    normalized = dict(raw)
    if "ipvs" in normalized:
        try:
            normalized["ipvs"] = normalize_ipvs(normalized["ipvs"])
        except ValueError as error:
            raise ValueError(f"expect.ipvs: {error}") from None
    return normalized
