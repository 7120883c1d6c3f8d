"""Runs a part of a host program on its own. Shell functions before it stand in for the tools that need root."""

import subprocess
from pathlib import Path
from shlex import quote


def run_shell(
    code: str, *arguments: object, cwd: Path | None = None, stdin: str = ""
) -> subprocess.CompletedProcess[str]:
    """Runs in a session of its own, because host programs signal their process group."""
    return subprocess.run(
        ["sh", "-c", code, "sh", *map(str, arguments)],
        input=stdin,
        cwd=cwd,
        capture_output=True,
        text=True,
        timeout=60,
        start_new_session=True,
        check=False,
    )


def define_tool(name: str, *lines: str, status: int = 0) -> str:
    """A shell function that prints the lines."""
    text = "".join(f"{line}\n" for line in lines)
    return f"{name}() {{ printf %s {quote(text)}; return {status}; }}\n"
