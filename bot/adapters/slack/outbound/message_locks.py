"""Locks messages across all bots on a store, so that no card is posted twice and no old edit overwrites a newer one."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Mapping
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any
from weakref import WeakValueDictionary

from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort, StoreUnavailable, Values

LOCKS_KEY = (value_kinds.SLACK_LOCKS, "bots")
RETRY_DELAY = 0.05
MAX_DELAY = 1.0


async def _no_peers() -> Collection[str]:
    return ()


@dataclass
class MessageLocks:
    """Locks by key. `list_peers` names the other bots that are alive: a lock ends with the bot that holds it."""

    store: StorePort | None = None
    bot: str = ""
    list_peers: Callable[[], Awaitable[Collection[str]]] = _no_peers
    _locks: WeakValueDictionary[str, asyncio.Lock] = field(default_factory=WeakValueDictionary)
    _held: set[str] = field(default_factory=set)
    _stale: bool = True
    """Whether the store may list locks of this bot that it no longer holds."""

    def is_locked(self, key: str) -> bool:
        return key in self._locks and self._locks[key].locked()

    @asynccontextmanager
    async def hold(self, key: str) -> AsyncIterator[None]:
        """Hold the lock for the duration of the block. A bot without peers writes nothing. Raises StoreUnavailable."""
        async with self._locks.setdefault(key, asyncio.Lock()):
            try:
                if await self.list_peers():
                    await self.claim(key)
                yield
            finally:
                if key in self._held:
                    self._held.remove(key)
                    self._stale = True
                    with suppress(StoreUnavailable):  # `release_stale` tries again
                        await self.release_stale()

    async def claim(self, key: str) -> bool:
        """Record a taken lock in the store before posting, for a bot that starts meanwhile. Raises StoreUnavailable.

        Returns False if it was recorded already. Otherwise that bot may have posted first, so read the state again.
        """
        if key in self._held or self.store is None:
            return False
        delay = RETRY_DELAY
        dead = set[str]()
        while holders := await self._claim(key, self.store, dead):
            dead = holders.difference(await self.list_peers())
            if not dead:
                delay = min(2 * delay, MAX_DELAY)
                await asyncio.sleep(delay)
        return True

    async def release_stale(self) -> None:
        """Release the locks that a store outage or an earlier process of this bot left behind.

        Raises StoreUnavailable.
        """
        if self._stale and self.store:
            await self.store.update_values([LOCKS_KEY], lambda values: self._publish(values.get(LOCKS_KEY, {})))
            self._stale = False

    async def _claim(self, key: str, store: StorePort, dead: Collection[str]) -> set[str]:
        """Record the lock unless other bots than the `dead` hold it. Returns those bots."""
        holders = set[str]()

        def claim(values: Values) -> Values:
            holders.update(bot for bot, keys in values.get(LOCKS_KEY, {}).items() if key in keys)
            holders.difference_update(dead, [self.bot])
            if holders:
                return {}
            self._held.add(key)
            return self._publish(values.get(LOCKS_KEY, {}))

        await store.update_values([LOCKS_KEY], claim)
        return holders

    def _publish(self, locks: Mapping[str, Any]) -> Values:
        keys_by_bot = {**locks, self.bot: sorted(self._held)}
        return {LOCKS_KEY: {bot: keys for bot, keys in keys_by_bot.items() if keys}}
