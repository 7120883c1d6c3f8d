"""Removes comments and indentation from netdiag's own scripts before they are sent to a host.

A gate host has the scripts installed as they were written: its owner reads them, and their digests are their names.
"""

import re

_QUOTED_APOSTROPHE = "'\"'\"'"
_VARIABLE = re.compile(rf"^(\w+)='([^']*(?:{_QUOTED_APOSTROPHE}[^']*)*)'$", re.MULTILINE)
"""An assignment as `read_script` writes it. Its text may be shell, awk or Python."""
_PYTHON_START = re.compile(r'\s*(?:import \w|from [\w.]+ import |""")')
_LAYOUT = re.compile(r"\n(?: *(?:#.*)?\n)* *")
"""A line break, with the comment lines, empty lines and indentation that follow it."""
_LINE_WITH_HASH = re.compile(r"^.* # .*", re.MULTILINE)
_CODE_AND_COMMENT = re.compile(r"""((?:[^'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")*?) +# .*""")
"""A line whose comment begins outside of any quotes."""
_DOCSTRING = re.compile(r'^ *""".*?"""\n', re.MULTILINE | re.DOTALL)
_INDENT = re.compile(r"^ +", re.MULTILINE)


def compact_script(script: str) -> str:
    """The script and those in its variables, without comments, indentation and empty lines.

    No string or here-document in it may depend on a line that is empty, indented or like a comment.
    """
    if _PYTHON_START.match(script):
        return _compact_python(script)
    before, *assignments = _VARIABLE.split(script)
    parts = [_compact_lines(before)]
    for name, quoted_text, after in zip(assignments[::3], assignments[1::3], assignments[2::3], strict=True):
        text = quoted_text.replace(_QUOTED_APOSTROPHE, "'")
        if "\n" in text:
            text = compact_script(text)
        parts += [name, "='", text.replace("'", _QUOTED_APOSTROPHE), "'", _compact_lines(after)]
    return "".join(parts)


def _compact_lines(text: str) -> str:
    return _remove_trailing_comments(_LAYOUT.sub("\n", text))


def _compact_python(program: str) -> str:
    """One space remains for each level of indentation. The program may be compact already."""
    program = _DOCSTRING.sub("", program)
    indent_width = min(map(len, _INDENT.findall(program)), default=1)
    lines = []
    for line in program.split("\n"):
        code = line.lstrip(" ")
        if code and not code.startswith("#"):
            level = (len(line) - len(code)) // indent_width
            lines.append(f"{' ' * level}{code}\n")
    return _remove_trailing_comments("".join(lines))


def _remove_trailing_comments(text: str) -> str:
    def remove(line: re.Match[str]) -> str:
        match = _CODE_AND_COMMENT.fullmatch(line[0])
        return match[1] if match else line[0]

    return _LINE_WITH_HASH.sub(remove, text)
