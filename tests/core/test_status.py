"""The newest evidence decides the status of a finding and of its host."""

from datetime import timedelta

import pytest

from bot.core.change.approval import ChangeRecord, ChangeState, Effect
from bot.core.faults.fault import Fault, FaultStage
from bot.core.report.report import Severity, Status
from bot.core.status.finding import FindingState, HostState, finding_status, host_status
from bot.core.status.fix import follow_fixes
from bot.core.timestamps import format_timestamp
from tests.fakes.approval import build_change
from tests.fakes.clock import START


@pytest.mark.parametrize(
    ("story", "state", "status"),
    [
        ("seen", FindingState.OPEN, Status.CRITICAL),
        ("seen absent", FindingState.RESOLVED, Status.OK),
        ("seen absent seen", FindingState.RECURRED, Status.CRITICAL),
        ("seen fix", FindingState.FIXED, Status.OK),
        ("seen fix absent", FindingState.FIXED, Status.OK),
        ("seen fix seen", FindingState.RECURRED, Status.CRITICAL),
        ("seen fix rollback", FindingState.ROLLED_BACK, Status.CRITICAL),
        ("seen fix absent rollback", FindingState.ROLLED_BACK, Status.UNKNOWN),
        ("seen fix rollback absent", FindingState.RESOLVED, Status.OK),
        ("seen fix rollback seen", FindingState.OPEN, Status.CRITICAL),
    ],
)
def test_the_newest_evidence_wins(story: str, state: FindingState, status: Status) -> None:
    times = {"first": START, "since": START, "last": START}
    fault = Fault(
        host="h", fingerprint="f", id="x", playbook="p", severity=Severity.CRITICAL, stage=FaultStage.OPEN, **times
    )
    records: dict[str, ChangeRecord] = {}
    visit = HostState(Status.CRITICAL, START)
    for minute, event in enumerate(story.split()):
        at = START + timedelta(minutes=minute)
        if event in ("seen", "absent"):
            fault_update = (
                {"last": at, "stage": FaultStage.OPEN}
                if event == "seen"
                else {"cleared": at, "stage": FaultStage.RESOLVING}
            )
            fault = fault.model_copy(update=fault_update)
            visit = HostState(Status.CRITICAL if event == "seen" else Status.OK, at)
            continue
        change = build_change(id=event, host="h", fingerprint="f", reverts="fix" if records else None)
        record_fields = {"state": ChangeState.DONE, "effect": Effect.RESOLVED, "measured_at": format_timestamp(at)}
        records = {key: record.model_copy(update={"reverted_by": event}) for key, record in records.items()}
        records[event] = ChangeRecord(change=change, digest=change.digest, **record_fields)
    actual_status = finding_status(fault, follow_fixes(records, START).get(("h", "f"), ()), reported_at=START)
    assert (actual_status.state, host_status(visit, [actual_status]).status) == (state, status)
