"""Limits how often each Web API method may be called: Slack's rate limit tiers as token buckets.

Source: `rate_limits` of each method in Slack's reference. t2 is 20 calls a minute, t3 50, t4 100. Methods with "t5"
have special limits: chat.postMessage one call a second per channel with short bursts, the others many more.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from math import ceil


@dataclass(frozen=True, slots=True)
class RateTier:
    """A limit of `rate` calls a second on average, and `burst` calls at once."""

    rate: float
    burst: float


TIERS: Mapping[str, RateTier] = {
    "t1": RateTier(1 / 60, 1),
    "t2": RateTier(20 / 60, 20),
    "t3": RateTier(50 / 60, 50),
    "t4": RateTier(100 / 60, 100),
    "special": RateTier(10, 100),
    "message": RateTier(1, 5),
}


class RateLimits:
    """The token buckets: one per method, and per channel for messages. `enabled` turns all limits on or off."""

    def __init__(self, enabled: bool = True) -> None:
        self.enabled = enabled
        self._buckets: dict[tuple[str, str], tuple[float, float]] = {}

    def try_acquire(self, method: str, tier: str, channel: str, now: float) -> int:
        """Count the call and return 0, or return the seconds for Retry-After if it is over the limit."""
        if not self.enabled:
            return 0
        limits = TIERS[tier]
        key = (method, channel if tier == "message" else "")
        tokens, refilled_at = self._buckets.get(key, (limits.burst, now))
        tokens = min(limits.burst, tokens + max(now - refilled_at, 0) * limits.rate)
        if tokens < 1:
            self._buckets[key] = (tokens, now)
            return ceil((1 - tokens) / limits.rate)
        self._buckets[key] = (tokens - 1, now)
        return 0
