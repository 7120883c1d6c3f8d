"""Keeps the events of a fault, and decides which of them are worth a message.

An event is over when it is found, so it opens no fault. The first one is notified at once. Another within the hour
belongs to the same episode and is only counted. The third within a day opens the fault, like a state that persists.
"""

from collections.abc import Sequence
from datetime import timedelta

from bot.core.faults.fault import Fault, FaultStage, Occurrence
from bot.core.report.report import SEVERITY_RANK, Severity

EPISODE = timedelta(hours=1)
RECURRING_AFTER = 3
RECURRING_WITHIN = timedelta(days=1)
MAX_OCCURRENCES = 24
_SAME_MESSAGE = timedelta(seconds=30)
"""Two visits date the same log message differently, by as much as their logins took."""
_SAME_VISIT = timedelta(seconds=1)
"""Consecutive periods share the time of a visit, which is stored in whole seconds."""


def list_occurrences(fault: Fault | None) -> tuple[Occurrence, ...]:
    return fault.event.occurrences if fault and fault.event else ()


def find_unseen_part(known: Sequence[Occurrence], found: Occurrence) -> Occurrence | None:
    """What an event adds to the known ones, or None if another visit has already found it.

    Each sweep compares with its own previous visit, so the periods of two sweeps overlap. A longer period adds an
    occurrence only if most of its count is not accounted for.
    """
    same = [one for one in known if _overlap(one, found)]
    if not same:
        return found
    if len(known) == MAX_OCCURRENCES and found.start < known[0].start:
        return None  # the older ones are no longer counted
    counted, latest = sum(one.count for one in same), max(one.end for one in same)
    if found.count <= 2 * counted or found.end <= latest or any(one.start == one.end for one in same):
        return None
    return Occurrence(start=latest, end=found.end, count=found.count - counted)


def _overlap(one: Occurrence, other: Occurrence) -> bool:
    if one.start == one.end or other.start == other.end:
        return one.start - _SAME_MESSAGE <= other.end and other.start <= one.end + _SAME_MESSAGE
    return one.start + _SAME_VISIT < other.end and other.start + _SAME_VISIT < one.end


def ends_outage(fault: Fault, found: Occurrence) -> bool:
    """Whether an event is only the trace of an outage that was seen in progress, up to the moment when it stopped."""
    if fault.live is None or (fault.recurring and fault.stage is not FaultStage.RESOLVED):
        return False
    seen_at_last_visit = fault.stage is FaultStage.OPEN and fault.live == fault.last and fault.streak > 0
    return seen_at_last_visit or found.start <= fault.live


def continues_episode(fault: Fault, occurrence: Occurrence, severity: Severity) -> bool:
    """Whether the message about the fault's previous event covers this one too."""
    if fault.event is None or fault.event.outage is not None:
        return False
    previous = fault.event.occurrences[-1]
    resolved_since = bool(fault.changes) and fault.changes[-1] >= previous.end
    worse = SEVERITY_RANK[severity] < SEVERITY_RANK[fault.event.severity]
    return not (resolved_since or worse) and abs(occurrence.end - previous.end) <= EPISODE


def keeps_returning(occurrences: Sequence[Occurrence]) -> bool:
    if len(occurrences) < RECURRING_AFTER:
        return False
    return abs(occurrences[-1].start - occurrences[-RECURRING_AFTER].end) <= RECURRING_WITHIN
