"""Summarizes a range of the audit log, for the message that carries its checkpoint."""

from contextlib import aclosing
from datetime import datetime

from bot.core.change.audit_rows import AuditActivity, AuditRow, build_audit_row
from bot.core.status.change import ACTIVE
from bot.engine.ports.store import StorePort
from bot.engine.status import read_change_status

_OUTCOMES = frozenset(
    {"ChangeDenied", "ChangeSettled", "ChangeSettledByHand", "OutcomeUnknown", "EffectObserved", "RolloutStopped"}
)


async def read_activity(store: StorePort, after: int, last: int, now: datetime) -> AuditActivity:
    """Steps and hosts that share an approval count as one change, once it has ended. Raises StoreUnavailable."""
    changes: list[str] = []
    reads = 0
    async with aclosing(store.entries(first=after + 1)) as entries:  # type: ignore[type-var]
        async for entry in entries:
            if entry.seq > last:
                break
            try:
                event = entry.event()
            except (ValueError, KeyError):
                continue  # `netdiag audit verify` reports damaged entries
            if event.kind == "HostsRead":
                reads += 1
            elif event.change and event.kind in _OUTCOMES:
                changes.append(event.change)
    rows: dict[str, AuditRow] = {}
    for ident in dict.fromkeys(changes):
        record = await store.get(ident)
        while record and record.change.follows:
            record = await store.get(record.change.follows)
        if record is None:
            continue
        status = await read_change_status(store, record, now)
        if status.phase not in ACTIVE:
            rows[record.change.id] = build_audit_row(record, status.label)
    return AuditActivity(tuple(rows.values()), reads)
