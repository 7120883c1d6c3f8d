"""Tests two processes that run sweeps over one store: wherever one is delayed, each change is notified once."""

import asyncio
import inspect
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.store import Store
from bot.core.sweep.run import RunPhase
from bot.engine.faults.history import FaultHistory
from tests.fakes.fleet import SWEEP, UNREADABLE, FakeFleet, make_full_queues
from tests.fakes.history import MemoryHistory
from tests.fakes.store import MemoryStore

NEW_FAULT_UPDATES = [("new", "queue-full", "node-1")]


@dataclass
class PausePoint:
    """Blocks its process before one store call, and again before one call after its digest was stored."""

    at: int
    named: str = ""
    """Count only the calls after the first one with this name. "": count all calls."""
    calls: int = 0
    counts: bool = False
    held: asyncio.Event = field(default_factory=asyncio.Event)
    go: asyncio.Event = field(default_factory=asyncio.Event)

    async def pass_(self, name: str) -> None:
        if self.counts or not self.named:
            self.calls += 1
            if self.calls == self.at:
                self.held.set()
                await self.go.wait()
        self.counts = self.counts or name == self.named


class PausingProxy:
    """A history or store whose calls pass through a gate."""

    def __init__(self, real: Any, gate: PausePoint) -> None:
        self._real = real
        self._gate = gate

    def __getattr__(self, name: str) -> Any:
        method = getattr(self._real, name)
        if not inspect.iscoroutinefunction(method):
            return method

        async def call(*args: Any, **kwargs: Any) -> Any:
            await self._gate.pass_(name)
            return await method(*args, **kwargs)

        return call


class SharedMemoryStore(MemoryStore):
    """A store in memory, which both processes share."""

    def __init__(self) -> None:
        super().__init__(FakeFleet().clock)
        self.history = MemoryHistory()


@pytest.fixture
async def stores(tmp_path: Path) -> AsyncIterator[Sequence[Store]]:
    """The connections of two processes to one store."""
    connections = [await Store.open(tmp_path, FakeFleet().clock) for _ in range(2)]
    yield connections
    for store in connections:
        await store.close()


async def run_two_sweeps(
    stores: Sequence[Store | SharedMemoryStore], channel: str, gates: Sequence[PausePoint]
) -> FakeFleet:
    """Run two sweeps that are due at the same time, in two processes that post to the same new channel.

    The first process is blocked at its gate, then the second at its own. Then the first continues to its end, and after
    it the second.
    """
    fleet = FakeFleet()
    fleet.observer.hosts = {"node-1": make_full_queues(80), "node-2": UNREADABLE}
    due = fleet.clock.tick(60)
    sweeps = [replace(SWEEP, name=f"{channel} {number}", channel=channel) for number in range(2)]
    runs = []
    async with asyncio.TaskGroup() as tasks:
        for sweep, store, gate in zip(sweeps, stores, gates, strict=True):
            sweep_run = await store.history.claim(fleet.make_claimed_run(sweep, due), lease=60)
            assert sweep_run is not None
            history: Any = PausingProxy(store.history, gate)
            fault_history = FaultHistory(history, fleet.clock, fleet.plans)
            process = fleet.make_sweeper(store=PausingProxy(store, gate), fault_history=fault_history)
            run = tasks.create_task(process.run(sweep, sweep_run))
            run.add_done_callback(lambda _, gate=gate: gate.held.set())  # type: ignore[misc]
            runs.append(run)
            await gate.held.wait()
        for gate, run in zip(gates, runs, strict=True):
            gate.go.set()
            await run
    stored = [sweep_run for sweep in sweeps for sweep_run in await stores[0].history.list_runs(sweep.name)]
    assert [sweep_run.phase for sweep_run in stored] == [RunPhase.POSTED] * 2
    return fleet


def assert_posted_once(fleet: FakeFleet, pause_point: object) -> None:
    assert fleet.notifier.list_updates() == NEW_FAULT_UPDATES, pause_point
    assert [gap.hosts for digest in fleet.notifier.visible_digests() for gap in digest.blind if gap.news] == [
        ("node-2",)
    ], pause_point


@pytest.mark.exhaustive
@pytest.mark.parametrize("first", [0, 1], ids=["the first is held up", "the second is held up"])
async def test_updates_are_posted_once_wherever_one_replica_stalls(stores: Sequence[Store], first: int) -> None:
    """The second time with the store in memory, which passes the same tests as the real one and takes less time."""
    chosen_stores: Sequence[Store | SharedMemoryStore] = [SharedMemoryStore()] * 2 if first else stores
    call_number = 1
    while True:
        gates = [PausePoint(0), PausePoint(0)]
        gates[first] = PausePoint(call_number)
        assert_posted_once(await run_two_sweeps(chosen_stores, f"C{call_number}", gates), call_number)
        if gates[first].calls < call_number:
            break
        call_number += 1
    assert call_number > 15, "there is something to be held up at"


async def test_updates_are_posted_once_if_both_replicas_stall_while_posting() -> None:
    """Block both processes at every pair of calls after both have stored the same update. Only one may post it.

    There are many pairs: this is done in memory, too.
    """
    stores = [SharedMemoryStore()] * 2
    first_call = 1
    while True:
        second_call = 1
        while True:
            gates = [PausePoint(first_call, "save_evaluation"), PausePoint(second_call, "save_evaluation")]
            assert_posted_once(
                await run_two_sweeps(stores, f"C{first_call}-{second_call}", gates), (first_call, second_call)
            )
            if gates[1].calls < second_call:
                break
            second_call += 1
        if gates[0].calls < first_call:
            break
        first_call += 1
    assert min(first_call, second_call) > 4, "there is something to be held up at"
