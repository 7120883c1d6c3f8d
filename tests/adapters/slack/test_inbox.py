"""The inbox loses and repeats no job, and progress messages are not edited too often."""

import asyncio
from collections.abc import Mapping
from datetime import timedelta
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.slack.inbound.inbox import Inbox, InboxFull, Job
from bot.adapters.slack.outbound.throttle import EditThrottle
from bot.adapters.store import Store
from bot.core.report.request import RunProgress
from bot.core.sweep.next_run import LEASE_SECONDS
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import StorePort, StoreUnavailable
from tests.fakes.clock import START, FakeClock
from tests.fakes.store import MemoryStore


def job(key: str = "k1", kind: str = "click") -> Job:
    return Job(kind, key, {"n": 1})


def make_inbox(
    store: StorePort, done: list[str], room: int = 100, bot: str = "one", clock: Clock | None = None
) -> Inbox:
    async def handle(job: Job) -> None:
        if job.body.get("n") == "bad":
            raise ValueError("broken handler")
        done.append(job.key)

    handlers = {"click": handle, "run": handle}
    return Inbox(store, handlers, frozenset({"run"}), room, clock=clock or FakeClock(), bot=bot)


@pytest.fixture
def store() -> MemoryStore:
    return MemoryStore(FakeClock())


async def work_until(box: Inbox, until: Any, *, slow: bool = False) -> None:
    """Let a worker run until the predicate holds."""
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        worker = tasks.create_task(box.work(slow=slow))
        while not until():
            await asyncio.sleep(0)
        worker.cancel()


async def test_redelivered_job_is_accepted_once(store: MemoryStore) -> None:
    box = make_inbox(store, [])
    assert [await box.accept(job()) for _ in range(3)] == [True, False, False]


async def test_simultaneous_deliveries_are_taken_once(store: MemoryStore) -> None:
    box = make_inbox(store, [])
    taken = await asyncio.gather(*(box.accept(job()) for _ in range(20)))
    assert sum(taken) == 1


async def test_a_job_is_durable_before_take_returns(store: MemoryStore) -> None:
    assert await make_inbox(store, []).accept(job())
    done: list[str] = []
    after = make_inbox(store, done)
    for kept in await after.recover():
        after.enqueue(kept)
    await work_until(after, lambda: not after.waiting)
    assert done == ["k1"]


async def test_a_finished_job_is_not_recovered(store: MemoryStore) -> None:
    done: list[str] = []
    box = make_inbox(store, done)
    await box.accept(job())
    box.enqueue(job())
    await work_until(box, lambda: not box.waiting)
    assert done == ["k1"]
    assert await make_inbox(store, []).recover() == []


async def test_recovery_skips_jobs_whose_record_has_expired(store: MemoryStore) -> None:
    await make_inbox(store, []).accept(job())
    await make_inbox(store, []).accept(job("k2"))
    await store.put_value("slack-inbox-open", "keys", {"keys": ["k1", "k2"]})
    store.expire_values(START + timedelta(days=365))
    await store.put_value("slack-inbox", "k2", {"kind": "click", "body": {}})
    after = make_inbox(store, [])
    assert [kept.key for kept in await after.recover()] == ["k2"]
    assert after.waiting == 1


async def test_jobs_in_the_legacy_format_are_recovered_by_one_bot(store: MemoryStore) -> None:
    await store.put_value("slack-inbox", "k1", {"kind": "click", "body": {}})
    await store.put_value("slack-inbox-open", "keys", {"keys": ["k1"]})
    box = make_inbox(store, [])
    assert [kept.key for kept in await box.recover()] == ["k1"]
    assert [kept.key for kept in await make_inbox(store, []).recover()] == ["k1"], (
        "it has died, and finds it on its own list"
    )
    assert await make_inbox(store, [], bot="two").recover() == []


