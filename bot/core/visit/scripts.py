"""Loads the shell and awk files that are packaged next to the Python code that parses their output."""

from importlib.resources import files


def read_script(package: str, name: str, **numbers: int) -> str:
    """A packaged shell script, preceded by its limits as shell variables."""
    limits = "".join(f"{key}={value:d}\n" for key, value in numbers.items())
    return limits + files(package).joinpath(name).read_text("utf-8")
