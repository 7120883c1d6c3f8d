"""Makes a test's directory readable for other users of this machine. By default pytest's directories are private."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import takewhile
from pathlib import Path


@contextmanager
def become_nobody() -> Iterator[None]:
    """Drop root privileges temporarily, if the process has them."""
    if os.geteuid():
        yield
        return
    os.seteuid(65_534)
    try:
        yield
    finally:
        os.seteuid(0)


def make_world_readable(directory: Path) -> None:
    """Let everybody pass through pytest's directories down to this one, and read it."""
    parents = takewhile(lambda path: not path.name.startswith("pytest-of-"), (directory, *directory.parents))
    for path in (*parents, next(path for path in directory.parents if path.name.startswith("pytest-of-"))):
        path.chmod(path.stat().st_mode | 0o055)
