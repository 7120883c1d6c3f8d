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
    _held_keys: set[str] = field(default_factory=set)
    _has_stale_locks: bool = True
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
                if key in self._held_keys:
                    self._held_keys.remove(key)
                    self._has_stale_locks = True
                    with suppress(StoreUnavailable):  # `release_stale` tries again
                        await self.release_stale()

    async def claim(self, key: str) -> bool:
        """Record a taken lock in the store before posting, for a bot that starts meanwhile. Raises StoreUnavailable.

        Returns False if it was recorded already. Otherwise that bot may have posted first, so read the state again.
        """
        if key in self._held_keys or self.store is None:
            return False
        delay = RETRY_DELAY
        dead_bots = set[str]()
        while holders := await self._claim(key, self.store, dead_bots):
            dead_bots = holders.difference(await self.list_peers())
            if not dead_bots:
                delay = min(2 * delay, MAX_DELAY)
                await asyncio.sleep(delay)
        return True

    async def release_stale(self) -> None:
        """Release the locks that a store outage or an earlier process of this bot left behind.

        Raises StoreUnavailable.
        """
        if self._has_stale_locks and self.store:
            await self.store.update_values(
                [LOCKS_KEY], lambda values: self._merge_held_locks(values.get(LOCKS_KEY, {}))
            )
            self._has_stale_locks = False

    async def _claim(self, key: str, store: StorePort, dead_bots: Collection[str]) -> set[str]:
        """Record the lock unless other bots than the `dead_bots` hold it. Returns those bots."""
        other_live_holders = set[str]()

        def claim(values: Values) -> Values:
            other_live_holders.update(bot for bot, keys in values.get(LOCKS_KEY, {}).items() if key in keys)
            other_live_holders.difference_update(dead_bots, [self.bot])
            if other_live_holders:
                return {}
            self._held_keys.add(key)
            return self._merge_held_locks(values.get(LOCKS_KEY, {}))

        await store.update_values([LOCKS_KEY], claim)
        return other_live_holders

    def _merge_held_locks(self, locks: Mapping[str, Any]) -> Values:
        keys_by_bot = {**locks, self.bot: sorted(self._held_keys)}
        return {LOCKS_KEY: {bot: keys for bot, keys in keys_by_bot.items() if keys}}
