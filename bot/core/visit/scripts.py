"""Loads the shell and awk files that are packaged next to the Python code that parses their output."""

import json
import re
import sys
from importlib.resources import files
from shlex import quote

_FUNCTION_COMMENT = r"^(?: *#.*\n)+(?= *(?:function \w+\(|\w+\(\) [{(]))"
_STRIPPED_COMMENTS = re.compile(rf"\A(?:#.*\n)+|^ *# shellcheck .*\n|{_FUNCTION_COMMENT}", re.MULTILINE)


def read_script(module: str, name: str, **variables: int | str) -> str:
    """The script `name` next to `module`, after assignments of `variables`.

    Its header, its lint directives and the comments above its functions are left out, to keep the upload small.
    """
    text = files(sys.modules[module].__package__ or module).joinpath(name).read_text("utf-8")
    assign = _assign_in_awk if name.endswith(".awk") else _assign_in_shell
    return "".join(assign(key, value) for key, value in variables.items()) + _STRIPPED_COMMENTS.sub("", text)


def _assign_in_shell(name: str, value: int | str) -> str:
    return f"{name}={quote(str(value))}\n"


def _assign_in_awk(name: str, value: int | str) -> str:
    return f"BEGIN {{ {name} = {json.dumps(value, ensure_ascii=False)} }}\n"
