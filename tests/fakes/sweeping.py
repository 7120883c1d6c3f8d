"""Fakes for the scheduler: a configuration that tests change, runs that tests block, and a process that dies."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from bot.core.change.policy import Policy
from bot.core.report.report import HostReport, Status
from bot.core.report.request import RunProgress
from bot.core.sweep.digest import Digest
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.sweep.sweep import StoppedSweep, Sweep, SweepConfig
from bot.engine.ports.chat import SweepMessages
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import FleetHistory, VisitResults
from bot.engine.sweep.claimed_run import SweepContext
from bot.engine.sweep.scheduler import Scheduler
from tests.fakes.approval import POLICY
from tests.fakes.clock import FakeClock
from tests.fakes.herald import FakeHerald
from tests.fakes.history import MemoryHistory
from tests.fakes.journal import MemoryJournal


@dataclass
class FakePlans:
    """Implements `SweepConfigSource` and the source of the policy."""

    sweeps: Sequence[Sweep] = ()
    trouble: str = ""
    access: Policy = POLICY
    stopped: tuple[StoppedSweep, ...] = ()

    def plan(self) -> SweepConfig:
        version = str(hash(tuple(map(str, self.sweeps))))
        return SweepConfig({sweep.name: sweep for sweep in self.sweeps}, version=version, stopped=self.stopped)

    def policy(self) -> Policy:
        return self.access


@dataclass
class FakeRuns:
    """`SweepRunner` that reads no hosts, but stores and posts a digest like the real one.

    `gate` blocks a run, `fault` is raised instead of running, and a `deaf` chat accepts no digest.
    """

    history: FleetHistory
    clock: Clock
    messages: dict[tuple[str, datetime], list[str]] = field(default_factory=dict)
    """The message of each run in the chat, with all its versions."""
    begun: list[tuple[str, datetime, int]] = field(default_factory=list)
    """(sweep, due, attempt)"""
    sweeps: list[Sweep] = field(default_factory=list)
    """The sweep of each run, as it was run."""
    gate: asyncio.Event | None = None
    fault: BaseException | None = None
    deaf: bool = False
    troubles: list[tuple[str, str]] = field(default_factory=list)
    """(sweep, why) for each notification that the store is down."""

    async def trouble(self, sweep: Sweep, why: str) -> None:
        self.troubles.append((sweep.name, why))

    async def run(self, sweep: Sweep, fire: SweepRun, *, tell: Callable[[RunProgress], None] | None = None) -> SweepRun:
        self.begun.append((sweep.name, fire.due, fire.attempt))
        self.sweeps.append(sweep)
        if tell is not None:
            tell(RunProgress("r1", 0, 1, "reading node-3"))
        if self.gate is not None:
            await self.gate.wait()
        if self.fault is not None:
            raise self.fault
        now = self.clock.now()
        said = Digest(sweep=sweep.name, due=fire.due, run="r1", begun=now, seconds=1.0, hosts={Status.OK: 1})
        judged = replace(fire, phase=RunPhase.JUDGED, digest=said)
        visited = VisitResults(
            now, f"r{now.timestamp()}", [HostReport(host="node-3", status=Status.OK)], (), sweep.name
        )
        if not await self.history.judged(judged, visited):
            return fire
        return await self.retell(sweep, judged)

    async def retell(self, sweep: Sweep, fire: SweepRun) -> SweepRun:
        if self.deaf:
            return fire
        assert fire.digest is not None
        self.messages.setdefault((sweep.name, fire.due), []).append(fire.digest.run)
        done = replace(fire, phase=RunPhase.TOLD, ended=self.clock.now())
        await self.history.move(done)
        return done


class Death(BaseException):
    """The process died."""


class Mortal:
    """A history or journal whose process dies at the `at`th writing call, before or after the write."""

    WRITES = frozenset(
        {"claim", "note", "beat", "judged", "move", "pause", "put_faults", "tell", "untell", "replace", "append"}
    )

    def __init__(self, real: Any, count: list[int], at: int, *, after: bool) -> None:
        self._real, self._count, self._at, self._after = real, count, at, after

    def __getattr__(self, name: str) -> Any:
        real = getattr(self._real, name)
        if name not in self.WRITES:
            return real

        async def call(*args: Any, **named: Any) -> Any:
            self._count[0] += 1
            if self._count[0] > self._at or (self._count[0] == self._at and not self._after):
                raise Death(name)
            done = await real(*args, **named)
            if self._count[0] == self._at:
                raise Death(name)
            return done

        return call


@dataclass
class Keeping:
    """One process that runs sweeps over a shared store."""

    history: MemoryHistory
    journal: MemoryJournal
    clock: FakeClock
    plans: FakePlans
    runs: FakeRuns
    bench: SweepContext
    scheduler: Scheduler
    herald: FakeHerald

    async def look(self) -> None:
        """Check all sweeps once, and wait until the started runs have ended."""
        async with self.scheduler.hands():
            await self.scheduler.look()


OWNERS = iter(range(1_000_000))


def keeping(
    history: MemoryHistory,
    clock: FakeClock,
    *sweeps: Sweep,
    journal: MemoryJournal = None,
    runs: FakeRuns | None = None,
    herald: SweepMessages | None = None,
) -> Keeping:
    """Make a process with its parts. With the journal of another process it continues after that one."""
    journal = journal or MemoryJournal(clock)
    plans, ears = FakePlans(sweeps), herald or FakeHerald()
    work = runs or FakeRuns(history, clock)
    bench = SweepContext(plans, history, work, journal, plans, clock, f"bot-{next(OWNERS)}", ears)
    return Keeping(history, journal, clock, plans, work, bench, Scheduler(bench), ears)  # type: ignore[arg-type]
