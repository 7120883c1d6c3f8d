"""Loads the current status of hosts."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

from bot.core.report.report import Status
from bot.core.status.finding import FindingStatus, HostState, host_status
from bot.engine.faults.history import PARTIAL_RUNS, REOPEN_WINDOW
from bot.engine.ports.store import FleetHistory, StorePort
from bot.engine.status import read_findings

MAX_SEARCHED_RUNS = 100


async def read_host_states(
    history: FleetHistory, sweeps: Collection[str], hosts: Sequence[str], store: StorePort | None = None
) -> Mapping[str, HostState]:
    """The status of those hosts that were read recently. `store` has their fixes. Raises StoreUnavailable."""
    latest_by_host: dict[str, tuple[datetime, str]] = {}
    fully_checked_hosts: set[str] = set()
    for sweep in ("", PARTIAL_RUNS, *sweeps):
        statuses = await history.statuses(hosts, sweep=sweep, last=1 if sweep in sweeps else MAX_SEARCHED_RUNS)
        for host, entries in statuses.items():
            if not entries:
                continue
            if host not in latest_by_host or entries[-1] >= latest_by_host[host]:
                latest_by_host[host] = entries[-1]
            if sweep != PARTIAL_RUNS:
                fully_checked_hosts.add(host)
    findings: dict[str, list[FindingStatus]] = {host: [] for host in latest_by_host}
    since = max(at for at, _ in latest_by_host.values()) - REOPEN_WINDOW if latest_by_host else None
    for finding in await read_findings(history, store, list(latest_by_host), since):
        if finding.fault:
            findings[finding.fault.host].append(finding)
    return {
        host: host_status(HostState(Status(status), at), findings[host], complete=host in fully_checked_hosts)
        for host, (at, status) in latest_by_host.items()
    }
