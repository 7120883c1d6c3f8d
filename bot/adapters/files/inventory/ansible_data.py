"""Reads Ansible groups and hosts from YAML, TOML or JSON, where members may be either mappings or lists."""

import json
from collections.abc import Callable, Mapping
from typing import Any

from bot.adapters.files.inventory.ansible_groups import AnsibleTree, Variables, check_size
from bot.adapters.files.inventory.lenient_yaml import Key, get_location
from bot.core.errors import ConfigError, Location

OnSkip = Callable[[str], None]

META = "_meta"


def read_groups(tree: AnsibleTree, groups: Mapping[str, Any], file: str, on_skip: OnSkip) -> None:
    for name, body in groups.items():
        if name != META:
            _read_group(tree, name, body, file, on_skip)
    meta = groups.get(META)
    hostvars = meta.get("hostvars") if isinstance(meta, dict) else None
    if isinstance(hostvars, dict):
        for name, raw_vars in hostvars.items():
            location = get_location(name, file)
            check_size(location, len(tree.hosts))
            tree.host(str(name), location).update(_locate_variables(raw_vars, file, location))


def _read_group(tree: AnsibleTree, name: str, body: Any, file: str, on_skip: OnSkip) -> None:
    """Add one group. Its keys are read in order, so the last value for a host wins."""
    location = get_location(name, file)
    group = tree.group(str(name), location)
    if isinstance(body, list) and not isinstance(name, Key):  # valid in script output, but not in YAML
        body = {"hosts": body}
    if not isinstance(body, dict):
        if body is not None:
            on_skip(f'{location}: "{name}" is not a group: its value is {str(body)[:60]!r}')
        return
    for key, section in body.items():
        if key == "vars":
            group.vars.update(_locate_variables(section, file, location))
        elif key == "children":
            for child, child_body in _read_names(section).items():
                group.children[child] = get_location(child, file)
                _read_group(tree, child, child_body, file, on_skip)
        elif key == "hosts":
            for pattern, raw_vars in _read_names(section).items():
                host_location = get_location(pattern, file)
                try:
                    variables = _locate_variables(raw_vars, file, host_location)
                    tree.add_hosts(group.name, pattern, variables, host_location, literal=isinstance(section, list))
                except ValueError as error:
                    on_skip(f"{host_location}: {error}")
        else:
            valid_keys = "hosts, children, vars"
            on_skip(f'{get_location(key, file)}: "{key}" of group "{name}" was skipped; known: {valid_keys}')


def _read_names(section: Any) -> Mapping[str, Any]:
    if isinstance(section, dict) or section is None:
        return section or {}
    return dict.fromkeys(map(str, section if isinstance(section, list) else [section]))


def _locate_variables(raw_vars: Any, file: str, location: Location) -> Variables:
    if not isinstance(raw_vars, dict):
        return {}
    return {
        key: (value, Location(file, key.line) if hasattr(key, "line") else location) for key, value in raw_vars.items()
    }


def parse_json(text: str, file: str) -> Any:
    try:
        return json.loads(text)
    except (ValueError, RecursionError) as error:
        raise ConfigError(f"{file}:{getattr(error, 'lineno', 1)}: not valid JSON: {error}") from None
