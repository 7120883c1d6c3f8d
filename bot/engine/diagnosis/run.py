"""Executes a run or a sweep: selects hosts and playbooks, reads the hosts and builds the report."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bot.core.audit import AuditEvent
from bot.core.diagnosis.diagnosis import add_cross_host_findings
from bot.core.diagnosis.kept_visit import keep_visit, probes_to_keep
from bot.core.diagnosis.run_index import RunIndex
from bot.core.durations import format_exact_duration
from bot.core.errors import RequestError, suggest_name
from bot.core.hosts.host import FailureCause, Host, HostFailure, Inventory
from bot.core.hosts.selector import select_hosts
from bot.core.path.answer import PathReport
from bot.core.people import Actor
from bot.core.playbook.params import check_parameters
from bot.core.playbook.playbook import Playbook, list_visit_probes, required_by_playbooks
from bot.core.report import order
from bot.core.report.counts import CountsReport
from bot.core.report.logged_hosts import MOST_LOGGED, log_hosts
from bot.core.report.pods import PodsReport
from bot.core.report.report import HostReport, Report
from bot.core.report.request import RunProgress, RunRequest
from bot.core.text import format_first_names, sanitize_text
from bot.core.timestamps import format_timestamp
from bot.core.visit.snapshot import VisitResult
from bot.engine.diagnosis.compare import ComparingReader
from bot.engine.diagnosis.observe import HostReader, diagnose_host, visit_hosts
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.readers import NO_READERS, Readers
from bot.engine.ports.store import FleetHistory, Journal, JournalDown
from bot.engine.right_of_way import ComputingTurn, give_way

IDENTITY_FAILURES = frozenset({FailureCause.HOST_KEY_UNKNOWN, FailureCause.HOST_KEY_CHANGED})
"""Failures which mean that the host may be an impostor."""

OnHostReport = Callable[[Host, VisitResult, HostReport], Awaitable[HostReport]]
"""Called with each host's report as soon as it is ready; may extend it."""


@dataclass(frozen=True, slots=True)
class PlannedRun:
    """A validated request: its hosts and playbooks exist, and its parameters are valid."""

    run: str
    ask: RunRequest
    hosts: tuple[Host, ...]
    playbooks: tuple[Playbook, ...]
    begun: datetime
    within: int | None = None
    """Seconds after which the run stops waiting for hosts. None: only the deadline of each visit applies."""


def plan_run(  # noqa: PLR0917
    inventory: Inventory,
    playbooks: Mapping[str, Playbook],
    ask: RunRequest,
    run: str,
    begun: datetime,
    within: int | None = None,
) -> PlannedRun:
    """Resolve a request's hosts and playbooks. Raises RequestError for an unknown target, playbook or parameter."""
    hosts = select_hosts(inventory, ask.target)
    expected = frozenset(inventory.expect).union(*(host.expect for host in hosts))
    books = select_playbooks(playbooks, ask.playbooks, expected)
    check_parameters(books, ask.params)
    return PlannedRun(run, ask, hosts, books, begun, within)


def select_playbooks(
    playbooks: Mapping[str, Playbook], names: Sequence[str], expected: Collection[str] = ()
) -> tuple[Playbook, ...]:
    """The named playbooks, or the default set. Raises RequestError with the closest match for an unknown name.

    `expected` holds the `expect` keys that the inventory sets: some playbooks run only when their key is set.
    """
    for name in names:
        if name not in playbooks:
            raise RequestError(f'no playbook "{name}"{suggest_name(name, playbooks)}; see `netdiag playbooks list`')
    usual = (
        name
        for name, playbook in playbooks.items()
        if not playbook.on_request or not playbook.expects.keys().isdisjoint(expected)
    )
    return tuple(playbooks[name] for name in dict.fromkeys(names or usual))


async def read_hosts(
    observer: HostReader,
    task: PlannedRun,
    tell: Callable[[RunProgress], None],
    *,
    at_once: int,
    each: OnHostReport,
    readers: Readers = NO_READERS,
    history: FleetHistory | None = None,
    sweep: str = "",
) -> Sequence[HostReport]:
    """Visit the hosts of a run and diagnose them. The reports are in the order of the inventory.

    Hosts that `readers` do not read are read here, `at_once` at a time. With a `history`, each visit is compared with
    the previous one: that of the `sweep`, if the run is one.
    """
    run, total, books, params = task.run, len(task.hosts), task.playbooks, task.ask.params
    shared, index = probes_to_keep(books), RunIndex(books, params)
    comparing = ComparingReader(observer, history, sweep) if history else observer
    done: dict[str, HostReport] = {}
    turn = ComputingTurn()  # many hosts respond at once; interactive requests get a turn between them
    tell(RunProgress(run, 0, total, "reading " + shorten_names([host.name for host in task.hosts])))

    async def one(host: Host, seen: VisitResult, diagnosed: HostReport | None = None) -> None:
        async with turn.take():
            diagnosed = diagnosed or diagnose_host(host, seen, books, params)
            if shared:
                index.add(keep_visit(host, seen, shared, observer.clock.now()))
        report = await each(host, seen, diagnosed)
        done[host.name] = report
        tell(RunProgress(run, len(done), total, f"{host.name}: {report.status}"))

    try:
        async with asyncio.timeout(task.within):
            left = await readers.read(run, task.hosts, books, params, one, sweep=sweep)
            await visit_hosts(comparing, left, list_visit_probes(books), at_once=at_once, each=one)
            await _read_together(observer, task, index, tell, at_once=at_once)
    except TimeoutError:
        for host in task.hosts:
            if host.name not in done:
                await one(host, _timeout_failure(task.within or 0))
    for name, here in index.visits.items():
        await give_way()
        done[name] = add_cross_host_findings(books, done[name], here, index, params)
    return [done[host.name] for host in task.hosts]


