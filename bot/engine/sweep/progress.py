"""Posts the progress of a sweep run to the chat while it is in progress."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, field

from bot.core.report.request import RunProgress
from bot.core.sweep.sweep import Sweep
from bot.engine.ports.chat import MessageLocation, Notifier


@dataclass
class ProgressReporter:
    """Passes the latest progress on as fast as the chat accepts it. Older values are dropped.

    `on_progress` gets every value at once. Without a `location` nothing goes to the chat.
    """

    notifier: Notifier
    sweep: Sweep
    location: MessageLocation | None
    on_progress: Callable[[RunProgress], None] | None
    latest: RunProgress | None = None
    wake: asyncio.Event = field(default_factory=asyncio.Event)

    def update(self, progress: RunProgress) -> None:
        self.latest = progress
        self.wake.set()
        if self.on_progress is not None:
            self.on_progress(progress)

    async def run(self) -> None:
        while self.location is not None:
            await self.wake.wait()
            self.wake.clear()
            if self.latest is not None:
                await self.notifier.update_progress(self.sweep, self.location, self.latest)
