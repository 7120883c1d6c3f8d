"""Downsamples measures and deletes old rows, in short transactions that do not block other writers for long.

One transaction handles one day of a few series; between two transactions, an approval can be written. If a call is
interrupted, the next one does the rest.
"""

from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from itertools import groupby
from operator import itemgetter

from sqlalchemy import ColumnElement, Table, delete, exists, func, literal, select, tuple_, update
from sqlalchemy.ext.asyncio import AsyncConnection

from bot.adapters.store import rows
from bot.adapters.store import tables as store_tables
from bot.adapters.store.history import series, tables
from bot.adapters.store.history.rows import split_items, upsert_rows
from bot.adapters.store.times import to_microseconds
from bot.adapters.store.write_lock import Transactions
from bot.core.faults.fault import ENDED_STAGES
from bot.core.trends.config_changes import KEPT_FOR
from bot.core.trends.retention import DAY, Retention, downsample_points, find_removed_series, floor_to_step
from bot.core.visit.totals import TOTALS_KEPT_FOR
from bot.engine.ports.value_kinds import EXPIRING_KINDS

ROWS_PER_TRANSACTION = 5_000
SERIES_PER_TRANSACTION = 40
"""With a value every 15 minutes, one day of this many series is about 4,000 rows."""

IS_WORKLOAD = tables.series.c.key.contains('"namespace":') & ~tables.series.c.key.endswith(' {"namespace":"host"}')
"""`bot.core.trends.retention.is_workload` in SQL, because a fleet has a million series."""

PendingSeries = tuple[int, int]
"""A series ID, and the start of its oldest day to downsample, in microseconds."""


OldRows = tuple[str, Table, ColumnElement[bool]]


async def downsample_history(line: Transactions, keep: Retention, now: datetime) -> Mapping[str, int]:
    gone = {"measures": await _downsample_measures(line, keep, now)}
    old = [*_select_old_rows(keep, now), *[part async for part in _select_old_visits(line, keep, now)]]
    gone.update(dict.fromkeys((name for name, _table, _which in old), 0))
    gone.setdefault("visits", 0)
    for name, table, which in await _keep_existing(line, old):
        gone[name] += await _delete_rows(line, keep, table, which)
    gone["digests"] = await _delete_old_digests(line, keep, now)
    return gone


async def _keep_existing(line: Transactions, old: Sequence[OldRows]) -> Sequence[OldRows]:
    """Keep the kinds that have rows to delete. One read query checks them all, so most calls need no write lock."""
    looks = [select(literal(1)).select_from(table).where(which).exists() for _name, table, which in old]
    async with line.read_past() as connection:
        found = (await connection.execute(select(*(look.label(f"l{n}") for n, look in enumerate(looks))))).one()
    return [part for part, there in zip(old, found, strict=True) if there]


def _select_old_rows(keep: Retention, now: datetime) -> Iterator[OldRows]:
    year, over = now - timedelta(seconds=keep.fires), tables.faults.c.stage.in_([stage.value for stage in ENDED_STAGES])
    yield "faults", tables.faults, over & (tables.faults.c.ended < now - timedelta(seconds=keep.faults))
    yield "fires", tables.fires, tables.fires.c.due < year
    yield "silences", tables.silences, (tables.silences.c.until < year) | (tables.silences.c.ended < year)
    yield "pauses", tables.pauses, tables.pauses.c.until < year
    yield "settings", tables.settings, tables.settings.c.seen < year
    yield "settings", tables.config_changes, tables.config_changes.c.seen < now - KEPT_FOR
    yield "counters", tables.counter_totals, tables.counter_totals.c.seen < now - TOTALS_KEPT_FOR
    yield "counters", tables.events, tables.events.c.ended < now - timedelta(seconds=keep.visits)
    yield "norms", tables.norms, tables.norms.c.learnt < now - timedelta(seconds=keep.daily)
    # Filtering by kind lets the index skip all permanent values.
    memory = store_tables.memory
    yield "memory", memory, memory.c.kind.in_(EXPIRING_KINDS) & (memory.c.at < year)


async def _delete_rows(line: Transactions, keep: Retention, table: Table, old: ColumnElement[bool]) -> int:
    key = tuple_(*table.primary_key)
    some = delete(table).where(key.in_(select(*table.primary_key).where(old).limit(ROWS_PER_TRANSACTION)))
    gone = 0
    while gone < keep.batch:
        async with line.alone() as connection:
            went = (await connection.execute(some)).rowcount
        gone += went
        if went < ROWS_PER_TRANSACTION:
            break
    return gone


