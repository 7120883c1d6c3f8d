"""Creates timestamps, ids and secrets. No other module of the local Slack reads the clock or uses random numbers."""

import secrets
import string
import time
from collections.abc import Callable

_LETTERS = string.ascii_letters + string.digits


class IdGenerator:
    """Creates unique ids. `now` returns seconds since the epoch. Every `ts` is later than the previous one."""

    def __init__(self, now: Callable[[], float] = time.time) -> None:
        self.now = now
        self._last_microseconds = 0
        self._serial = 0

    def ts(self) -> str:
        """Return a message timestamp such as `1767326125.870439`. It is unique even within one microsecond."""
        self._last_microseconds = max(self._last_microseconds + 1, int(self.now() * 1_000_000))
        return f"{self._last_microseconds // 1_000_000}.{self._last_microseconds % 1_000_000:06d}"

    def id(self, prefix: str) -> str:
        """Return an object id such as `V0AF71PAUQK`."""
        self._serial += 1
        return f"{prefix}0{self._serial:04d}{self.secret(5).upper()}"

    def short_id(self) -> str:
        """Return a block_id or action_id, as Slack creates them if the app gives none."""
        return self.secret(5)

    @staticmethod
    def secret(length: int = 24) -> str:
        """Return random letters and digits that cannot be guessed."""
        return "".join(secrets.choice(_LETTERS) for _ in range(length))
