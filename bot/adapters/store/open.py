"""Opens or creates a store, and checks that this version of netdiag can use it."""

import uuid
from dataclasses import dataclass, replace
from pathlib import Path

from sqlalchemy import Connection, func, insert, inspect, select, text
from sqlalchemy.exc import DBAPIError, OperationalError, SQLAlchemyError
from sqlalchemy.ext.asyncio import AsyncEngine

from bot.adapters.store import tables
from bot.adapters.store.connect import (
    READ_OPTIONS,
    connect_database,
    find_directory,
    immutable_url,
    lock_schema,
    sqlite_url,
)
from bot.adapters.store.find import first_run_error, has_active_store
from bot.adapters.store.history.tables import metadata
from bot.adapters.store.rows import fetch_all
from bot.adapters.store.server import name_database
from bot.adapters.store.state_dir import StateDir, create_database_file
from bot.adapters.store.write_lock import describe_database_error
from bot.core.audit import ChainHead, genesis_hash
from bot.core.errors import ConfigError, Unavailable

MAX_META_ROWS = 10
"""Row limit when reading `meta`, which might be another program's table."""


@dataclass(frozen=True, slots=True)
class OpenedStore:
    """An open store. `checkpoints` are the first and latest signed checkpoints, which identify the log's key."""

    engine: AsyncEngine
    epoch: str
    schema: int
    checkpoints: tuple[ChainHead, ...] = ()
    read_only: bool = False
    """Whether the disk was read-only. If so, the store stays read-only until it is reopened."""


async def open_store(state_dir: StateDir, url: str | None, *, create: bool = True) -> OpenedStore:
    """Open the store, creating its tables if needed. On a read-only disk it is opened read-only.

    Raises ConfigError if the database is foreign, too new or corrupt, NoStore if it is empty and `create` is false, and
    Unavailable if the failure may be temporary.
    """
    if url is None:
        create_database_file(state_dir)
    engine = connect_database(url or sqlite_url(state_dir.database))
    location = name_database(engine) if url else str(state_dir.database)
    try:
        return await _load_or_create(engine, create=create, state_dir=state_dir if url else None)
    except (OperationalError, OSError) as error:
        await engine.dispose()
        if url is None and _is_complete_file(state_dir.database):
            return await _open_read_only(state_dir.database)
        reason = describe_database_error(error, find_directory(engine.url))
        raise Unavailable(f"{location}: the store cannot be opened ({reason})") from error
    except (SQLAlchemyError, ValueError) as error:
        await engine.dispose()
        if url:
            advice = "check NETDIAG_STORE and the permissions of its database user"
        else:
            advice = "it is corrupt or not a netdiag store; restore a backup, or move it away to start a new store"
        error_class = (
            Unavailable if url and isinstance(error, DBAPIError) else ConfigError
        )  # server errors may be temporary
        raise error_class(
            f"{location}: the store cannot be used ({describe_database_error(error)}): {advice}"
        ) from error
    except ConfigError:
        await engine.dispose()
        raise


def explain_move(location: str) -> str:
    setting = "NETDIAG_STORE, or `store` in the file that `netdiag settings` shows"
    advice = f"set {setting}, to it" if "://" in location else f"remove {setting}"
    return f"this store has moved to {location}; {advice}"


async def _open_read_only(database: Path) -> OpenedStore:
    engine = connect_database(immutable_url(database))
    try:
        return replace(await _load_or_create(engine), read_only=True)
    except SQLAlchemyError as error:
        await engine.dispose()
        raise ConfigError(f"{database}: the store cannot be opened ({describe_database_error(error)})") from error


def _has_content(file: Path) -> bool:
    return file.exists() and file.stat().st_size > 0


def _is_complete_file(database: Path) -> bool:
    """Whether the file has all the data, with nothing left in a write-ahead log."""
    wal = database.with_name(f"{database.name}-wal")
    return _has_content(database) and not _has_content(wal)


async def _load_or_create(
    engine: AsyncEngine, *, create: bool = True, state_dir: StateDir | None = None
) -> OpenedStore:
    async with engine.execution_options(**READ_OPTIONS).begin() as connection:
        meta = await connection.run_sync(read_meta)
    name = name_database(engine)
    if not meta and not create:
        raise first_run_error(f"{name}: there is no store in this database; check NETDIAG_STORE")
    if not meta and state_dir is not None and has_active_store(state_dir.path):
        advice = f"run `netdiag migrate` to move it here, or move {state_dir.database} away to start a new one"
        raise ConfigError(f"{name}: this database is empty, but {state_dir.path} has an SQLite store; {advice}")
    if not meta:
        async with engine.begin() as connection:
            meta = await connection.run_sync(_initialize_store)
    if "schema" not in meta or "epoch" not in meta:
        raise ConfigError(f"{name}: not a netdiag store; choose another with --state or NETDIAG_STORE")
    if tables.MOVED in meta:
        raise ConfigError(f"{name}: {explain_move(meta[tables.MOVED])}")
    if int(meta["schema"]) > tables.SCHEMA:
        problem = f"{name}: the store has schema {meta['schema']}, this netdiag supports up to {tables.SCHEMA}"
        raise ConfigError(f"{problem}: install a newer netdiag")
    async with engine.execution_options(**READ_OPTIONS).begin() as connection:
        seq = tables.heads.c.seq
        first_and_last = seq.in_([select(func.min(seq)).scalar_subquery(), select(func.max(seq)).scalar_subquery()])
        checkpoint_rows = await fetch_all(connection, select(tables.heads).where(first_and_last))
    checkpoints = tuple(ChainHead(meta["epoch"], row["seq"], row["hash"], row["signature"]) for row in checkpoint_rows)
    return OpenedStore(engine, meta["epoch"], int(meta["schema"]), checkpoints)


def read_meta(connection: Connection) -> dict[str, str]:
    """The `meta` table. Empty for an empty database, and without `schema` for another program's."""
    names = inspect(connection).get_table_names()
    if tables.meta.name not in names:
        return {"foreign": ""} if names else {}
    result = connection.execute(select(text("*")).select_from(tables.meta).limit(MAX_META_ROWS))
    if [*result.keys()] == ["key", "value"]:
        return dict(map(tuple, result))
    return {"foreign": ""}


def create_tables(connection: Connection) -> None:
    metadata.create_all(connection, checkfirst=False)


def _initialize_store(connection: Connection) -> dict[str, str]:
    lock_schema(connection)
    meta = read_meta(connection)
    if meta:
        return meta
    create_tables(connection)
    meta = {"schema": str(tables.SCHEMA), "epoch": str(uuid.uuid4())}
    connection.execute(insert(tables.meta), [{"key": key, "value": value} for key, value in meta.items()])
    connection.execute(insert(tables.revision).values(version_num=str(tables.SCHEMA)))
    connection.execute(insert(tables.tail).values(id=1, seq=0, hash=genesis_hash(meta["epoch"]), serial=0))
    return meta
