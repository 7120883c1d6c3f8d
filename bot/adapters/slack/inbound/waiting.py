"""Tells a requester what a slow command is waiting for."""

import asyncio
from collections.abc import Awaitable
from typing import TypeVar

from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.reply_to import RequestOrigin, send_answer
from bot.adapters.slack.views.answers import short_answer

T = TypeVar("T")
QUERY_DELAY = 3.0
"""Seconds after which a command that normally answers at once reports that it is waiting."""
HOST_DELAY = 1.0
"""Seconds after which a change request reports that it is reading the host."""


async def report_wait(
    api: SlackApi, where: RequestOrigin, work: Awaitable[T], *, after: float, waiting_for: str, key: str
) -> T:
    """Await the work, and notify the requester once if it takes longer than `after` seconds."""

    async def notify() -> None:
        await asyncio.sleep(after)
        await send_answer(
            api, where, short_answer(f"Request received. Waiting for {waiting_for}."), key=f"waiting:{key}"
        )

    try:
        async with asyncio.TaskGroup() as tasks:
            notice = tasks.create_task(notify())
            result = await work
            notice.cancel()
    except ExceptionGroup as group:  # nothing but the work raises
        raise group.exceptions[0] from None
    return result
