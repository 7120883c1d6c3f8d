"""Evaluates a sweep run: updates the faults, proposes changes, and stores the run's report and digest together."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import takewhile

from bot.core.faults.fault import Fault
from bot.core.faults.lifecycle import update_removed_fault
from bot.core.faults.silence import Silence
from bot.core.hosts.host import Inventory
from bot.core.hosts.window import open_window_reason
from bot.core.playbook.playbook import Playbook
from bot.core.report.order import list_switched_off
from bot.core.report.report import Finding, HostReport, Report, Status
from bot.core.sweep.build_digest import HEAT_MAP_COLUMNS, build_digest
from bot.core.sweep.canary import add_canaries, faults_to_propose
from bot.core.sweep.digest import Digest
from bot.core.sweep.digest_input import DigestInput
from bot.core.sweep.missed_runs import describe_missed_runs
from bot.core.sweep.run import RunPhase, SweepRun, run_message_key
from bot.core.sweep.sweep import Sweep
from bot.core.trends.finding_kinds import PLAYBOOK_NAMES
from bot.core.trends.findings import add_trend_findings, hosts_with_odd_settings
from bot.core.trends.history import TrendHistory
from bot.core.trends.limits_ahead import list_limits_ahead
from bot.core.trends.movers import choose_furthest, find_moved_measures
from bot.core.trends.outlook import MovedMeasure
from bot.core.visit.snapshot import Snapshot
from bot.engine.change.offers import propose_offers
from bot.engine.change.service import ChangeService
from bot.engine.diagnosis.run import PlannedRun, build_report
from bot.engine.faults.history import REOPEN_WITHIN, FaultHistory, changed_faults, set_aside_on_hosts
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import FleetHistory, Journal, VisitResults
from bot.engine.sweep import evidence as sweep_evidence
from bot.engine.sweep.message_cap import MessageCap
from bot.engine.trends.load_history import host_roles, load_applied_settings, load_series, load_usual_values

NOT_RUN_PHASES = (RunPhase.MISSED, RunPhase.SKIPPED, RunPhase.FAILED)
MAX_NOT_RUN = 500
HOSTS_AT_ONCE = 200
"""The number of hosts whose history is loaded at a time."""
TREND_PLAYBOOKS = tuple(sorted(set(PLAYBOOK_NAMES.values())))
"""The playbook names of findings that come from history and fleet comparisons."""


@dataclass(frozen=True, slots=True)
class RunEvaluator:
    """Evaluates the hosts that a run has read. Every method raises JournalDown."""

    inventory: Inventory
    playbooks: Mapping[str, Playbook]
    journal: Journal
    clock: Clock
    annals: FaultHistory
    remedy: ChangeService
    room: MessageCap

    async def judged(
        self, sweep: Sweep, fire: SweepRun, task: PlannedRun, hosts: Sequence[HostReport], seen: Mapping[str, Snapshot]
    ) -> tuple[SweepRun | None, Report]:
        """Evaluate and store a run. Returns the run, or None if another process took it over, and its report."""
        compared = self.clock.now()
        hosts, moved = await self._add_trend_findings(sweep, task, hosts, compared)
        async with self.annals.take_turn():  # taken this late because loading a fleet's history is slow
            at = self.clock.now()
            silences = await self.annals.history.silences(now=at)
            hosts = set_aside_on_hosts(task, hosts, silences, at)
            report = build_report(task, hosts, at)
            after, changed = await self._update_faults(sweep, task, report, at, silences)
            digest_input = await self._collect_digest_input(sweep, fire, task, report, after, at)
            said = build_digest(replace(digest_input, moved=moved))
            said = add_canaries(said, _faults_with_offers(report, seen))
            report = await self._propose_changes(task, report, said, seen)
            if sweep.channel:  # stored first, so that a stored digest always has its evidence
                await sweep_evidence.store_evidence(self.journal, fire, report, said)
            done = replace(fire, phase=RunPhase.JUDGED, digest=said)
            visited = VisitResults(at, task.run, report.hosts, changed, sweep.name, settings_compared=compared)
            return (done if await self.annals.history.judged(done, visited) else None), report

    async def _update_faults(
        self, sweep: Sweep, task: PlannedRun, report: Report, at: datetime, silences: Sequence[Silence]
    ) -> tuple[Sequence[Fault], Sequence[Fault]]:
        """All faults after this run, and those that changed.

        Hosts are processed in batches, so that the old and new faults of a whole fleet are never in memory together.
        """
        off = list_switched_off(report.tuned)
        after: list[Fault] = []
        changed: list[Fault] = []
        for begin in range(0, len(task.hosts), HOSTS_AT_ONCE):
            part = slice(begin, begin + HOSTS_AT_ONCE)
            some = replace(task, hosts=task.hosts[part])
            before = await self.annals.known([host.name for host in some.hosts], at)
            found = self.annals.after(before, some, report.hosts[part], TREND_PLAYBOOKS, at, sweep.tuning, silences)
            found = tuple(update_removed_fault(fault, at) if fault.id in off else fault for fault in found)
            after += found
            changed += changed_faults(before, found)
        if closed := [fault for fault in changed if fault.expected]:
            await self.annals.history.put_faults(closed)  # storing the run does not update what channels know
        left = await self.annals.left(self.inventory, at)
        gone = [update_removed_fault(fault, at) for fault in left]
        return [*after, *gone], [*changed, *changed_faults(left, gone)]

    async def _add_trend_findings(
        self, sweep: Sweep, task: PlannedRun, hosts: Sequence[HostReport], at: datetime
    ) -> tuple[Sequence[HostReport], tuple[MovedMeasure, ...]]:
        known, horizon = host_roles(task.hosts), sweep.tuning.horizon
        ahead, moved = await self._look_ahead(hosts, at, horizon)
        past = await load_usual_values(self.annals.history, hosts, known)
        # This takes seconds for a large fleet, so it runs in a thread and does not block the event loop.
        odd = await asyncio.to_thread(hosts_with_odd_settings, hosts, past, known, at)
        by_netdiag = await load_applied_settings(self.journal, odd)
        told = await asyncio.to_thread(
            add_trend_findings, hosts, past, known, at, horizon, by_netdiag=by_netdiag, ahead=ahead
        )
        return told, moved

    async def _look_ahead(
        self, hosts: Sequence[HostReport], at: datetime, horizon: int
    ) -> tuple[Mapping[str, Sequence[Finding]], tuple[MovedMeasure, ...]]:
        """The forecast findings by host, and the measures that changed most.

        Hosts are processed in batches, because nine days of measures dominate memory use.
        """
        ahead: dict[str, Sequence[Finding]] = {}
        moved: tuple[MovedMeasure, ...] = ()
        for begin in range(0, len(hosts), HOSTS_AT_ONCE):
            some = hosts[begin : begin + HOSTS_AT_ONCE]
            past = TrendHistory(await load_series(self.annals.history, some, at))
            if past.series:
                ahead |= await asyncio.to_thread(list_limits_ahead, some, past, at, horizon)
                found = await asyncio.to_thread(find_moved_measures, some, past, at, horizon)
                moved = choose_furthest((*moved, *found))
        return ahead, moved

    async def _collect_digest_input(  # noqa: PLR0917
        self, sweep: Sweep, run: SweepRun, task: PlannedRun, report: Report, faults: Sequence[Fault], at: datetime
    ) -> DigestInput:
        past = await self._list_told_runs(sweep, run)
        history, names = self.annals.history, [host.name for host in task.hosts]
        statuses = await history.statuses(names, sweep=sweep.name, last=HEAT_MAP_COLUMNS - 1)
        known = self.inventory.hosts
        beyond = {name: known[name] for fault in faults for name in fault.through if name in known}
        hosts = beyond | {host.name: host for host in task.hosts}
        return DigestInput(
            sweep=sweep,
            due=run.due,
            begun=task.begun,
            now=at,
            report=report,
            hosts=hosts,
            faults=faults,
            silences=await history.silences(now=at),
            maintenance=self.annals.maintenance(tuple(hosts.values()), at),
            quiet=open_window_reason(sweep.quiet_hours, at),
            capped=await self.room.full(sweep, run_message_key(run), at),
            before=past[0].digest if past else None,
            statuses={name: [Status(status) for _, status in found] for name, found in statuses.items()},
            missed=describe_missed_runs(
                await unreported_runs(history, sweep, run), tuple(takewhile(_was_suppressed, past)), at
            ),
        )

    async def _list_told_runs(self, sweep: Sweep, sweep_run: SweepRun) -> Sequence[SweepRun]:
        """The last run, and those before it if its digest was suppressed."""
        ended = (RunPhase.TOLD, RunPhase.JUDGED)
        for limit in (1, HEAT_MAP_COLUMNS):
            found = await self.annals.history.fires(sweep.name, phases=ended, limit=limit, whole=False)
            past = [run for run in found if run.due != sweep_run.due and run.digest is not None]
            if past and not _was_suppressed(past[0]):
                break
        return past

    async def _propose_changes(
        self, task: PlannedRun, report: Report, said: Digest, seen: Mapping[str, Snapshot]
    ) -> Report:
        news = faults_to_propose(said)
        if not any(host in seen for host, _ in news):
            return report
        named = {host.name: host for host in task.hosts}
        hosts = []
        for host in report.hosts:
            found = [finding for finding in host.findings if (host.host, finding.fingerprint) in news]
            if found and host.host in seen:
                made = await propose_offers(
                    self.remedy, self.playbooks, named[host.host], seen[host.host], found, task.ask.actor, task.run
                )
                host = host.model_copy(update={"proposals": made})  # noqa: PLW2901 - the same host, with its proposals
            hosts.append(host)
        return report.model_copy(update={"hosts": tuple(hosts)})


async def unreported_runs(history: FleetHistory, sweep: Sweep, fire: SweepRun) -> Sequence[SweepRun]:
    """Earlier runs that did not happen and that the channel was not notified of yet. Raises JournalDown."""
    found = await history.fires(sweep.name, phases=NOT_RUN_PHASES, since=fire.due - REOPEN_WITHIN, limit=MAX_NOT_RUN)
    return [run for run in found if not run.told and run.due <= fire.due]


def _was_suppressed(run: SweepRun) -> bool:
    return run.digest is not None and any(part.rate_capped for part in run.digest.held)


def _faults_with_offers(report: Report, seen: Mapping[str, Snapshot]) -> frozenset[tuple[str, str]]:
    return frozenset(
        (host.host, finding.fingerprint)
        for host in report.hosts
        if host.host in seen
        for finding in host.findings
        if finding.offers
    )
