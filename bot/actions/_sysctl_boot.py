"""Finds the line that sets a sysctl at boot, and whether netdiag's file would take precedence over it."""

from collections.abc import Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from bot.core.sysctl_key import find_interface, swap_separators
from bot.probes.sysctl_boot import MODULE_BY_KEY_PREFIX, Assignment, SysctlBootFacts, SysctlFile


@dataclass(frozen=True, slots=True)
class Source:
    """The line that decides the value of a key."""

    file: str
    line: int
    value: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line} sets {self.value}"


def find_boot_source(boot: SysctlBootFacts, key: str) -> Source | None:
    """The line whose value the key has after a reboot. None if no file sets it."""
    if find_late_module(boot, key):
        return _find_last_assignment([boot.ufw], key)
    files = boot.drop_ins if boot.systemd else [*boot.drop_ins, boot.sysctl_conf]
    return _find_last_assignment([boot.ufw], key) or _find_last_assignment(files, key)


def find_reload_source(boot: SysctlBootFacts, key: str) -> Source | None:
    """The line that `sysctl -p` and `sysctl --system` apply last, even where systemd does not."""
    return _find_last_assignment([boot.sysctl_conf], key)


def find_late_module(boot: SysctlBootFacts, key: str) -> str:
    """The module that creates the key, if it is not loaded in time for sysctl.d. Otherwise ""."""
    return next((module for module in _list_possible_modules(key) if module in boot.late_modules), "")


def _list_possible_modules(key: str) -> list[str]:
    """A module usually names its directory: net.sctp belongs to sctp, and net.rds.tcp to rds_tcp."""
    if modules := [module for prefix, module in MODULE_BY_KEY_PREFIX.items() if key.startswith(prefix)]:
        return modules
    directories = key.split(".")[1 : 2 if find_interface(key) else -1]
    return ["_".join(directories[:depth]) for depth in range(len(directories), 0, -1)]


def add_drop_in(boot: SysctlBootFacts, path: str, key: str, value: str) -> SysctlBootFacts:
    assignment = Assignment(line=1, key=swap_separators(key), value=value)
    new_file = SysctlFile(path=path, target=path, assignments=[assignment], lines=1)
    files = {file.path.rpartition("/")[2]: file for file in (*boot.drop_ins, new_file)}
    return boot.model_copy(update={"drop_ins": [files[name] for name in sorted(files)]})


def _find_last_assignment(files: Sequence[SysctlFile | None], key: str) -> Source | None:
    """The last line that names the key wins. A glob counts only if no line names it (sysctl.d(5))."""
    path = swap_separators(key)
    matches = []
    for file in filter(None, files):
        matches += [(file, assignment) for assignment in file.assignments if _matches(path, assignment.key)]
    exact_matches = [(file, assignment) for file, assignment in matches if assignment.key == path]
    if not matches:
        return None
    file, last_assignment = (exact_matches or matches)[-1]
    return None if last_assignment.value is None else Source(file.target, last_assignment.line, last_assignment.value)


def _matches(path: str, glob: str) -> bool:
    parts = path.split("/")
    patterns = glob.split("/")
    return len(parts) == len(patterns) and all(map(fnmatchcase, parts, patterns))
