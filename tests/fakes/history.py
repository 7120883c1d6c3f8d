"""The fleet's history in memory. The same tests cover it and the real store (tests/adapters/store/test_history.py)."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

from bot.adapters.store.times import from_microseconds, to_microseconds
from bot.core.faults.fault import ENDED_STAGES, Fault, fault_end, merge_notified
from bot.core.faults.silence import Silence
from bot.core.report.events import MAX_EVENTS, list_events_to_keep
from bot.core.report.report import Finding, HostReport
from bot.core.sweep.channel_state import mark_notified, remaining_notifications, undo_notified
from bot.core.sweep.digest import Digest, FaultNotification
from bot.core.sweep.run import ACTIVE_PHASES, RunPhase, SweepRun, resolve_claim
from bot.core.sweep.sweep import Pause
from bot.core.trends.config_changes import (
    KEPT_FOR,
    STORING_TIME,
    ConfigChange,
    StoredSettings,
    find_reading_time,
    is_superseded,
    limit_changes,
    merge_reading,
)
from bot.core.trends.history import Baseline, KernelSetting, Point
from bot.core.trends.retention import (
    DAY,
    Retention,
    downsample_points,
    find_removed_series,
    floor_to_step,
    is_workload,
    visit_points,
)
from bot.core.visit.totals import MAX_TOTALS, SWEEP_KEY, TOTALS_KEPT_FOR, PackedTotals
from bot.engine.ports.store import JournalDown, VisitResults
from tests.fakes.journal import MemoryJournal

Key = tuple[str, str]
Step = tuple[int, datetime]


class MemoryHistory:
    """`FleetHistory` in memory. With `down` set to a reason, every call raises JournalDown.

    Nothing here awaits, so every call is one transaction.
    """

    def __init__(self, retention: Retention | None = None, journal: MemoryJournal | None = None) -> None:
        self.journal = journal
        self.down = ""
        self.retention = retention or Retention()
        self.runs: dict[tuple[str, datetime], SweepRun] = {}
        self.visits: dict[tuple[str, datetime, str, str], tuple[str, str]] = {}
        """Status and reason by (sweep, at, run, host)."""
        self.points: dict[Key, dict[Step, Point]] = {}
        self.known: dict[Key, Fault] = {}
        self.seen: dict[str, datetime] = {}
        self.kernel: dict[str, StoredSettings] = {}
        self.changed: dict[str, list[ConfigChange]] = {}
        self.counters: dict[Key, tuple[datetime, PackedTotals]] = {}
        self.happened: dict[tuple[datetime, str, str], Finding] = {}
        """Events by (end, host, fingerprint)."""
        self.learnt: dict[Key, Baseline] = {}
        self.hushed: dict[str, Silence] = {}
        self.paused: dict[str, Pause] = {}

    def _up(self) -> None:
        if self.down:
            raise JournalDown(self.down)

    # --- runs ----------------------------------------------------------------------------------------------------

    async def claim(self, fire: SweepRun, *, lease: float) -> SweepRun | None:
        self._up()
        key = (fire.sweep, fire.due)
        now = resolve_claim(self.runs.get(key), fire, lease)
        if now is not None:
            self.runs[key] = _plain(now)
        return now

    async def note(self, fires: Sequence[SweepRun]) -> Sequence[SweepRun]:
        self._up()
        new = [fire for fire in fires if (fire.sweep, fire.due) not in self.runs]
        self.runs.update({(fire.sweep, fire.due): _plain(fire) for fire in new})
        return new

    async def beat(self, sweep: str, due: datetime, owner: str, now: datetime) -> bool:
        self._up()
        held = self.runs.get((sweep, due))
        if held is None or held.owner != owner or held.phase not in ACTIVE_PHASES:
            return False
        self.runs[sweep, due] = replace(held, beat=_utc(now))
        return True

    async def judged(self, fire: SweepRun, visited: VisitResults) -> bool:
        self._up()
        held = self._mine(fire)
        if held is None or held.phase not in ACTIVE_PHASES:
            return False
        if held.phase is RunPhase.RUNNING:  # otherwise this is a repeated call whose answer was lost
            self.runs[fire.sweep, fire.due] = _plain(replace(fire, phase=RunPhase.JUDGED, beat=held.beat))
            self._store(visited, told=False)
        self._store_measures(visited)
        return True

    async def move(self, fire: SweepRun) -> bool:
        self._up()
        held = self._mine(fire)
        if held is None:
            return False
        moved = replace(held, phase=fire.phase, why=fire.why, ended=fire.ended, told=fire.told)
        self.runs[fire.sweep, fire.due] = _plain(moved)
        return True

    def _mine(self, fire: SweepRun) -> SweepRun | None:
        held = self.runs.get((fire.sweep, fire.due))
        return held if held is not None and (held.owner, held.attempt) == (fire.owner, fire.attempt) else None

    async def fires(
        self,
        sweep: str | None = None,
        *,
        phases: Sequence[RunPhase] = (),
        since: datetime | None = None,
        limit: int = 50,
        whole: bool = True,
    ) -> Sequence[SweepRun]:
        self._up()
        found = [
            fire if whole or fire.digest is None else replace(fire, digest=fire.digest.shorten())
            for fire in self.runs.values()
            if sweep in {None, fire.sweep}
            and (not phases or fire.phase in phases)
            and (since is None or fire.due >= since)
        ]
        return sorted(sorted(found, key=lambda fire: fire.sweep), key=lambda fire: fire.due, reverse=True)[:limit]

    # --- results of visits ---------------------------------------------------------------------------------------

    async def visited(self, visited: VisitResults) -> None:
        self._up()
        self._store(visited, told=True)
        self._store_measures(visited)

    def _store(self, visited: VisitResults, *, told: bool) -> None:
        at = _utc(visited.at)
        for host in visited.hosts:
            reason = host.failure.reason if host.failure else ""
            self.visits[visited.sweep, at, visited.run, host.host] = (host.status.value, reason)
            if host.totals:
                self._keep_totals(host.host, host.totals, at)
            for period, event in list_events_to_keep(host):
                self.happened[period.end, host.host, event.fingerprint] = event
                _drop(self.happened, sorted(key for key in self.happened if key[1] == host.host)[:-MAX_EVENTS])
        self._record(visited.hosts, at, STORING_TIME, visited.settings_compared)
        self.known.update({(fault.host, fault.fingerprint): self._kept(fault, told=told) for fault in visited.faults})

    def _store_measures(self, visited: VisitResults) -> None:
        at = _utc(visited.at)
        for host in visited.hosts:
            for key, point in visit_points(host, at).items():
                self.points.setdefault((host.host, key), {})[0, at] = point

    def _record(
        self, hosts: Sequence[HostReport], at: datetime, delay: timedelta = timedelta(), since: datetime | None = None
    ) -> None:
        for host in hosts:
            name, taken = host.host, find_reading_time(host, at)
            if (host.settings or host.config) and not is_superseded(taken, self.seen.get(name, taken), at + delay):
                self.seen[name], reading = taken, {**host.config, **host.settings}
                self.kernel[name], changes = merge_reading(
                    self.kernel.get(name, {}), reading, to_microseconds(since or at), taken
                )
                if changes:
                    self.changed[name] = limit_changes([*self.changed.get(name, ()), *changes])

    def _kept(self, fault: Fault, *, told: bool = True) -> Fault:
        """Through JSON and back, as a database would: nothing survives that could not be stored."""
        held = self.known.get((fault.host, fault.fingerprint))
        if held and not told:
            return Fault.model_validate_json(fault.model_copy(update={"told": held.told}).model_dump_json())
        return Fault.model_validate_json(merge_notified(fault, held.told if held else {}).model_dump_json())

    async def statuses(
        self, hosts: Sequence[str], *, sweep: str, last: int
    ) -> Mapping[str, Sequence[tuple[datetime, str]]]:
        self._up()
        moments = sorted({(at, run) for name, at, run, _ in self.visits if name == sweep})[-last:] if last else []
        return {
            host: [
                (at, self.visits[sweep, at, run, host][0])
                for at, run in moments
                if (sweep, at, run, host) in self.visits
            ]
            for host in hosts
        }

    async def faults(
        self, *, hosts: Sequence[str] | None = None, outside: Collection[str] = (), since: datetime | None = None
    ) -> Sequence[Fault]:
        self._up()
        return [
            fault
            for (host, _), fault in sorted(self.known.items())
            if (hosts is None or host in hosts)
            and host not in outside
            and (fault.stage not in ENDED_STAGES or (since is not None and fault_end(fault) > since))
        ]

    async def tell(self, channel: str, said: Sequence[FaultNotification]) -> Sequence[FaultNotification]:
        self._up()
        mine = remaining_notifications(self.known.values(), said, channel)
        self.known.update(
            {(fault.host, fault.fingerprint): fault for fault in mark_notified(self.known.values(), mine, channel)}
        )
        return mine

    async def untell(self, channel: str, said: Sequence[FaultNotification]) -> None:
        self._up()
        back = undo_notified(self.known.values(), said, channel)
        self.known.update({(fault.host, fault.fingerprint): fault for fault in back})

    async def put_faults(self, faults: Sequence[Fault]) -> None:
        self._up()
        for fault in faults:
            held = self.known.get((fault.host, fault.fingerprint))
            self.known[fault.host, fault.fingerprint] = merge_notified(held, fault.told) if held else self._kept(fault)

    # --- measures, settings, baselines ---------------------------------------------------------------------------

    async def keys(self, host: str) -> Sequence[str]:
        self._up()
        return sorted(key for name, key in self.points if name == host)

    async def series(self, host: str, key: str, *, since: datetime) -> Sequence[Point]:
        self._up()
        points = [
            point
            for point in self.points.get((host, key), {}).values()
            if point.at >= since or point.at + timedelta(seconds=point.step) > since
        ]
        return sorted(points, key=lambda point: (point.at, -point.step))

    async def series_of(self, hosts: Sequence[str], *, since: datetime) -> Mapping[Key, Sequence[Point]]:
        found = {
            (host, key): await self.series(host, key, since=since) for host in hosts for key in await self.keys(host)
        }
        return {key: points for key, points in found.items() if points}

    async def series_among(self, wanted: Collection[Key], *, since: datetime) -> Mapping[Key, Sequence[Point]]:
        found = {(host, key): await self.series(host, key, since=since) for host, key in wanted}
        return {key: points for key, points in found.items() if points}

    async def settings(self, hosts: Sequence[str], *, parts: bool = False) -> Sequence[KernelSetting]:
        self._up()
        return [
            KernelSetting(host, key, value, from_microseconds(since), before)
            for host in sorted(self.kernel.keys() & hosts)
            for key, (value, since, before) in sorted(self.kernel[host].items())
            if parts or "\t" not in key
        ]

    async def record_config(self, hosts: Sequence[HostReport], at: datetime) -> None:
        self._up()
        self._record(hosts, _utc(at))

    async def config_changes(self, hosts: Sequence[str], *, since: datetime) -> Mapping[str, Sequence[ConfigChange]]:
        self._up()
        return {host: found for host, found in self.changed.items() if host in hosts and found[-1].at >= since}

    async def totals(self, host: str) -> Sequence[PackedTotals]:
        self._up()
        return [totals for (name, _), (_, totals) in self.counters.items() if name == host]

    async def put_totals(self, host: str, totals: PackedTotals, at: datetime) -> None:
        self._up()
        self._keep_totals(host, totals, at)

    def _keep_totals(self, host: str, totals: PackedTotals, at: datetime) -> None:
        self.counters[host, totals.key] = at, totals
        own = [key for key in self.counters if key[0] == host]
        own.sort(key=lambda key: (key[1].startswith(SWEEP_KEY), self.counters[key][0]))
        _drop(self.counters, own[:-MAX_TOTALS])

    async def events(self, hosts: Sequence[str], *, since: datetime) -> Mapping[str, Sequence[Finding]]:
        self._up()
        found: dict[str, list[Finding]] = {}
        for (end, host, _), event in sorted(self.happened.items()):
            if host in hosts and end >= since:
                found.setdefault(host, []).append(event)
        return found

    async def norms(self, subjects: Sequence[str]) -> Sequence[Baseline]:
        self._up()
        return [norm for (subject, _), norm in sorted(self.learnt.items()) if subject in subjects]

    async def learn(self, norms: Sequence[Baseline]) -> None:
        self._up()
        self.learnt.update({(norm.subject, norm.key): norm for norm in norms})

    # --- silences and pauses -------------------------------------------------------------------------------------

    async def silences(self, *, now: datetime) -> Sequence[Silence]:
        self._up()
        found = [
            silence
            for silence in self.hushed.values()
            if silence.begun <= now < silence.until and (silence.ended is None or now < silence.ended)
        ]
        return sorted(found, key=lambda silence: (silence.begun, silence.id))

    async def silence(self, silence: Silence) -> None:
        self._up()
        self.hushed[silence.id] = silence

    async def pauses(self, *, now: datetime) -> Sequence[Pause]:
        self._up()
        return [pause for _, pause in sorted(self.paused.items()) if now < pause.until]

    async def pause(self, pause: Pause) -> None:
        self._up()
        self.paused[pause.sweep] = pause

    # --- retention -----------------------------------------------------------------------------------------------

    async def thin(self, now: datetime) -> Mapping[str, int]:
        self._up()
        keep = self.retention
        year, gone = now - _seconds(keep.fires), {"measures": self._thin_points(now)}

        def drop(name: str, table: dict[Any, Any], old: Callable[[Any, Any], bool]) -> None:
            gone[name] = _drop(table, [key for key, value in table.items() if old(key, value)])

        def forgotten(_: Any, fault: Fault) -> bool:
            return fault.stage in ENDED_STAGES and fault_end(fault) < now - _seconds(keep.faults)

        drop("visits", self.visits, lambda key, _: key[1] < now - _seconds(keep.visits))
        drop("faults", self.known, forgotten)
        drop("fires", self.runs, lambda key, _: key[1] < year)
        drop("silences", self.hushed, lambda _, silence: silence.until < year)
        drop("pauses", self.paused, lambda _, pause: pause.until < year)
        drop("norms", self.learnt, lambda _, norm: norm.learnt < now - _seconds(keep.daily))
        drop("counters", self.counters, lambda _, kept: kept[0] < now - TOTALS_KEPT_FOR)
        gone["counters"] += _drop(self.happened, [key for key in self.happened if key[0] < now - _seconds(keep.visits)])
        drop("settings", self.seen, lambda _, at: at < year)
        _drop(self.kernel, [key for key in self.kernel if key not in self.seen])
        gone["settings"] += _drop(
            self.changed, [key for key, found in self.changed.items() if found[-1].at < now - KEPT_FOR]
        )
        old = [key for key, fire in self.runs.items() if fire.digest and key[1] < now - _seconds(keep.visits)]
        self.runs.update({key: replace(self.runs[key], digest=None) for key in old})
        return {**gone, "digests": len(old), "memory": self.journal.age(year) if self.journal else 0}

    def _thin_points(self, now: datetime) -> int:
        keep, gone = self.retention, 0
        for key, points in list(self.points.items()):
            for fine, coarse, age in keep.list_stages(workload=is_workload(key[1])):
                cut = floor_to_step(now - _seconds(age), DAY)
                old = [point for point in points.values() if point.step == fine and point.at < cut]
                gone += _drop(points, [(fine, point.at) for point in old])
                if coarse is not None:
                    stretches = {floor_to_step(point.at, coarse) for point in old}
                    held = [point for point in points.values() if point.step == coarse and point.at in stretches]
                    points.update({(coarse, point.at): point for point in downsample_points([*old, *held], coarse)})
            if not points:
                del self.points[key]
        newest: dict[str, dict[str, datetime]] = {}
        for (host, name), points in self.points.items():
            newest.setdefault(host, {})[name] = max(at + _seconds(step) for step, at in points)
        for host, times in newest.items():
            gone += sum(len(self.points.pop((host, name))) for name in find_removed_series(times, keep))
        return gone


def _utc(at: datetime) -> datetime:
    return at.astimezone(UTC)


def _seconds(age: int) -> timedelta:
    return timedelta(seconds=age)


def _plain(fire: SweepRun) -> SweepRun:
    """Through JSON and back, as a database would."""
    digest = fire.digest and Digest.model_validate_json(fire.digest.document())
    return replace(fire, digest=digest)


def _drop(table: dict[Any, Any], keys: Sequence[Any]) -> int:
    for key in keys:
        del table[key]
    return len(keys)
