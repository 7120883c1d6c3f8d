"""Formats the time that each phase of a request took."""

from collections.abc import Sequence
from typing import NamedTuple

from bot.core.path.answer import PathRequest

NOTABLE_MS = 500


class Phase(NamedTuple):
    """One phase, ready to be shown."""

    label: str
    text: str
    is_notable: bool
    """Whether the request failed in this phase, or else spent the most time in it."""


def format_milliseconds(milliseconds: float) -> str:
    """`0.3 ms`, `48 ms`, `2.0 s`."""
    if round(milliseconds) >= 1000:  # noqa: PLR2004 - milliseconds per second
        return f"{milliseconds / 1000:.1f} s"
    if milliseconds >= 1:
        return f"{milliseconds:.0f} ms"
    return f"{max(milliseconds, 0.1):.1f} ms"


def list_phases(request: PathRequest) -> Sequence[Phase]:
    """The phases that the request reached, in order."""
    phases = {
        "dns": ("DNS", request.dns_ms),
        "connect": ("connect", request.connect_ms),
        "tls": ("TLS", request.tls_ms),
        "first_byte": ("first byte", request.first_byte_ms),
        "transfer": ("transfer", request.transfer_ms),
    }
    milliseconds_by_phase = {name: duration_ms for name, (_, duration_ms) in phases.items() if duration_ms is not None}
    notable_phase = request.failed_in or max(milliseconds_by_phase, key=lambda name: milliseconds_by_phase[name])
    result = []
    for name, (label, duration_ms) in phases.items():
        if duration_ms is None:
            continue
        if name == request.failed_in:
            text = f"failed after {format_milliseconds(duration_ms)}"
        else:
            text = format_milliseconds(duration_ms)
        is_notable = name == notable_phase and (request.failed_in is not None or duration_ms >= NOTABLE_MS)
        result.append(Phase(label, text, is_notable))
    return result
