"""Upgrades an older schema atomically. There is no downgrade, so an SQLite database is copied first.

Alembic runs inside the caller's write transaction, since both SQLite and PostgreSQL can roll back DDL.
"""

import asyncio
import logging
import sqlite3
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from sqlalchemy import Connection, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from bot.adapters.store import tables
from bot.adapters.store.connect import lock_schema
from bot.adapters.store.sqlite_copy import copy_database
from bot.adapters.store.times import to_microseconds
from bot.core.timestamps import parse_timestamp
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StoreUnavailable

SCRIPTS = Path(__file__).parent / "migrations"
HEARTBEAT_KEY = (value_kinds.WORKER, "drive")
"""The heartbeat that a running bot of any release updates every 5 seconds."""
HEARTBEAT_WAIT_SECONDS = 12
"""Seconds within which a running bot updates its heartbeat, even on a busy machine."""
STALE_HEARTBEAT_AGE = timedelta(minutes=1)
"""A heartbeat this old is stale, even allowing for clock skew."""


@dataclass(frozen=True, slots=True)
class UpgradeResult:
    """A finished upgrade: the schema before and after, and the file name of the copy ("" if there is none)."""

    before: int
    after: int
    copy: str


async def upgrade_schema(connection: AsyncConnection, database: Path | None, now: datetime) -> UpgradeResult | None:
    """Upgrade the store, first copying the SQLite file `database`. None if another process has already done so.

    Small values without a timestamp get `now`. Raises StoreUnavailable if the copy fails.
    """
    await connection.run_sync(lock_schema)
    old_schema = int((await connection.execute(select(tables.meta.c.value).where(_IS_SCHEMA_ROW))).scalar_one())
    if old_schema >= tables.SCHEMA:
        return None
    backup_name = ""
    if database is not None:
        backup_name = f"{database.name}.schema-{old_schema}"
        try:
            await asyncio.to_thread(copy_database, database, database.with_name(backup_name))
        except (OSError, sqlite3.Error) as error:
            raise StoreUnavailable(f"the store cannot be copied before the upgrade: {error}") from error
    await connection.run_sync(_run_scripts, to_microseconds(now))
    await connection.execute(update(tables.meta).where(_IS_SCHEMA_ROW).values(value=str(tables.SCHEMA)))
    return UpgradeResult(old_schema, tables.SCHEMA, backup_name)


async def require_no_running_bot(
    read: Callable[[], Awaitable[Mapping[str, Any] | None]],
    now: datetime,
    pause: Callable[[float], Awaitable[None]] = asyncio.sleep,
) -> None:
    """Raise StoreUnavailable if an older bot's heartbeat is still moving, because it cannot read the new schema."""
    first_heartbeat = await read()
    if (
        not first_heartbeat
        or not first_heartbeat["at"]
        or now - parse_timestamp(first_heartbeat["at"]) > STALE_HEARTBEAT_AGE
    ):
        return
    for _ in range(HEARTBEAT_WAIT_SECONDS):
        await pause(1)
        if (later_heartbeat := await read()) != first_heartbeat:
            if later_heartbeat and later_heartbeat["at"]:
                raise StoreUnavailable("an older version of the bot is still running: stop it")
            return


_IS_SCHEMA_ROW = tables.meta.c.key == "schema"


def _run_scripts(connection: Connection, now: int) -> None:
    logging.getLogger("alembic").setLevel(logging.WARNING)  # the `store.upgraded` log line is enough
    # Imported only for an upgrade: the import takes longer than a whole command.
    from alembic.config import Config  # noqa: PLC0415
    from alembic.runtime.environment import EnvironmentContext  # noqa: PLC0415
    from alembic.runtime.migration import MigrationStep  # noqa: PLC0415
    from alembic.script import ScriptDirectory  # noqa: PLC0415

    scripts = ScriptDirectory(str(SCRIPTS))
    target = str(tables.SCHEMA)
    config = Config(attributes={"now": now})

    def list_steps(current: tuple[str, ...], _context: object) -> list[MigrationStep]:
        newest_first = list(scripts.iterate_revisions(target, current, implicit_base=True))
        return [MigrationStep.upgrade_from_script(scripts.revision_map, script) for script in reversed(newest_first)]

    with EnvironmentContext(config, scripts, fn=list_steps) as environment:
        environment.configure(connection=connection)
        environment.run_migrations()
