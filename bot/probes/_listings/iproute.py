"""Lists interfaces, routes and neighbors with `ip`."""

import re
from collections.abc import Iterator

from bot.core.report.counts import KERNEL_DEFAULT, Row
from bot.core.visit.scripts import read_script
from bot.probes._listings.rows import Parts, define_row_probe
from bot.probes._shared.text import FIND_IP
from bot.probes.net_config.normalize import ADDRESS_ROW, LINK_ROW, LINK_TYPE

_LINK_SETTING = re.compile(
    r" ((?:mtu|master|id|dstport|remote|(?<=bond )mode|active_slave|bond_slave state|mii_status) \S+)"
)
_LINK_COUNTERS = re.compile(
    r"\\ +([RT]X): +bytes +packets +errors +dropped [a-z ]*\\ +\d+ +(\d{1,20}) +(\d{1,20}) +(\d{1,20})"
)
_COUNTER_NAMES = tuple(f"{side}_{name}" for side in ("rx", "tx") for name in ("packets", "errors", "dropped"))
_ROUTE_TYPES = "local|broadcast|multicast|anycast|blackhole|unreachable|prohibit|throw|nat"
_DESTINATION = re.compile(rf"(?:(?:{_ROUTE_TYPES}) )?(\S*)")
_AUTOMATIC_DESTINATIONS = ("fe80::/64", "ff00::/8", "::1")
_DEFAULT_RULES = {
    "IPv4": ["0: from all lookup local", "32766: from all lookup main", "32767: from all lookup default"],
    "IPv6": ["0: from all lookup local", "32766: from all lookup main"],
}


def _find_value(keyword: str, line: str) -> str | None:
    _, is_present, rest = line.partition(f" {keyword} ")
    return rest.partition(" ")[0] if is_present else None


def _list_interfaces(parts: Parts) -> Iterator[Row]:
    links = re.sub(r"\n(?!\d+: )", " ", "\n".join(parts.get("links", ())))  # an alias can contain line breaks
    state_by_name = {}
    for line in links.splitlines():
        link = LINK_ROW.fullmatch(line)
        row = _describe_link(link) if link else {"kind": "other line", "section": "Interfaces", "text": line}
        state_by_name[row.get("interface")] = row.get("state")
        yield row
    for match in filter(None, map(ADDRESS_ROW.fullmatch, parts.get("addresses", ()))):
        name, address, peer, rest = match.groups(default="")
        flags = re.findall(r" (?:secondary|dynamic|temporary|deprecated|tentative|dadfailed)\b", rest)
        text = f"{name} {address}{peer}{''.join(flags)}"
        yield {
            "kind": "address",
            "section": "Addresses",
            "text": text,
            "interface": name,
            "address": address,
            "link_state": state_by_name.get(name),
        }


def _describe_link(match: re.Match[str]) -> Row:
    name, parent, flags, rest = match.groups()
    attributes = f" {rest}".partition(" RX: ")[0]
    state = "UP" if "UP" in flags.split(",") else "DOWN"
    if "NO-CARRIER" in flags:
        state = "NO-CARRIER"
    link_type = LINK_TYPE.findall(attributes)[:1]
    words = [name, state, *link_type, *_LINK_SETTING.findall(attributes)]
    if parent and not re.fullmatch(r"NONE|if\d+", parent):
        words.append(f"link {parent}")
    if mac := _find_value("link/ether", attributes):
        words.append(mac)
    counters: dict[str, int | None] = dict.fromkeys(_COUNTER_NAMES)
    for side, *counts in _LINK_COUNTERS.findall(match.string):
        names = (counter for counter in _COUNTER_NAMES if counter.startswith(side.lower()))
        counters.update(zip(names, map(int, counts), strict=True))
    losses = [f"{counter} {count:,}" for counter, count in counters.items() if count and "packets" not in counter]
    mtu = _find_value("mtu", attributes)
    return {
        "kind": "interface",
        "section": "Interfaces",
        "text": " ".join(words),
        "detail": "counters not read" if None in counters.values() else ", ".join(losses),
        "interface": name,
        "state": state,
        "mtu": int(mtu) if mtu and mtu.isdecimal() else None,
        "mac": mac,
        **counters,
    }


def _list_routes(parts: Parts) -> list[Row]:
    rows: list[Row] = []
    for family in ("IPv4", "IPv6"):
        routes = (_describe_route(family, line) for line in parts.get(f"{family} routes", ()))
        rows += sorted(routes, key=lambda route: route["table"] != "main")
        section = f"{family} rules"
        rules = parts.get(section, ())
        # Next to other rules, the default ones show the order of the lookups.
        is_default = int(list(map(_simplify_rule, rules)) == _DEFAULT_RULES[family])
        rows += ({"kind": "rule", "section": section, "text": line, KERNEL_DEFAULT: is_default} for line in rules)
    return sorted(rows, key=lambda row: bool(row[KERNEL_DEFAULT]))


def _simplify_rule(line: str) -> str:
    return " ".join(line.split()).removesuffix(" proto kernel")


def _describe_route(family: str, line: str) -> Row:
    table = _find_value("table", line) or "main"
    text = " ".join(word for word in line.replace(f" table {table}", "", 1).split() if word != "\\")
    destination = _DESTINATION.findall(text)[0]
    if destination == "default":
        destination = "0.0.0.0/0" if family == "IPv4" else "::/0"
    is_automatic = destination in _AUTOMATIC_DESTINATIONS or (table == "local" and " proto kernel" in text)
    return {
        "kind": "route",
        "section": f"{family} table {table}",
        "text": text,
        "table": table,
        "destination": destination,
        KERNEL_DEFAULT: int(is_automatic and " via " not in text),
    }


def _list_neighbors(parts: Parts) -> list[Row]:
    rows: list[Row] = [
        {
            "kind": "neighbor",
            "section": "",
            "text": " ".join(line.split()),
            "address": line.partition(" ")[0],
            "interface": _find_value("dev", line),
            "mac": _find_value("lladdr", line),
            "state": line.partition(" proto ")[0].rpartition(" ")[2],
        }
        for lines in parts.values()
        for line in lines
    ]
    return sorted(rows, key=lambda row: row["state"] not in ("FAILED", "INCOMPLETE"))


INTERFACES = define_row_probe("interfaces", FIND_IP + read_script(__name__, "interfaces.sh"), _list_interfaces)
ROUTES = define_row_probe("routes", FIND_IP + read_script(__name__, "routes.sh"), _list_routes)
NEIGHBORS = define_row_probe("neighbors", FIND_IP + read_script(__name__, "neighbors.sh"), _list_neighbors)
