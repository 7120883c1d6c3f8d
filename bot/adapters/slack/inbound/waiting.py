"""Notifies a requester of what a queued or slow command is waiting for."""

import asyncio
from collections.abc import Awaitable
from typing import TypeVar

from bot.adapters.slack.inbound.inbox import Inbox
from bot.adapters.slack.language import JobKind
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.polling import poll
from bot.adapters.slack.outbound.reply_to import RequestOrigin, from_body, send_answer
from bot.adapters.slack.views.answers import short_answer

T = TypeVar("T")
QUERY_DELAY = 3.0
"""Seconds after which a command that normally answers at once reports that it is waiting."""
HOST_DELAY = 1.0
"""Seconds after which a change request reports that it is reading the host."""
QUEUE_INTERVAL = 1.5
"""Seconds between checks of the queue. A command that is in it twice in a row is reported."""


async def report_queued_jobs(api: SlackApi, inbox: Inbox) -> None:
    """Notify each requester once if their command is waiting for a worker. Runs until cancelled."""
    queued_keys: set[str] = set()
    reported_keys: set[str] = set()
    message = short_answer("Request received. Waiting for earlier requests to finish.", "It will start automatically.")

    async def report() -> None:
        nonlocal queued_keys
        for key in queued_keys - reported_keys:
            if job := inbox.queued.get(key):
                reported_keys.add(key)
                origin, _ = from_body(job.body)
                await send_answer(api, origin, message, key=f"queued:{key}")
        queued_keys = {key for key, job in inbox.queued.items() if job.kind in tuple(JobKind)}
        reported_keys.intersection_update(queued_keys)

    await poll("queue", report, lambda: QUEUE_INTERVAL, error_event="slack.queue.unreported")


async def report_wait(
    api: SlackApi, origin: RequestOrigin, work: Awaitable[T], *, after: float, waiting_for: str, key: str
) -> T:
    """Await the work, and notify the requester once if it takes longer than `after` seconds."""

    async def notify() -> None:
        await asyncio.sleep(after)
        await send_answer(
            api, origin, short_answer(f"Request received. Waiting for {waiting_for}."), key=f"waiting:{key}"
        )

    try:
        async with asyncio.TaskGroup() as tasks:
            notify_task = tasks.create_task(notify())
            result = await work
            notify_task.cancel()
    except ExceptionGroup as group:  # nothing but the work raises
        raise group.exceptions[0] from None
    return result
