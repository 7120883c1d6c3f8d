"""Defines what is compared between hosts: the key and value of a row, without what naturally differs."""

import re

from bot.core.report.counts import Row, format_cell

_HOST_SPECIFIC_ROUTE_FIELD = re.compile(r" (?:src|expires|nhid) \S+")
_COUNTDOWN = re.compile(r" expires (?:\d+(?:ms|[dhms]))+")
_GENERATED_INTERFACE = re.compile(r"\b(?:veth|cali|lxc)[0-9a-f]{6,}")


def identify_by_first_word(row: Row) -> tuple[str, str]:
    key, _, value = str(row["text"]).partition(" ")
    return key.removesuffix(":") if key.count(":") == 1 else key, value


def identify_by_text(row: Row) -> tuple[str, str]:
    return _COUNTDOWN.sub("", str(row["text"])), ""


def identify_interface(row: Row) -> tuple[str, str] | None:
    if str(row.get("address")).startswith("fe80:") or _GENERATED_INTERFACE.match(str(row["text"])):
        return None
    name, value = identify_by_first_word(row)
    return name, value.removesuffix(f" {row.get('mac')}")


def identify_route(row: Row) -> tuple[str, str] | None:
    if (
        row.get("table") == "local"
        or row.get("destination") == "fe80::/64"
        or _GENERATED_INTERFACE.search(str(row["text"]))
    ):
        return None
    first_word, rest = identify_by_first_word(row)
    value = _HOST_SPECIFIC_ROUTE_FIELD.sub("", rest)
    if row["kind"] == "rule" or first_word in ("default", row["destination"]):
        return first_word, value
    destination, _, attributes = value.partition(" ")  # the first word is a type, such as blackhole
    return destination, f"{first_word} {attributes}".strip()


def identify_neighbor(row: Row) -> tuple[str, str]:
    return str(row["address"]), str(row["mac"] or row["state"])


def identify_sysctl(row: Row) -> tuple[str, str] | None:
    if row["key"] == "net.netfilter.nf_conntrack_count" or _GENERATED_INTERFACE.search(str(row["key"])):
        return None
    is_hosts_value = str(row.get("place", "host")).partition(", ")[0] == "host"
    return str(row["key"]), format_cell(row, "value") + ("" if is_hosts_value else f" in {row['place']}")


def identify_real_server(row: Row) -> tuple[str, str]:
    place = "" if row["place"] == "host" else f" in {row['place']}"
    value = f"{row['forward']} weight {row['weight']}" if row["forward"] else ""
    return f"{row['service']}{place} → {row['real_server']}", value
