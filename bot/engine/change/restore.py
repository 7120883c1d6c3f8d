"""Makes every change in a restored store wait for a new approval."""

from collections.abc import Sequence
from datetime import datetime

from bot.core.change.approval import ChangeRecord, Transitioned
from bot.core.change.approval.restore import may_start_more, void_votes
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort


async def void_approvals(store: StorePort, now: datetime) -> Sequence[ChangeRecord]:
    """Returns the changes that need a new approval, for themselves or for what remains. Raises StoreUnavailable."""
    records = {record.change.id: record for _serial, record in await store.changed_since(0)}
    affected_records = []
    for change_id, record in records.items():
        if may_start_more(record, records, now):
            # Its votes stay in the record, because they approved what has already run.
            await store.put_value(value_kinds.VOID_APPROVAL, change_id, {"restored": True})
            affected_records.append(record)
        elif isinstance(void_votes(record, now), Transitioned):
            decision = await store.transact(change_id, lambda current: void_votes(current, now))
            affected_records.append(decision.record)
    return affected_records
