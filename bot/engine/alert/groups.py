"""Gives access to the stored alert groups, one task at a time, and defines the source of the alert routes."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Protocol
from weakref import WeakValueDictionary

from bot.core.alert.group import AlertGroup
from bot.core.alert.route import AlertRouting
from bot.engine.alert.inbox import AlertInbox


class AlertRouteSource(Protocol):
    """Provides `alerts.yaml`. The file is read again whenever it has changed."""

    def routing(self) -> AlertRouting:
        """The current routes. Raises ConfigError if the file is invalid; stored deliveries then wait."""


@dataclass(frozen=True, slots=True)
class AlertGroups:
    """The groups in the durable intake. Only one task changes a group at a time."""

    inbox: AlertInbox
    _locks: WeakValueDictionary[str, asyncio.Lock] = field(default_factory=WeakValueDictionary)

    def lock(self, name: str) -> asyncio.Lock:
        return self._locks.setdefault(name, asyncio.Lock())

    async def update(
        self, name: str, group: AlertGroup, transform: Callable[[AlertGroup], AlertGroup]
    ) -> AlertGroup | None:
        async with self.lock(name):
            current = await self.inbox.group(name)
            if current is None or current.key != group.key:
                return None
            await self.inbox.save_group(name, transform(current))
            return transform(current)
