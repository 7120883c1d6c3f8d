"""Creates the state directory and its files with the right owners and permissions.

A new directory is private (0700). A group-writable setgid directory (`install -d -m 2770 -g netdiag DIR`) is shared, so
that the bot and terminal approvers can use one store. In both cases only the owner can read the signing key.
"""

import contextlib
import errno
import os
import stat
import threading
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from bot.core.errors import ConfigError, Unavailable
from bot.core.text import sanitize_text

DATABASE = "netdiag.db"
HALT = "halt"
HEADS = "heads.log"
SQLITE_SIDE_FILES = (f"{DATABASE}-wal", f"{DATABASE}-shm", f"{DATABASE}-journal")
"""SQLite's side files. A replacement database would mistake them for its own."""
TRANSIENT_ERRNOS = frozenset(
    {errno.ENOSPC, errno.EDQUOT, errno.EROFS, errno.EIO, errno.ESTALE, errno.ENOTCONN, errno.ETIMEDOUT}
)
"""Errors that may clear without intervention: a disk that is full, read-only or not mounted yet."""


@dataclass(frozen=True, slots=True)
class StateDir:
    """A state directory that is ready for use. `file` is the mode of its shared files."""

    path: Path
    file: int

    @property
    def database(self) -> Path:
        return self.path / DATABASE

    @property
    def halt_reason(self) -> str | None:
        """The first line of the `halt` file, which stops all changes even without a database.

        None if it is absent.
        """
        file = self.path / HALT
        try:
            content = file.read_text(errors="replace").strip()
        except FileNotFoundError:
            return None
        except OSError as error:
            return f"{file} cannot be read ({error.strerror})"
        first_line, _, _ = content.partition("\n")
        reason = sanitize_text(first_line) or "no reason given"
        return f"{reason} ({file})"


def prepare_state_dir(state: Path) -> StateDir:
    """Create the state directory (0700) if it does not exist. Raises ConfigError when it cannot be used."""
    try:
        state.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        raise _build_config_error(f"{state}: the state directory cannot be created or read", error) from error
    return find_state_dir(state)


def find_state_dir(state: Path) -> StateDir:
    """The state directory as it is, or as it would be created. Raises ConfigError if it is unusable."""
    try:
        mode = state.stat().st_mode
    except FileNotFoundError:
        return StateDir(state, 0o600)
    except OSError as error:
        raise _build_config_error(f"{state}: the state directory cannot be read", error) from error
    if mode & stat.S_IWOTH:
        raise ConfigError(f"{state}: the state directory is world-writable; run chmod o-w {state}")
    if not os.access(state, os.X_OK, effective_ids=True):
        raise ConfigError(
            f"{state}: permission denied for the state directory; run this as its owner, or have it shared with you"
        )
    is_shared = mode & stat.S_ISGID and mode & stat.S_IWGRP
    return StateDir(state, 0o660 if is_shared else 0o600)


_lock = threading.Lock()
_saved_umasks: list[int] = []  # the original umask, once for each database that is being opened


@contextlib.contextmanager
def share_new_files(database: str | None) -> Iterator[None]:
    """Relax the umask while opening a group-writable database, so that its side files start out group-writable.

    SQLite sets their mode only after creating them, and another user who opens the store in between would be stuck in
    read-only mode. The umask is process-wide, so it is restored once the last database has opened.
    """
    try:
        is_shared = bool(database) and os.stat(str(database)).st_mode & stat.S_IWGRP
    except OSError:
        is_shared = False
    if not is_shared:
        yield
        return
    with _lock:
        mask = os.umask(0o077)
        os.umask(mask & ~stat.S_IRWXG)
        _saved_umasks.append(_saved_umasks[0] if _saved_umasks else mask)
    try:
        yield
    finally:
        with _lock:
            mask = _saved_umasks.pop()
            if not _saved_umasks:
                os.umask(mask)


def create_database_file(state_dir: StateDir) -> None:
    """Create the database file with its mode. SQLite gives its journal files the same mode and owner."""
    if not state_dir.database.exists():
        try:
            os.close(open_or_create(state_dir.database, os.O_RDWR, state_dir.file))
        except OSError as error:
            raise _build_config_error(f"{state_dir.database}: cannot be created", error) from error


def _build_config_error(message: str, error: OSError) -> ConfigError:
    error_class = Unavailable if error.errno in TRANSIENT_ERRNOS else ConfigError
    return error_class(f"{message} ({error.strerror})")


def share_database_files(state_dir: StateDir) -> tuple[Sequence[str], str]:
    """Make a database group-writable if its directory was shared later. Returns the changed files and any error."""
    if not state_dir.file & stat.S_IWGRP:
        return (), ""
    gid = state_dir.path.stat().st_gid
    changed_files = []
    for file in (state_dir.database, *(state_dir.path / name for name in SQLITE_SIDE_FILES)):
        try:
            if _share_file(file, gid, state_dir.file):
                changed_files.append(file.name)
        except FileNotFoundError:
            continue
        except OSError as error:
            advice = f"run `chgrp {gid} {state_dir.path}/*` as root, and start netdiag again"
            return changed_files, f"{file}: {error.strerror}; {advice}"
    return changed_files, ""


def _share_file(file: Path, gid: int, added_mode: int) -> bool:
    """Change a file's group and add permissions, without following symlinks that the group may have planted.

    Returns whether anything changed. Raises OSError.
    """
    handle = os.open(file, os.O_PATH | os.O_NOFOLLOW)  # closing a regular descriptor would release SQLite's locks
    try:
        info = os.fstat(handle)
        fd_path = f"/proc/self/fd/{handle}"
        mode = stat.S_IMODE(info.st_mode)
        is_owner_or_root = os.geteuid() in (info.st_uid, 0)
        if not stat.S_ISREG(info.st_mode) or not is_owner_or_root:
            return False
        if (info.st_gid, mode) == (gid, mode | added_mode):
            return False
        if info.st_gid != gid:
            os.chown(fd_path, -1, gid)  # before chmod, or the old group would briefly gain access
        os.chmod(fd_path, mode | added_mode)
        return True
    finally:
        os.close(handle)


def open_or_create(path: Path, flags: int, mode: int) -> int:
    """Open or create a file. One that root creates gets the directory's owner, so `sudo` cannot lock the bot out."""
    try:
        return os.open(path, flags)
    except FileNotFoundError:
        handle = os.open(path, flags | os.O_CREAT, mode)
    if os.geteuid() == 0:
        parent_stat = path.parent.stat()
        os.fchown(handle, parent_stat.st_uid, parent_stat.st_gid)
    os.fchmod(handle, mode)  # the umask may have removed bits
    return handle
