"""Writes several files atomically: all of them or none, and never a partial file."""

import os
import re
import secrets
import shutil
import signal
import stat
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from difflib import unified_diff
from io import StringIO
from pathlib import Path

from bot.core.errors import ConfigError

_MANAGED = re.compile(
    rb"(?:ansible|puppet|chef|salt|terraform)[ -]managed|managed by (?:ansible|puppet|chef|salt|terraform)|do not edit",
    re.IGNORECASE,
)
_HEAD_BYTES = 2_000


@dataclass(frozen=True, slots=True)
class FileChange:
    """The new content of a file. `before` is None if the file is being created."""

    path: Path
    before: bytes | None
    after: bytes

    def format_diff(self) -> str:
        target = self.path.absolute()
        name = target.relative_to(Path.cwd() if target.is_relative_to(Path.cwd()) else "/")
        names = ("/dev/null" if self.before is None else f"a/{name}", f"b/{name}")
        lines = (_split_lines(self.before or b""), _split_lines(self.after))
        diff = unified_diff(*lines, *names)
        return "".join(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in diff)


def _split_lines(content: bytes) -> list[str]:
    """Split on newlines only, unlike `splitlines`."""
    return StringIO(content.decode("utf-8", errors="replace"), newline="\n").readlines()


def explain_unwritable(change: FileChange) -> str | None:
    """The reason the file should not be written (read-only, or managed by another tool), or None."""
    marker = _MANAGED.search((change.before or b"")[:_HEAD_BYTES])
    if marker:
        return f"it is marked as managed by another tool ({marker[0].decode()})"
    directory = next(directory for directory in change.path.absolute().parents if directory.exists())
    if change.before is not None and not os.access(change.path, os.W_OK):
        return f"it {_describe_unwritable(change.path)}"
    if os.access(directory, os.W_OK):
        return None
    return f"{directory} {_describe_unwritable(directory)}"


def _describe_unwritable(path: Path) -> str:
    info = path.stat()
    has_other_owner = info.st_uid != os.geteuid() and info.st_mode & stat.S_IWUSR
    if has_other_owner:
        return "belongs to another user: run this with `sudo`"
    return "is read-only"


def find_checkout(path: Path) -> Path | None:
    return next((directory for directory in path.absolute().parents if (directory / ".git").exists()), None)


def write_atomically(changes: Sequence[FileChange]) -> None:
    """Write all files or none, keeping modes and owners. Raises ConfigError, also on a concurrent edit."""
    with _hold_signals():
        staged_files: list[tuple[FileChange, Path, Path]] = []
        installed_files: list[tuple[FileChange, Path]] = []
        change = None
        try:
            for change in changes:
                target = change.path.resolve()  # preserve symlinks
                staged_files.append((change, target, _write_temp_file(target, change.after)))
            for change, target, temp_file in staged_files:
                _install(change, target, temp_file)
                installed_files.append((change, target))
        except OSError as error:
            for installed_change, target in reversed(installed_files):
                _roll_back(installed_change, target)
            assert change is not None
            if isinstance(error, FileExistsError):
                reason = "it already exists"
            else:
                reason = error.strerror or str(error)
            raise ConfigError(f"{change.path}: cannot be written ({reason}); nothing was changed") from None
        finally:
            for _, _, temp_file in staged_files:
                temp_file.unlink(missing_ok=True)


@contextmanager
def _hold_signals() -> Iterator[None]:
    previous_mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM, signal.SIGHUP})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, previous_mask)


def _write_temp_file(target: Path, content: bytes) -> Path:
    target.parent.mkdir(parents=True, exist_ok=True)
    temp_file = target.with_name(f".{target.name}.{secrets.token_hex(4)}")
    mode = 0o600 if target.exists() else 0o666  # a private file must not be readable even briefly
    try:
        with open(temp_file, "xb", opener=lambda path, flags: os.open(path, flags, mode)) as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        if target.exists():
            target_stat = target.stat()
            shutil.copystat(target, temp_file)
            os.utime(temp_file)
            if (target_stat.st_uid, target_stat.st_gid) != (temp_file.stat().st_uid, temp_file.stat().st_gid):
                os.chown(temp_file, target_stat.st_uid, target_stat.st_gid)
    except OSError:
        temp_file.unlink(missing_ok=True)
        raise
    return temp_file


def _install(change: FileChange, target: Path, temp_file: Path) -> None:
    if change.before is None:
        os.link(temp_file, target)  # fails if the file exists
        return
    if target.read_bytes() != change.before:
        raise OSError(0, "it was modified concurrently; try again")
    os.replace(temp_file, target)


def _roll_back(change: FileChange, target: Path) -> None:
    with suppress(OSError):
        if change.before is None:
            target.unlink()
        else:
            os.replace(_write_temp_file(target, change.before), target)
