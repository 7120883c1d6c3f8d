"""Notices that the process which is sending a slow change has died. The claim of a restart alone lasts many minutes."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import timedelta

from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.change import Change
from bot.core.timestamps import format_timestamp, parse_timestamp
from bot.engine.change.context import ChangeContext
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StoreUnavailable

HEARTBEAT_SECONDS = 10.0
HEARTBEAT_TIMEOUT = timedelta(seconds=60)


@asynccontextmanager
async def send_heartbeats(context: ChangeContext, change: Change) -> AsyncIterator[None]:
    is_done = asyncio.Event()

    async def repeat() -> None:
        while change.plan.step_limit and not is_done.is_set():
            with suppress(StoreUnavailable):  # at worst, the outcome is read from the host
                heartbeat = {"at": format_timestamp(context.clock.now())}
                await context.store.put_value(value_kinds.SENDER, change.id, heartbeat)
            with suppress(TimeoutError):
                await asyncio.wait_for(is_done.wait(), HEARTBEAT_SECONDS)

    task = asyncio.create_task(repeat())
    try:
        yield
    finally:
        is_done.set()
        await task


async def is_abandoned(context: ChangeContext, record: ChangeRecord) -> bool:
    """False without a heartbeat, which an earlier release does not send. Raises StoreUnavailable."""
    if record.state is not ChangeState.INTENT:
        return False
    heartbeat = await context.store.get_value(value_kinds.SENDER, record.change.id)
    return heartbeat is not None and context.clock.now() - parse_timestamp(heartbeat["at"]) > HEARTBEAT_TIMEOUT
