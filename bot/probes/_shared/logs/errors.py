"""Parses the rows in which the log search lists each distinct error."""

import re
from collections.abc import Iterable

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts
from bot.core.visit.quotes import MAX_LOG_NAME_LENGTH
from bot.core.visit.units import Seconds

_TERMINATION_STATES = {
    "sQ": "timeout queue expired",
    "sC": "timeout connect expired",
    "sH": "timeout server expired before the response headers",
    "sD": "timeout server expired during the transfer",
    "SC": "no server accepted the connection",
    "SH": "the server closed before the response headers",
    "SD": "the server closed during the transfer",
    "RC": "HAProxy ran out of a local resource",
}
_ROW = re.compile(r"error ([^ ]+) ([0-9]{1,6}) ([0-9]{1,6}) ([0-9]{1,6}) (.+)")


class LoggedError(Facts):
    """The lines of one log that have the same message."""

    log: str
    """Path of the log, or "journal"."""
    message: str
    """The known phrases in the lines, and the address and port. "..." stands for other text."""
    count: int
    """Number of such lines in the part of the log that was read."""
    seconds_ago: Seconds[float]
    """Age of the newest one."""
    first_seconds_ago: Seconds[float]
    """Age of the oldest one."""


def split_errors(lines: Iterable[str]) -> tuple[list[str], list[LoggedError]]:
    """Return the other lines, and the errors, newest first."""
    other_lines: list[str] = []
    errors: dict[tuple[str, str], LoggedError] = {}
    for line in lines:
        if match := _ROW.fullmatch(line):
            error = _build_error(match)
            errors.setdefault((match[1], error.message), error)
        else:
            other_lines.append(line)
    return other_lines, sorted(errors.values(), key=lambda error: (error.seconds_ago, error.log, error.message))


def _build_error(match: re.Match[str]) -> LoggedError:
    log, count, newest_age, oldest_age, message = match.groups()
    if meaning := _TERMINATION_STATES.get(message.partition("termination state ")[2]):
        message += f" ({meaning})"
    return LoggedError(
        log=sanitize_text(log, MAX_LOG_NAME_LENGTH),
        message=sanitize_text(message),
        count=int(count),
        seconds_ago=float(newest_age),
        first_seconds_ago=float(oldest_age),
    )
