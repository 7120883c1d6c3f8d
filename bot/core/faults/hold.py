"""Decides how long a fault must stay away before it counts as resolved or improved.

A visit samples a few seconds of traffic. A client that retries once a minute is missing from most samples, so one clean
sample says little about a fault that rests on a few packets, or that has come back before.
"""

from datetime import datetime

from bot.core.durations import DAY, HOUR
from bot.core.faults.fault import Fault, FaultStage
from bot.core.report.report import Finding, Severity

SHORTEST_HOLD, LONGEST_HOLD = HOUR, DAY
CLEAN_VISITS = 3
"""A held fault also needs this many clean visits, however far apart they are."""
GAP_FACTOR = 4
"""A fault that came back must stay away this many times as long as it did then."""
FEW = 5
"""The most packets or connections that the next sample could easily lack."""
_SAMPLE_SECONDS = 3
_TRAFFIC_UNITS = frozenset({"", "packets", "frames", "SYNs", "cookies", "entries", "connections"})
"""Evidence in other units, such as queues or netdiag's own test connections, does not depend on the clients."""


def measure_impact(finding: Finding) -> float | None:
    """How much failing traffic the sample had. None for a finding that does not rest on traffic."""
    counts = []
    for key, unit in finding.units.items():
        value, name = finding.evidence.get(key), unit.unit.removesuffix("/s")
        if unit.proves and name in _TRAFFIC_UNITS and isinstance(value, int | float):
            counts.append(value if name == unit.unit else value * _SAMPLE_SECONDS)
    return max(counts, default=None)


def is_faint(impact: float | None) -> bool:
    return impact is not None and impact <= FEW


def hold_after_sighting(fault: Fault | None, severity: Severity, impact: float | None, at: datetime) -> int:
    """The hold in seconds after a fault was seen at its severity. `fault` is its state before that."""
    if severity is Severity.INFO:
        return 0
    least = SHORTEST_HOLD if is_faint(impact) else 0
    if fault is None or fault.severity is Severity.INFO:
        return least
    gap = (at - (fault.peak or fault.last)).total_seconds()
    if fault.stage is FaultStage.RESOLVED and gap > (LONGEST_HOLD if is_faint(impact) else SHORTEST_HOLD):
        return least  # a separate incident
    wavered = fault.hold and fault.shifting and severity is fault.severity
    missed = fault.stage in (FaultStage.GOING, FaultStage.RESOLVED) or wavered
    if missed and impact is not None:
        return extend_hold(fault.hold, gap)
    return max(fault.hold, least)


def extend_hold(hold: int, gap: float) -> int:
    """The hold of a fault that has come back after `gap` seconds."""
    return min(max(hold, SHORTEST_HOLD, int(GAP_FACTOR * gap)), LONGEST_HOLD)


def is_held(fault: Fault, clean_visits: int, at: datetime) -> bool:
    """Whether it is too early to believe that a fault has ended or improved."""
    if not fault.hold:
        return False
    away = (at - (fault.peak or fault.last)).total_seconds()
    # A negative time means that the clock was set back, and then only the visits can be counted.
    return clean_visits < CLEAN_VISITS or 0 <= away < fault.hold
