"""Validates and normalises the inventory's `expect` section. `reach` is checked in `bot.core.path.expected`."""

from collections.abc import Mapping
from typing import Any

from bot.core.hosts.endpoint import parse_endpoint
from bot.core.hosts.url import hide_queries, hide_secrets, is_url

EXPECTED_SECTIONS = ("ipvs", "reach")


def merge_expected(base: Any, override: Any) -> Any:
    """Merge two `expect` values recursively. On a conflict, the more specific one (`override`) wins."""
    if not isinstance(base, Mapping) or not isinstance(override, Mapping):
        return override
    merged_values = dict(base)
    for key, value in override.items():
        merged_values[key] = merge_expected(base.get(key), value)
    return merged_values


def hide_expected_secrets(value: Any) -> Any:
    """A copy of `expect` that may be shown. Any section can have URLs, because playbooks declare their own."""
    if isinstance(value, Mapping):
        return {hide_expected_secrets(key): hide_expected_secrets(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [hide_expected_secrets(item) for item in value]
    if not isinstance(value, str):
        return value
    return hide_secrets(value) if is_url(value) else hide_queries(value)


def normalize_endpoint(text: str) -> str:
    """Normalise an address and port: "192.0.2.1:80", "[2001:db8::1]:80". Raises ValueError."""
    endpoint = parse_endpoint(text)
    if endpoint is None or endpoint.port is None or endpoint.protocol:
        raise ValueError(f"must be ADDRESS:PORT, such as 192.0.2.1:80 or [2001:db8::1]:80, not {text!r}"[:200])
    return str(endpoint)


def normalize_service(text: str) -> str:
    """Normalise a virtual service: "192.0.2.1:80/tcp". Raises ValueError."""
    service = parse_endpoint(text)
    if service is None or service.port is None or not service.protocol:
        raise ValueError(f"must be ADDRESS:PORT/PROTOCOL, such as 192.0.2.1:80/tcp, not {text!r}"[:200])
    return str(service)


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
