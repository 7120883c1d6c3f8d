"""The loops that update Slack messages end when the bot stops."""

import asyncio

from bot.adapters.slack.outbound.polling import poll


async def test_a_loop_that_is_woken_and_cancelled_at_the_same_moment_ends():
    wake = asyncio.Event()
    updated = asyncio.Event()

    async def update():
        updated.set()

    async with asyncio.TaskGroup() as tasks:
        poll_task = tasks.create_task(poll("cards", update, lambda: 60, error_event="failed", wake=wake))
        await updated.wait()
        await asyncio.sleep(0)
        wake.set()
        await asyncio.sleep(0)
        poll_task.cancel()
        done, _ = await asyncio.wait([poll_task], timeout=5)
        poll_task.cancel()
    assert done
