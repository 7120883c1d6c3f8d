"""Selects the rows of a topic by comparing their fields with the terms of a filter."""

import re
from collections.abc import Callable, Iterable, Sequence
from fnmatch import translate
from functools import cache
from ipaddress import IPv4Network, IPv6Network, ip_network

from bot.core.hosts.endpoint import PROTOCOLS, Endpoint, FirewallMark, parse_service
from bot.core.report.counts import Row
from bot.core.show.fields import TEXT_FIELDS, Field, Fields, Kind, normalize_state
from bot.core.show.filter_terms import Term, parse_filter

_IPV4 = r"\d{1,3}(?:\.\d{1,3}){3}"
_IPV6 = r"(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4}(?![\w.])"
_ADDRESS = re.compile(rf"(?<![\w.])({_IPV4}|{_IPV6})(/\d{{1,3}})?(?:-({_IPV4}|{_IPV6}))?")
_NUMBER_OR_RANGE = re.compile(r"(?<![\w./-])(\d{1,10})(?:[-:](\d{1,5}))?(?![\w.-])")
_PORT = re.compile(r":?([0-9]{1,10})")
_PROTOCOL = re.compile(rf"\b({'|'.join(PROTOCOLS)})\b")
_NAME_SUFFIX = re.compile(r"(?:\[\d+\]|\.service|\.socket)$")
_LITERAL = re.compile(rf"({_IPV4})(?::[0-9]+)?|:?([1-9][0-9]*)")

_Network = IPv4Network | IPv6Network
_RowTest = Callable[[Row], bool]
_ValueTest = Callable[[str], object]


def filter_rows(rows: Iterable[Row], match: str, fields: Fields = TEXT_FIELDS) -> list[Row]:
    """Raises RequestError."""
    return select_rows(rows, parse_filter(match, fields), fields)


def select_rows(rows: Iterable[Row], terms: Iterable[Term], fields: Fields) -> list[Row]:
    """The rows that satisfy every term."""
    selected = list(rows)
    for term in terms:
        tests = [test for value in term.values for test in _build_tests(term.field, value, fields)]
        selected = [row for row in selected if any(test(row) for test in tests) != term.is_negated]
    return selected


def find_literal(match: str, fields: Fields = TEXT_FIELDS) -> str:
    """Digits and dots that every matching connection contains, so that a host can skip the others; or ""."""
    for term in parse_filter(match, fields):
        is_required = not term.is_negated and len(term.values) == 1
        is_in_text = not term.field or fields[term.field].kind is Kind.TEXT
        if is_required and is_in_text and (literal := _LITERAL.fullmatch(term.values[0])):
            return literal[1] or literal[2]
    return ""


def _build_tests(name: str, value: str, fields: Fields) -> list[_RowTest]:
    """One test for each field that the value is compared with."""
    if name:
        return [_test_field(fields[name], _compare_field(fields[name], value), value)]
    defaults = [field for field in fields.values() if field.is_default]
    # "active" is a state, so it must not also select "inactive", or a unit with that word in its name.
    if states := [field for field in defaults if normalize_state(value) in field.states]:
        return [_test_field(field, _compare_field(field, value), value) for field in states]
    if _PORT.fullmatch(value):
        number = value.removeprefix(":")
        kinds = (Kind.TEXT, Kind.NUMBER) if number == value else (Kind.TEXT,)
        return [_test_field(field, _compare_field(field, number), value) for field in defaults if field.kind in kinds]
    return [_test_field(field, _search_text(value), value) for field in defaults if field.kind is not Kind.NUMBER]


def _test_field(field: Field, compare: _ValueTest, value: str) -> _RowTest:
    """Many rows do not name their protocol, so a value with a protocol excludes only those that name another."""
    matches = cache(compare)  # thousands of rows share a state, a process or a local address
    endpoint = parse_service(value)
    if isinstance(endpoint, Endpoint) and endpoint.protocol:
        return lambda row: any(map(matches, field.read(row))) and _allows(row, field.read(row), endpoint.protocol)
    return lambda row: any(map(matches, field.read(row)))


def _allows(row: Row, values: Sequence[str], protocol: str) -> bool:
    protocols = _PROTOCOL.findall(str(row.get("protocol") or " ".join(values)))
    return not protocols or protocol in protocols


def _compare_field(field: Field, value: str) -> _ValueTest:
    match field.kind:
        case Kind.NUMBER:
            return str(int(value)).__eq__
        case Kind.STATE:
            patterns = [_compile_glob(name) for name in field.states.get(normalize_state(value), [value])]
            return lambda state: any(pattern.match(normalize_state(state)) for pattern in patterns)
        case Kind.NAME:
            pattern = _compile_glob(value)
            return lambda name: any(map(pattern.match, (name, _NAME_SUFFIX.sub("", name), *name.split(", "))))
        case Kind.TEXT:
            return _search_text(value)


def _compile_glob(glob: str) -> re.Pattern[str]:
    """Only `*` is special, because brackets are part of nginx[812]. Tools differ in their use of `-` and `_`."""
    escaped = re.sub(r"[\[?]", r"[\g<0>]", glob)
    return re.compile(translate(re.sub(r"[-_]", "[-_]", escaped)))


def _search_text(value: str) -> _ValueTest:
    if port := _PORT.fullmatch(value):
        return lambda text: _has_number(text, int(port[1]))
    service = parse_service(value)
    if isinstance(service, FirewallMark):
        spellings = (_search_word(value), _search_word(str(service)))
        return lambda text: any(search(text) for search in spellings)
    if service and (service.port is not None or service.protocol):
        has_address = _search_text(str(service.address))
        return lambda text: (service.port is None or _has_number(text, service.port)) and has_address(text)
    if network := _parse_network(value.strip("[]")):
        overlaps = cache(lambda address: _overlaps(network, *address))
        return lambda text: any(map(overlaps, _ADDRESS.findall(text)))
    return _compile_glob(f"*{value}*").match if "*" in value else _search_word(value)


def _search_word(word: str) -> _ValueTest:
    """A word matches a part of a name, but a numbered one is complete: eth1 is neither veth1 nor eth10."""
    pattern = "[-_]".join(map(re.escape, re.split(r"[-_]", word)))
    if word[0].isdigit():
        pattern = rf"(?<![\d.]){pattern}"
    if word[-1].isdigit():
        pattern = rf"(?<![^\W_]){pattern}(?!\d)"
    return re.compile(pattern).search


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
