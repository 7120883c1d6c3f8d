"""Keeps imports of earlier releases working, with a DeprecationWarning that names the new location.

Each row of `moved.tsv` has an old module or name, a tab, and its current location. Update the right side when you move
it again. Names and submodules that moved with their module need no row. A removed module is created on import. A module
that still exists, perhaps as a package, also resolves its old names. `renames.py` does the same for members and
parameters. The demo keeps its own tables. `bot/_startup.py` decides whether a process needs any of this.
"""

import sys
import warnings
from collections.abc import Sequence
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import find_spec
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

from bot.compat.renames import add_old_names, parse_renames, restore_result
from bot.compat.retired_methods import add_retired_methods


def _read_rows(table: str) -> list[str]:
    directories = (Path(__file__).parent, Path(__file__).parents[2] / "netdiag_demo")
    return [row for directory in directories for row in (directory / table).read_text("utf-8").splitlines()]


MOVED: dict[str, str] = dict(row.split("\t") for row in _read_rows("moved.tsv"))
"""Maps `module` and `module:name` of earlier releases to their current locations."""
RENAMED = parse_renames(_read_rows("renamed.tsv"))
_LISTED_MODULES = frozenset(key.partition(":")[0] for key in MOVED) | RENAMED.keys()


def _find_successor(module: str) -> str | None:
    """The current name of a module that has a row, or that moved with its package."""
    package, _, name = module.rpartition(".")
    if module in MOVED or not isinstance(sys.modules.get(package), _RemovedModule):
        return MOVED.get(module)
    current = import_module(str(_find_successor(package)))
    successor = f"{current.__name__}.{name}"
    return successor if hasattr(current, "__path__") and find_spec(successor) else None


def _load_moved(module: str, name: str) -> Any:
    """Resolve an old name of `module`. Raises AttributeError if there is no such name."""
    new_module, _, new_name = MOVED.get(f"{module}:{name}", f"{_find_successor(module)}:{name}").partition(":")
    value = _resolve(new_module, new_name)
    warnings.warn(f"{module}.{name} is {new_module}.{new_name} now", DeprecationWarning, stacklevel=3)
    return value


def _resolve(module: str, name: str) -> Any:
    """The current value of a name, as its old name gave it."""
    return restore_result(getattr(import_module(module), name), RENAMED.get(module, {}).get(name))


def _moved_with_module(module: str, name: str) -> bool:
    """Whether a module that became a package had this name. Submodules are left to the import system."""
    if module not in MOVED or name.startswith("_"):
        return False
    is_submodule = PathFinder.find_spec(name, sys.modules[module].__dict__.get("__path__", ()))
    return not is_submodule and hasattr(import_module(MOVED[module]), name)


class _RemovedModule(ModuleType):
    """A module of an earlier release that no longer has a file."""

    def __getattr__(self, name: str) -> Any:
        if name == "__all__":  # for `from module import *`
            current = import_module(str(_find_successor(self.__name__)))
            renamed = [key.partition(":")[2] for key in MOVED if key.startswith(f"{self.__name__}:")]
            return [item for item in (*getattr(current, name, vars(current)), *renamed) if not item.startswith("_")]
        is_renamed = f"{self.__name__}:{name}" in MOVED
        submodule = f"{self.__name__}.{name}"
        if name.startswith("__") or (not is_renamed and _find_successor(submodule)):  # the import system loads it
            raise AttributeError(f"module {self.__name__!r} has no attribute {name!r}")
        return _load_moved(self.__name__, name)


class _ChangedModule(ModuleType):
    """A module that still exists. Importing a removed submodule must not shadow one of its old names."""

    @property
    def __all__(self) -> list[str]:
        """What `from module import *` imports, including the old names of what was renamed in this module.

        They are bound here, so that the import does not warn about names that the program may never use.
        """
        prefix = f"{self.__name__}:"
        names = list(vars(self).get("__all__") or (name for name in vars(self) if not name.startswith("_")))
        for old, new in MOVED.items():
            if old.startswith(prefix) and new.startswith(prefix):
                name = old.removeprefix(prefix)
                vars(self)[name] = _resolve(self.__name__, new.removeprefix(prefix))
                names.append(name)
        return names

    def __setattr__(self, name: str, value: object) -> None:
        if not isinstance(value, _RemovedModule) or f"{self.__name__}:{name}" not in MOVED:
            super().__setattr__(name, value)


class _ChangedModuleLoader(SourceFileLoader):
    """Loads a module that still exists, and makes its old names resolve."""

    def exec_module(self, module: ModuleType) -> None:
        """Run the module, and add a `__getattr__` that tries the old names before the module's own."""
        super().exec_module(module)
        add_retired_methods(module)
        add_old_names(module, RENAMED.get(module.__name__, {}))
        module_name = module.__name__
        if module_name == "bot.core.playbook.file_format":
            import_module("bot.compat.playbook_models").add_old_fields(module)
        original_getattr = module.__dict__.get("__getattr__")

        def find(name: str) -> Any:
            if f"{module_name}:{name}" in MOVED or _moved_with_module(module_name, name):
                return _load_moved(module_name, name)
            if original_getattr is not None:
                return original_getattr(name)
            raise AttributeError(f"module {module_name!r} has no attribute {name!r}")

        module.__dict__["__getattr__"] = find
        module.__class__ = _ChangedModule


class _MovedFinder(MetaPathFinder, Loader):
    """Finds the modules in the table, and ignores every other import."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        """The spec of a listed module. Removed modules count as packages, because some had submodules."""
        if name not in _LISTED_MODULES and not _find_successor(name):
            return None
        spec = PathFinder.find_spec(name, path, target)
        if spec is None or spec.origin is None:  # no origin: only a leftover directory, such as one with __pycache__
            return ModuleSpec(name, self, is_package=not name.endswith(".__main__"))
        if isinstance(spec.loader, SourceFileLoader):
            spec.loader = _ChangedModuleLoader(spec.loader.name, spec.loader.path)
        return spec

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """An empty module, whose names are resolved on access."""
        return _RemovedModule(spec.name)

    def exec_module(self, module: ModuleType) -> None:
        """There is nothing to run."""

    def get_code(self, name: str) -> CodeType:
        """The code that `python -m` runs for a package that moved."""
        source = f"import runpy; runpy.run_module({_find_successor(name)!r}, run_name='__main__', alter_sys=True)"
        return compile(source, f"<{name}>", "exec")


def find_moved_modules() -> None:
    if not any(isinstance(finder, _MovedFinder) for finder in sys.meta_path):
        sys.meta_path.insert(0, _MovedFinder())
