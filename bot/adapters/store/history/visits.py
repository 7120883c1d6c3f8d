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
    MAX_STORE_DELAY,
    RETENTION,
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


async def store_visits(connection: AsyncConnection, results: VisitResults, *, with_notifications: bool) -> None:
    """Store a run's results, except measures.

    With `with_notifications`, the faults include the run's own notifications.
    """
    key = {"sweep": results.sweep, "at": results.at, "run": results.run}
    for batch in split_items(results.hosts):
        visit_rows = [
            {
                **key,
                "host": host.host,
                "status": host.status.value,
                "reason": escape_text(host.failure.reason) if host.failure else "",
            }
            for host in batch
        ]
        await upsert_rows(connection, visits, visit_rows)
    await put_settings(connection, results.hosts, results.at, delay=MAX_STORE_DELAY, since=results.settings_compared)
    await put_totals(connection, {host.host: host.totals for host in results.hosts if host.totals}, results.at)
    await put_events(connection, results.hosts)
    await put_faults(
        connection, results.faults, _merge_notifications if with_notifications else _keep_stored_notifications
    )


async def list_statuses(
    connection: AsyncConnection, hosts: Sequence[str], sweep: str, last: int
) -> Mapping[str, Sequence[tuple[datetime, str]]]:
    found: dict[str, list[tuple[datetime, str]]] = {host: [] for host in hosts}
    runs = select(visits.c.at, visits.c.run).where(visits.c.sweep == sweep).distinct()
    newest = runs.order_by(visits.c.at.desc(), visits.c.run.desc()).limit(last)
    moments = [(row["at"], row["run"]) for row in await rows.fetch_all(connection, newest)]
    if not moments:
        return found
    oldest_at, _ = moments[-1]
    query = select(visits.c.at, visits.c.run, visits.c.host, visits.c.status)
    query = query.where(visits.c.sweep == sweep, visits.c.at >= oldest_at)
    interned: dict[tuple[datetime, str], dict[str, tuple[datetime, str]]] = {moment: {} for moment in moments}
    ordered = query.order_by(visits.c.at, visits.c.run)
    result = await connection.stream(ordered, execution_options={"yield_per": ROWS_AT_ONCE})
    async for batch in result.partitions():
        for at, run, host, status in batch:
            if host in found and (at, run) in interned:
                # Share the tuples: a day has a million statuses, but each run has only a few distinct ones.
                found[host].append(interned[at, run].setdefault(status, (at, status)))
    return found


async def get_faults(
    connection: AsyncConnection,
    hosts: Sequence[str] | None,
    since: datetime | None,
    exclude_hosts: Collection[str] = (),
) -> Sequence[Fault]:
    condition: ColumnElement[bool] = faults.c.stage.in_(OPEN_STAGES)
    if since is not None:
        condition |= faults.c.stage.not_in(OPEN_STAGES) & (faults.c.ended > since)
    query = select(faults.c.body).where(condition).order_by(faults.c.host, faults.c.fingerprint)
    if hosts is not None:
        query = query.where(faults.c.host.in_(hosts))
    if exclude_hosts:
        query = query.where(faults.c.host.not_in(exclude_hosts))
    return [Fault.model_validate_json(row["body"]) for row in await rows.fetch_all(connection, query)]


FaultMerger = Callable[[Fault, Fault], Fault]


def _keep_stored_notifications(incoming: Fault, stored: Fault) -> Fault:
    """Take the new fault, but keep the stored notifications: only the process that sends them updates those."""
    return incoming.model_copy(update={"told": stored.told})


def _merge_notifications(incoming: Fault, stored: Fault) -> Fault:
    return merge_notified(incoming, stored.told)


def _update_notifications(incoming: Fault, stored: Fault) -> Fault:
    return merge_notified(stored, incoming.told)


async def put_faults(
    connection: AsyncConnection, incoming: Sequence[Fault], merge: FaultMerger = _update_notifications
) -> None:
    for batch in split_items(incoming):
        existing = {
            (fault.host, fault.fingerprint): fault
            for fault in await _get_faults_of_hosts(connection, {part.host for part in batch})
        }
        merged = {}
        for fault in batch:
            key = (fault.host, fault.fingerprint)
            merged[key] = merge(fault, existing[key]) if key in existing else fault
        await upsert_rows(connection, faults, [_format_fault_row(fault) for fault in merged.values()])


