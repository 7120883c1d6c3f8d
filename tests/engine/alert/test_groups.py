"""Tests that the store does not grow with every group of alerts and every hour."""

import gc
from datetime import timedelta

from bot.engine.alert.groups import AlertGroups
from bot.engine.alert.inbox import AlertInbox, UnpostedAlerts
from bot.engine.alert.messages import MAX_CACHED_SUMMARIES
from tests.engine.alert.test_worker import AlertHarness
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore


async def test_group_lock_is_shared_by_name_and_freed_when_unused() -> None:
    shelf = AlertGroups(AlertInbox(MemoryStore(FakeClock())))
    async with shelf.lock("a"):
        gc.collect()
        assert shelf.lock("a").locked()
        assert not shelf.lock("b").locked()
    for number in range(100):
        async with shelf.lock(f"group-{number}"):
            pass
    gc.collect()
    assert not shelf._locks


async def test_summary_cache_is_bounded_and_causes_no_duplicate_edits() -> None:
    world = AlertHarness()
    bot = world.bot()
    messages = bot._messages
    for number in range(MAX_CACHED_SUMMARIES + 20):
        world.clock.tick(3_600)
        hour = f"{world.clock.now() - timedelta(hours=1):%Y%m%d%H}"
        key = f"C0NET {hour}"
        untold = {key: UnpostedAlerts(hour=hour, count=number + 1, names=("Down",))}
        await bot.inbox.update_index(lambda at, kept=untold: at.model_copy(update={"untold": kept}))  # type: ignore[misc]
        await messages.post_summaries()
    assert len(world.chat.messages) == MAX_CACHED_SUMMARIES + 20
    assert len(messages._summaries) == MAX_CACHED_SUMMARIES
    newest = list(messages._summaries)[-1]
    assert newest.endswith(hour)
    before = len(world.chat.edits)
    await messages.post_summaries()
    assert len(world.chat.edits) == before
