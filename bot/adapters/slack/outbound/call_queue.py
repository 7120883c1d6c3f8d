"""Queues calls to Slack by urgency, so that they stay within its rate limits.

Slack allows about one message per second and channel, and a number of calls per minute for every other method. Above
the limit it returns 429 with `Retry-After`, and blocks the method for the whole workspace until then.
"""

import asyncio
import time
from bisect import insort
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from itertools import count
from math import inf

from bot.adapters.slack.errors import SlackBusy


class Urgency(IntEnum):
    """The priority of a queued call. Calls of equal urgency are made in order."""

    ANSWER = 0
    """A decision, such as an approval or a halt: its lookups, and the response that the user is waiting for."""
    RESULT = 1
    """A result, a card, a reply, or a lookup for a read."""
    DETAIL = 2
    """Evidence that people read later."""


@dataclass(frozen=True, slots=True)
class RateLimit:
    """A token bucket of `burst` calls, refilled at `rate` per second. `reserved` calls are kept for `ANSWER`."""

    rate: float
    burst: float
    reserved: float = 0


POST_MESSAGE_METHOD = "chat.postMessage"
CALLS_PER_MINUTE: Mapping[str, int] = {
    "chat.delete": 50,
    "chat.postEphemeral": 100,
    "chat.update": 50,
    "conversations.history": 50,
    "conversations.info": 50,
    "conversations.replies": 50,
    "files.completeUploadExternal": 100,
    "files.getUploadURLExternal": 100,
    "usergroups.users.list": 20,
    "users.info": 100,
    "views.open": 100,
    "views.publish": 100,
    "views.push": 100,
    "views.update": 100,
}
"""The calls per minute that Slack's rate limit tiers allow. The bot rarely calls other methods."""
READ_ALLOWANCES = {method: f"{method} for reads" for method in ("conversations.info", "users.info")}
"""Every decision needs these lookups, so all other callers together get only half of their rate limit."""
RATE_LIMITS: Mapping[str, RateLimit] = {
    POST_MESSAGE_METHOD: RateLimit(1, 5),
    **{method: RateLimit(calls / 60, calls / 2) for method, calls in CALLS_PER_MINUTE.items()},
    **{
        allowance: RateLimit(CALLS_PER_MINUTE[method] / 120, CALLS_PER_MINUTE[method] / 4)
        for method, allowance in READ_ALLOWANCES.items()
    },
    "chat.update": RateLimit(50 / 60, 25, reserved=5),  # many cards may need an update at once
}
"""Slack tolerates short bursts. It does not promise to show every message of a long one."""
UNLIMITED = RateLimit(1e6, 1e6)


@dataclass
class _Lane:
    """The calls that share an allowance: those of a method, or for messages those to one channel."""

    limit: RateLimit
    tokens: float
    refilled_at: float
    waiting_tickets: list[tuple[int, int]] = field(default_factory=list)

    def refill(self, now: float) -> float:
        new_tokens = max(now - self.refilled_at, 0) * self.limit.rate
        self.tokens = min(self.limit.burst, self.tokens + new_tokens)
        self.refilled_at = max(now, self.refilled_at)
        return self.tokens


class CallQueue:
    """The queue of all calls. `now` and `sleep` are its clock."""

    def __init__(
        self, now: Callable[[], float] = time.monotonic, sleep: Callable[[float], Awaitable[None]] = asyncio.sleep
    ) -> None:
        self.now = now
        self._sleep = sleep
        self.closing = False
        """Whether the bot is shutting down. Calls then stop waiting, and the next process sends the rest."""
        self._lanes: dict[tuple[str, str], _Lane] = {}
        self._blocked_until: dict[str, float] = {}
        self._ticket_numbers = count()

    @property
    def waiting(self) -> int:
        return sum(len(lane.waiting_tickets) for lane in self._lanes.values())

    async def acquire(
        self, method: str, channel: str = "", urgency: Urgency = Urgency.RESULT, max_wait: float = inf
    ) -> None:
        """Return when the call may be made. Raises SlackBusy if that takes more than `max_wait` seconds."""
        deadline = self.now() + max_wait
        if urgency != Urgency.ANSWER and method in READ_ALLOWANCES:
            await self._take_token(READ_ALLOWANCES[method], "", urgency, deadline)
        await self._take_token(method, channel, urgency, deadline)

    async def _take_token(self, method: str, channel: str, urgency: Urgency, deadline: float) -> None:
        lane = self._find_lane(method, channel)
        ticket = (int(urgency), next(self._ticket_numbers))
        insort(lane.waiting_tickets, ticket)
        try:
            while (delay := self._find_delay(method, lane, ticket)) > 0:
                if self.now() + delay > deadline:
                    raise SlackBusy(f"{method} has to wait for {delay:.0f} s")
                await self.pause(delay)
            lane.tokens -= 1
        finally:
            lane.waiting_tickets.remove(ticket)

    async def pause(self, seconds: float) -> None:
        """Wait before a call. Raises SlackBusy during shutdown."""
        if self.closing:
            raise SlackBusy("the bot is shutting down")
        await self._sleep(seconds)

    def has_capacity(self, method: str) -> bool:
        lane = self._find_lane(method, "")
        is_unblocked = self.now() >= self._blocked_until.get(method, 0)
        return is_unblocked and not lane.waiting_tickets and lane.refill(self.now()) > lane.limit.burst / 2

    def block_method(self, method: str, channel: str, seconds: float) -> None:
        """Block a method until the `Retry-After` time of a rate-limited call."""
        blocked_until = max(self.now() + seconds, self._blocked_until.get(method, 0))
        self._blocked_until[method] = blocked_until
        lane = self._find_lane(method, channel)
        # after that time, Slack only guarantees a single call
        lane.tokens = 1 + lane.limit.reserved
        lane.refilled_at = blocked_until

    def _find_lane(self, method: str, channel: str) -> _Lane:
        key = (method, channel if method == POST_MESSAGE_METHOD else "")
        if key not in self._lanes:
            limit = RATE_LIMITS.get(method, UNLIMITED)
            self._lanes[key] = _Lane(limit, limit.burst, self.now())
        return self._lanes[key]

    def _find_delay(self, method: str, lane: _Lane, ticket: tuple[int, int]) -> float:
        now = self.now()
        urgency, _ = ticket
        reserved = 0 if urgency == Urgency.ANSWER else lane.limit.reserved
        missing_tokens = 1 + lane.waiting_tickets.index(ticket) + reserved - lane.refill(now)
        return max(self._blocked_until.get(method, 0) - now, missing_tokens / lane.limit.rate, 0)
