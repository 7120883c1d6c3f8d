"""Loads the shell and awk files that are packaged next to the Python code that parses their output."""

import json
import re
import sys
from importlib.resources import files
from shlex import quote

_NOT_SENT = re.compile(r"\A(?:#.*\n)+|^ *# shellcheck .*\n", re.MULTILINE)


def read_script(module: str, name: str, **variables: int | str) -> str:
    """Return the script `name` from the directory of `module` (pass `__name__`), with `variables` assigned before it.

    The comment at the top of the file and shellcheck's directives are left out, because the text is sent to every host.
    The gather functions of all probes form one awk program, so an awk variable must begin with its probe's name.
    """
    text = files(sys.modules[module].__package__ or module).joinpath(name).read_text("utf-8")
    assign = _assign_in_awk if name.endswith(".awk") else _assign_in_shell
    return "".join(assign(key, value) for key, value in variables.items()) + _NOT_SENT.sub("", text)


def _assign_in_shell(name: str, value: int | str) -> str:
    return f"{name}={quote(str(value))}\n"


def _assign_in_awk(name: str, value: int | str) -> str:
    return f"BEGIN {{ {name} = {json.dumps(value, ensure_ascii=False)} }}\n"
