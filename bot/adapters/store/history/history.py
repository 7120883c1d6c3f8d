"""Stores the history of the fleet in the database (`FleetHistory`)."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

import structlog

from bot.adapters.store.history import counters, downsample, series, silences, visits
from bot.adapters.store.history import sweep_runs as runs
from bot.adapters.store.history.rows import split_items
from bot.adapters.store.write_lock import Transactions
from bot.core.faults.fault import Fault
from bot.core.faults.silence import Silence
from bot.core.report.report import Finding, HostReport
from bot.core.sweep.digest import FaultNotification
from bot.core.sweep.run import ACTIVE_PHASES, RunPhase, SweepRun
from bot.core.sweep.sweep import Pause
from bot.core.trends.config_changes import ConfigChange
from bot.core.trends.history import Baseline, KernelSetting, Point
from bot.core.trends.retention import Retention
from bot.core.visit.totals import PackedTotals
from bot.engine.ports.store import JournalDown, VisitResults

log = structlog.get_logger()


class HistoryStore:
    """The fleet history, sharing the journal's engine and locks. Most methods are a single transaction."""

    def __init__(self, line: Transactions, retention: Retention) -> None:
        self._line, self._retention = line, retention

    async def claim(self, fire: SweepRun, *, lease: float) -> SweepRun | None:
        async with self._line.alone() as connection:
            return await runs.claim_run(connection, fire, lease)

    async def note(self, fires: Sequence[SweepRun]) -> Sequence[SweepRun]:
        async with self._line.alone() as connection:
            return await runs.insert_new_runs(connection, fires)

    async def beat(self, sweep: str, due: datetime, owner: str, now: datetime) -> bool:
        async with self._line.alone() as connection:
            return await runs.update_heartbeat(connection, sweep, due, owner, now)

    async def judged(self, fire: SweepRun, visited: VisitResults) -> bool:
        async with self._line.alone() as connection:
            held = await runs.get_owned_run(connection, fire)
            if held is None or held.phase not in ACTIVE_PHASES:
                return False
            if held.phase is RunPhase.RUNNING:  # otherwise an earlier call stored it and its response was lost
                await runs.put_run(connection, replace(fire, phase=RunPhase.JUDGED, beat=held.beat))
                await visits.store_visits(connection, visited, told=False)
        await self._put_measures(visited)  # that earlier call never got this far
        return True

    async def move(self, fire: SweepRun) -> bool:
        async with self._line.alone() as connection:
            return await runs.update_run(connection, fire)

    async def fires(
        self,
        sweep: str | None = None,
        *,
        phases: Sequence[RunPhase] = (),
        since: datetime | None = None,
        limit: int = 50,
        whole: bool = True,
    ) -> Sequence[SweepRun]:
        async with self._line.read_past() as connection:
            return await runs.list_runs(connection, sweep, phases, since, limit, whole=whole)

    async def visited(self, visited: VisitResults) -> None:
        async with self._line.alone() as connection:
            await visits.store_visits(connection, visited, told=True)
        await self._put_measures(visited)

    async def _put_measures(self, visited: VisitResults) -> None:
        """Store the measures in several transactions, so that heartbeats and clicks are not blocked.

        If the store fails midway, the history has a gap. The run is already stored and must not be evaluated again.
        """
        try:
            for some in split_items(visited.hosts):
                async with self._line.alone() as connection:
                    await series.put_measures(connection, some, visited.at)
        except JournalDown as error:
            log.warning("history.measures.lost", run=visited.run, why=str(error))

    async def statuses(
        self, hosts: Sequence[str], *, sweep: str, last: int
    ) -> Mapping[str, Sequence[tuple[datetime, str]]]:
        async with self._line.read_past() as connection:
            return await visits.list_statuses(connection, hosts, sweep, last)

    async def faults(
        self, *, hosts: Sequence[str] | None = None, outside: Collection[str] = (), since: datetime | None = None
    ) -> Sequence[Fault]:
        async with self._line.read_past() as connection:
            return await visits.get_faults(connection, hosts, since, outside)

    async def put_faults(self, faults: Sequence[Fault]) -> None:
        async with self._line.alone() as connection:
            await visits.put_faults(connection, faults)

    async def tell(self, channel: str, said: Sequence[FaultNotification]) -> Sequence[FaultNotification]:
        async with self._line.alone() as connection:
            return await visits.claim_notifications(connection, channel, said)

    async def untell(self, channel: str, said: Sequence[FaultNotification]) -> None:
        async with self._line.alone() as connection:
            await visits.release_notifications(connection, channel, said)

    async def settings(self, hosts: Sequence[str], *, parts: bool = False) -> Sequence[KernelSetting]:
        async with self._line.read_past() as connection:
            return await visits.get_settings(connection, hosts, parts=parts)

    async def record_config(self, hosts: Sequence[HostReport], at: datetime) -> None:
        async with self._line.alone() as connection:
            await visits.put_settings(connection, hosts, at)

    async def config_changes(self, hosts: Sequence[str], *, since: datetime) -> Mapping[str, Sequence[ConfigChange]]:
        async with self._line.read_past() as connection:
            return await visits.get_changes(connection, hosts, since)

    async def totals(self, host: str) -> Sequence[PackedTotals]:
        async with self._line.read_past() as connection:
            return await counters.get_totals(connection, host)

    async def put_totals(self, host: str, totals: PackedTotals, at: datetime) -> None:
        async with self._line.alone() as connection:
            await counters.put_totals(connection, {host: totals}, at)

    async def events(self, hosts: Sequence[str], *, since: datetime) -> Mapping[str, Sequence[Finding]]:
        async with self._line.read_past() as connection:
            return await counters.get_events(connection, hosts, since)

    async def keys(self, host: str) -> Sequence[str]:
        async with self._line.read_past() as connection:
            return await series.list_keys(connection, host)

    async def series(self, host: str, key: str, *, since: datetime) -> Sequence[Point]:
        async with self._line.read_past() as connection:
            return (await series.read_series(connection, [host], since, key)).get((host, key), ())

    async def series_of(self, hosts: Sequence[str], *, since: datetime) -> Mapping[tuple[str, str], Sequence[Point]]:
        async with self._line.read_past() as connection:
            return await series.read_series(connection, hosts, since)

    async def series_among(
        self, wanted: Collection[tuple[str, str]], *, since: datetime
    ) -> Mapping[tuple[str, str], Sequence[Point]]:
        async with self._line.read_past() as connection:
            return await series.read_some_series(connection, wanted, since)

    async def thin(self, now: datetime) -> Mapping[str, int]:
        return await downsample.downsample_history(self._line, self._retention, now)

    async def norms(self, subjects: Sequence[str]) -> Sequence[Baseline]:
        async with self._line.read_past() as connection:
            return await silences.get_baselines(connection, subjects)

    async def learn(self, norms: Sequence[Baseline]) -> None:
        async with self._line.alone() as connection:
            await silences.put_baselines(connection, norms)

    async def silences(self, *, now: datetime) -> Sequence[Silence]:
        async with self._line.read_past() as connection:
            return await silences.get_silences(connection, now)

    async def silence(self, silence: Silence) -> None:
        async with self._line.alone() as connection:
            await silences.put_silence(connection, silence)

    async def pauses(self, *, now: datetime) -> Sequence[Pause]:
        async with self._line.read_past() as connection:
            return await silences.get_pauses(connection, now)

    async def pause(self, pause: Pause) -> None:
        async with self._line.alone() as connection:
            await silences.put_pause(connection, pause)
