"""Follows a page as its reader does: writes the files, runs the commands, and compares what they print.

Standard input has the page's blocks of code as JSON. All commands of netdiag run in this process: each start takes a
second.
"""

import io
import json
import re
import shlex
import subprocess
import sys
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from typing import Any

from bot.cli import cli, commands

assert commands.__all__, "importing them registers them"

CHANGE_ID = re.compile(r"\bc[0-9a-f]{12}\b")
VARIABLE_OUTPUT = re.compile(rf"\s*…\s*|{CHANGE_ID.pattern}")


class FakeTerminal(io.StringIO):
    """A terminal. With TERM=dumb it has 80 columns and no colours."""

    def isatty(self) -> bool:
        """Always claim to be a terminal."""
        return True


def write_file(text: str) -> None:
    """Add a block to the file that its first line names."""
    name, _, content = text.removeprefix("# ").partition("\n")
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    with Path(name).open("a", encoding="utf-8") as file:
        file.write(content)


def run_netdiag(args: list[str]) -> str:
    """Everything that a command prints on a terminal."""
    run_cli: Any = cli
    with redirect_stdout(FakeTerminal()) as output, redirect_stderr(io.StringIO()) as stderr:
        run_cli(args, standalone_mode=False)
    return output.getvalue() + stderr.getvalue()


def check_session(text: str, change: str) -> str:
    """Run each command of a block and compare its output. Returns the ID of the change that was printed last."""
    for step in re.split(r"^\$ ", text, flags=re.MULTILINE)[1:]:
        command, _, expected = step.partition("\n")
        program, *args = shlex.split(CHANGE_ID.sub(change, command))
        output = run_netdiag(args) if program == "netdiag" else subprocess.check_output([program, *args], text=True)
        if not re.fullmatch(
            ".*".join(map(re.escape, VARIABLE_OUTPUT.split(expected.strip()))), output.strip(), re.DOTALL
        ):
            sys.exit(f"$ {command}\n{output}\n\nThe page shows:\n{expected}")
        change = [change, *CHANGE_ID.findall(output)][-1]
    return change


def main() -> None:
    change = ""
    for language, text in json.load(sys.stdin):
        if language == "yaml":
            write_file(text)
        elif language == "console":
            change = check_session(text, change)
        else:
            subprocess.run(["bash", "-ec", text], check=True)


if __name__ == "__main__":
    main()
