"""Reads `expect.reach`, the paths that sweeps and diagnoses test. A failure is a finding of the source host."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from bot.core.errors import RequestError, suggest_name
from bot.core.hosts.address import is_address
from bot.core.hosts.host import Inventory
from bot.core.hosts.selector import select_hosts
from bot.core.path.question import PathQuestion, parse_question
from bot.core.text import sanitize_text

SECTION = "reach"
ENTRY_KEYS = ("from", "to", "udp")
PLAYBOOK = "expected-paths"
BROKEN_FINDING_ID = "expected-path-broken"
MAX_PATHS = 1_000
MAX_PATHS_PER_HOST = 32
"""More would keep a sweep busy for longer than its hosts."""
EXAMPLE = '{from: role=web, to: "db-1:5432"}'

EntryLocation = tuple[str | int, ...]
"""A position in the section: the index of the entry, and its key."""


def read_expected_paths(inventory: Inventory) -> Mapping[str, Sequence[PathQuestion]]:
    """The expected paths by the host where they begin. Raises RequestError for a section that was not checked."""
    questions_by_source: dict[str, dict[PathQuestion, None]] = {}
    for entry in inventory.expect.get(SECTION) or ():
        for question in _list_questions(entry, inventory):
            questions_by_source.setdefault(question.host, {})[question] = None
    return {host: tuple(questions) for host, questions in questions_by_source.items()}


def _list_questions(entry: Mapping[str, Any], inventory: Inventory) -> Iterator[PathQuestion]:
    for host in select_hosts(inventory, entry["from"]):
        yield parse_question(host.name, entry["to"], udp=bool(entry.get("udp")))


def locate_destinations(inventory: Inventory) -> Mapping[str, str]:
    """The addresses of the hosts where expected paths end, by name."""
    destinations = {parse_question("any", entry["to"]).destination for entry in inventory.expect.get(SECTION) or ()}
    return {
        destination: inventory.hosts[destination].address
        for destination in sorted(destinations & inventory.hosts.keys())
    }


def check_expected_paths(raw: Any, inventory: Inventory) -> Iterator[tuple[EntryLocation, str]]:
    """Yield what is wrong with the section, and where in it."""
    if not isinstance(raw, list | tuple):
        yield (), f"must be a list, with a dash before each path: - {EXAMPLE}"
        return
    questions_by_source: dict[str, set[PathQuestion]] = {}
    for number, entry in enumerate(raw):
        problems = list(_check_entry(entry, inventory))
        for location, message in problems:
            yield (number, *location), message
        if not problems:
            for question in _list_questions(entry, inventory):
                questions_by_source.setdefault(question.host, set()).add(question)
        if problem := _check_path_count(questions_by_source):
            yield (number, "from"), problem
            return


def _check_path_count(by_source: Mapping[str, Collection[PathQuestion]]) -> str | None:
    total = sum(map(len, by_source.values()))
    if total > MAX_PATHS:
        advice = "select fewer hosts, such as one per role"
        return f"{total:,} paths in total exceed the limit of {MAX_PATHS:,}; {advice}"
    host_over_limit = next((host for host, questions in by_source.items() if len(questions) > MAX_PATHS_PER_HOST), "")
    if host_over_limit:
        return f"more than {MAX_PATHS_PER_HOST} paths start at {host_over_limit}; remove some"
    return None


def _check_entry(entry: Any, inventory: Inventory) -> Iterator[tuple[EntryLocation, str]]:
    if not isinstance(entry, Mapping):
        yield (), f"must be a path, such as {EXAMPLE}, not {entry!r}"[:200]
        return
    for key in entry:
        if key not in ENTRY_KEYS:
            yield (key,), f'unknown key "{key}"{suggest_name(key, ENTRY_KEYS)}'
    for key, list_advice in (("from", "separate several with commas"), ("to", "write one entry per destination")):
        if key not in entry:
            yield (), f'"{key}" is missing; write {EXAMPLE}'
        elif not isinstance(entry[key], str):
            advice = list_advice if isinstance(entry[key], list | tuple) else f"write {EXAMPLE}"
            message = f"{key} must be text, not {entry[key]!r}"
            yield (key,), f"{message[:200]}; {advice}"
    if not isinstance(entry.get("udp") or False, bool):
        yield ("udp",), f"udp must be true or false, not {entry['udp']!r}"[:200]
    if isinstance(source := entry.get("from"), str):
        try:
            select_hosts(inventory, source)
        except RequestError as error:
            yield ("from",), str(error)
    destination = entry.get("to")
    if not isinstance(destination, str):
        return
    if problem := _check_destination(destination, inventory):
        yield ("to",), problem


def _check_destination(destination: str, inventory: Inventory) -> str | None:
    try:
        question = parse_question("host", destination)
    except RequestError as error:
        return str(error)
    if question.url:
        return f"a watched path cannot be a URL; use {question.endpoint}"
    destination_name = question.destination
    if question.port is None:
        return f'"{sanitize_text(destination, 80)}" has no port; add one, as in db-1:5432'
    is_qualified_name = "." in destination_name and "/" not in destination_name
    if destination_name in inventory.hosts or is_address(destination_name) or is_qualified_name:
        return None
    return (
        f'"{destination_name}" is not in the inventory, and other names must be fully '
        f"qualified{suggest_name(destination_name, inventory.hosts)}"
    )
