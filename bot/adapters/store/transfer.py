"""Copies a whole store into an empty database, for moves and for PostgreSQL backups and restores.

The copy is a single transaction, and rows are streamed in batches so that a large store needs little memory.
"""

import asyncio
import os
import sqlite3
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sqlalchemy import Table, TableClause, column, func, insert, select, table, text
from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.ext.asyncio import AsyncConnection

from bot.adapters.store import tables
from bot.adapters.store.checkpoints import HEADS_FILE
from bot.adapters.store.connect import EXCLUSIVE_OPTIONS, READ_OPTIONS, connect_database, lock_schema, sqlite_url
from bot.adapters.store.find import has_active_store
from bot.adapters.store.history.tables import metadata
from bot.adapters.store.open import create_tables, explain_move, read_meta
from bot.adapters.store.rows import fetch_all, fetch_first, parse_entry
from bot.adapters.store.server import name_database
from bot.adapters.store.signing_key import PUBLIC, read_public_key
from bot.adapters.store.sqlite_copy import flush_to_disk
from bot.adapters.store.state_dir import SQLITE_SIDE_FILES, StateDir, open_or_create, prepare_state_dir
from bot.adapters.store.times import Time
from bot.adapters.store.write_lock import describe_database_error
from bot.core.audit import ChainHead, LogState, LogVerifier, Verification, find_anchors
from bot.core.errors import ConfigError, NoStore, Unavailable

BATCH_ROWS = 1_000
"""Rows per batch. The largest are a few hundred kilobytes each."""
MAX_SESSION_POLLS = 20
"""Tenths of a second for which PostgreSQL may still list a closed connection."""

OnProgress = Callable[[int, int], None]


@dataclass(frozen=True, slots=True)
class MoveResult:
    """A finished move: the new location, redacted, and the result of verifying the log there."""

    location: str
    verification: Verification


async def move_store(state: Path, url: str | None, target: str | None, on_progress: OnProgress) -> MoveResult:
    """Move the store between databases; None means SQLite in `state`. Repeating an interrupted move completes it.

    The old database keeps its data but is marked as moved. Raises ConfigError, without changing anything, if it is in
    use, the target is not empty, or the log fails verification.
    """
    state_dir = prepare_state_dir(state)
    if target is None:
        location = f"SQLite in {state}"
    else:
        location = name_database(connect_database(target))
    if target or has_active_store(state):
        temp_file = None
    else:
        temp_file = state_dir.database.with_name(f"{state_dir.database.name}.moving")
    if temp_file is not None:
        temp_file.unlink(missing_ok=True)
        os.close(open_or_create(temp_file, os.O_RDWR, state_dir.file))
    try:
        async with _begin(url or sqlite_url(state_dir.database), EXCLUSIVE_OPTIONS) as source:
            if moved_to := (await source.run_sync(read_meta)).get(tables.MOVED):
                raise ConfigError(explain_move(moved_to))
            await _require_no_other_sessions(source)
            async with _begin(target or sqlite_url(temp_file or state_dir.database), EXCLUSIVE_OPTIONS) as destination:
                if not await _holds_earlier_copy(source, destination, location):
                    await _verify_log(source, state)  # fail early: copying a large store takes minutes
                    await _copy_rows(source, destination, on_progress)
                verification = await _verify_log(destination, state)
                await _require_no_other_sessions(source)
                # Mark the source before committing the copy, so that a failure leaves only one usable store.
                await source.execute(insert(tables.meta).values(key=tables.MOVED, value=location))
            if temp_file is not None:
                _put_in_place(temp_file, state_dir)
    except (SQLAlchemyError, OSError) as error:
        reason = describe_database_error(error)
        driver_error = getattr(error, "orig", None)
        primary_code = getattr(driver_error, "sqlite_errorcode", 0) & 0xFF
        if primary_code == sqlite3.SQLITE_BUSY:
            raise ConfigError(f"{state_dir.database}: the store is in use; stop netdiag, then move it") from error
        raise ConfigError(f"{location}: the move failed, and the old store is unchanged ({reason})") from error
    finally:
        if temp_file is not None:
            temp_file.unlink(missing_ok=True)
    return MoveResult(location, verification)


