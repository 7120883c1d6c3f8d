"""Reads and writes silences, pauses of sweeps, and learned baselines."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import or_, select
from sqlalchemy.ext.asyncio import AsyncConnection

from bot.adapters.store import rows
from bot.adapters.store.history.rows import escape_text, format_row, upsert_rows
from bot.adapters.store.history.tables import baselines, pauses, silences
from bot.core.faults.silence import Silence
from bot.core.sweep.sweep import Pause
from bot.core.trends.history import Baseline


async def get_silences(connection: AsyncConnection, now: datetime) -> Sequence[Silence]:
    in_period_condition = (silences.c.begun <= now) & (silences.c.until > now)
    query = select(silences).where(in_period_condition, or_(silences.c.ended.is_(None), silences.c.ended > now))
    silence_rows = await rows.fetch_all(connection, query.order_by(silences.c.begun, silences.c.id))
    return [Silence(**row) for row in silence_rows]


async def put_silence(connection: AsyncConnection, silence: Silence) -> None:
    await upsert_rows(connection, silences, [format_row(silence, why=escape_text(silence.why))])


async def get_pauses(connection: AsyncConnection, now: datetime) -> Sequence[Pause]:
    query = select(pauses).where(pauses.c.until > now).order_by(pauses.c.sweep)
    return [Pause(**row) for row in await rows.fetch_all(connection, query)]


async def put_pause(connection: AsyncConnection, pause: Pause) -> None:
    await upsert_rows(connection, pauses, [format_row(pause, why=escape_text(pause.why))])


async def get_baselines(connection: AsyncConnection, subjects: Sequence[str]) -> Sequence[Baseline]:
    query = select(baselines).where(baselines.c.subject.in_(subjects)).order_by(baselines.c.subject, baselines.c.key)
    return [Baseline(**row) for row in await rows.fetch_all(connection, query)]


async def put_baselines(connection: AsyncConnection, new_baselines: Sequence[Baseline]) -> None:
    await upsert_rows(connection, baselines, [format_row(baseline) for baseline in new_baselines])
