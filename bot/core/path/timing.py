"""Formats the time that each phase of a request took."""

from collections.abc import Sequence
from typing import NamedTuple

from bot.core.durations import format_milliseconds
from bot.core.path.answer import PathRequest

NOTABLE_MS = 500


class Phase(NamedTuple):
    """One phase, ready to be shown."""

    label: str
    text: str
    is_notable: bool
    """Whether the request failed in this phase, or else spent the most time in it."""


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
