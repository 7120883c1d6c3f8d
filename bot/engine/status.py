"""Loads what the status model (`bot.core.status`) needs from the store. Every function raises StoreUnavailable."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.faults.observation import CheckedScope, observe_faults
from bot.core.report.report import SEVERITY_RANK, HostReport, OpenFinding
from bot.core.report.verdict import FindingRef
from bot.core.status.change import ChangeStatus, Records, change_status, list_related
from bot.core.status.finding import PRESENT_STATES, FindingStatus, finding_status, is_cause
from bot.core.status.fix import FixProgress, follow_fixes
from bot.core.timestamps import EPOCH, format_timestamp
from bot.engine.ports.store import FleetHistory, StorePort

MAX_CHANGES = 500
MAX_STILL_OPEN = 50


async def read_related(store: StorePort, records: Iterable[ChangeRecord]) -> Records:
    records_by_id = {record.change.id: record for record in records}
    pending_ids = [change_id for record in records_by_id.values() for change_id in list_related(record)]
    # The list grows during the loop, so that related changes are followed transitively.
    for change_id in pending_ids:
        if change_id not in records_by_id and (record := await store.get(change_id)):
            records_by_id[change_id] = record
            pending_ids += list_related(record)
    return records_by_id


async def read_change_status(
    store: StorePort, record: ChangeRecord, now: datetime, halt_reason: str = ""
) -> ChangeStatus:
    return change_status(record, await read_related(store, [record]), now, halt_reason)


async def read_findings(
    history: FleetHistory, store: StorePort | None, hosts: Sequence[str] | None, since: datetime | None = None
) -> Sequence[FindingStatus]:
    """The status of the faults of these hosts, or of all. `since` includes the faults that ended after it."""
    faults = await history.faults(hosts=hosts, since=since)
    fixes = await read_applied_fixes(store, hosts) if faults and store is not None else {}
    return [finding_status(fault, fixes.get((fault.host, fault.fingerprint), ())) for fault in faults]


async def read_applied_fixes(
    store: StorePort, hosts: Sequence[str] | None
) -> Mapping[FindingRef, Sequence[FixProgress]]:
    """The recent fixes that were applied, by finding. It can include other hosts than these."""
    host = hosts[0] if hosts and len(hosts) == 1 else None
    records = await store.list(states=(ChangeState.DONE, ChangeState.REVERTED), host=host, limit=MAX_CHANGES)
    # applied changes no longer expire, so the time does not matter
    return follow_fixes({record.change.id: record for record in reversed(records)}, EPOCH)


async def read_still_open(
    history: FleetHistory, store: StorePort, hosts: Sequence[HostReport], scope: CheckedScope
) -> tuple[OpenFinding, ...]:
    reports = {host.host: host for host in hosts}
    still_open = []
    for status in await read_findings(history, store, list(reports)):
        fault = status.fault
        if not fault or status.state not in PRESENT_STATES or not is_cause(fault):
            continue
        observation = observe_faults(reports[fault.host], scope, [fault])
        was_checked = observation.absent or fault.fingerprint in observation.observed_faults
        if not was_checked:
            still_open.append(fault)
    return tuple(
        OpenFinding(
            **fault.model_dump(include={"host", "id", "fingerprint", "severity"}),
            harm=fault.harm or fault.title,
            since=format_timestamp(fault.since),
        )
        for fault in sorted(still_open, key=lambda fault: SEVERITY_RANK[fault.severity])[:MAX_STILL_OPEN]
    )
