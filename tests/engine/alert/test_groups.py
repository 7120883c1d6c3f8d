"""Tests that the store does not grow with every group of alerts and every hour."""

import gc
from datetime import timedelta

from bot.engine.alert.groups import AlertGroups
from bot.engine.alert.inbox import AlertInbox, UnpostedAlerts
from bot.engine.alert.messages import MAX_CACHED_SUMMARIES
from tests.engine.alert.harness import AlertHarness
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore


async def test_group_lock_is_shared_by_name_and_freed_when_unused() -> None:
    groups = AlertGroups(AlertInbox(MemoryStore(FakeClock())))
    async with groups.lock("a"):
        gc.collect()
        assert groups.lock("a").locked()
        assert not groups.lock("b").locked()
    for number in range(100):
        async with groups.lock(f"group-{number}"):
            pass
    gc.collect()
    assert not groups._locks


async def test_summary_cache_is_bounded_and_causes_no_duplicate_edits() -> None:
    harness = AlertHarness()
    bot = harness.bot()
    messages = bot._messages
    for number in range(MAX_CACHED_SUMMARIES + 20):
        harness.clock.tick(3_600)
        hour = f"{harness.clock.now() - timedelta(hours=1):%Y%m%d%H}"
        key = f"C0NET {hour}"
        unposted = {key: UnpostedAlerts(hour=hour, count=number + 1, names=("Down",))}
        await bot.inbox.update_index(lambda index, alerts=unposted: index.model_copy(update={"untold": alerts}))  # type: ignore[misc]
        await messages.post_summaries()
    assert len(harness.chat.messages) == MAX_CACHED_SUMMARIES + 20
    assert len(messages._summaries) == MAX_CACHED_SUMMARIES
    newest = list(messages._summaries)[-1]
    assert newest.endswith(hour)
    edit_count = len(harness.chat.edits)
    await messages.post_summaries()
    assert len(harness.chat.edits) == edit_count
