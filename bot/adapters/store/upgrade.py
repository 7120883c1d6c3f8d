"""Upgrades a store with an older schema, completely or not at all.

Alembic runs the scripts in `migrations/versions` inside the caller's writing transaction, because SQLite and PostgreSQL
both roll back changes of tables and indexes with it. A second process finds the upgrade done. There is no downgrade; an
SQLite database is copied to a file beside it first.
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
from bot.engine.ports.store import JournalDown

SCRIPTS = Path(__file__).parent / "migrations"
HEARTBEAT_KEY = (value_kinds.WORKER, "drive")
"""Where a running bot says every 5 seconds that it is there, in every release so far."""
HEARTBEAT_WITHIN = 12
"""Seconds in which a running bot has moved its heartbeat, also on a busy machine."""
LONG_GONE = timedelta(minutes=1)
"""Age at which a heartbeat needs no second look, also if it is from a machine whose clock is a little behind."""


@dataclass(frozen=True, slots=True)
class UpgradeResult:
    """A finished upgrade: the schema before and after, and the file name of the copy ("" if there is none)."""

    before: int
    after: int
    copy: str


async def upgrade_schema(connection: AsyncConnection, database: Path | None, now: datetime) -> UpgradeResult | None:
    """Upgrade the store of this writing transaction; None when another process did so first.

    `database` is the SQLite file to copy first. Small values without a time are dated `now`. Raises JournalDown when
    the copy fails.
    """
    await connection.run_sync(lock_schema)
    before = int((await connection.execute(select(tables.meta.c.value).where(_SCHEMA))).scalar_one())
    if before >= tables.SCHEMA:
        return None
    copy = ""
    if database is not None:
        copy = f"{database.name}.schema-{before}"
        try:
            await asyncio.to_thread(copy_database, database, database.with_name(copy))
        except (OSError, sqlite3.Error) as error:
            raise JournalDown(f"the store cannot be copied first: {error}") from error
    await connection.run_sync(_run_scripts, to_microseconds(now))
    await connection.execute(update(tables.meta).where(_SCHEMA).values(value=str(tables.SCHEMA)))
    return UpgradeResult(before, tables.SCHEMA, copy)


async def require_no_running_bot(
    read: Callable[[], Awaitable[Mapping[str, Any] | None]],
    now: datetime,
    pause: Callable[[float], Awaitable[None]] = asyncio.sleep,
) -> None:
    """Raise JournalDown if a bot still runs on the store: it has the older version, and could not read what is new.

    `read` returns the heartbeat. One that moves is alive. One that stands still was left by a bot that was killed.
    """
    first = await read()
    if not first or not first["at"] or now - parse_timestamp(first["at"]) > LONG_GONE:
        return
    for _ in range(HEARTBEAT_WITHIN):
        await pause(1)
        if (later := await read()) != first:
            if later and later["at"]:
                raise JournalDown("a bot of an older version still runs: stop it")
            return


_SCHEMA = tables.meta.c.key == "schema"


def _run_scripts(connection: Connection, now: int) -> None:
    logging.getLogger("alembic").setLevel(logging.WARNING)  # `store.upgraded` says it in one line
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

    environment = EnvironmentContext(config, scripts, fn=list_steps)
    with environment:
        environment.configure(connection=connection)
        environment.run_migrations()