async def _read_together(
    observer: HostReader, task: PlannedRun, index: RunIndex, on_progress: Callable[[RunProgress], None], *, at_once: int
) -> None:
    """Re-read hosts that must be compared at the same instant, such as the VRRP routers of one address.

    In a large run, the first readings of two such hosts can be minutes apart.
    """
    books = [playbook for playbook in task.playbooks if any(check.same_moment for check in playbook.checks)]
    shared, total = probes_to_keep(books), len(task.hosts)

    async def one(host: Host, seen: VisitResult) -> None:
        index.add(index.visits[host.name].read_again(keep_visit(host, seen, shared, observer.clock.now())))

    for names in index.list_read_apart(at_once):
        on_progress(RunProgress(task.run, total, total, f"re-reading {shorten_names(sorted(names))} simultaneously"))
        hosts = [host for host in task.hosts if host.name in names]
        await visit_hosts(observer, hosts, required_by_playbooks(books), at_once=len(hosts), each=one)


def _timeout_failure(within: int) -> HostFailure:
    return HostFailure(
        cause=FailureCause.TIMEOUT,
        reason=f"not read: the run timed out after {format_exact_duration(within)}",
        remedy="diagnose this host on its own, or raise the sweep's `timeout`",
    )


def build_report(task: PlannedRun, hosts: Sequence[HostReport], now: datetime) -> Report:
    report = Report(
        run=task.run,
        started=format_timestamp(task.begun),
        seconds=round((now - task.begun).total_seconds(), 3),
        asker=task.ask.actor.key,
        target=task.ask.target,
        playbooks=tuple(playbook.name for playbook in task.playbooks),
        replaced={playbook.name: playbook.file for playbook in task.playbooks if playbook.replaces},
        tuned={name: value for playbook in task.playbooks for name, value in playbook.tuned.items()},
        shadowed={name: winner for playbook in task.playbooks for name, winner in playbook.shadowed.items()},
        partial=bool(task.ask.playbooks or task.ask.params),
        hosts=tuple(hosts),
    )
    return report.model_copy(update={"summary": order.summarise_report(report)})


async def record_run(journal: Journal, ask: RunRequest, report: Report) -> None:
    """Log a run, and store the parameters needed to verify its changes. A store outage does not fail the run."""
    summary: dict[str, Any] = {
        "target": report.target,
        "playbooks": list(report.playbooks),
        "params": dict(ask.params),
        **({"only": list(ask.playbooks or ask.params)} if report.partial else {}),
        **log_hosts(report),
    }
    event = AuditEvent("HostsRead", ask.actor.key, report.started, None, {"run": report.run, **summary})
    try:
        await journal.append([event, *host_key_events(ask.actor, report)])
        if ask.params and any(host.proposals for host in report.hosts):
            # Verification reuses these parameters. Everything else is in the audit log and the history.
            await journal.replace(value_kinds.RUN, report.run, {"params": dict(ask.params)})
    except JournalDown:
        # Reads are allowed without the audit log. The outage has already blocked this run's proposals.
        return


async def record_path(journal: Journal, actor: Actor, report: PathReport) -> None:
    """Log which hosts a path trace read. A store outage is ignored: only changes require the audit log."""
    hosts = list(dict.fromkeys(hop.host for hop in report.hops))
    data = {"run": report.run, "target": f"{report.from_} {report.to}", "view": "path", "hosts": hosts}
    event = AuditEvent("HostsRead", actor.key, report.started, None, data)
    with suppress(JournalDown):
        await journal.append([event, *host_key_events(actor, report)])


def host_key_events(actor: Actor, report: Report | PodsReport | CountsReport | PathReport) -> list[AuditEvent]:
    """One event for all hosts of a run that failed host key verification. Nothing was sent to them."""
    failures = (
        report.failures
        if isinstance(report, PathReport)
        else {host.host: host.failure for host in report.hosts if host.failure is not None}
    )
    refused = {
        host: sanitize_text(failure.reason, 300)
        for host, failure in failures.items()
        if failure.cause in IDENTITY_FAILURES
    }
    data: dict[str, Any] = {"run": report.run, "hosts": dict(list(refused.items())[:MOST_LOGGED])}
    data |= {"more": len(refused) - MOST_LOGGED} if len(refused) > MOST_LOGGED else {}
    return [AuditEvent("HostKeyRefused", actor.key, report.started, None, data)] if refused else []


def new_run_id(clock: Clock) -> str:
    return f"r{clock.token()[:10]}"


def shorten_names(names: Sequence[str], limit: int = 4) -> str:
    return format_first_names(names, limit)