async def claim_notifications(
    connection: AsyncConnection, channel: str, requested: Sequence[FaultNotification]
) -> Sequence[FaultNotification]:
    notifications: list[FaultNotification] = []
    for batch in split_items(requested):
        existing = await _get_faults_of_hosts(connection, {part.host for part in batch})
        remaining = remaining_notifications(existing, batch, channel)
        marked = mark_notified(existing, remaining, channel)
        await upsert_rows(connection, faults, [_format_fault_row(fault) for fault in marked])
        notifications += remaining
    return tuple(notifications)


async def release_notifications(
    connection: AsyncConnection, channel: str, requested: Sequence[FaultNotification]
) -> None:
    for batch in split_items(requested):
        existing = await _get_faults_of_hosts(connection, {part.host for part in batch})
        undone = undo_notified(existing, batch, channel)
        await upsert_rows(connection, faults, [_format_fault_row(fault) for fault in undone])


async def _get_faults_of_hosts(connection: AsyncConnection, hosts: Collection[str]) -> Sequence[Fault]:
    query = select(faults.c.body).where(faults.c.host.in_(hosts))
    return [Fault.model_validate_json(row["body"]) for row in await rows.fetch_all(connection, query)]


def _format_fault_row(fault: Fault) -> Mapping[str, Any]:
    return {
        "host": fault.host,
        "fingerprint": fault.fingerprint,
        "stage": fault.stage.value,
        "ended": fault_end(fault),
        "body": fault.model_dump_json(),
    }


async def get_settings(
    connection: AsyncConnection, hosts: Sequence[str], *, include_parts: bool = False
) -> Sequence[KernelSetting]:
    query = select(settings).where(settings.c.host.in_(hosts)).order_by(settings.c.host)
    return [
        KernelSetting(row["host"], key, value, from_microseconds(since), before)
        for row in await rows.fetch_all(connection, query)
        for key, (value, since, before) in sorted(json.loads(row["body"]).items())
        if include_parts or "\t" not in key
    ]


async def get_changes(
    connection: AsyncConnection, hosts: Sequence[str], since: datetime
) -> dict[str, Sequence[ConfigChange]]:
    found: dict[str, Sequence[ConfigChange]] = {}
    for batch in split_items(hosts):
        query = select(config_changes).where(config_changes.c.host.in_(batch), config_changes.c.seen >= since)
        found |= {row["host"]: _CHANGES.validate_json(row["body"]) for row in await rows.fetch_all(connection, query)}
    return found


async def put_settings(
    connection: AsyncConnection,
    hosts: Sequence[HostReport],
    at: datetime,
    *,
    delay: timedelta = timedelta(),
    since: datetime | None = None,
) -> None:
    for batch in split_items([host for host in hosts if host.settings or host.config]):
        query = select(settings).where(settings.c.host.in_([host.host for host in batch]))
        stored = {row["host"]: row for row in await rows.fetch_all(connection, query)}
        changed = []
        same = []
        for host in batch:
            row = stored.get(host.host)
            taken = find_reading_time(host, at)
            if row is not None and is_superseded(taken, row["seen"], at + delay):
                continue
            existing = json.loads(row["body"]) if row else {}
            merged, changes = merge_reading(
                existing, {**host.config, **host.settings}, to_microseconds(since or at), taken
            )
            if merged == existing:
                same.append({"name": host.host, "seen": taken})
            else:
                changed.append({"host": host.host, "seen": taken, "body": json.dumps(merged)})
            if changes:
                previous = (await get_changes(connection, [host.host], taken - RETENTION)).get(host.host, ())
                body = _CHANGES.dump_json(limit_changes([*previous, *changes])).decode()
                await upsert_rows(connection, config_changes, [{"host": host.host, "seen": taken, "body": body}])
        await upsert_rows(connection, settings, changed)
        if same:
            await connection.execute(update(settings).where(settings.c.host == bindparam("name")), same)
