"""A recording that is shared names nobody, and its facts are the same but for the names."""

import contextlib
import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cache
from ipaddress import IPv4Address, IPv4Network
from typing import Any

import pytest
import yaml

from bot.core.visit.probe import Facts, ParseError, Reading
from bot.core.visit.recording import Recording, redact_recording
from tests.probes.test_cases import CASES, PROBES, readings

AS_ON_REAL_HOSTS = {
    "192.0.2.": "81.2.69.",
    "198.51.100.": "93.184.216.",
    "203.0.113.": "89.160.20.",
    "198.18.": "84.17.",
    "2001:db8:": "2a02:1f8:",
    ".example": ".acme.com",
}
"""The cases have made-up addresses, which a recording keeps."""
LARGE = 15_000
MADE_UP = tuple(map(IPv4Network, ("192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "198.18.0.0/15")))
RANGES = {"10.0.0.0", "172.16.0.0", "192.168.0.0", "100.64.0.0"}
NOBODY = tuple(map(IPv4Network, ("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")))


def make_real(text: str) -> str:
    for made_up, real in AS_ON_REAL_HOSTS.items():
        text = text.replace(made_up, real)
    return text


@cache
def read_cases(name: str) -> Mapping[str, tuple[tuple[Reading, ...], Mapping[str, Any]]]:
    """The readings of each case of a probe, and the facts that it joins."""
    found = {}
    for path in CASES:
        if path.parent.name == name:
            case = yaml.load(path.read_text(), yaml.CSafeLoader)
            given = [replace(reading, text=make_real(reading.text), asked=None) for reading in readings(case)]
            if all(len(reading.text) < LARGE for reading in given):
                found[path.stem] = tuple(given), json.loads(make_real(json.dumps(case.get("seen", {}))))
    return found


def list_addresses(text: str) -> set[str]:
    """The IPv4 addresses that name somebody."""
    found = set()
    for word in re.findall(r"(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?![\w.]*\.\d)", text):
        with contextlib.suppress(ValueError):
            if not any(IPv4Address(word) in net for net in (*NOBODY, *MADE_UP)):
                found.add(word)
    return found - RANGES


def compare(one: Any, other: Any, json_path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Each pair of different values. Lists may be in another order, because they are sorted by their texts."""
    if isinstance(one, dict) and isinstance(other, dict) and len(one) == len(other):
        yield from ((json_path, key, like) for key, like in zip(one, other, strict=True) if key != like)
        for key, like in zip(one, other, strict=True):
            yield from compare(one[key], other[like], f"{json_path}.{key}")
    elif isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        for place, (item, like) in enumerate(zip(sort_alike(one), sort_alike(other), strict=True)):
            yield from compare(item, like, f"{json_path}.{place}")
    elif one != other:
        yield json_path, one, other


def sort_alike(items: list[Any]) -> list[Any]:
    """The items by what is the same before and after: everything but texts."""
    if items and isinstance(items[0], str):
        return []
    return sorted(items, key=lambda item: re.sub(r'"(?:[^"\\]|\\.)*"', "", json.dumps(item)))


@pytest.mark.parametrize("name", PROBES)
def test_the_facts_of_a_redacted_recording_are_the_same_but_for_the_names(name: str) -> None:
    probe = PROBES[name]

    def ask(given: tuple[Reading, ...], seen: Mapping[str, Any]) -> Any:
        joined: dict[str, Facts] = {other: PROBES[other].facts.model_validate(facts) for other, facts in seen.items()}
        try:
            return probe.parse(given, joined).model_dump(mode="json")
        except ParseError:
            return None

    for case, (given, seen) in read_cases(name).items():
        joined = Reading(text=yaml.safe_dump(seen))
        kept = Recording(host="node-3", taken="", root=True, probes={name: given, "joined": (joined,)})
        clean = redact_recording(kept).probes
        now = clean[name]
        before = ask(given, seen)
        after = ask(now, yaml.safe_load(clean["joined"][0].text))
        assert list_addresses("\n".join(reading.text for reading in given)).isdisjoint(
            list_addresses("\n".join(reading.text for reading in now))
        ), case
        assert list_addresses(json.dumps(before)).isdisjoint(list_addresses(json.dumps(after))), case
        renamed: dict[str, str] = {}
        for json_path, one, other in compare(before, after):
            assert isinstance(one, str) and isinstance(other, str), (case, json_path, one, other)  # noqa: PT018
            assert renamed.setdefault(one, other) == other, (case, json_path, one, other)
        assert len(set(renamed.values())) == len(renamed), case
