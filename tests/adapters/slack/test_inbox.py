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
from tests.adapters.slack.manual_clock import ManualClock
from tests.fakes.clock import START, FakeClock
from tests.fakes.store import MemoryStore


def job(key: str = "k1", kind: str = "click") -> Job:
    return Job(kind, key, {"n": 1})


def make_inbox(
    store: StorePort, handled_keys: list[str], capacity: int = 100, bot: str = "one", clock: Clock | None = None
) -> Inbox:
    async def handle(job: Job) -> None:
        if job.body.get("n") == "bad":
            raise ValueError("broken handler")
        handled_keys.append(job.key)

    handlers = {"click": handle, "run": handle}
    return Inbox(store, handlers, frozenset({"run"}), capacity, clock=clock or FakeClock(), bot=bot)


@pytest.fixture
def store() -> MemoryStore:
    return MemoryStore(FakeClock())


async def work_until(inbox: Inbox, condition: Any, *, slow: bool = False) -> None:
    """Let a worker run until the predicate holds."""
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        worker = tasks.create_task(inbox.work(slow=slow))
        while not condition():
            await asyncio.sleep(0)
        worker.cancel()


async def test_redelivered_job_is_accepted_once(store: MemoryStore) -> None:
    inbox = make_inbox(store, [])
    assert [await inbox.accept(job()) for _ in range(3)] == [True, False, False]


async def test_concurrent_deliveries_are_accepted_once(store: MemoryStore) -> None:
    inbox = make_inbox(store, [])
    accept_results = await asyncio.gather(*(inbox.accept(job()) for _ in range(20)))
    assert sum(accept_results) == 1


async def test_job_is_durable_before_accept_returns(store: MemoryStore) -> None:
    assert await make_inbox(store, []).accept(job())
    handled_keys: list[str] = []
    restarted_inbox = make_inbox(store, handled_keys)
    for recovered_job in await restarted_inbox.recover():
        restarted_inbox.enqueue(recovered_job)
    await work_until(restarted_inbox, lambda: not restarted_inbox.waiting)
    assert handled_keys == ["k1"]


async def test_a_finished_job_is_not_recovered(store: MemoryStore) -> None:
    handled_keys: list[str] = []
    inbox = make_inbox(store, handled_keys)
    await inbox.accept(job())
    inbox.enqueue(job())
    await work_until(inbox, lambda: not inbox.waiting)
    assert handled_keys == ["k1"]
    assert await make_inbox(store, []).recover() == []


async def test_recovery_skips_jobs_whose_record_has_expired(store: MemoryStore) -> None:
    await make_inbox(store, []).accept(job())
    await make_inbox(store, []).accept(job("k2"))
    await store.put_value("slack-inbox-open", "keys", {"keys": ["k1", "k2"]})
    store.expire_values(START + timedelta(days=365))
    await store.put_value("slack-inbox", "k2", {"kind": "click", "body": {}})
    restarted_inbox = make_inbox(store, [])
    assert [recovered_job.key for recovered_job in await restarted_inbox.recover()] == ["k2"]
    assert restarted_inbox.waiting == 1


async def test_jobs_in_the_legacy_format_are_recovered_by_one_bot(store: MemoryStore) -> None:
    await store.put_value("slack-inbox", "k1", {"kind": "click", "body": {}})
    await store.put_value("slack-inbox-open", "keys", {"keys": ["k1"]})
    inbox = make_inbox(store, [])
    assert [recovered_job.key for recovered_job in await inbox.recover()] == ["k1"]
    assert [recovered_job.key for recovered_job in await make_inbox(store, []).recover()] == ["k1"], (
        "it has died, and finds it on its own list"
    )
    assert await make_inbox(store, [], bot="two").recover() == []


