"""Writes changes, log entries and small values in one transaction. No change is written without a log entry."""

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from bot.adapters.store import rows, tables
from bot.adapters.store.checkpoints import CheckpointLog
from bot.adapters.store.history.rows import upsert_rows
from bot.core.audit import AuditEvent, ChainHead, link_events
from bot.core.change.approval import FINAL_STATES, IN_FLIGHT_STATES, OPEN_STATES, ChangeRecord, ChangeState
from bot.engine.ports.store import StoreUnavailable, Values

SETTLED_STATES = FINAL_STATES | {ChangeState.UNKNOWN}

# Built once, because building these statements takes as long as running them.
_LOCK_TAIL = select(tables.tail).where(tables.tail.c.id == 1).with_for_update()
_MOVE_TAIL = update(tables.tail).where(tables.tail.c.id == 1)
_SELECT_HASH = select(tables.audit.c.hash).where(tables.audit.c.seq == bindparam("entry"))
_ADD_ENTRIES = insert(tables.audit)
_ADD_HEAD = insert(tables.heads)
_SELECT_RECORD = (
    select(tables.changes, tables.audit.c.body)
    .outerjoin_from(tables.changes, tables.audit, tables.audit.c.seq == tables.changes.c.entry)
    .where(tables.changes.c.id == bindparam("change"))
)


def explain_unsigned(problem: str) -> str:
    advice = "If there is no backup, see: netdiag manual maintenance"
    return f"{problem}. Until then, no change can start; diagnoses still work. {advice}"


@dataclass(slots=True)
class WriteTransaction:
    """A write transaction. `signed` holds the checkpoints to append to `heads.log` after the commit."""

    connection: AsyncConnection
    checkpoints: CheckpointLog
    epoch: str
    signed: list[ChainHead] = field(default_factory=list)
    _tail: Mapping[str, Any] | None = None

    async def lock(self) -> Mapping[str, Any]:
        """Lock the end of the log until the transaction ends, and return it. Every writer does this first."""
        if self._tail is not None:
            return self._tail
        row = await rows.fetch_first(self.connection, _LOCK_TAIL)
        if row is None:
            raise StoreUnavailable("the audit log has no end marker: the store is corrupt; restore it from a backup")
        self._tail = dict(row)
        return self._tail

    async def record(self, change: str) -> ChangeRecord:
        """The stored record, checked against its hash in the audit log so that editing a row cannot approve a change.

        Raises KeyError if it is missing, and StoreUnavailable if the hash differs.
        """
        await self.lock()
        row = await rows.fetch_first(self.connection, _SELECT_RECORD, {"change": change})
        if row is None:
            raise KeyError(change)
        if row["body"] is not None:
            logged_hash = json.loads(row["body"])["data"].get("record")
        else:
            logged_hash = None
        record = rows.parse_record(row)
        expected_column_values = (record.change.id, record.change.host, record.state)
        if logged_hash != rows.hash_record(row["record"]) or expected_column_values != (
            row["id"],
            row["host"],
            row["state"],
        ):
            raise StoreUnavailable(
                f"the stored change {change} does not match the audit log: it was edited outside netdiag"
            )
        return record

    async def open_changes(self, host: str) -> Sequence[ChangeRecord]:
        states = [state.value for state in OPEN_STATES]
        query = select(tables.changes.c.id).where(tables.changes.c.host == host, tables.changes.c.state.in_(states))
        await self.lock()
        records = []
        for row in await rows.fetch_all(self.connection, query.order_by(tables.changes.c.born)):
            with suppress(StoreUnavailable):
                records.append(await self.record(row["id"]))
        return records

    async def in_flight(self, host: str, *, exclude: str) -> str | None:
        states = [state.value for state in IN_FLIGHT_STATES]
        query = select(tables.changes.c.id).where(
            tables.changes.c.host == host, tables.changes.c.state.in_(states), tables.changes.c.id != exclude
        )
        row = await rows.fetch_first(self.connection, query.limit(1))
        return None if row is None else str(row["id"])

    async def put(self, record: ChangeRecord, events: Sequence[AuditEvent], *, is_new: bool = False) -> None:
        """Store a record and log its events. While the log is unsigned, only settled states are allowed."""
        if not events:
            raise StoreUnavailable(f"change {record.change.id} would be written without an audit entry")
        if record.state not in SETTLED_STATES and (problem := self.checkpoints.error_message):
            raise StoreUnavailable(explain_unsigned(problem))
        text = record.model_dump_json(by_alias=True)
        events_with_hash = [replace(event, data={**event.data, "record": rows.hash_record(text)}) for event in events]
        seq, serial = await self.append(events_with_hash)
        fields = {"host": record.change.host, "state": record.state.value, "serial": serial, "record": text}
        if is_new:
            statement = insert(tables.changes).values(id=record.change.id, born=serial, entry=seq, **fields)
            await self.connection.execute(statement)
        else:
            condition = tables.changes.c.id == record.change.id
            await self.connection.execute(update(tables.changes).where(condition).values(entry=seq, **fields))

    async def append(self, events: Sequence[AuditEvent]) -> tuple[int, int]:
        """Append events to the log; return the number of the last entry and the new serial."""
        log_tail = await self.lock()
        await self._check_signed_head()
        entries = link_events(log_tail["hash"], events, log_tail["seq"], self.epoch)
        values = [
            {"seq": entry.seq, "prev": entry.prev, "hash": entry.hash, "body": entry.body, "change": event.change}
            for entry, event in zip(entries, events, strict=True)
        ]
        await self.connection.execute(_ADD_ENTRIES, values)
        last_entry = entries[-1]
        serial = log_tail["serial"] + 1
        fields = {"seq": last_entry.seq, "hash": last_entry.hash, "serial": serial}
        await self.connection.execute(_MOVE_TAIL, fields)
        self._tail = {**log_tail, **fields}
        head = self.checkpoints.sign(last_entry.seq, last_entry.hash)
        if head is not None:
            checkpoint_row = {"seq": head.seq, "hash": head.hash, "signature": head.signature}
            await self.connection.execute(_ADD_HEAD, checkpoint_row)
            self.signed.append(head)
        return last_entry.seq, serial

    async def put_value(self, kind: str, key: str, value: Mapping[str, Any], now: datetime) -> None:
        await self.put_values({(kind, key): value}, now)

    async def put_values(self, values: Values, now: datetime) -> None:
        value_rows = [
            {"kind": kind, "key": key, "value": rows.format_value(value), "at": now}
            for (kind, key), value in values.items()
        ]
        await upsert_rows(self.connection, tables.memory, value_rows)

    async def _check_signed_head(self) -> None:
        checkpoint = self.checkpoints.newest
        if checkpoint is None:
            return
        row = await rows.fetch_first(self.connection, _SELECT_HASH, {"entry": checkpoint.seq})
        if row is None or row["hash"] != checkpoint.hash:
            raise StoreUnavailable(
                f"audit log entry {checkpoint.seq} is missing or differs from the signed one: it was removed or "
                "rewritten, or an old backup was restored. Run `netdiag audit verify`; to keep a restored "
                "backup, move heads.log away"
            )
