"""A clock that advances only when a test moves it."""

import asyncio


class ManualClock:
    """A clock that only the test moves. `sleep` waits for one tick per second."""

    def __init__(self) -> None:
        self.now = 0.0
        self._moved = asyncio.Condition()

    async def sleep(self, seconds: float) -> None:
        end = self.now + seconds
        async with self._moved:
            await self._moved.wait_for(lambda: self.now >= end)

    async def advance(self, seconds: float) -> None:
        async with self._moved:
            self.now += seconds
            self._moved.notify_all()
        for _ in range(10):
            await asyncio.sleep(0)