async def test_bots_have_separate_inboxes_and_take_over_from_a_killed_peer(
    tmp_path: Path,
) -> None:
    clock = FakeClock()
    handled_keys = list[str]()
    stores = [await Store.open(tmp_path, clock) for _ in range(2)]
    inbox, peer_inbox = (
        make_inbox(store, handled_keys, bot=name, clock=clock)
        for store, name in zip(stores, ("one", "two"), strict=True)
    )
    assert await asyncio.gather(inbox.accept(job("a")), peer_inbox.accept(job("b")), inbox.accept(job("c"))) == [
        True,
        True,
        True,
    ]
    assert not await peer_inbox.accept(job("a")), "Slack delivered it to both"
    peer_inbox.enqueue(job("b"))
    await work_until(peer_inbox, lambda: not peer_inbox.waiting)
    clock.tick(50)
    assert await peer_inbox.recover() == [], "the other one lives"
    clock.tick(LEASE_SECONDS)
    orphaned_jobs = await peer_inbox.recover()
    assert sorted(recovered_job.key for recovered_job in orphaned_jobs) == ["a", "c"]
    assert await make_inbox(stores[0], handled_keys, bot="one", clock=clock).recover() == [], "it came back too late"
    for recovered_job in orphaned_jobs:
        peer_inbox.enqueue(recovered_job)
    await work_until(peer_inbox, lambda: not peer_inbox.waiting)
    assert sorted(handled_keys) == ["a", "b", "c"]
    assert await make_inbox(stores[1], handled_keys, bot="two", clock=clock).recover() == []
    for store in stores:
        await store.close()


async def test_stalled_bot_skips_jobs_that_another_bot_took_over(store: MemoryStore) -> None:
    """It checks even if it has sent a heartbeat in between, as it does for its first new job."""
    clock = FakeClock()
    handled_keys = list[str]()
    stalled_inbox, peer_inbox = (make_inbox(store, handled_keys, bot=name, clock=clock) for name in ("asleep", "other"))
    await stalled_inbox.accept(job("lost"))
    clock.tick(LEASE_SECONDS + 1)
    assert [recovered_job.key for recovered_job in await peer_inbox.recover()] == ["lost"]
    await stalled_inbox.accept(job("new"))
    await stalled_inbox.recover()
    for key in ("lost", "new"):
        stalled_inbox.enqueue(job(key))
    await work_until(stalled_inbox, lambda: not stalled_inbox.waiting)
    assert handled_keys == ["new"]
    assert [recovered_job.key for recovered_job in await make_inbox(store, [], bot="other", clock=clock).recover()] == [
        "lost"
    ]


async def test_job_reclaimed_from_a_dead_bot_is_not_lost(store: MemoryStore, monkeypatch: pytest.MonkeyPatch) -> None:
    """Both bots were stalled. This one reclaims its job just as it sees that the other one owns it."""
    clock = FakeClock()
    handled_keys = list[str]()
    inbox, peer_inbox = (make_inbox(store, handled_keys, bot=name, clock=clock) for name in ("one", "two"))
    await inbox.accept(job())
    clock.tick(LEASE_SECONDS + 1)
    assert [recovered_job.key for recovered_job in await peer_inbox.recover()] == ["k1"]
    clock.tick(LEASE_SECONDS + 1)

    async def get_value_and_recover(kind: str, key: str) -> Mapping[str, Any] | None:
        value = await MemoryStore.get_value(store, kind, key)
        await inbox.recover()
        return value

    with monkeypatch.context() as patch:
        patch.setattr(store, "get_value", get_value_and_recover)
        inbox.enqueue(job())
        await work_until(inbox, lambda: not inbox.waiting)
    assert not handled_keys
    assert [recovered_job.key for recovered_job in await inbox.recover()] == ["k1"]


async def test_clean_shutdown_releases_jobs_immediately(store: MemoryStore) -> None:
    inbox = make_inbox(store, [])
    await inbox.accept(job())
    await inbox.leave()
    assert [recovered_job.key for recovered_job in await make_inbox(store, [], bot="two").recover()] == ["k1"]


async def test_job_finished_during_a_store_outage_is_not_repeated_after_shutdown(store: MemoryStore) -> None:
    handled_keys: list[str] = []
    inbox = make_inbox(store, handled_keys)
    await inbox.accept(job())
    store.down = "disk full"
    inbox.enqueue(job())
    await work_until(inbox, lambda: handled_keys)
    store.down = ""
    await inbox.leave()
    assert await make_inbox(store, []).recover() == []


async def test_failing_job_does_not_affect_other_jobs(store: MemoryStore) -> None:
    handled_keys: list[str] = []
    inbox = make_inbox(store, handled_keys)
    for queued_job in (Job("click", "bad", {"n": "bad"}), job("good")):
        await inbox.accept(queued_job)
        inbox.enqueue(queued_job)
    await work_until(inbox, lambda: not inbox.waiting)
    assert handled_keys == ["good"]


