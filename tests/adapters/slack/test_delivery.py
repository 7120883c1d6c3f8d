"""Messages are queued until Slack accepts them: none is lost or duplicated, and urgent ones go first."""

import asyncio
from dataclasses import replace
from math import ceil

import pytest

from bot.adapters.slack.errors import SlackBusy
from bot.adapters.slack.outbound.call_queue import POST_MESSAGE_METHOD, RATE_LIMITS, CallQueue, Urgency
from bot.adapters.slack.outbound.throttle import EditThrottle
from bot.core.report.request import RunProgress
from netdiag_demo.slack import LocalSlack
from tests.adapters.slack.burst import burst
from tests.adapters.slack.manual_clock import ManualClock
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore
from tests.support.slack_bot import MANIFEST, blocks_json, make_bot


@pytest.mark.exhaustive
async def test_burst_from_four_users_loses_and_duplicates_no_messages() -> None:
    result = await burst(speed=100)
    assert result.expected >= 20
    assert (result.lost, result.duplicated, result.stale, result.refused) == ((), (), (), ())


async def test_delayed_result_is_delivered_after_a_restart() -> None:
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as slack:
        clock = FakeClock()
        first_bot = make_bot(slack, MemoryStore(clock), clock)
        first_bot.front._tuning = replace(first_bot.front._tuning, drain_seconds=0)

        async def rate_limit_posts() -> None:
            await slack.wait_until(lambda: slack.messages("#netops"))
            for method in ("chat.update", "chat.postMessage"):
                slack.faults.arm("rate_limit", method, retry_after=1_000_000)

        first_bot.operations.during_run = rate_limit_posts
        await first_bot.start()
        try:
            await slack.command("alice", "#netops", "/netdiag node-3")
            await slack.wait_until(lambda: first_bot.store.memory.get(("slack-post", "run:r1")))
        finally:
            await first_bot.end()
        (progress,) = slack.messages("#netops")
        slack.faults.disarm()
        restarted_bot = make_bot(slack, first_bot.store, clock)
        await restarted_bot.start()
        try:
            await slack.wait_until(lambda: slack.messages("#netops") != (progress,))
            (result,) = slack.messages("#netops")
            assert "restarted" not in blocks_json(result)
            await restarted_bot.card("c10aaaa")
        finally:
            await restarted_bot.end()


class InstantClock:
    """A fake clock that advances instantly on each sleep."""

    def __init__(self) -> None:
        self.now = 0.0

    async def sleep(self, seconds: float) -> None:
        end = self.now + max(seconds, 1e-9)  # a rounding error must not stop the clock
        await asyncio.sleep(0)
        self.now = max(self.now, end)


@pytest.fixture
def time() -> InstantClock:
    return InstantClock()


@pytest.fixture
def queue(time: InstantClock) -> CallQueue:
    return CallQueue(lambda: time.now, time.sleep)


async def test_a_channel_gets_a_short_burst_and_then_a_message_a_second(queue: CallQueue, time: InstantClock) -> None:
    burst_size = int(RATE_LIMITS[POST_MESSAGE_METHOD].burst)
    for _ in range(burst_size):
        await queue.acquire(POST_MESSAGE_METHOD, "C1")
    assert time.now == 0
    for _ in range(10):
        await queue.acquire(POST_MESSAGE_METHOD, "C1")
    assert time.now == pytest.approx(10)
    await queue.acquire(POST_MESSAGE_METHOD, "C2")
    assert time.now == pytest.approx(10), "another channel does not wait"


@pytest.mark.parametrize("method", ["users.info", "conversations.info"])
async def test_reads_leave_half_of_the_lookups_to_decisions(queue: CallQueue, time: InstantClock, method: str) -> None:
    limit = RATE_LIMITS[method]
    for _ in range(500):
        await queue.acquire(method)
    assert (limit.burst + time.now * limit.rate) / 2 + 0.01 >= 500
    started = time.now
    for _ in range(int(limit.burst / 2)):
        await queue.acquire(method, urgency=Urgency.ANSWER)
    assert time.now == started


async def test_urgent_call_overtakes_queued_detail_calls() -> None:
    clock = ManualClock()
    call_order = list[str]()
    queue = CallQueue(lambda: clock.now, clock.sleep)

    async def call(name: str, urgency: Urgency) -> None:
        await queue.acquire(POST_MESSAGE_METHOD, "C1", urgency)
        call_order.append(name)

    for _ in range(int(RATE_LIMITS[POST_MESSAGE_METHOD].burst)):
        await queue.acquire(POST_MESSAGE_METHOD, "C1")
    async with asyncio.TaskGroup() as tasks:
        for number in range(4):
            tasks.create_task(call(f"detail {number}", Urgency.DETAIL))
        await clock.advance(0)
        tasks.create_task(call("card", Urgency.RESULT))
        while len(call_order) < 5:
            await clock.advance(0.5)
    assert call_order == ["card", *(f"detail {number}" for number in range(4))]
    assert queue.waiting == 0


async def test_the_answer_to_a_click_does_not_wait_for_the_cards_of_many_changes(
    queue: CallQueue, time: InstantClock
) -> None:
    async with asyncio.TaskGroup() as tasks:
        cards = [tasks.create_task(queue.acquire("chat.update")) for _ in range(30)]
        while time.now == 0:
            await asyncio.sleep(0)
        start_time = time.now
        await queue.acquire("chat.update", urgency=Urgency.ANSWER)
        assert time.now == start_time
        assert not all(card.done() for card in cards)


async def test_retry_after_blocks_only_the_affected_method(queue: CallQueue, time: InstantClock) -> None:
    queue.block_method("chat.update", "C1", 30)
    assert not queue.has_capacity("chat.update")
    with pytest.raises(SlackBusy):
        await queue.acquire("chat.update", "C2", max_wait=5)
    await queue.acquire(POST_MESSAGE_METHOD, "C1")
    assert time.now == 0
    await queue.acquire("chat.update", "C2")
    assert time.now == pytest.approx(30)


async def test_progress_uses_at_most_half_of_the_edit_budget(queue: CallQueue) -> None:
    edit_count = 0
    while queue.has_capacity("chat.update"):
        await queue.acquire("chat.update")
        edit_count += 1
    assert edit_count == ceil(RATE_LIMITS["chat.update"].burst / 2)


async def test_delayed_progress_edit_shows_the_latest_state(time: InstantClock) -> None:
    reported_progress: list[int] = []

    async def edit(progress: RunProgress) -> bool:
        if time.now < 5:
            return False
        reported_progress.append(progress.done)
        throttle.update(RunProgress("r", 99, 99, ""))
        return True

    throttle = EditThrottle(edit, interval=1, sleep=time.sleep)
    throttle.update(RunProgress("r", 1, 9, ""))
    async with asyncio.TaskGroup() as tasks:
        throttle_task = tasks.create_task(throttle.run())
        while time.now < 3:
            await asyncio.sleep(0)
        throttle.update(RunProgress("r", 2, 9, ""))
        while len(reported_progress) < 2:
            await asyncio.sleep(0)
        throttle_task.cancel()
    assert reported_progress[:2] == [2, 99]
