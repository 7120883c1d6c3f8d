"""Reads and writes the results of visits: the status, faults and kernel settings of hosts."""

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from pydantic import TypeAdapter
from sqlalchemy import ColumnElement, bindparam, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from bot.adapters.store import rows
from bot.adapters.store.history.counters import put_events, put_totals
from bot.adapters.store.history.rows import escape_text, split_items, upsert_rows
from bot.adapters.store.history.tables import config_changes, faults, settings, visits
from bot.adapters.store.times import from_microseconds, to_microseconds
from bot.core.faults.fault import ENDED_STAGES, Fault, FaultStage, fault_end, merge_notified
from bot.core.report.report import HostReport
from bot.core.sweep.channel_state import mark_notified, remaining_notifications, undo_notified
from bot.core.sweep.digest import FaultNotification
from bot.core.trends.config_changes import (
    KEPT_FOR,
    STORING_TIME,
    ConfigChange,
    find_reading_time,
    is_superseded,
    limit_changes,
    merge_reading,
)
from bot.core.trends.history import KernelSetting
from bot.engine.ports.store import VisitResults

OPEN_STAGES = [stage.value for stage in FaultStage if stage not in ENDED_STAGES]

ROWS_AT_ONCE = 5_000

_CHANGES = TypeAdapter(list[ConfigChange], config={"defer_build": True})


async def store_visits(connection: AsyncConnection, visited: VisitResults, *, told: bool) -> None:
    """Store a run's results, except measures. With `told`, the faults include the run's own notifications."""
    place = {"sweep": visited.sweep, "at": visited.at, "run": visited.run}
    for some in split_items(visited.hosts):
        seen = [
            {
                **place,
                "host": host.host,
                "status": host.status.value,
                "reason": escape_text(host.failure.reason) if host.failure else "",
            }
            for host in some
        ]
        await upsert_rows(connection, visits, seen)
    await put_settings(connection, visited.hosts, visited.at, delay=STORING_TIME, since=visited.settings_compared)
    await put_totals(connection, {host.host: host.totals for host in visited.hosts if host.totals}, visited.at)
    await put_events(connection, visited.hosts)
    await put_faults(connection, visited.faults, _merge_notifications if told else _keep_stored_notifications)


async def list_statuses(
    connection: AsyncConnection, hosts: Sequence[str], sweep: str, last: int
) -> Mapping[str, Sequence[tuple[datetime, str]]]:
    found: dict[str, list[tuple[datetime, str]]] = {host: [] for host in hosts}
    runs = select(visits.c.at, visits.c.run).where(visits.c.sweep == sweep).distinct()
    newest = runs.order_by(visits.c.at.desc(), visits.c.run.desc()).limit(last)
    moments = [(row["at"], row["run"]) for row in await rows.fetch_all(connection, newest)]
    if not moments:
        return found
    wanted = select(visits.c.at, visits.c.run, visits.c.host, visits.c.status).where(
        visits.c.sweep == sweep, visits.c.at >= moments[-1][0]
    )
    known: dict[tuple[datetime, str], dict[str, tuple[datetime, str]]] = {moment: {} for moment in moments}
    asked = wanted.order_by(visits.c.at, visits.c.run)
    async for some in (await connection.stream(asked, execution_options={"yield_per": ROWS_AT_ONCE})).partitions():
        for at, run, host, status in some:
            if host in found and (at, run) in known:
                # Share the tuples: a day has a million statuses, but each run has only a few distinct ones.
                found[host].append(known[at, run].setdefault(status, (at, status)))
    return found


async def get_faults(
    connection: AsyncConnection, hosts: Sequence[str] | None, since: datetime | None, outside: Collection[str] = ()
) -> Sequence[Fault]:
    there: ColumnElement[bool] = faults.c.stage.in_(OPEN_STAGES)
    if since is not None:
        there |= faults.c.stage.not_in(OPEN_STAGES) & (faults.c.ended > since)
    wanted = select(faults.c.body).where(there).order_by(faults.c.host, faults.c.fingerprint)
    if hosts is not None:
        wanted = wanted.where(faults.c.host.in_(hosts))
    if outside:
        wanted = wanted.where(faults.c.host.not_in(outside))
    return [Fault.model_validate_json(row["body"]) for row in await rows.fetch_all(connection, wanted)]


FaultMerger = Callable[[Fault, Fault], Fault]


def _keep_stored_notifications(given: Fault, stored: Fault) -> Fault:
    """Take the new fault, but keep the stored notifications: only the process that sends them updates those."""
    return given.model_copy(update={"told": stored.told})


