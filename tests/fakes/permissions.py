"""Makes file permissions apply to root, and opens pytest's private directories to other users."""

import ctypes
import os
import stat
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import takewhile
from pathlib import Path

CAPABILITY_VERSION_3 = 0x20080522


def find_unprivileged_uid() -> int:
    """For root, this is the checkout's owner: nobody else may be able to import from it."""
    return os.geteuid() or Path(__file__).stat().st_uid


@contextmanager
def drop_privileges() -> Iterator[None]:
    """Continue as `find_unprivileged_uid()`. If that is root, this thread and new ones lose their capabilities."""
    if os.geteuid():
        yield
    elif owner := find_unprivileged_uid():
        os.seteuid(owner)
        try:
            yield
        finally:
            os.seteuid(0)
    else:
        with _clear_effective_capabilities():
            yield


@contextmanager
def _clear_effective_capabilities() -> Iterator[None]:
    libc = ctypes.CDLL(None, use_errno=True)
    header = (ctypes.c_uint32 * 2)(CAPABILITY_VERSION_3, 0)
    # The effective, permitted and inheritable set, for the lower and the upper 32 capabilities.
    original = (ctypes.c_uint32 * 6)()
    assert libc.capget(header, original) == 0
    cleared = (ctypes.c_uint32 * 6)(0, *original[1:3], 0, *original[4:])
    assert libc.capset(header, cleared) == 0
    try:
        yield
    finally:
        assert libc.capset(header, original) == 0


def is_public(directory: Path) -> bool:
    """Whether every user can enter the directory."""
    return all(path.stat().st_mode & stat.S_IXOTH for path in (directory, *directory.parents))


def make_world_readable(directory: Path) -> None:
    """Let everybody pass through pytest's directories down to this one, and read it."""
    parents = takewhile(lambda path: not path.name.startswith("pytest-of-"), (directory, *directory.parents))
    for path in (*parents, next(path for path in directory.parents if path.name.startswith("pytest-of-"))):
        path.chmod(path.stat().st_mode | 0o055)
