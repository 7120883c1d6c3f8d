"""Loads the shell and awk files that are packaged next to the Python code that parses their output."""

import sys
from importlib.resources import files


def read_script(module: str, name: str, **numbers: int) -> str:
    """The script `name` in the directory of `module` (pass `__name__`), preceded by its limits as shell variables."""
    limits = "".join(f"{key}={value:d}\n" for key, value in numbers.items())
    return limits + files(sys.modules[module].__package__ or module).joinpath(name).read_text("utf-8")
