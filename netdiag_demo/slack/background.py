"""Runs the background tasks of the local Slack in one task group, from start to stop."""

import asyncio
import logging
from collections.abc import Coroutine
from typing import Any

log = logging.getLogger(__name__)


class BackgroundTasks:
    """Runs background tasks until `stop`. An exception is logged and kept in `failures`; other tasks continue."""

    def __init__(self) -> None:
        self.failures: list[BaseException] = []
        self._queue: asyncio.Queue[Coroutine[Any, Any, object]] = asyncio.Queue()
        self._supervisor: asyncio.Task[None] | None = None

    def start(self) -> None:
        """Start the task group. Needs a running event loop."""
        # This task runs the task group itself, so it belongs to none. `stop` cancels and awaits it.
        self._supervisor = asyncio.get_running_loop().create_task(self._run_tasks())

    def spawn(self, work: Coroutine[Any, Any, object]) -> None:
        """Run a coroutine in the background."""
        self._queue.put_nowait(work)

    async def stop(self) -> None:
        """Cancel all tasks and wait until they have ended."""
        if self._supervisor is None:
            return
        self._supervisor.cancel()
        await asyncio.gather(self._supervisor, return_exceptions=True)
        while not self._queue.empty():
            self._queue.get_nowait().close()

    async def _run_tasks(self) -> None:
        async with asyncio.TaskGroup() as group:
            while True:
                group.create_task(self._run_and_log(await self._queue.get()))

    async def _run_and_log(self, work: Coroutine[Any, Any, object]) -> None:
        try:
            await work
        except Exception as error:
            log.exception("workspace.background_failed")
            self.failures.append(error)