async def test_bots_have_separate_inboxes_and_take_over_from_a_killed_peer(
    tmp_path: Path,
) -> None:
    clock = FakeClock()
    done = list[str]()
    stores = [await Store.open(tmp_path, clock) for _ in range(2)]
    inbox, two = (
        make_inbox(store, done, bot=name, clock=clock) for store, name in zip(stores, ("one", "two"), strict=True)
    )
    assert await asyncio.gather(inbox.accept(job("a")), two.accept(job("b")), inbox.accept(job("c"))) == [
        True,
        True,
        True,
    ]
    assert not await two.accept(job("a")), "Slack delivered it to both"
    two.enqueue(job("b"))
    await work_until(two, lambda: not two.waiting)
    clock.tick(50)
    assert await two.recover() == [], "the other one lives"
    clock.tick(LEASE_SECONDS)
    left = await two.recover()
    assert sorted(kept.key for kept in left) == ["a", "c"]
    assert await make_inbox(stores[0], done, bot="one", clock=clock).recover() == [], "it came back too late"
    for kept in left:
        two.enqueue(kept)
    await work_until(two, lambda: not two.waiting)
    assert sorted(done) == ["a", "b", "c"]
    assert await make_inbox(stores[1], done, bot="two", clock=clock).recover() == []
    for store in stores:
        await store.close()


async def test_stalled_bot_skips_jobs_that_another_bot_took_over(store: MemoryStore) -> None:
    """It also asks when it has given a sign of life in between, as its first new job does."""
    clock = FakeClock()
    done = list[str]()
    asleep, other = (make_inbox(store, done, bot=name, clock=clock) for name in ("asleep", "other"))
    await asleep.accept(job("lost"))
    clock.tick(LEASE_SECONDS + 1)
    assert [kept.key for kept in await other.recover()] == ["lost"]
    await asleep.accept(job("new"))
    await asleep.recover()
    for key in ("lost", "new"):
        asleep.enqueue(job(key))
    await work_until(asleep, lambda: not asleep.waiting)
    assert done == ["new"]
    assert [kept.key for kept in await make_inbox(store, [], bot="other", clock=clock).recover()] == ["lost"]


async def test_job_reclaimed_from_a_dead_bot_is_not_lost(store: MemoryStore, monkeypatch: pytest.MonkeyPatch) -> None:
    """Both were stuck. This one takes its job back just when it sees that the other one has it."""
    clock = FakeClock()
    done = list[str]()
    inbox, two = (make_inbox(store, done, bot=name, clock=clock) for name in ("one", "two"))
    await inbox.accept(job())
    clock.tick(LEASE_SECONDS + 1)
    assert [kept.key for kept in await two.recover()] == ["k1"]
    clock.tick(LEASE_SECONDS + 1)

    async def take_back(kind: str, key: str) -> Mapping[str, Any] | None:
        found = await MemoryStore.get_value(store, kind, key)
        await inbox.recover()
        return found

    with monkeypatch.context() as patch:
        patch.setattr(store, "get_value", take_back)
        inbox.enqueue(job())
        await work_until(inbox, lambda: not inbox.waiting)
    assert not done
    assert [kept.key for kept in await inbox.recover()] == ["k1"]


async def test_clean_shutdown_releases_jobs_immediately(store: MemoryStore) -> None:
    box = make_inbox(store, [])
    await box.accept(job())
    await box.leave()
    assert [kept.key for kept in await make_inbox(store, [], bot="two").recover()] == ["k1"]


async def test_a_job_that_ended_while_the_store_was_away_is_not_repeated_after_a_stop(store: MemoryStore) -> None:
    done: list[str] = []
    box = make_inbox(store, done)
    await box.accept(job())
    store.down = "disk full"
    box.enqueue(job())
    await work_until(box, lambda: done)
    store.down = ""
    await box.leave()
    assert await make_inbox(store, []).recover() == []


async def test_failing_job_does_not_affect_other_jobs(store: MemoryStore) -> None:
    done: list[str] = []
    box = make_inbox(store, done)
    for each in (Job("click", "bad", {"n": "bad"}), job("good")):
        await box.accept(each)
        box.enqueue(each)
    await work_until(box, lambda: not box.waiting)
    assert done == ["good"]


async def test_job_that_raises_on_cancel_does_not_block_shutdown_and_is_recovered(
    store: MemoryStore,
) -> None:
    started = asyncio.Event()

    async def break_at_the_end() -> None:
        try:
            started.set()
            await asyncio.Event().wait()
        finally:
            raise ValueError("broken")

    async def handle(_job: Job) -> None:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(break_at_the_end())

    box = Inbox(store, {"click": handle}, frozenset(), clock=FakeClock())
    await box.accept(job())
    box.enqueue(job())
    async with asyncio.timeout(10), asyncio.TaskGroup() as tasks:
        working = tasks.create_task(box.work(slow=False))
        await started.wait()
        working.cancel()
    assert [kept.key for kept in await make_inbox(store, [], bot="bot").recover()] == ["k1"]


