"""Derives the status of findings and hosts. The newest evidence wins: a reading, a fix's effect, or a rollback."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.core.faults.fault import NETDIAG_PLAYBOOK, Fault, FaultStage
from bot.core.report.report import SEVERITY_RANK, Severity, Status
from bot.core.status.fix import FixProgress, FixStage
from bot.core.timestamps import EPOCH


class FindingState(StrEnum):
    """What is known about a finding now."""

    OPEN = "open"
    FIXED = "fixed"
    """A change removed it, and no reading has found it since."""
    RESOLVED = "resolved"
    """The last reading did not find it."""
    ROLLED_BACK = "rolled back"
    """Its fix was rolled back, and no reading has checked it since."""
    RECURRED = "recurred"
    """It was fixed or resolved, and a later reading found it again."""


ABSENT_STATES = frozenset({FindingState.FIXED, FindingState.RESOLVED})
PRESENT_STATES = frozenset({FindingState.OPEN, FindingState.RECURRED})
_OBSERVED_STAGES = (FaultStage.UNCONFIRMED, FaultStage.OPEN)
_ACTIVE_FIX_STAGES = frozenset(
    {FixStage.AWAITING_APPROVAL, FixStage.RUNNING, FixStage.VERIFYING, FixStage.OUTCOME_UNKNOWN}
)


@dataclass(frozen=True, slots=True)
class FindingStatus:
    """The state of a finding on one host, with the fixes that are in progress, or else the last one."""

    state: FindingState
    fixes: tuple[FixProgress, ...] = ()
    fault: Fault | None = None


def finding_status(
    fault: Fault | None,
    fixes: Sequence[FixProgress],
    *,
    reported_at: datetime = EPOCH,
    absent_at: datetime | None = None,
) -> FindingStatus:
    """The status of a finding, from its fault history and its fixes (oldest first).

    `reported_at` is when a message reported the finding: anything that ended before that is an earlier incident.
    `absent_at` is the time of a reading without the finding, which the fault history may not have.
    """
    last_seen = _floor_to_second(fault.last) if fault else EPOCH
    is_present = fault is not None and fault.stage in _OBSERVED_STAGES
    cleared_at = max((at for at in (_find_cleared_at(fault), absent_at) if at and at >= reported_at), default=None)
    verified_fixes = [fix for fix in fixes if fix.stage is FixStage.FIXED and fix.at >= reported_at]
    verified_fix = max(verified_fixes, key=lambda fix: fix.at, default=None)
    last_rolled_back_fix = max((fix for fix in fixes if fix.record.reverted_by), key=lambda fix: fix.at, default=None)
    active_fixes = tuple(fix for fix in fixes if fix.stage in _ACTIVE_FIX_STAGES)
    if last_rolled_back_fix:
        is_newest_evidence = last_rolled_back_fix.at >= max(reported_at, last_seen, cleared_at or EPOCH)
        was_fixed_again = verified_fix is not None and verified_fix.at >= last_rolled_back_fix.at
        if is_newest_evidence and not was_fixed_again:
            return FindingStatus(FindingState.ROLLED_BACK, active_fixes or (last_rolled_back_fix,), fault)
    if verified_fix and verified_fix.at >= last_seen:
        return FindingStatus(FindingState.FIXED, (verified_fix,), fault)
    recurrence = max((fix for fix in fixes if fix.stage is FixStage.RECURRED), key=lambda fix: fix.at, default=None)
    if recurrence and recurrence.at >= max(reported_at, cleared_at or EPOCH):
        return FindingStatus(FindingState.RECURRED, active_fixes or (recurrence,), fault)
    if cleared_at and not (is_present and last_seen >= cleared_at):
        return FindingStatus(FindingState.RESOLVED, (), fault)
    was_cleared = cleared_at is not None and (absent_at is not None or cleared_at > reported_at)
    state = FindingState.RECURRED if verified_fix or was_cleared else FindingState.OPEN
    if not active_fixes and fixes and not _is_outdated(fixes[-1], last_seen):
        return FindingStatus(state, (fixes[-1],), fault)
    return FindingStatus(state, active_fixes, fault)


def _is_outdated(fix: FixProgress, last_seen: datetime) -> bool:
    """Whether the result of a fix rests on the absence of a finding that has been seen since."""
    if fix.stage in (FixStage.UNNEEDED, FixStage.UNCONFIRMED):
        return last_seen > fix.at
    return fix.stage is FixStage.FIXED


def current_fault(status: FindingStatus) -> Fault | None:
    """The fault, marked resolved if the status says so. The stored one stays open until enough readings confirm it."""
    fault = status.fault
    if fault and status.state in ABSENT_STATES:
        return fault.model_copy(update={"stage": FaultStage.RESOLVED})
    return fault


def _find_cleared_at(fault: Fault | None) -> datetime | None:
    """When a reading last proved the fault absent. Earlier releases did not store that time."""
    if fault and fault.cleared:
        return _floor_to_second(fault.cleared)
    if fault is None or (fault.stage is FaultStage.RESOLVING and fault.hold):
        return None
    if fault.stage in (FaultStage.RESOLVING, FaultStage.RESOLVED):
        return _floor_to_second(fault.last)
    return None


def _floor_to_second(moment: datetime) -> datetime:
    """Changes and reports store their times in whole seconds."""
    return moment.replace(microsecond=0)


@dataclass(frozen=True, slots=True)
class HostState:
    """The status of a host, when it was last read, and the reason if it is not healthy."""

    status: Status
    at: datetime
    fault: str = ""


def host_status(visit: HostState, findings: Sequence[FindingStatus], *, complete: bool = True) -> HostState:
    """The status of a host, from its last visit and its findings. `complete`: a recent visit ran all checks."""
    causes_with_state = [
        (finding.fault, finding.state) for finding in findings if finding.fault and is_cause(finding.fault)
    ]
    # after a rollback, the last reading counts again
    present_faults = [
        fault for fault, state in causes_with_state if state not in ABSENT_STATES and fault.stage in _OBSERVED_STAGES
    ]
    if worst_fault := min(present_faults, key=lambda fault: SEVERITY_RANK[fault.severity], default=None):
        return HostState(Status(worst_fault.severity), visit.at, worst_fault.harm or worst_fault.title)
    # An event is resolved from the start, but the visit that found it did not call the host healthy.
    for fault, state in causes_with_state:
        if fault.event and state is FindingState.RESOLVED and fault.event.found >= visit.at:
            return HostState(Status(fault.event.severity), visit.at, fault.event.summary)
    rolled_back_faults = [finding.fault for finding in findings if finding.state is FindingState.ROLLED_BACK]
    if any(fault is None or is_cause(fault) for fault in rolled_back_faults):
        return HostState(Status.UNKNOWN, visit.at, "not diagnosed since a fix was rolled back")
    for finding in findings:
        if finding.fault and finding.state in PRESENT_STATES and is_coverage_gap(finding.fault):
            return HostState(Status.UNKNOWN, visit.at, finding.fault.title)
    # a visit during maintenance updates no faults, so only the visit's own status is known
    has_updated_faults = any(finding.fault.last >= visit.at for finding in findings if finding.fault)
    if visit.status is not Status.OK and not has_updated_faults:
        return visit
    if complete:
        return HostState(Status.OK, visit.at)
    return HostState(Status.UNKNOWN, visit.at, "only partly checked")


def is_coverage_gap(fault: Fault) -> bool:
    return fault.playbook == NETDIAG_PLAYBOOK


def is_cause(fault: Fault) -> bool:
    """Whether the fault makes its host unhealthy. A symptom counts through its cause."""
    return not fault.under and fault.severity is not Severity.INFO and not is_coverage_gap(fault)
