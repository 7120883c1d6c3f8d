"""Copies an SQLite database consistently while other processes write to it."""

import os
import sqlite3
from contextlib import closing
from pathlib import Path
from urllib.parse import quote

from bot.adapters.store.state_dir import open_or_create


def copy_database(source: Path, target: Path, mode: int | None = None) -> None:
    """Copy atomically, with `mode` or the source's mode. Raises OSError, or sqlite3.Error if the source is corrupt."""
    temp_file = target.with_name(f"{target.name}.{os.getpid()}")
    temp_file.unlink(missing_ok=True)
    os.close(open_or_create(temp_file, os.O_RDWR, source.stat().st_mode & 0o777 if mode is None else mode))
    try:
        with open_read_only(source) as reader, closing(sqlite3.connect(temp_file)) as writer:
            # One step is a single read transaction, which in WAL mode does not block writers.
            reader.backup(writer)
            writer.execute("PRAGMA journal_mode=DELETE")
        flush_to_disk(temp_file)
        temp_file.replace(target)
    finally:
        temp_file.unlink(missing_ok=True)
    flush_to_disk(target.parent)


def flush_to_disk(path: Path) -> None:
    handle = os.open(path, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


def open_read_only(database: Path) -> closing[sqlite3.Connection]:
    """Open an existing SQLite database read-only, for use in a `with` block. Raises sqlite3.Error."""
    return closing(sqlite3.connect(f"file:{quote(str(database))}?mode=ro", uri=True))