async def copy_to_file(url: str, file: Path) -> None:
    """Copy a snapshot of a live store into an empty SQLite file. Raises SQLAlchemyError or OSError."""
    async with _begin(url, READ_OPTIONS) as source, _begin(sqlite_url(file), EXCLUSIVE_OPTIONS) as destination:
        meta = await source.run_sync(read_meta)
        if not meta:
            raise NoStore(f"{name_database(source.engine)}: there is no store in this database; check NETDIAG_STORE")
        if meta.get("schema") != str(tables.SCHEMA):
            raise ConfigError(f"{name_database(source.engine)}: start the bot first, which upgrades this store")
        await _copy_rows(source, destination)


@asynccontextmanager
async def copy_from_file(file: Path, url: str) -> AsyncIterator[None]:
    """Copy an SQLite store into an empty database, committing only if the block succeeds. Raises ConfigError."""
    try:
        async with _begin(sqlite_url(file), READ_OPTIONS) as source, _begin(url, EXCLUSIVE_OPTIONS) as destination:
            await destination.run_sync(lock_schema)
            if await destination.run_sync(read_meta):
                raise ConfigError(
                    f"{name_database(destination.engine)}: not empty; "
                    "set `store` to an empty database, and restore it there"
                )
            await _copy_rows(source, destination)
            yield
    except SQLAlchemyError as error:
        raise ConfigError(f"the database cannot be written ({describe_database_error(error)})") from error


def _put_in_place(temp_file: Path, state_dir: StateDir) -> None:
    flush_to_disk(temp_file)
    if state_dir.database.exists():  # left over from an earlier move
        state_dir.database.replace(state_dir.database.with_name(f"{state_dir.database.name}.moved"))
    for name in SQLITE_SIDE_FILES:  # left by a killed process; SQLite would apply them to the new database
        (state_dir.path / name).unlink(missing_ok=True)
    temp_file.replace(state_dir.database)
    flush_to_disk(state_dir.path)


@asynccontextmanager
async def _begin(url: str, options: Mapping[str, Any]) -> AsyncIterator[AsyncConnection]:
    """A transaction on a consistent snapshot. Raises Unavailable if the server does not respond."""
    engine = connect_database(url)
    try:
        if engine.dialect.name == "postgresql":
            options = {**options, "isolation_level": "REPEATABLE READ"}
            try:  # connect now, while an OSError can only mean the server
                trial_connection = await engine.connect()
                await trial_connection.close()
            except OSError as error:
                raise Unavailable(f"{name_database(engine)}: the database is not responding ({error})") from error
        async with engine.execution_options(**options).begin() as connection:
            yield connection
    finally:
        await engine.dispose()


async def _require_no_other_sessions(connection: AsyncConnection) -> None:
    """Raise ConfigError if other PostgreSQL sessions are open, since their writes would be lost."""
    if connection.dialect.name != "postgresql":
        return
    count_sessions = text(
        "SELECT count(*) FROM pg_stat_activity "
        "WHERE datname = current_database() AND usename = current_user AND pid <> pg_backend_pid()"
    )
    for _ in range(MAX_SESSION_POLLS):
        await connection.execute(text("SELECT pg_stat_clear_snapshot()"))
        if not (await connection.execute(count_sessions)).scalar_one():
            return
        await asyncio.sleep(0.1)
    raise ConfigError("the store is in use: stop netdiag on every machine, then move it")


async def _holds_earlier_copy(source: AsyncConnection, destination: AsyncConnection, location: str) -> bool:
    """Whether the target holds the copy from an interrupted move. Raises ConfigError if it holds anything else."""
    await destination.run_sync(lock_schema)
    meta = await destination.run_sync(read_meta)
    if not meta:
        return False
    source_tail = await fetch_first(source, select(tables.tail))
    if source_tail is not None and meta.get("epoch") == (await source.run_sync(read_meta))["epoch"]:
        condition = (tables.audit.c.seq == source_tail["seq"]) & (tables.audit.c.hash == source_tail["hash"])
        if tables.MOVED not in meta and await fetch_first(destination, select(tables.audit.c.seq).where(condition)):
            copy_tail = await fetch_first(destination, select(tables.tail.c.seq))
            has_new_entries = copy_tail is not None and copy_tail["seq"] > source_tail["seq"]
            if has_new_entries or not await _list_incomplete(
                destination, await _count_all(source)
            ):  # the source may have grown since
                return True
    raise ConfigError(f"{location}: not empty; specify an empty database")


