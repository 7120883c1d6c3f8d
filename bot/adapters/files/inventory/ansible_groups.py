"""Models the groups and hosts of an Ansible inventory, and the precedence of group variables."""

import re
import string
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from bot.core.errors import ConfigError, Location

Variables = dict[str, tuple[Any, Location]]
ReportError = Callable[[Location, str], None]

ALL = "all"
UNGROUPED = "ungrouped"
MAX_RANGE = 10_000
MAX_HOSTS = 100_000
MAX_GROUPS = 200_000
MAX_ENTRIES = 2_000_000
"""Limit on group memberships and inline variables, which ranges and nested groups multiply."""
_RANGE = re.compile(r"\[([0-9]*|[A-Za-z]):([0-9]+|[A-Za-z])(?::([0-9]+))?\]")
_HOST_AND_PORT = re.compile(r"(?P<host>(?:[^:\[\]]|\[[^\]]*\])+):(?P<port>[0-9]+)")
_ADDRESS_6 = re.compile(r"\[([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)\]")


class InventoryTooLarge(ConfigError):
    """The inventory exceeds a limit, so none of it is used."""


def check_size(location: object, hosts: int, entries: int = 0, groups: int = 0) -> None:
    if hosts > MAX_HOSTS:
        exceeded_limit = f"{MAX_HOSTS} hosts"
    elif groups > MAX_GROUPS:
        exceeded_limit = f"{MAX_GROUPS} groups"
    elif entries > MAX_ENTRIES:
        exceeded_limit = f"{MAX_ENTRIES} group memberships and inline variables"
    else:
        return
    raise InventoryTooLarge(
        f"{location}: the inventory has more than {exceeded_limit}; check its ranges, or use a part of it"
    )


@dataclass(slots=True)
class AnsibleGroup:
    """A group with its hosts, child groups and variables, each with its location."""

    name: str
    location: Location
    hosts: dict[str, Location] = field(default_factory=dict)
    children: dict[str, Location] = field(default_factory=dict)
    vars: Variables = field(default_factory=dict)


@dataclass(slots=True)
class AnsibleTree:
    """An Ansible inventory as written: groups by name, and the variables of each host."""

    location: Location
    groups: dict[str, AnsibleGroup] = field(default_factory=dict)
    hosts: dict[str, Variables] = field(default_factory=dict)
    locations: dict[str, Location] = field(default_factory=dict)
    depths: dict[str, int] = field(default_factory=dict)
    _parents: dict[str, list[str]] = field(default_factory=dict)
    _groups_by_host: dict[str, list[str]] = field(default_factory=dict)
    _lineages: dict[tuple[str, ...], list[str]] = field(default_factory=dict)
    _entry_count: int = 0

    def group(self, name: str, location: Location) -> AnsibleGroup:
        if name not in self.groups:
            self.groups[name] = AnsibleGroup(name, location)
            check_size(location, 0, groups=len(self.groups))
        return self.groups[name]

    def host(self, name: str, location: Location) -> Variables:
        self.locations.setdefault(name, location)
        return self.hosts.setdefault(name, {})

    def add_hosts(
        self, group: str, pattern: str, variables: Variables, location: Location, *, literal: bool = False
    ) -> None:
        """Add the hosts of a pattern such as `web[01:20]:2222`. Raises ValueError, or InventoryTooLarge."""
        host_pattern, port = (pattern, None) if literal else split_port(pattern)
        members = self.group(group, location).hosts
        names = [host_pattern] if literal else expand_ranges(host_pattern)
        self._entry_count += len(names)
        if len(names) > 1:  # a range copies its variables to every host
            self._entry_count += len(names) * len(variables)
        check_size(location, len(self.hosts), self._entry_count)
        for name in names:
            members[name] = location
            if port is not None and name not in self.hosts:
                self.host(name, location)["ansible_port"] = (port, location)
            self.host(name, location).update(variables)

    def finalize(self, report_problem: ReportError) -> None:
        all_group = self.group(ALL, self.location)
        for group in list(self.groups.values()):
            for child, location in group.children.items():
                self.group(child, location)
            for host, location in group.hosts.items():
                self.host(host, location)
                self._groups_by_host.setdefault(host, []).append(group.name)
        self._parents = {name: [] for name in self.groups}
        for group in self.groups.values():
            for child in group.children:
                self._parents[child].append(group.name)
        for name, parents in self._parents.items():
            if not parents and name != ALL:
                all_group.children[name] = self.groups[name].location
                parents.append(ALL)
        self._compute_depths(report_problem)

    def _compute_depths(self, report_problem: ReportError) -> None:
        """As in Ansible, a group's depth is its longest path to `all`."""
        pending_parent_counts = {name: len(parents) for name, parents in self._parents.items()}
        ready_groups = [name for name, count in pending_parent_counts.items() if not count]
        self.depths = dict.fromkeys(self.groups, 0)
        while ready_groups:
            name = ready_groups.pop()
            del pending_parent_counts[name]
            for child in self.groups[name].children:
                self.depths[child] = max(self.depths[child], self.depths[name] + 1)
                pending_parent_counts[child] -= 1
                if not pending_parent_counts[child]:
                    ready_groups.append(child)
        if pending_parent_counts:
            cyclic_group = next(
                name for name in pending_parent_counts if name in self._find_ancestors(self._parents[name])
            )
            report_problem(
                self.groups[cyclic_group].location,
                f'group "{cyclic_group}" is its own descendant; remove one group from the cycle of children',
            )

    def _find_ancestors(self, names: list[str]) -> set[str]:
        todo = list(names)
        seen = set(names)
        while todo:
            unvisited = set(self._parents[todo.pop()]) - seen
            seen |= unvisited
            todo += unvisited
        return seen

    def members(self, name: str) -> set[str]:
        return set(self.list_members(name))

    def list_members(self, name: str) -> list[str]:
        level = [name]
        seen = {name}
        hosts = dict[str, Location]()
        while level:
            next_level: list[str] = []
            for group in level:
                hosts.update(self.groups[group].hosts)
                next_level += [child for child in self.groups[group].children if child not in seen]
                seen.update(next_level)
            level = next_level
        return list(hosts)

    def lineage(self, host: str) -> list[str]:
        """A host's groups in ascending precedence: `all`, then by depth, `ansible_group_priority` and name."""
        direct_groups = tuple(self._groups_by_host.get(host, ()))
        if direct_groups not in self._lineages:
            names = self._find_ancestors(list(direct_groups)) - {ALL}
            ordered = sorted(names, key=lambda name: (self.depths[name], self._get_priority(name), name))
            self._lineages[direct_groups] = [ALL, *ordered]
        return self._lineages[direct_groups]

    def _get_priority(self, name: str) -> int:
        priority, _ = self.groups[name].vars.get("ansible_group_priority", (1, self.location))
        value = str(priority)
        return int(value) if value.removeprefix("-").isdecimal() else 1


