"""Messages wait until Slack takes them: none is lost or doubled, and the urgent ones go first."""

import asyncio
from dataclasses import replace
from math import ceil

import pytest

from bot.adapters.slack.errors import SlackBusy
from bot.adapters.slack.outbound.call_queue import MESSAGE, RATE_LIMITS, CallQueue, Urgency
from bot.adapters.slack.outbound.throttle import EditThrottle
from bot.core.report.request import RunProgress
from netdiag_demo.slack import LocalSlack
from tests.adapters.slack.burst import burst
from tests.adapters.slack.test_inbox import ManualClock
from tests.adapters.slack.test_live import MANIFEST, blocks_json, make_bot
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore


async def test_burst_from_four_users_loses_and_duplicates_no_messages() -> None:
    done = await burst(speed=100)
    assert done.expected >= 20
    assert (done.lost, done.duplicated, done.stale, done.refused) == ((), (), (), ())


async def test_delayed_result_is_delivered_after_a_restart() -> None:
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        clock = FakeClock()
        first = make_bot(slack, MemoryStore(clock), clock)
        first.front._tuning = replace(first.front._tuning, drain_seconds=0)

        async def put_off() -> None:
            await slack.wait_until(lambda: slack.messages("#netops"))
            for method in ("chat.update", "chat.postMessage"):
                slack.faults.arm("rate_limit", method, retry_after=1_000_000)

        first.operations.during_run = put_off
        await first.start()
        try:
            await slack.command("alice", "#netops", "/netdiag node-3")
            await slack.wait_until(lambda: first.store.memory.get(("slack-post", "run:r1")))
        finally:
            await first.end()
        (progress,) = slack.messages("#netops")
        slack.faults.disarm()
        second = make_bot(slack, first.store, clock)
        await second.start()
        try:
            await slack.wait_until(lambda: slack.messages("#netops") != (progress,))
            (result,) = slack.messages("#netops")
            assert "restarted" not in blocks_json(result)
            await second.card("c10aaaa")
        finally:
            await second.end()


class Time:
    """A time that passes when somebody sleeps, and then at once."""

    def __init__(self) -> None:
        self.now = 0.0

    async def sleep(self, seconds: float) -> None:
        end = self.now + seconds
        await asyncio.sleep(0)
        self.now = max(self.now, end)


@pytest.fixture
def time() -> Time:
    return Time()


@pytest.fixture
def queue(time: Time) -> CallQueue:
    return CallQueue(lambda: time.now, time.sleep)


async def test_a_channel_gets_a_short_burst_and_then_a_message_a_second(queue: CallQueue, time: Time) -> None:
    burst_ = int(RATE_LIMITS[MESSAGE].burst)
    for _ in range(burst_):
        await queue.acquire(MESSAGE, "C1")
    assert time.now == 0
    for _ in range(10):
        await queue.acquire(MESSAGE, "C1")
    assert time.now == pytest.approx(10)
    await queue.acquire(MESSAGE, "C2")
    assert time.now == pytest.approx(10), "another channel does not wait"


async def test_urgent_call_overtakes_queued_detail_calls() -> None:
    ticks = ManualClock()
    went = list[str]()
    queue = CallQueue(lambda: ticks.now, ticks.sleep)

    async def call(name: str, urgency: Urgency) -> None:
        await queue.acquire(MESSAGE, "C1", urgency)
        went.append(name)

    for _ in range(int(RATE_LIMITS[MESSAGE].burst)):
        await queue.acquire(MESSAGE, "C1")
    async with asyncio.TaskGroup() as tasks:
        for number in range(4):
            tasks.create_task(call(f"detail {number}", Urgency.DETAIL))
        await ticks.advance(0)
        tasks.create_task(call("card", Urgency.RESULT))
        while len(went) < 5:
            await ticks.advance(0.5)
    assert went == ["card", *(f"detail {number}" for number in range(4))]
    assert queue.waiting == 0


async def test_the_answer_to_a_click_does_not_wait_for_the_cards_of_many_changes(queue: CallQueue, time: Time) -> None:
    async with asyncio.TaskGroup() as tasks:
        cards = [tasks.create_task(queue.acquire("chat.update")) for _ in range(30)]
        while time.now == 0:
            await asyncio.sleep(0)
        before = time.now
        await queue.acquire("chat.update", urgency=Urgency.ANSWER)
        assert time.now == before
        assert not all(card.done() for card in cards)


async def test_retry_after_blocks_only_the_affected_method(queue: CallQueue, time: Time) -> None:
    queue.block_method("chat.update", "C1", 30)
    assert not queue.has_capacity("chat.update")
    with pytest.raises(SlackBusy):
        await queue.acquire("chat.update", "C2", max_wait=5)
    await queue.acquire(MESSAGE, "C1")
    assert time.now == 0
    await queue.acquire("chat.update", "C2")
    assert time.now == pytest.approx(30)


async def test_progress_uses_at_most_half_of_the_edit_budget(queue: CallQueue) -> None:
    shown = 0
    while queue.has_capacity("chat.update"):
        await queue.acquire("chat.update")
        shown += 1
    assert shown == ceil(RATE_LIMITS["chat.update"].burst / 2)


async def test_delayed_progress_edit_shows_the_latest_state(time: Time) -> None:
    shown: list[int] = []

    async def edit(progress: RunProgress) -> bool:
        if time.now < 5:
            return False
        shown.append(progress.done)
        throttle.update(RunProgress("r", 99, 99, ""))
        return True

    throttle = EditThrottle(edit, interval=1, sleep=time.sleep)
    throttle.update(RunProgress("r", 1, 9, ""))
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(throttle.run())
        while time.now < 3:
            await asyncio.sleep(0)
        throttle.update(RunProgress("r", 2, 9, ""))
        while len(shown) < 2:
            await asyncio.sleep(0)
        running.cancel()
    assert shown[:2] == [2, 99]
