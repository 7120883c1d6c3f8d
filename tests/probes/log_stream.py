"""Feeds lines to the awk programs that read logs, as a reader would."""

import subprocess
from collections.abc import Iterable

from bot.probes._shared.logs.script import MAX_LOG_BYTES, PARSE_ERRORS, SEARCH_ERRORS

SEARCH_PROGRAM = PARSE_ERRORS + SEARCH_ERRORS
NOW = 1767322810
"""2026-01-02 03:00:10 UTC."""


def run_awk(awk: str, program: str, lines: Iterable[str], **variables: object) -> str:
    options = [word for name, value in variables.items() for word in ("-v", f"{name}={value}")]
    text = "".join(f"{line}\n" for line in lines)
    argv = [*awk.split(), *options, program]
    return subprocess.run(argv, input=text, capture_output=True, text=True, check=True).stdout


def frame_log(lines: Iterable[str], *, written: int = 0, max_bytes: int = MAX_LOG_BYTES) -> list[str]:
    """The output of a reader of /app.log. Of a longer log, it has only the end."""
    text = "".join(f"{line}\n" for line in lines)[-max_bytes:]
    heading = ["ROOT reader log 0 0 / file:0:./app.log", "READER", f"READER log {written} {max_bytes} ./app.log"]
    return [*heading, text, "READER end"]


def search(awk: str, lines: Iterable[str], *, now: int = NOW, zone: str = "+0000", quoting: int = 0, **log: int):
    """The rows that the log search prints for one log."""
    output = run_awk(awk, SEARCH_PROGRAM, frame_log(lines, **log), now=f"{now} {zone}", quoting=quoting)
    return output.splitlines()


def select_findings(rows: Iterable[str]) -> list[str]:
    return [row for row in rows if not row.startswith(("error ", "unread "))]