def split_port(pattern: str) -> tuple[str, int | None]:
    match = _HOST_AND_PORT.fullmatch(pattern)
    host, port = (match["host"], int(match["port"])) if match else (pattern, None)
    address = _ADDRESS_6.fullmatch(host)
    if address and not _RANGE.fullmatch(host):
        return address[1], port
    return host, port


def expand_ranges(pattern: str) -> list[str]:
    """Expand ranges such as `web[01:03]` or `db[a:c]`. Raises ValueError if invalid or above `MAX_RANGE` names."""
    if "[" not in pattern and "]" not in pattern:
        return [pattern]
    match = _RANGE.search(pattern)
    if match is None:
        raise ValueError(f'"{pattern}" has an invalid range; use the form web[01:20] or db[a:c]')
    prefix = pattern[: match.start()]
    suffixes = expand_ranges(pattern[match.end() :])
    range_values = list(_expand_range(pattern, match[1] or "0", match[2], match[3]))
    if len(range_values) * len(suffixes) > MAX_RANGE:
        raise ValueError(f'"{pattern}" covers more than {MAX_RANGE} hosts; use smaller ranges')
    return [f"{prefix}{part}{rest}" for part in range_values for rest in suffixes]


def _expand_range(pattern: str, first: str, last: str, step: str | None) -> Iterator[str]:
    stride = int(step or 1)
    is_numeric = first.isdigit() and last.isdigit()
    is_padded = len(first) > 1 and first[0] == "0"
    if stride < 1 or first.isdigit() != last.isdigit() or (is_padded and len(first) != len(last)):
        raise ValueError(f'"{pattern}" has an invalid range; use the form web[01:20] or db[a:c]')
    letters = string.ascii_letters
    if is_numeric:
        low = int(first)
        high = int(last)
    else:
        low = letters.index(first)
        high = letters.index(last)
    if high < low or (high - low) // stride >= MAX_RANGE:
        raise ValueError(f'"{pattern}" has a range that ends before it starts, or has more than {MAX_RANGE} hosts')
    width = len(first) if is_numeric and first[0] == "0" else 0
    for number in range(low, high + 1, stride):
        yield str(number).zfill(width) if is_numeric else letters[number]