async def _copy_rows(
    source: AsyncConnection, destination: AsyncConnection, on_progress: OnProgress = lambda _done, _total: None
) -> None:
    """Create the tables and copy every row. Raises ConfigError if the row counts differ afterwards."""
    row_counts = await _count_all(source)
    await destination.run_sync(create_tables)
    copied_count = 0
    total = sum(row_counts.values())
    for store_table in row_counts:
        # Copy times as raw integers, which avoids converting them.
        raw_columns = [
            column(field.name, field.type.impl if isinstance(field.type, Time) else field.type)
            for field in store_table.c
        ]
        raw_table = table(store_table.name, *raw_columns)
        row_stream = await source.stream(select(raw_table), execution_options={"yield_per": BATCH_ROWS})
        async for rows in row_stream.partitions(BATCH_ROWS):
            await _write_rows(destination, raw_table, [tuple(row) for row in rows])
            copied_count += len(rows)
            on_progress(copied_count, total)
        id_column = store_table.autoincrement_column
        if id_column is not None and destination.dialect.name == "postgresql":
            sequence_name = func.pg_get_serial_sequence(store_table.name, id_column.name)
            await destination.execute(select(func.setval(sequence_name, func.coalesce(func.max(id_column), 1))))
    if incomplete_tables := await _list_incomplete(destination, row_counts):
        raise ConfigError(f"the copy is incomplete ({', '.join(incomplete_tables)}); the old store is unchanged")


async def _write_rows(destination: AsyncConnection, raw_table: TableClause, rows: Sequence[tuple[Any, ...]]) -> None:
    """Write rows using the driver's fastest method: a store has millions of them."""
    if destination.dialect.driver == "psycopg":
        await destination.execute(insert(raw_table), [dict(zip(raw_table.c.keys(), row, strict=True)) for row in rows])
    elif destination.dialect.name == "postgresql":
        driver: Any = (await destination.get_raw_connection()).driver_connection
        try:
            await driver.copy_records_to_table(
                raw_table.name, records=rows, columns=[c.name for c in raw_table.columns]
            )
        except Exception as error:  # the driver's own exceptions, which bypass SQLAlchemy here
            raise ConfigError(f"{raw_table.name}: the database rejected a row ({error}); nothing was moved") from error
    else:
        await destination.exec_driver_sql(str(insert(raw_table).compile(dialect=destination.dialect)), list(rows))


async def _count_all(connection: AsyncConnection) -> Mapping[Table, int]:
    store_tables = metadata.sorted_tables
    count_subqueries = [select(func.count()).select_from(store_table).scalar_subquery() for store_table in store_tables]
    return dict(zip(store_tables, (await connection.execute(select(*count_subqueries))).one(), strict=True))


async def _list_incomplete(destination: AsyncConnection, row_counts: Mapping[Table, int]) -> Sequence[str]:
    copied_counts = await _count_all(destination)
    return [
        store_table.name for store_table, row_count in row_counts.items() if copied_counts[store_table] != row_count
    ]


async def _verify_log(connection: AsyncConnection, state: Path) -> Verification:
    """Verify the log within this transaction. Raises ConfigError if it is not intact."""
    epoch = (await connection.run_sync(read_meta))["epoch"]
    checkpoint_rows = await fetch_all(connection, select(tables.heads).order_by(tables.heads.c.seq))
    heads = [ChainHead(epoch, row["seq"], row["hash"], row["signature"]) for row in checkpoint_rows]
    file = state / HEADS_FILE
    anchors = find_anchors(file.read_text(errors="replace")) if file.exists() else ()
    verifier = LogVerifier(heads, read_public_key(state / PUBLIC), [head for head in anchors if head.epoch == epoch])
    audit_rows = await connection.stream(
        select(tables.audit).order_by(tables.audit.c.seq), execution_options={"yield_per": BATCH_ROWS}
    )
    async for row in audit_rows.mappings():
        if not verifier.add_entry(parse_entry(row, epoch)):
            break
    verification = verifier.result()
    if verification.verdict is not LogState.OK:
        raise ConfigError(f"the log is {verification.verdict}: {verification.reason}; run `netdiag audit verify`")
    return verification
