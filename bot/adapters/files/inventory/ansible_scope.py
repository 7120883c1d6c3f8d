"""Resolves each Ansible host's variables from its groups, its variable files and its own entry."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from bot.adapters.files.inventory.ansible_config import AnsibleConfig
from bot.adapters.files.inventory.ansible_files import VariableFiles
from bot.adapters.files.inventory.ansible_groups import ALL, UNGROUPED, AnsibleTree, Variables
from bot.adapters.files.inventory.templates import AllHostVariables, HostVariables


@dataclass(slots=True)
class AnsibleScope:
    """The variables of all hosts. `files` are those next to the inventory, then those of the project.

    Hosts with the same groups share their merged variables, since there may be 10,000 hosts and hundreds of variables.
    """

    tree: AnsibleTree
    config: AnsibleConfig
    files: Sequence[VariableFiles]
    relevant: frozenset[str]
    _group_vars: dict[str, list[Variables]] = field(default_factory=dict)
    _vars_by_lineage: dict[int, Variables] = field(default_factory=dict)
    _vars_by_host: dict[str, HostVariables] = field(default_factory=dict)
    _members: dict[str, list[str]] = field(default_factory=dict)

    def collect(self, host: str) -> Variables:
        lineage = self.tree.lineage(host)
        shared = self._vars_by_lineage.get(id(lineage))
        if shared is None:
            shared = self._vars_by_lineage[id(lineage)] = {}
            for layer in self._list_layers(lineage):
                shared.update({name: layer[name] for name in self.relevant & layer.keys()})
        return {**shared, **self._collect_host_vars(host)}

    def get_shared(self, name: str) -> Any:
        return next((layer[name] for layer in reversed(self._list_layers([ALL])) if name in layer), None)

    def compute(self, host: str, value: Any) -> Any:
        """Evaluate the templates in a host's value. Raises TemplateError."""
        return self._get_variables(host).compute(value)

    def _collect_host_vars(self, host: str) -> Variables:
        host_vars = self.tree.hosts[host]
        for files in self.files:
            if file_vars := files.read("host_vars", host):
                host_vars = {**host_vars, **file_vars}
        return host_vars

    def _list_layers(self, lineage: Sequence[str]) -> list[Variables]:
        layers = [self.config.variables, *(self.tree.groups[group].vars for group in lineage)]
        for group in lineage:
            if group not in self._group_vars:
                self._group_vars[group] = [files.read("group_vars", group) for files in self.files]
        for names in (lineage[:1], lineage[1:]):  # `all`, then the others
            for number in range(len(self.files)):
                layers += [self._group_vars[group][number] for group in names]
        return layers

    def _get_variables(self, host: str) -> HostVariables:
        if host not in self._vars_by_host:
            lineage = self.tree.lineage(host)
            file = Path(self.tree.locations[host].file).absolute()
            values: dict[str, Any] = {}
            for layer in (*self._list_layers(lineage), self._collect_host_vars(host)):
                values.update({name: value for name, (value, _) in layer.items()})
            values |= {
                "inventory_hostname": host,
                "inventory_hostname_short": host.partition(".")[0],
                "inventory_file": str(file),
                "inventory_dir": str(file.parent),
                "playbook_dir": str(self.config.directory),
                "group_names": sorted(set(lineage) - {ALL, UNGROUPED}),
                "groups": self._list_members(),
                "hostvars": AllHostVariables(self.tree.hosts, self._get_variables),
            }
            self._vars_by_host[host] = HostVariables(values)
        return self._vars_by_host[host]

    def _list_members(self) -> Mapping[str, list[str]]:
        if not self._members:
            self._members.update({name: self.tree.list_members(name) for name in self.tree.groups})
        return self._members
