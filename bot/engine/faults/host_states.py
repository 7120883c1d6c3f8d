"""Loads the current status of hosts."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

from bot.core.report.report import Status
from bot.core.status.finding import FindingStatus, HostState, finding_status, host_status
from bot.engine.faults.history import PARTIAL_RUNS, REOPEN_WINDOW
from bot.engine.ports.store import FleetHistory, StorePort
from bot.engine.status import read_applied_fixes

MAX_SEARCHED_RUNS = 100


async def read_host_states(
    history: FleetHistory, sweeps: Collection[str], hosts: Sequence[str], store: StorePort | None = None
) -> Mapping[str, HostState]:
    """The status of those hosts that were read recently. `store` has their fixes. Raises StoreUnavailable."""
    latest_by_host: dict[str, tuple[datetime, str]] = {}
    fully_checked_at: dict[str, datetime] = {}
    for sweep in ("", PARTIAL_RUNS, *sweeps):
        statuses = await history.statuses(hosts, sweep=sweep, last=1 if sweep in sweeps else MAX_SEARCHED_RUNS)
        for host, entries in statuses.items():
            if not entries:
                continue
            if host not in latest_by_host or entries[-1] >= latest_by_host[host]:
                latest_by_host[host] = entries[-1]
            if sweep != PARTIAL_RUNS:
                checked_at, _ = entries[-1]
                fully_checked_at[host] = max(checked_at, fully_checked_at.get(host, checked_at))
    if not latest_by_host:
        return {}
    since = max(at for at, _ in latest_by_host.values()) - REOPEN_WINDOW
    faults = await history.faults(hosts=list(latest_by_host), since=since)
    unmatched_fixes = dict(await read_applied_fixes(store, hosts)) if store is not None else {}
    findings: dict[str, list[FindingStatus]] = {host: [] for host in latest_by_host}
    for fault in faults:
        findings[fault.host].append(finding_status(fault, unmatched_fixes.pop((fault.host, fault.fingerprint), ())))
    # A fix can be rolled back without a recent fault: it was requested before any diagnosis, or applied long ago.
    for (host, fingerprint), fixes in unmatched_fixes.items():
        if fingerprint and host in fully_checked_at:
            absent_at = fully_checked_at[host].replace(microsecond=0)  # changes have their times in whole seconds
            findings[host].append(finding_status(None, fixes, absent_at=absent_at))
    return {
        host: host_status(HostState(Status(status), at), findings[host], complete=host in fully_checked_at)
        for host, (at, status) in latest_by_host.items()
    }
