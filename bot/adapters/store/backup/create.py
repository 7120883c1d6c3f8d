"""Backs up a store to a single file while the bot is running."""

import os
import shutil
import sqlite3
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from sqlalchemy.exc import SQLAlchemyError

from bot.adapters.store.backup.archive import StoreSummary, pack_backup, summarize_store
from bot.adapters.store.checkpoints import HEADS_FILE
from bot.adapters.store.find import explain_missing_store, has_store
from bot.adapters.store.open import explain_move
from bot.adapters.store.signing_key import KEY, PUBLIC
from bot.adapters.store.sqlite_copy import copy_database
from bot.adapters.store.state_dir import DATABASE, open_or_create
from bot.adapters.store.transfer import copy_to_file
from bot.adapters.store.write_lock import describe_database_error
from bot.core.audit import find_anchors
from bot.core.errors import ConfigError, NoStore


@dataclass(frozen=True, slots=True)
class Backup:
    """A finished backup: the file, its size in bytes, its store, and whether it contains the signing key."""

    file: Path
    size: int
    store: StoreSummary
    key: bool


def create_backup(state: Path, file: Path, *, key: bool, created_at: str) -> Backup:
    """Write a consistent backup, dated `created_at`. `key` includes the signing key. Raises ConfigError."""
    if not has_store(state):
        raise NoStore(explain_missing_store(state))
    with _temporary_directory(file) as work_dir:
        copy_database(state / DATABASE, work_dir / DATABASE, 0o600)
        return _finish_backup(work_dir, state, file, key=key, created_at=created_at)


async def create_database_backup(url: str, state: Path, file: Path, *, key: bool, created_at: str) -> Backup:
    """Like `create_backup`, for a store on a database server. The backup holds it as SQLite."""
    with _temporary_directory(file) as work_dir:
        await copy_to_file(url, work_dir / DATABASE)
        return _finish_backup(work_dir, state, file, key=key, created_at=created_at)


@contextmanager
def _temporary_directory(file: Path) -> Iterator[Path]:
    """A temporary directory next to the backup. Converts write errors to ConfigError."""
    if file.exists():
        raise ConfigError(f"{file}: already exists; backups are never overwritten, so choose another name")
    try:
        work_dir = Path(tempfile.mkdtemp(prefix=f".{file.name}.", dir=file.parent))
    except OSError as error:
        raise ConfigError(f"{file}: cannot be written ({error.strerror})") from error
    try:
        yield work_dir
    except OSError as error:
        raise ConfigError(f"{error.filename or file}: the backup failed ({error.strerror or error})") from error
    except (sqlite3.Error, SQLAlchemyError) as error:
        raise ConfigError(f"{file}: the backup failed ({describe_database_error(error)})") from error
    finally:
        shutil.rmtree(work_dir, ignore_errors=True)


def _finish_backup(work_dir: Path, state: Path, file: Path, *, key: bool, created_at: str) -> Backup:
    summary = summarize_store(work_dir / DATABASE)
    if summary.moved_to:
        raise ConfigError(f"{state}: {explain_move(summary.moved_to)}")
    shutil.copyfile(state / PUBLIC, work_dir / PUBLIC)
    (work_dir / HEADS_FILE).write_text(_select_heads(state / HEADS_FILE, summary))
    if key:
        os.close(open_or_create(work_dir / KEY, os.O_WRONLY, 0o600))
        shutil.copyfile(state / KEY, work_dir / KEY)
    pack_backup(work_dir, file, created_at)
    return Backup(file, file.stat().st_size, summary, key)


def _select_heads(file: Path, store: StoreSummary) -> str:
    """The checkpoints that the copy covers. Later ones would make its log look truncated."""
    heads = find_anchors(file.read_text(errors="replace")) if file.exists() else ()
    return "".join(
        f"{head.format_line()}\n" for head in heads if head.epoch == store.epoch and head.seq <= store.entries
    )
