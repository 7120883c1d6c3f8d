"""Packs and unpacks the tar file of a backup, and checks that it is complete.

It contains `backup.json`, `netdiag.db`, `audit.pub`, `heads.log` and, only on request, `audit.key`. `backup.json` holds
the format and each file's size and SHA-256, so that truncated or damaged backups are detected.
"""

import hashlib
import json
import os
import shutil
import sqlite3
import tarfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bot.adapters.store import tables
from bot.adapters.store.checkpoints import HEADS_FILE
from bot.adapters.store.signing_key import KEY, PUBLIC
from bot.adapters.store.sqlite_copy import flush_to_disk, open_read_only
from bot.adapters.store.state_dir import DATABASE, open_or_create
from bot.core.errors import ConfigError

FORMAT = "netdiag.backup/1"
MANIFEST = "backup.json"
REQUIRED_FILES = (DATABASE, PUBLIC, HEADS_FILE)
ALL_FILES = (DATABASE, PUBLIC, HEADS_FILE, KEY)
_MAX_MANIFEST_BYTES = 1 << 20


@dataclass(frozen=True, slots=True)
class StoreSummary:
    """A database's schema, log epoch, log length, and the location it was moved to, if any."""

    schema: int
    epoch: str
    entries: int
    moved_to: str = ""


def summarize_store(database: Path) -> StoreSummary:
    """Summarise an SQLite store without changing it. Raises ConfigError if it is corrupt or not netdiag's."""
    try:
        with open_read_only(database) as connection:
            return summarize_database(connection, database)
    except sqlite3.Error as error:
        raise ConfigError(f"{database}: cannot be opened ({error})") from error


def summarize_database(opened: sqlite3.Connection, database: Path) -> StoreSummary:
    try:
        (integrity,) = opened.execute("PRAGMA quick_check(1)").fetchone()
        meta = dict(opened.execute("SELECT key, value FROM meta").fetchall())
        (entry_count,) = opened.execute("SELECT seq FROM tail WHERE id = 1").fetchone()
        summary = StoreSummary(int(meta["schema"]), str(meta["epoch"]), int(entry_count), meta.get(tables.MOVED, ""))
    except (sqlite3.Error, KeyError, TypeError, ValueError) as error:
        raise ConfigError(f"{database}: corrupt, or not a netdiag store ({error})") from error
    if integrity != "ok":
        raise ConfigError(f"{database}: corrupt ({integrity})")
    return summary


def pack_backup(directory: Path, file: Path, created_at: str) -> None:
    """Write a backup file atomically. Raises FileExistsError rather than overwriting, and OSError."""
    names = [name for name in ALL_FILES if (directory / name).exists()]
    files = {
        name: {"size": (directory / name).stat().st_size, "sha256": _hash_file(directory / name)} for name in names
    }
    manifest = {
        "format": FORMAT,
        "made": created_at,
        "schema": summarize_store(directory / DATABASE).schema,
        "files": files,
    }
    (directory / MANIFEST).write_text(json.dumps(manifest, indent=2))
    temp_file = directory / "draft.tar"
    os.close(open_or_create(temp_file, os.O_WRONLY, 0o600))  # it contains the log, and perhaps the signing key
    with tarfile.open(temp_file, "w") as tar:
        for name in (MANIFEST, *names):
            tar.add(directory / name, name, recursive=False, filter=_remove_owner)
    flush_to_disk(temp_file)
    os.link(temp_file, file)
    flush_to_disk(file.parent)


def unpack_backup(file: Path, into: Path, modes: Mapping[str, int]) -> frozenset[str]:
    """Unpack a backup and return its file names. Raises ConfigError if it is invalid, incomplete or too new."""
    try:
        with tarfile.open(file, "r:") as tar:
            members = {member.name: member for member in tar.getmembers() if member.isreg()}
            manifest_files = _read_manifest(tar, members, file)
            for name, manifest_entry in manifest_files.items():
                source = tar.extractfile(members[name])
                assert source is not None  # a regular file
                with open(open_or_create(into / name, os.O_WRONLY, modes[name]), "wb") as target:
                    shutil.copyfileobj(source, target)
                if (into / name).stat().st_size != manifest_entry["size"] or _hash_file(into / name) != manifest_entry[
                    "sha256"
                ]:
                    raise ConfigError(
                        f"{file}: {name} in this backup is corrupt (wrong size or checksum); use another backup"
                    )
                flush_to_disk(into / name)
    except (tarfile.TarError, EOFError, KeyError, TypeError, ValueError) as error:
        raise ConfigError(f"{file}: not a complete netdiag backup ({error}); use another one") from error
    except OSError as error:
        raise ConfigError(f"{file}: cannot be read or unpacked ({error.strerror or error})") from error
    return frozenset(manifest_files)


def _read_manifest(tar: tarfile.TarFile, members: Mapping[str, tarfile.TarInfo], file: Path) -> Mapping[str, Any]:
    if MANIFEST not in members or members[MANIFEST].size > _MAX_MANIFEST_BYTES:
        raise ConfigError(f"{file}: not a netdiag backup; create one with `netdiag backup FILE`")
    source = tar.extractfile(members[MANIFEST])
    assert source is not None  # a regular file
    manifest = json.loads(source.read())
    if manifest["format"] != FORMAT:
        raise ConfigError(
            f"{file}: the backup has format {manifest['format']!r}, not {FORMAT}; use the version that created it"
        )
    if int(manifest["schema"]) > tables.SCHEMA:
        problem = f"{file}: its store has schema {manifest['schema']}, this netdiag supports up to {tables.SCHEMA}"
        raise ConfigError(f"{problem}: install a newer netdiag")
    files: Mapping[str, Any] = manifest["files"]
    invalid_names = {
        name for name in (*REQUIRED_FILES, *files) if name not in members or name not in files or name not in ALL_FILES
    }
    if invalid_names:
        raise ConfigError(
            f"{file}: not a complete netdiag backup ({', '.join(sorted(invalid_names))}); use another one"
        )
    return files


def _remove_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


def _hash_file(file: Path) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()
