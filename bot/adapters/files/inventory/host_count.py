"""Refuses an inventory with too many hosts before it is fully parsed, which could take minutes and gigabytes."""

import re
from typing import Any

from bot.adapters.files.inventory.ansible_groups import MAX_HOSTS, check_size

_HOST_LIST = re.compile(r'"hosts"\s*:\s*[\[{]')
_NEXT_NAME = re.compile(r'\s*"([^"]*)"\s*(?::\s*(?:null|\{[^{}]*\})\s*)?,?')


def check_partial_hosts(file: str, value: Any) -> None:
    """Count the hosts in a partly parsed document of netdiag or Ansible. Raises InventoryTooLarge."""
    groups = [value, *value.values()] if isinstance(value, dict) else []
    names = set[str]()
    seen = set[int]()
    while groups:
        group = groups.pop()
        if isinstance(group, dict) and id(group) not in seen:  # an alias repeats a group
            seen.add(id(group))
            hosts = group.get("hosts")
            children = group.get("children")
            if isinstance(hosts, dict | list):
                names.update(map(str, hosts))
            if isinstance(children, dict):
                groups += children.values()
    check_size(file, len(names))


def check_json_hosts(file: str, text: str) -> None:
    """Scan JSON for host names. A variable may be called "hosts" too, so this refuses only at twice the limit."""
    names = set[str]()
    for start in _HOST_LIST.finditer(text):
        offset = start.end()
        while len(names) <= 2 * MAX_HOSTS + 1 and (name := _NEXT_NAME.match(text, offset)):
            names.add(name[1])
            offset = name.end()
        check_size(file, len(names) // 2)
