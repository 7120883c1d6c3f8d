"""Shell and awk code lives in files, gets its limits as variables, and documents its functions."""

import ast
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from itertools import pairwise
from pathlib import Path
from types import ModuleType

import pytest

from bot.core.visit.program import compose_program
from bot.core.visit.scripts import read_script
from bot.probes import catalog

ROOT = Path(__file__).parents[3]
MAX_LINES = 15
SPECIAL_CHARACTERS = 'it\'s "a" $HOME `b` \\n\n# not a comment'
SCRIPT_SYNTAX = re.compile(r"\$[\w{(]|\bfunction \w+\(|\b(?:BEGIN|END) \{|; (?:then|do)\b")


@pytest.fixture
def load(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., str]]:
    """Write a script into a temporary package, and load it."""
    (tmp_path / "scripted").mkdir()
    (tmp_path / "scripted" / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)
    parser = ModuleType("scripted.parser")
    parser.__package__ = "scripted"
    monkeypatch.setitem(sys.modules, parser.__name__, parser)

    def write_and_load(name: str, text: str, **variables: int | str) -> str:
        (tmp_path / "scripted" / name).write_text(text)
        return read_script(parser.__name__, name, **variables)

    yield write_and_load
    sys.modules.pop("scripted", None)


@pytest.mark.parametrize(
    ("name", "command", "text"),
    [
        ("a.sh", ["sh", "-c"], 'printf "%s|%s" "$((LIMIT + 1))" "$TEXT"\n'),
        ("a.awk", ["awk"], 'BEGIN { printf "%s|%s", LIMIT + 1, TEXT }\n'),
    ],
)
def test_variables_reach_the_script_unchanged(load, name: str, command: list[str], text: str) -> None:
    script = load(name, text, LIMIT=41, TEXT=SPECIAL_CHARACTERS)
    assert (
        subprocess.run([*command, script], capture_output=True, text=True, check=True).stdout
        == f"42|{SPECIAL_CHARACTERS}"
    )


def test_header_directives_and_function_comments_are_not_sent(load) -> None:
    text = "# Purpose.\n#\n# More.\n\n# Doc.\nf() {\n  # Why.\n  # shellcheck disable=SC2086 # a list\n  echo $1\n}\n"
    assert load("a.sh", text) == "\nf() {\n  # Why.\n  echo $1\n}\n"


def find_long_scripts(source: str) -> list[int]:
    """The line numbers of the strings with too many lines of shell or awk. Docstrings do not count."""
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    line_numbers = set()
    for node in nodes:
        if isinstance(node, ast.Constant | ast.JoinedStr) and node not in docstrings:
            parts = [part.value for part in ast.walk(node) if isinstance(part, ast.Constant)]
            text = "".join(part for part in parts if isinstance(part, str)).strip()
            if len(text.splitlines()) > MAX_LINES and SCRIPT_SYNTAX.search(text):
                line_numbers.add(node.lineno)
    return sorted(line_numbers)


@pytest.mark.parametrize(("lines", "found"), [(MAX_LINES, []), (MAX_LINES + 1, [1])])
@pytest.mark.parametrize("line", ['echo "$1" {limit}\n', "function f(a) {{ return {limit} }}\n"])
def test_long_scripts_are_detected(line: str, lines: int, found: list[int]) -> None:
    assert find_long_scripts(f"SCRIPT = f'''\n{line * lines}'''") == found


@pytest.mark.exhaustive
def test_no_python_string_holds_a_long_script() -> None:
    files = (ROOT / "bot").rglob("*.py")
    assert [f"{file}:{line}" for file in files for line in find_long_scripts(file.read_text("utf-8"))] == []


def test_awk_variables_begin_with_the_name_of_their_probe() -> None:
    """All gather functions share one awk program, in which a second assignment would silently win."""
    variables = [
        (name, variable)
        for name, probe in catalog().items()
        if probe.gather
        for variable in re.findall(r"^BEGIN \{ (\w+) = ", probe.gather.awk, re.MULTILINE)
    ]
    assert variables
    assert [variable for name, variable in variables if not variable.startswith(f"{name.upper()}_")] == []


def test_every_function_has_a_comment() -> None:
    definitions = {".sh": r" *\w+\(\) [{(]", ".awk": r" *function \w+\("}
    missing = []
    for file in (*ROOT.glob("bot/**/*.sh"), *ROOT.glob("bot/**/*.awk"), *ROOT.glob("netdiag_demo/**/*.sh")):
        lines = [line for line in file.read_text("utf-8").splitlines() if "# shellcheck" not in line]
        for previous, line in pairwise(lines):
            if re.match(definitions[file.suffix], line) and not previous.lstrip().startswith("#"):
                missing.append(f"{file.name}: {line}")
    assert missing == []


def test_the_program_of_a_visit_is_ascii() -> None:
    """One other character doubles the size of the string, of which a sweep holds hundreds of copies."""
    program = compose_program(tuple(catalog().values()), nonce="0" * 32)
    assert [line for line in program.splitlines() if not line.isascii()] == []
