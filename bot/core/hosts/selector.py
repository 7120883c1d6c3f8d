"""Resolves a target to hosts.

A target is a comma-separated list of terms: a host (by name or address), a group, `label=value`, a glob over host
names, or `all`. The value of a label may be a glob too. `!term` excludes hosts. The result is in inventory order,
without duplicates.
"""

import re
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase

from bot.core.errors import RequestError, suggest_name
from bot.core.hosts.cluster import OBJECT_NAME
from bot.core.hosts.host import Host, Inventory
from bot.core.text import sanitize_text

ALL_HOSTS = "all"
_MAX_HINT_NAMES = 12
_GLOB_CHARACTERS = frozenset("*?[")
_BRACKETED_IPV6 = re.compile(r"\[[0-9A-Fa-f]*:[0-9A-Fa-f:.]*\]")


def select_hosts(inventory: Inventory, target: str) -> tuple[Host, ...]:
    """The hosts that `target` selects. Raises RequestError, with a suggestion, if a term matches nothing."""
    terms = [term.strip() for term in target.split(",") if term.strip()]
    if not terms:
        raise RequestError(
            f"no target: specify a host, a group, label=value, a glob or {ALL_HOSTS}{_known_names_hint(inventory)}"
        )
    include_terms = [term for term in terms if not term.startswith("!")] or [ALL_HOSTS]
    selected_names = {name for term in include_terms for name in _hosts_of_term(inventory, term)}
    for term in terms:
        if term.startswith("!"):
            selected_names -= set(_hosts_of_term(inventory, term[1:].strip()))
    if not selected_names:
        raise RequestError(f"no hosts match {sanitize_text(target)!r}: every host is excluded by a ! term")
    return tuple(host for name, host in inventory.hosts.items() if name in selected_names)


def select_logged_hosts(inventory: Inventory, target: str, logged_hosts: Iterable[str]) -> frozenset[str]:
    """The names that `target` selects, including hosts that are only in a log. Raises RequestError."""
    hosts = {**inventory.hosts, **{name: find_logged_host(inventory, name) for name in logged_hosts}}
    return frozenset(host.name for host in select_hosts(inventory.model_copy(update={"hosts": hosts}), target))


def find_logged_host(inventory: Inventory, name: str) -> Host:
    """A log outlives the inventory. A host that has left it has only its name."""
    return inventory.hosts.get(name) or Host.model_construct(name=name, address=name)


def selector_includes(selector: str, host: Host) -> bool:
    """Whether a selector includes `host`. Unlike in a target, a term that matches no host is not an error."""
    terms = [term.strip() for term in selector.split(",") if term.strip()]
    if not terms:
        return False
    include_terms = [term for term in terms if not term.startswith("!")] or [ALL_HOSTS]
    exclude_terms = [term[1:].strip() for term in terms if term.startswith("!")]
    return any(term_matches(term, host) for term in include_terms) and not any(
        term_matches(term, host) for term in exclude_terms
    )


def term_matches(term: str, host: Host) -> bool:
    if term == ALL_HOSTS or term in (host.name, host.address) or term in host.groups:
        return True
    label, equals, value = term.partition("=")
    if equals:
        return label in host.labels and fnmatchcase(host.labels[label], value)
    return fnmatchcase(host.name, term)


def is_selector(term: str) -> bool:
    return term in ("", ALL_HOSTS) or "=" in term or is_glob(term)


def is_glob(term: str) -> bool:
    # The brackets around an IPv6 address are not a glob.
    return not _GLOB_CHARACTERS.isdisjoint(_BRACKETED_IPV6.sub("", term))


def selects_any(inventory: Inventory, term: str) -> bool:
    return next(_matching_names(inventory, term), None) is not None


def _hosts_of_term(inventory: Inventory, term: str) -> tuple[str, ...]:
    names = tuple(dict.fromkeys(_matching_names(inventory, term)))
    if not names:
        raise RequestError(_explain_no_match(inventory, term))
    return names


def _matching_names(inventory: Inventory, term: str) -> Iterator[str]:
    hosts = inventory.hosts
    if term == ALL_HOSTS:
        yield from hosts
    if term in hosts:
        yield term
    yield from inventory.groups.get(term, ())
    yield from (name for name, host in hosts.items() if host.address == term)
    key, equals, value = term.partition("=")
    if equals:
        yield from (name for name, host in hosts.items() if key in host.labels and fnmatchcase(host.labels[key], value))
    elif _GLOB_CHARACTERS & set(term):
        yield from (name for name in hosts if fnmatchcase(name, term))


def _explain_no_match(inventory: Inventory, term: str) -> str:
    safe_term = sanitize_text(term, 80)
    if skip_reason := inventory.left_out.get(term):
        return sanitize_text(skip_reason, 400)
    if not inventory.hosts and inventory.notes:
        return sanitize_text(f"there are no hosts: {inventory.notes[0]}", 400)
    if OBJECT_NAME.fullmatch(term) and not inventory.kubernetes:
        return f'no host "{safe_term}". To find the node of a pod, add a `kubernetes` section to the inventory'
    if "=" in term:
        labels = {f"{key}={value}" for host in inventory.hosts.values() for key, value in host.labels.items()}
        return f'no host has the label "{safe_term}"{suggest_name(term, labels)}'
    if _GLOB_CHARACTERS & set(term):
        return f'no host name matches "{safe_term}"{_known_names_hint(inventory)}'
    return f'no host or group "{safe_term}"{suggest_name(term, (*inventory.hosts, *inventory.groups, ALL_HOSTS))}'


def _known_names_hint(inventory: Inventory) -> str:
    names = (*inventory.groups, *inventory.hosts)
    hint = f"; known: {', '.join(names[:_MAX_HINT_NAMES])}"
    return f"{hint}, …" if len(names) > _MAX_HINT_NAMES else hint