async def test_full_lane_rejects_jobs_without_affecting_the_other_lane(
    store: MemoryStore,
) -> None:
    box = make_inbox(store, [], room=2)
    assert await box.accept(job("a", "run"))
    assert await box.accept(job("b", "run"))
    with pytest.raises(InboxFull):
        await box.accept(job("c", "run"))
    assert await box.accept(job("d", "click"))
    assert ("slack-inbox", "c") not in store.memory


async def test_duplicate_job_uses_no_capacity(store: MemoryStore) -> None:
    box = make_inbox(store, [], room=2)
    for _ in range(5):
        await box.accept(job("a"))
    assert await box.accept(job("b"))


async def test_job_is_rejected_if_it_cannot_be_stored(store: MemoryStore) -> None:
    box = make_inbox(store, [], room=1)
    store.down = "disk full"
    with pytest.raises(StoreUnavailable):
        await box.accept(job())
    store.down = ""
    assert await box.accept(job())


class ManualClock:
    """A clock that only the test moves. `sleep` waits for one tick per second."""

    def __init__(self) -> None:
        self.now = 0.0
        self._moved = asyncio.Condition()

    async def sleep(self, seconds: float) -> None:
        end = self.now + seconds
        async with self._moved:
            await self._moved.wait_for(lambda: self.now >= end)

    async def advance(self, seconds: float) -> None:
        async with self._moved:
            self.now += seconds
            self._moved.notify_all()
        for _ in range(10):
            await asyncio.sleep(0)


async def test_progress_is_shown_at_most_once_per_interval_and_the_newest_wins() -> None:
    ticks = ManualClock()
    shown = []

    async def edit(progress: RunProgress) -> None:
        shown.append((ticks.now, progress.done))

    pace = EditThrottle(edit, interval=2.5, sleep=ticks.sleep)
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(pace.run())
        await ticks.advance(0)
        for step in range(1, 85):
            pace.update(RunProgress("r", step, 84, ""))
            await ticks.advance(0.125)
        running.cancel()
    assert len(shown) == 4
    assert [done for _, done in shown] == sorted(done for _, done in shown)
    times = [when for when, _ in shown]
    assert all(later - earlier >= 2.5 for earlier, later in pairwise(times))


async def test_no_edit_is_made_without_new_progress() -> None:
    ticks = ManualClock()
    shown = []

    async def edit(progress: RunProgress) -> None:
        shown.append(progress)

    pace = EditThrottle(edit, interval=1, sleep=ticks.sleep)
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(pace.run())
        pace.update(RunProgress("r", 1, 2, ""))
        for _ in range(20):
            await ticks.advance(1)
        running.cancel()
    assert len(shown) == 1


async def test_end_waits_for_the_current_edit_and_blocks_later_ones() -> None:
    ticks = ManualClock()
    gate = asyncio.Event()
    shown = []

    async def edit(progress: RunProgress) -> None:
        await gate.wait()
        shown.append(progress.done)

    pace = EditThrottle(edit, interval=1, sleep=ticks.sleep)
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(pace.run())
        await ticks.advance(0)
        pace.update(RunProgress("r", 1, 2, ""))
        await ticks.advance(1)
        ending = tasks.create_task(pace.end())
        await ticks.advance(0)
        assert not ending.done()
        gate.set()
        await ending
        pace.update(RunProgress("r", 2, 2, ""))
        await ticks.advance(5)
        running.cancel()
    assert shown == [1]


async def test_the_queue_holds_100_clicks_and_refuses_the_rest(store: MemoryStore) -> None:
    box = Inbox(store, {}, frozenset({"run"}), clock=FakeClock())
    taken = await asyncio.gather(*(box.accept(job(str(n), "click")) for n in range(1000)), return_exceptions=True)
    assert taken[:100] == [True] * 100
    assert {type(item) for item in taken[100:]} == {InboxFull}
