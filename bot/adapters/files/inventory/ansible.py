"""Reads an Ansible inventory: groups, hosts and variables, with Ansible's precedence.

netdiag parses static files and evaluates most templates itself. Plugins, encrypted values and other templates are
delegated to Ansible if it is installed. Hosts that netdiag cannot log in to are skipped.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import accumulate, count
from pathlib import Path
from typing import Any

from bot.adapters.files.inventory.ansible_config import AnsibleConfig, find_config
from bot.adapters.files.inventory.ansible_data import read_groups
from bot.adapters.files.inventory.ansible_files import VariableFiles
from bot.adapters.files.inventory.ansible_groups import ALL, UNGROUPED, AnsibleTree, InventoryTooLarge, check_size
from bot.adapters.files.inventory.ansible_ini import read_ini_groups
from bot.adapters.files.inventory.ansible_paths import ProjectPaths
from bot.adapters.files.inventory.ansible_scope import AnsibleScope
from bot.adapters.files.inventory.ansible_vars import (
    CONNECTION,
    EXPECT,
    RELEVANT,
    REMEDY,
    convert_variables,
    drop_proxies,
)
from bot.adapters.files.inventory.draft import NAME, RESERVED, GivenValue, GroupDraft, HostDraft, InventoryDraft
from bot.adapters.files.inventory.programs import (
    ADHOC,
    INVENTORY,
    compute_with_ansible,
    is_installed,
    list_with_ansible,
    run_script,
)
from bot.adapters.files.inventory.sources import Kind, SourceFile
from bot.adapters.files.inventory.templates import TemplateError
from bot.core.errors import ConfigError, Location
from bot.core.hosts.ssh_arguments import Destination, parse_destination

_IMPLICIT = frozenset({ALL, UNGROUPED})
_NO_MAPPING = "was skipped: it must be a mapping (key: value)"
_NOT_IN_NAMES = re.compile(r"[^A-Za-z0-9._:-]")


def read_ansible(files: Sequence[SourceFile], folders: Sequence[Path]) -> InventoryDraft:
    config = find_config(files[0].path)
    draft = InventoryDraft(folders[0])
    tree = AnsibleTree(Location(str(files[0].path), 1))
    computed = _read_with_ansible(draft, tree, files, config)
    for file in files:
        if str(file.path) not in draft.sources:
            _read_file(draft, tree, file)
    tree.settle(draft.fault)
    for memberships in accumulate(len(tree.lineage(host)) for host in tree.hosts):
        check_size(tree.place, len(tree.hosts), memberships)
    places = [list(folders)]
    if config.folder not in [folder.absolute() for folder in folders]:
        places.append([config.folder])
    files_of = [] if computed else [VariableFiles(place, draft.notes.append) for place in places]
    scope = AnsibleScope(tree, config, files_of, RELEVANT)
    _add_hosts(draft, scope, [file.path for file in files if file.kind is not Kind.UNREADABLE])
    if (expect := scope.get_shared(EXPECT)) and isinstance(expect[0], dict):
        draft.expect, draft.expect_at = expect
    elif expect:
        draft.notes.append(f"{expect[1]}: {EXPECT} {_NO_MAPPING}")
    return draft


def _read_with_ansible(
    draft: InventoryDraft, tree: AnsibleTree, files: Sequence[SourceFile], config: AnsibleConfig
) -> bool:
    """If any file needs a plugin or Vault, have Ansible read all of them, since a plugin may use the other hosts."""
    unsupported = [file for file in files if file.kind in (Kind.PLUGIN, Kind.VAULT)]
    if not unsupported:
        return False
    usable = [file.path for file in files if file.kind is not Kind.UNREADABLE]
    try:
        if is_installed(INVENTORY):
            read_groups(tree, list_with_ansible(usable, config.folder), str(unsupported[0].path), draft.notes.append)
            draft.sources.update({str(path): INVENTORY for path in usable})
            return True
        reason = "which is not installed here. Install ansible-core, or run it elsewhere"
    except ConfigError as error:
        reason = f"but {error}. For details, run"
    for file in unsupported:
        plugin = file.value.get("plugin")
        what = f"configures the inventory plugin {plugin}" if plugin else "is encrypted with Ansible Vault"
        remedy = f"{INVENTORY} -i {file.path} --list > hosts.json"
        draft.notes.append(f"{file.path}: {what}, so only {INVENTORY} can read it, {reason}: {remedy}")
        draft.sources[str(file.path)] = "nobody"
    return False


def _read_file(draft: InventoryDraft, tree: AnsibleTree, file: SourceFile) -> None:
    """Add the hosts of one file. As in Ansible, an invalid file is skipped unless it was named explicitly."""
    name = str(file.path)
    try:
        draft.sources[name] = _parse_file(draft, tree, file)
    except ConfigError as error:
        if file.named or isinstance(error, InventoryTooLarge):
            raise
        draft.notes.append(f"{error}; the rest of this file was skipped")
        draft.sources[name] = "nobody"


def _parse_file(draft: InventoryDraft, tree: AnsibleTree, file: SourceFile) -> str:
    """Add the hosts of one file, and return the name of the program that read it. Raises ConfigError."""
    name = str(file.path)
    if file.kind is Kind.UNREADABLE:
        raise ConfigError(file.text)
    if file.kind is Kind.INI:
        read_ini_groups(tree, file.text, name, draft.fault if file.named else _raise_fault)
        return "netdiag"
    value = run_script(file.path) if file.kind is Kind.SCRIPT else file.value
    if not isinstance(value, dict):
        raise ConfigError(f"{name}:1: not the output of ansible-inventory; create it with: {REMEDY}")
    read_groups(tree, value, name, draft.notes.append)
    return "the script itself" if file.kind is Kind.SCRIPT else "netdiag"


def _raise_fault(place: Location, what: str) -> None:
    raise ConfigError(f"{place}: {what}")


class _HostSettings:
    def __init__(self, scope: AnsibleScope) -> None:
        self.given: dict[str, dict[str, GivenValue]] = {}
        self.faults: dict[str, tuple[Location, str]] = {}
        self.unclear: dict[str, None] = {}
        self.expected: dict[str, tuple[Any, Location]] = {}
        self._of_all = scope.get_shared(EXPECT)
        self._scope = scope

    def convert(self, host: str, computed: Mapping[str, Any] | None = None) -> None:
        place = self._scope.tree.places[host]
        variables = self._scope.collect(host) | {name: (value, place) for name, value in (computed or {}).items()}
        self.faults.pop(host, None)
        if EXPECT in variables and variables[EXPECT] != self._of_all:
            self.expected[host] = variables[EXPECT]

        def fault(place: Location, what: str) -> None:
            self.faults.setdefault(host, (place, what))

        self.given[host] = convert_variables(host, variables, {}, fault, partial(self._compute, host))

    def _compute(self, host: str, value: Any) -> Any:
        try:
            return self._scope.compute(host, value)
        except TemplateError:
            self.unclear[host] = None
            raise


def _add_hosts(draft: InventoryDraft, scope: AnsibleScope, sources: Sequence[Path]) -> None:
    tree, settings = scope.tree, _HostSettings(scope)
    for host in tree.hosts:
        settings.convert(host)
    if settings.unclear and is_installed(ADHOC):
        for host, values in _ask_ansible(draft, list(settings.unclear), sources, scope.config).items():
            settings.convert(host, values)
    _name_jumps(settings.given)
    titles = _make_names(draft, tree.hosts, "host")
    paths = ProjectPaths(scope.config.folder, draft.notes.append)
    for host, title in titles.items():
        given, place = settings.given[host], tree.places[host]
        if title != host:
            given.setdefault("address", GivenValue(host, place))
        paths.resolve(given)
        draft.hosts[title] = HostDraft(place, given, foreign=True)
        if host in settings.faults:
            draft.leave_out(title, *settings.faults[host])
        if host in settings.expected:
            written, place = settings.expected[host]
            _add_expected(draft, title, partial(scope.compute, host, written), place)
    for group, title in _make_names(draft, [name for name in tree.groups if name not in _IMPLICIT], "group").items():
        place = tree.groups[group].place
        draft.groups[title] = GroupDraft(place, {titles[host]: place for host in tree.list_members(group)})


def _add_expected(draft: InventoryDraft, title: str, compute: Callable[[], Any], place: Location) -> None:
    try:
        value = compute()
    except TemplateError as error:
        draft.notes.append(f"{place}: {EXPECT} of {title} was skipped: it cannot be evaluated here ({error})")
        return
    if not isinstance(value, dict):
        draft.notes.append(f"{place}: {EXPECT} of {title} {_NO_MAPPING}")
        return
    try:
        draft.expect_of("host", title, value, lambda _key: place)
    except ConfigError as error:  # 0.1.0 ignored this variable, so an error in it must not block any host
        draft.notes += [f"{line}; this was skipped" for line in error.lines]


def _ask_ansible(
    draft: InventoryDraft, hosts: Sequence[str], sources: Sequence[Path], config: AnsibleConfig
) -> Mapping[str, Mapping[str, Any]]:
    try:
        answers = compute_with_ansible(sources, config.folder, hosts, CONNECTION)
    except ConfigError as error:
        draft.notes.append(f"{len(hosts)} hosts have variables that netdiag cannot evaluate, and {error}")
        return {}
    for host, answer in answers.items():
        if "" in answer:
            draft.notes.append(f"{host}: Ansible cannot evaluate its variables either: {answer['']}")
    return {
        host: {name: value for name, value in answer.items() if value is not None}
        for host, answer in answers.items()
        if "" not in answer
    }


def _name_jumps(given: Mapping[str, dict[str, GivenValue]]) -> None:
    by_address = {str(settings["address"].value): host for host, settings in given.items() if "address" in settings}
    for host, settings in given.items():
        jump = settings.get("jump")
        if jump is None or not isinstance(jump.value, str) or "," in jump.value:
            continue
        try:
            there = parse_destination(jump.value)
        except ValueError:
            continue
        listed = there.host if there.host in given else by_address.get(there.host)
        if listed == host:
            settings.pop("jump")
            if "ssh_args" in settings:
                settings["ssh_args"] = drop_proxies(settings["ssh_args"])
        elif listed is not None and _is_same_login(there, given[listed]):
            settings["jump"] = GivenValue(listed, jump.place)


def _is_same_login(there: Destination, settings: Mapping[str, GivenValue]) -> bool:
    user, port = (settings[key].value if key in settings else None for key in ("user", "port"))
    return there.user in (None, user) and there.port in (None, port or 22)


def _make_names(draft: InventoryDraft, names: Iterable[str], kind: str) -> dict[str, str]:
    """Map names to ones that are valid in a target: a VM may be called "Web server (old)"."""
    found = {name: name if NAME.fullmatch(name) and name not in RESERVED else "" for name in names}
    taken = {*found.values(), *RESERVED}
    titles: dict[str, Iterator[str]] = {}
    for name in [name for name, title in found.items() if not title]:
        base = _NOT_IN_NAMES.sub("_", name).lstrip(".:-")[:200] or kind
        found[name] = next(title for title in titles.setdefault(base, _number_names(base)) if title not in taken)
        taken.add(found[name])
        draft.notes.append(f'{kind} "{name}" was renamed to {found[name]}: its name is not valid in a target')
    return found


def _number_names(base: str) -> Iterator[str]:
    yield base
    yield from (f"{base}_{number}" for number in count(2))