async def test_job_that_raises_on_cancel_does_not_block_shutdown_and_is_recovered(
    store: MemoryStore,
) -> None:
    started = asyncio.Event()

    async def raise_on_cancel() -> None:
        try:
            started.set()
            await asyncio.Event().wait()
        finally:
            raise ValueError("broken")

    async def handle(_job: Job) -> None:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(raise_on_cancel())

    inbox = Inbox(store, {"click": handle}, frozenset(), clock=FakeClock())
    await inbox.accept(job())
    inbox.enqueue(job())
    async with asyncio.timeout(10), asyncio.TaskGroup() as tasks:
        worker = tasks.create_task(inbox.work(slow=False))
        await started.wait()
        worker.cancel()
    assert [recovered_job.key for recovered_job in await make_inbox(store, [], bot="bot").recover()] == ["k1"]


async def test_full_lane_rejects_jobs_without_affecting_the_other_lane(
    store: MemoryStore,
) -> None:
    inbox = make_inbox(store, [], capacity=2)
    assert await inbox.accept(job("a", "run"))
    assert await inbox.accept(job("b", "run"))
    with pytest.raises(InboxFull):
        await inbox.accept(job("c", "run"))
    assert await inbox.accept(job("d", "click"))
    assert ("slack-inbox", "c") not in store.memory


async def test_duplicate_job_uses_no_capacity(store: MemoryStore) -> None:
    inbox = make_inbox(store, [], capacity=2)
    for _ in range(5):
        await inbox.accept(job("a"))
    assert await inbox.accept(job("b"))


async def test_job_is_rejected_if_it_cannot_be_stored(store: MemoryStore) -> None:
    inbox = make_inbox(store, [], capacity=1)
    store.down = "disk full"
    with pytest.raises(StoreUnavailable):
        await inbox.accept(job())
    store.down = ""
    assert await inbox.accept(job())


async def test_progress_is_shown_at_most_once_per_interval_and_the_newest_wins() -> None:
    clock = ManualClock()
    edits = []

    async def edit(progress: RunProgress) -> None:
        edits.append((clock.now, progress.done))

    throttle = EditThrottle(edit, interval=2.5, sleep=clock.sleep)
    async with asyncio.TaskGroup() as tasks:
        throttle_task = tasks.create_task(throttle.run())
        await clock.advance(0)
        for step in range(1, 85):
            throttle.update(RunProgress("r", step, 84, ""))
            await clock.advance(0.125)
        throttle_task.cancel()
    assert len(edits) == 4
    assert [done_count for _, done_count in edits] == sorted(done_count for _, done_count in edits)
    times = [when for when, _ in edits]
    assert all(later - earlier >= 2.5 for earlier, later in pairwise(times))


async def test_no_edit_is_made_without_new_progress() -> None:
    clock = ManualClock()
    edits = []

    async def edit(progress: RunProgress) -> None:
        edits.append(progress)

    throttle = EditThrottle(edit, interval=1, sleep=clock.sleep)
    async with asyncio.TaskGroup() as tasks:
        throttle_task = tasks.create_task(throttle.run())
        throttle.update(RunProgress("r", 1, 2, ""))
        for _ in range(20):
            await clock.advance(1)
        throttle_task.cancel()
    assert len(edits) == 1


async def test_end_waits_for_the_current_edit_and_blocks_later_ones() -> None:
    clock = ManualClock()
    gate = asyncio.Event()
    edits = []

    async def edit(progress: RunProgress) -> None:
        await gate.wait()
        edits.append(progress.done)

    throttle = EditThrottle(edit, interval=1, sleep=clock.sleep)
    async with asyncio.TaskGroup() as tasks:
        throttle_task = tasks.create_task(throttle.run())
        await clock.advance(0)
        throttle.update(RunProgress("r", 1, 2, ""))
        await clock.advance(1)
        end_task = tasks.create_task(throttle.end())
        await clock.advance(0)
        assert not end_task.done()
        gate.set()
        await end_task
        throttle.update(RunProgress("r", 2, 2, ""))
        await clock.advance(5)
        throttle_task.cancel()
    assert edits == [1]


async def test_the_queue_holds_100_clicks_and_refuses_the_rest(store: MemoryStore) -> None:
    inbox = Inbox(store, {}, frozenset({"run"}), clock=FakeClock())
    accept_results = await asyncio.gather(
        *(inbox.accept(job(str(n), "click")) for n in range(1000)), return_exceptions=True
    )
    assert accept_results[:100] == [True] * 100
    assert {type(item) for item in accept_results[100:]} == {InboxFull}
