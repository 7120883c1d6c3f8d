"""Records the updates of an open fault that its stage and severity do not show. Each one sets `Fault.revised`."""

from datetime import datetime, timedelta

from bot.core.faults.equivalence import list_subject_names
from bot.core.faults.events import continues_episode
from bot.core.faults.fault import Fault, Occurrence, is_open_problem
from bot.core.faults.hold import is_low_traffic
from bot.core.lean_model import intern_value

MIN_CONTINUOUS_STREAK = 2
"""Consecutive observations in progress after which a recurring event counts as a continuous fault."""
MAX_NAMES = 16
"""A fault with more processes and destinations than this reports no further ones."""


def next_revision(fault: Fault, at: datetime) -> datetime:
    """A time later than the previous revision, even if the clock was set back in between."""
    return max(at, fault.revised + timedelta(microseconds=1)) if fault.revised else at


def record_continuity(before: Fault | None, fault: Fault, failing_traffic: float | None, at: datetime) -> Fault:
    """Record that an open fault is in progress. That is an update if it was known only from its events."""
    fault = fault.model_copy(update={"live": at})
    if before is None or fault.event is None:
        return fault
    if is_open_problem(before):
        is_continuous = (
            before.recurring and fault.streak >= MIN_CONTINUOUS_STREAK and not is_low_traffic(failing_traffic)
        )
        if is_continuous:
            return fault.model_copy(update={"recurring": False, "revised": next_revision(fault, at)})
        return fault
    if is_low_traffic(failing_traffic) and continues_episode(before, Occurrence(start=at, end=at), fault.severity):
        return fault.model_copy(update={"recurring": True})  # the same trickle, which this time fell within the sample
    return fault.model_copy(update={"revised": next_revision(fault, at)})


def record_subject_names(fault: Fault, at: datetime, min_observations: int) -> Fault:
    """Record a new process or destination of an open fault, once it has been observed `min_observations` times.

    They need not be consecutive, because a visit names only one of the processes that fail to reach a destination.
    """
    for name in list_subject_names(fault.subject):
        if name in fault.names or len(fault.names) >= MAX_NAMES:
            continue
        kind = name.partition(" ")[0]
        is_first = not any(existing.startswith(f"{kind} ") for existing in fault.names)
        if is_first:
            update: dict[str, object] = {"names": intern_value((*fault.names, name))}
        elif fault.unconfirmed_names.count(name) + 1 >= min_observations:
            update = {"names": (*fault.names, name), "revised": next_revision(fault, at)}
        else:
            update = {"unconfirmed_names": (*fault.unconfirmed_names, name)[-MAX_NAMES:]}
        fault = fault.model_copy(update=update)
    return fault
