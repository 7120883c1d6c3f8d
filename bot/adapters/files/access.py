"""Distinguishes an inaccessible path from a missing or empty one.

pathlib does not: `exists` and `is_dir` raise PermissionError or return False, depending on the Python version, and
`glob` finds nothing. Code that only locates a path therefore uses `os.path`, which never raises, and code that loads it
calls `check_access` first.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from bot.core.errors import ConfigError


@contextmanager
def report_denied_paths() -> Iterator[None]:
    """Turn a PermissionError for a path into a ConfigError."""
    try:
        yield
    except PermissionError as error:
        if not isinstance(error.filename, str | Path):
            raise
        advice = "check the permissions of this path and its parents, or run this as the bot's user"
        raise ConfigError.with_advice(f"{Path(error.filename)}: permission denied", advice) from error


def check_access(path: Path, *, listing: bool = False) -> None:
    """Raises ConfigError if permission to reach or enter `path`, or with `listing` to list it, is denied."""
    with suppress(OSError), report_denied_paths():  # the caller handles other errors, such as a missing path
        os.stat(f"{path}/.")  # the dot requires search permission on the directory itself
        if listing:
            os.listdir(path)


def is_readable_directory(path: Path) -> bool:
    return os.path.isdir(path) and os.access(path, os.R_OK | os.X_OK, effective_ids=True)
