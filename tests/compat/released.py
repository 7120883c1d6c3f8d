"""The public names of each release."""

import inspect
import re
from pathlib import Path
from typing import Any

from bot.compat import RENAMED
from bot.core.playbook.legacy_keys import RENAMED_KEYS

VARIABLE = {inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD}
RELEASES = sorted(Path(__file__).parent.glob("released-*.txt"))


def load_released_names(file: Path) -> dict[str, dict[str, list[str] | None]]:
    """Each module of a release with its names, and the parameters of functions."""
    modules: dict[str, dict[str, list[str] | None]] = {}
    for line in file.read_text("utf-8").splitlines():
        if line.startswith(" "):
            name, is_function, parameters = line.strip().removesuffix(")").partition("(")
            modules[next(reversed(modules))][name] = re.findall(r"[^, ]+", parameters) if is_function else None
        else:
            modules[line] = {}
    return modules


def get_new_names(target: Any) -> dict[str, str]:
    """The renamed parameters of a function, or the renamed members of a class and its bases."""
    new_names = dict(RENAMED_KEYS.get(getattr(target, "__qualname__", ""), {}))
    for definition in getattr(target, "__mro__", [target]):
        table = RENAMED.get(getattr(definition, "__module__", ""), {})
        if renames := table.get(getattr(definition, "__qualname__", "")):
            new_names |= renames.new_names
    return new_names