def _merge_notifications(given: Fault, stored: Fault) -> Fault:
    return merge_notified(given, stored.told)


def _update_notifications(given: Fault, stored: Fault) -> Fault:
    return merge_notified(stored, given.told)


async def put_faults(
    connection: AsyncConnection, given: Sequence[Fault], both: FaultMerger = _update_notifications
) -> None:
    for some in split_items(given):
        held = {
            (fault.host, fault.fingerprint): fault
            for fault in await _get_faults_of_hosts(connection, {part.host for part in some})
        }
        kept = {
            place: fault if (before := held.get(place)) is None else both(fault, before)
            for fault in some
            if (place := (fault.host, fault.fingerprint))
        }
        await upsert_rows(connection, faults, [_format_fault_row(fault) for fault in kept.values()])


async def claim_notifications(
    connection: AsyncConnection, channel: str, said: Sequence[FaultNotification]
) -> Sequence[FaultNotification]:
    notifications: list[FaultNotification] = []
    for some in split_items(said):
        held = await _get_faults_of_hosts(connection, {part.host for part in some})
        left = remaining_notifications(held, some, channel)
        marked = mark_notified(held, left, channel)
        await upsert_rows(connection, faults, [_format_fault_row(fault) for fault in marked])
        notifications += left
    return tuple(notifications)


async def release_notifications(connection: AsyncConnection, channel: str, said: Sequence[FaultNotification]) -> None:
    for some in split_items(said):
        held = await _get_faults_of_hosts(connection, {part.host for part in some})
        undone = undo_notified(held, some, channel)
        await upsert_rows(connection, faults, [_format_fault_row(fault) for fault in undone])


async def _get_faults_of_hosts(connection: AsyncConnection, hosts: Collection[str]) -> Sequence[Fault]:
    wanted = select(faults.c.body).where(faults.c.host.in_(hosts))
    return [Fault.model_validate_json(row["body"]) for row in await rows.fetch_all(connection, wanted)]


def _format_fault_row(fault: Fault) -> Mapping[str, Any]:
    return {
        "host": fault.host,
        "fingerprint": fault.fingerprint,
        "stage": fault.stage.value,
        "ended": fault_end(fault),
        "body": fault.model_dump_json(),
    }


async def get_settings(
    connection: AsyncConnection, hosts: Sequence[str], *, parts: bool = False
) -> Sequence[KernelSetting]:
    wanted = select(settings).where(settings.c.host.in_(hosts)).order_by(settings.c.host)
    return [
        KernelSetting(row["host"], key, value, from_microseconds(since), before)
        for row in await rows.fetch_all(connection, wanted)
        for key, (value, since, before) in sorted(json.loads(row["body"]).items())
        if parts or "\t" not in key
    ]


async def get_changes(
    connection: AsyncConnection, hosts: Sequence[str], since: datetime
) -> dict[str, Sequence[ConfigChange]]:
    found: dict[str, Sequence[ConfigChange]] = {}
    for some in split_items(hosts):
        wanted = select(config_changes).where(config_changes.c.host.in_(some), config_changes.c.seen >= since)
        found |= {row["host"]: _CHANGES.validate_json(row["body"]) for row in await rows.fetch_all(connection, wanted)}
    return found


async def put_settings(
    connection: AsyncConnection,
    hosts: Sequence[HostReport],
    at: datetime,
    *,
    delay: timedelta = timedelta(),
    since: datetime | None = None,
) -> None:
    for some in split_items([host for host in hosts if host.settings or host.config]):
        wanted = select(settings).where(settings.c.host.in_([host.host for host in some]))
        stored = {row["host"]: row for row in await rows.fetch_all(connection, wanted)}
        changed, same = [], []
        for host in some:
            row, taken = stored.get(host.host), find_reading_time(host, at)
            if row is not None and is_superseded(taken, row["seen"], at + delay):
                continue
            held = json.loads(row["body"]) if row else {}
            merged, changes = merge_reading(held, {**host.config, **host.settings}, to_microseconds(since or at), taken)
            if merged == held:
                same.append({"name": host.host, "seen": taken})
            else:
                changed.append({"host": host.host, "seen": taken, "body": json.dumps(merged)})
            if changes:
                known = (await get_changes(connection, [host.host], taken - KEPT_FOR)).get(host.host, ())
                body = _CHANGES.dump_json(limit_changes([*known, *changes])).decode()
                await upsert_rows(connection, config_changes, [{"host": host.host, "seen": taken, "body": body}])
        await upsert_rows(connection, settings, changed)
        if same:
            await connection.execute(update(settings).where(settings.c.host == bindparam("name")), same)
