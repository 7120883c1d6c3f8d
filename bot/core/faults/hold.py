"""Decides how long a fault must be absent before it counts as resolved or improved.

A visit samples a few seconds of traffic. A client that retries once a minute is missing from most samples, so one
clean sample says little about a fault that is based on a few packets, or that has recurred before.
"""

from datetime import datetime

from bot.core.durations import DAY, HOUR
from bot.core.faults.fault import Fault, FaultStage
from bot.core.report.report import Finding, Severity

MIN_HOLD_SECONDS = HOUR
MAX_HOLD_SECONDS = DAY
MIN_CLEAN_VISITS = 3
"""A held fault also needs this many clean visits, however far apart they are."""
GAP_FACTOR = 4
"""A fault that recurred must be absent for this many times its previous gap."""
LOW_TRAFFIC_COUNT = 5
"""The most packets or connections that the next sample could easily lack."""
_SAMPLE_SECONDS = 3
_TRAFFIC_UNITS = frozenset({"", "packets", "frames", "SYNs", "cookies", "entries", "connections"})
"""Evidence in other units, such as queues or netdiag's own test connections, does not depend on the clients."""


def measure_failing_traffic(finding: Finding) -> float | None:
    """How much failing traffic the sample had. None for a finding that is not based on traffic."""
    counts = []
    for key, unit in finding.units.items():
        value = finding.evidence.get(key)
        base_unit = unit.unit.removesuffix("/s")
        if unit.proves and base_unit in _TRAFFIC_UNITS and isinstance(value, int | float):
            is_rate = unit.unit.endswith("/s")
            counts.append(value * _SAMPLE_SECONDS if is_rate else value)
    return max(counts, default=None)


def is_low_traffic(failing_traffic: float | None) -> bool:
    return failing_traffic is not None and failing_traffic <= LOW_TRAFFIC_COUNT


def hold_after_observation(fault: Fault | None, severity: Severity, failing_traffic: float | None, at: datetime) -> int:
    """The hold in seconds after a fault was seen at its severity. `fault` is its state before that."""
    if severity is Severity.INFO:
        return 0
    min_hold_seconds = MIN_HOLD_SECONDS if is_low_traffic(failing_traffic) else 0
    if fault is None or fault.severity is Severity.INFO:
        return min_hold_seconds
    gap_seconds = (at - (fault.peak or fault.last)).total_seconds()
    max_gap_seconds = MAX_HOLD_SECONDS if is_low_traffic(failing_traffic) else MIN_HOLD_SECONDS
    if fault.stage is FaultStage.RESOLVED and gap_seconds > max_gap_seconds:
        return min_hold_seconds  # a separate incident
    severity_flapped = fault.hold and fault.shifting and severity is fault.severity
    has_recurred = fault.stage in (FaultStage.RESOLVING, FaultStage.RESOLVED) or severity_flapped
    if has_recurred and failing_traffic is not None:
        return extend_hold(fault.hold, gap_seconds)
    return max(fault.hold, min_hold_seconds)


def extend_hold(hold: int, gap: float) -> int:
    """The hold of a fault that has come back after `gap` seconds."""
    return min(max(hold, MIN_HOLD_SECONDS, int(GAP_FACTOR * gap)), MAX_HOLD_SECONDS)


def is_held(fault: Fault, clean_visits: int, at: datetime) -> bool:
    """Whether it is too early to believe that a fault has ended or improved."""
    if not fault.hold:
        return False
    absent_seconds = (at - (fault.peak or fault.last)).total_seconds()
    # A negative time means that the clock was set back, and then only the visits can be counted.
    return clean_visits < MIN_CLEAN_VISITS or 0 <= absent_seconds < fault.hold
