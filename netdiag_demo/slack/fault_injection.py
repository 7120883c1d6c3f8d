"""Injects faults into the local Slack. A fault is armed for a number of uses and fires at the named place.

faults.arm("drop", "slash_commands")             the next slash command does not reach the app
faults.arm("error", "views.open", error="expired_trigger_id")
faults.arm("lost_reply", "chat.postMessage")     the message is posted, but the connection breaks before the reply
faults.arm("rate_limit", "chat.update", times=5, every=3)     every third edit, five times
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

KINDS: Mapping[str, str] = {
    # kind: its effect, and what `at` refers to
    "delay": "an envelope (`at`: slash_commands, interactive, events_api, or * for any) is sent `seconds` late",
    "drop": "an envelope is not sent",
    "duplicate": "an envelope is sent twice, with the same envelope_id",
    "error": "a Web API method (`at`) answers with the code `error` and any `messages`, and does nothing",
    "status": "a Web API method or `response_url` answers with HTTP `status` and an HTML page (or plain `text`)",
    "rate_limit": "a Web API method answers with HTTP 429 and Retry-After: `retry_after` (seconds)",
    "lost_reply": "a Web API method does its work, but the connection breaks before the reply",
    "slow": "a Web API method answers `seconds` late",
    "burned_ticket": "the next Socket Mode URL has already been used",
    "refuse_socket": "the next Socket Mode handshake is refused",
}
"""Faults that are armed and fire once per use. `/admin/faults` also lists those that take effect immediately."""


@dataclass(frozen=True, slots=True)
class ArmedFault:
    """An armed fault: its kind, where it fires (`at`, * for anywhere), how often, and the settings of its kind.

    With `every` it skips the uses in between. `spared` counts them.
    """

    kind: str
    at: str = "*"
    times: int = 1
    with_: Mapping[str, Any] = field(default_factory=dict)
    every: int = 1
    spared: int = 0


class FaultInjector:
    """The armed faults. There are none by default."""

    def __init__(self) -> None:
        self._armed: list[ArmedFault] = []
        self.triggered: list[ArmedFault] = []
        """The last 1000 faults that fired, oldest first, for tests and the demo."""

    def arm(self, kind: str, at: str = "*", times: int = 1, *, every: int = 1, **options: Any) -> None:
        """Arm a fault for `times` uses of `at`: the next ones, or each `every`-th. Raises ValueError for a bad kind."""
        if kind not in KINDS:
            raise ValueError(f"unknown fault {kind!r}; known: {', '.join(KINDS)}")
        self._armed.append(ArmedFault(kind, at, times, options, every))

    def take(self, kind: str, at: str) -> ArmedFault | None:
        """Return the fault that fires here now, or None. This uses it once."""
        for index, fault in enumerate(self._armed):
            if fault.kind == kind and fault.at in ("*", at):
                if fault.spared + 1 < fault.every:
                    self._armed[index] = replace(fault, spared=fault.spared + 1)
                    return None
                if fault.times > 1:
                    self._armed[index] = replace(fault, times=fault.times - 1, spared=0)
                else:
                    del self._armed[index]
                self.triggered = [*self.triggered[-999:], fault]
                return fault
        return None

    def disarm(self) -> None:
        """Remove every armed fault."""
        self._armed.clear()

    @property
    def armed(self) -> tuple[ArmedFault, ...]:
        """The faults that will still fire."""
        return tuple(self._armed)
