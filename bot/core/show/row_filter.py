"""Selects rows by an address, a network, a port, an address with a port, or a name."""

import re
from collections.abc import Callable, Iterable
from fnmatch import fnmatchcase
from functools import cache
from ipaddress import IPv4Network, IPv6Network, ip_network

from bot.core.hosts.endpoint import PROTOCOLS, Endpoint, parse_endpoint
from bot.core.report.counts import Row

_IPV4 = r"\d{1,3}(?:\.\d{1,3}){3}"
_IPV6 = r"(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4}(?![\w.])"
_ADDRESS = re.compile(rf"(?<![\w.])({_IPV4}|{_IPV6})(/\d{{1,3}})?(?:-({_IPV4}|{_IPV6}))?")
_NUMBER_OR_RANGE = re.compile(r"(?<![\w./-])(\d{1,10})(?:[-:](\d{1,5}))?(?![\w.-])")
_PORT = re.compile(r":?([0-9]{1,10})")
_PROTOCOL = re.compile(rf"\b({'|'.join(PROTOCOLS)})\b")
_SEARCHED_FIELDS = ("section", "text", "state", "destination", "process", "listener", "place")
"""Counters are in other fields, so that port 80 does not select a rule that has matched 80 packets."""

_Network = IPv4Network | IPv6Network


def filter_rows(rows: Iterable[Row], match: str) -> list[Row]:
    if not match:
        return list(rows)
    matches = _build_test(match.lower())
    return [row for row in rows if matches(" ".join(str(row.get(name) or "") for name in _SEARCHED_FIELDS).lower())]


def find_literal(match: str) -> str:
    """Digits and dots that every matching connection contains, so that a host can skip the others; or ""."""
    literal = re.fullmatch(r"([0-9.]+)(?::[0-9]+)?", match.removeprefix(":"))
    return literal[1] if literal else ""


def _build_test(match: str) -> Callable[[str], bool]:
    if port := _PORT.fullmatch(match):
        return lambda text: _has_number(text, int(port[1]))
    if (endpoint := parse_endpoint(match)) and (endpoint.port is not None or endpoint.protocol):
        return _build_endpoint_test(endpoint)
    if network := _parse_network(match.strip("[]")):
        overlaps = cache(lambda address: _overlaps(network, *address))
        return lambda text: any(map(overlaps, _ADDRESS.findall(text)))
    # ss writes CLOSE-WAIT and ESTAB, and conntrack CLOSE_WAIT and ESTABLISHED.
    name = "estab" if match == "established" else match.replace("_", "-")
    if "*" in name:
        return lambda text: fnmatchcase(text.replace("_", "-"), f"*{name}*")
    return lambda text: name in text.replace("_", "-")


def _build_endpoint_test(endpoint: Endpoint) -> Callable[[str], bool]:
    """Many rows do not name their protocol, so only one that names another is left out."""
    has_address = _build_test(str(endpoint.address))

    def matches(text: str) -> bool:
        has_port = endpoint.port is None or _has_number(text, endpoint.port)
        protocols = _PROTOCOL.findall(text) if endpoint.protocol else []
        return has_port and (not protocols or endpoint.protocol in protocols) and has_address(text)

    return matches


def _has_number(text: str, number: int) -> bool:
    ranges = _NUMBER_OR_RANGE.findall(_ADDRESS.sub(" ", text))
    return any(int(first) <= number <= int(last or first) for first, last in ranges)


def _overlaps(wanted: _Network, address: str, prefix: str, range_end: str) -> bool:
    first = _parse_network(address + prefix)
    last = _parse_network(range_end) if range_end else first
    if first is None or last is None or first.version != wanted.version:
        return False
    starts_before_end = int(first.network_address) <= int(wanted.broadcast_address)
    return starts_before_end and int(last.broadcast_address) >= int(wanted.network_address)


def _parse_network(text: str) -> _Network | None:
    try:
        return ip_network(text, strict=False)
    except ValueError:
        return None