async def _select_old_visits(line: Transactions, keep: Retention, now: datetime) -> AsyncIterator[OldRows]:
    """Old visits, one condition per sweep: each is a range of the primary key, so the table is not scanned."""
    name, column = None, tables.visits.c.sweep
    while True:
        following = select(func.min(column)).where(column > name) if name is not None else select(func.min(column))
        async with line.read_past() as connection:
            name = (await connection.execute(following)).scalar()
        if name is None:
            return
        yield "visits", tables.visits, (column == name) & (tables.visits.c.at < now - timedelta(seconds=keep.visits))


async def _delete_old_digests(line: Transactions, keep: Retention, now: datetime) -> int:
    """Delete the digests of old runs; the runs themselves are kept longer."""
    old = (tables.fires.c.due < now - timedelta(seconds=keep.visits)) & tables.fires.c.digest.is_not(None)
    if not await _keep_existing(line, [("digests", tables.fires, old)]):
        return 0
    async with line.alone() as connection:
        return (await connection.execute(update(tables.fires).where(old).values(digest=None))).rowcount


async def _downsample_measures(line: Transactions, keep: Retention, now: datetime) -> int:
    gone = 0
    for workload in (True, False):
        for fine, coarse, age in keep.list_stages(workload=workload):
            cut = to_microseconds(floor_to_step(now - timedelta(seconds=age), DAY))
            while pending := await _find_pending_series(line, fine, cut, workload=workload):
                for day, some in _split_by_day(pending):
                    if gone >= keep.batch:
                        return gone
                    async with line.alone() as connection:
                        gone += await _merge_day(connection, some, day, fine, coarse)
    gone += await _delete_removed_series(line, keep, keep.batch - gone)
    await _delete_empty_series(line)
    return gone


async def _find_pending_series(line: Transactions, fine: int, cut: int, *, workload: bool) -> Sequence[PendingSeries]:
    point = tables.points.c
    oldest = select(func.min(point.at)).where(point.series == tables.series.c.id, point.step == fine).scalar_subquery()
    wanted = select(tables.series.c.id, oldest).where(IS_WORKLOAD if workload else ~IS_WORKLOAD, oldest < cut)
    async with line.read_past() as connection:
        found = (await connection.execute(wanted)).all()
    day = DAY * series.SECOND
    return sorted(((number, at // day * day) for number, at in found), key=itemgetter(1, 0))


def _split_by_day(pending: Sequence[PendingSeries]) -> Iterator[tuple[int, Sequence[int]]]:
    for day, aged in groupby(pending, key=itemgetter(1)):
        for some in split_items([number for number, _ in aged], SERIES_PER_TRANSACTION):
            yield day, some


async def _delete_removed_series(line: Transactions, keep: Retention, batch: int) -> int:
    """Delete the points of containers that are gone, until about `batch` are deleted. Return how many were."""
    async with line.read_past() as connection:
        hosts = (await connection.execute(select(tables.series.c.host).distinct())).scalars().all()
    gone = 0
    for host in hosts:
        async with line.read_past() as connection:
            found = await series.read_newest_times(connection, host)
        removed = find_removed_series({key: at for key, (_, at) in found.items()}, keep)
        for some in split_items([found[key][0] for key in removed], SERIES_PER_TRANSACTION):
            if gone >= batch:
                return gone
            points = delete(tables.points).where(tables.points.c.series.in_(some))
            async with line.alone() as connection:
                gone += (await connection.execute(points)).rowcount
    return gone


async def _merge_day(
    connection: AsyncConnection, numbers: Sequence[int], day: int, fine: int, coarse: int | None
) -> int:
    """Downsample one day of these series, or delete it if `coarse` is None; return how many rows were removed."""
    point = tables.points.c
    span = point.series.in_(numbers) & (point.at >= day) & (point.at < day + DAY * series.SECOND)
    if coarse is not None:
        # Coarse points are read too, because late fine points are merged into them.
        wanted = select(tables.points).where(span, point.step.in_((fine, coarse))).order_by(point.series)
        found = groupby(await rows.fetch_all(connection, wanted), key=itemgetter("series"))
        merged = [
            series.format_point_row(number, made)
            for number, held in found
            for made in downsample_points(map(series.parse_point_row, held), coarse)
        ]
        await upsert_rows(connection, tables.points, merged)
    return (await connection.execute(delete(tables.points).where(span, point.step == fine))).rowcount


async def _delete_empty_series(line: Transactions) -> None:
    empty = ~exists().where(tables.points.c.series == tables.series.c.id)
    async with line.read_past() as connection:
        found = await rows.fetch_first(connection, select(tables.series.c.id).where(empty).limit(1))
    if found is not None:
        async with line.alone() as connection:
            await connection.execute(delete(tables.series).where(empty))
