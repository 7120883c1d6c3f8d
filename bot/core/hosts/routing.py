"""Converts between routes and routing rules as `ip` prints them, and the parameters of the actions that change them."""

from collections.abc import Mapping
from ipaddress import ip_network

Fields = dict[str, str]

REJECT_TYPES = ("blackhole", "unreachable", "prohibit")
ROUTE_KEYWORDS = {word: word for word in ("via", "dev", "proto", "scope", "src", "mtu", "table", "metric")}
RULE_KEYWORDS = {
    "from": "src",
    "to": "to",
    "fwmark": "fwmark",
    "iif": "iif",
    "oif": "oif",
    "lookup": "table",
    "proto": "proto",
}


def format_route_key(to: str, table: str, metric: str) -> str:
    key = to
    if table != "main":
        key += f" table {table}"
    if metric != "0":
        key += f" metric {metric}"
    return key


def is_default_route(key: str) -> bool:
    return key.startswith(("0.0.0.0/0", "::/0"))


def parse_route(key: str, value: str) -> Fields | None:
    """The parameters of a route. None if they cannot express all of it, as with several next hops."""
    to, *words = f"{key} {value}".split()
    fields = _parse_words(words, ROUTE_KEYWORDS)
    return None if fields is None else {"to": to, **fields}


def parse_rule(priority: str, value: str) -> Fields | None:
    """The parameters of a routing rule. None if they cannot express all of it, as with `not` or `uidrange`."""
    fields = _parse_words(value.removeprefix("from all").split(), RULE_KEYWORDS)
    return None if fields is None else {"priority": priority, **fields}


def _parse_words(words: list[str], keywords: Mapping[str, str]) -> Fields | None:
    fields: Fields = {}
    while words:
        word = words.pop(0)
        if word in REJECT_TYPES:
            fields["type"] = word
        elif word == "onlink":
            fields[word] = "true"
        elif word in keywords and words and keywords[word] not in fields:
            fields[keywords[word]] = words.pop(0)
        else:
            return None
    return fields


def match_prefix(network: str, address: str) -> int:
    """The prefix length of `network` if it contains `address`, otherwise -1."""
    try:
        parsed_network = ip_network(network, strict=False)
        parsed_address = ip_network(address, strict=False)
    except ValueError:
        return -1
    return parsed_network.prefixlen if parsed_address.network_address in parsed_network else -1
