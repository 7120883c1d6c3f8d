"""What people are told of a run, and when a cause that was told is over."""

from typing import Any

import pytest

from bot.core.report.report import Finding, HostReport, Report, Severity, Status, UndecidedFinding
from bot.core.report.verdict import build_verdict, find_absent


def finding(mark: str = "f1", **fields: Any) -> Finding:
    values: dict[str, Any] = {"id": "queue-full", "playbook": "p", "severity": Severity.CRITICAL, "scope": {}}
    return Finding(**values | {"summary": "full", "cause": "", "evidence": {}, "fingerprint": mark} | fields)


def report(**fields: Any) -> Report:
    host = HostReport(**{"host": "node-3", "status": Status.OK} | fields)
    return Report(run="r", started="2030-05-13T09:00:00Z", seconds=1, hosts=(host,))


UNDECIDED = UndecidedFinding(id="queue-full", playbook="p", reason="no sudo")
LATER = {
    "the check found nothing": (report(healthy=("queue-full",)), True),
    "it is at another place": (report(findings=(finding("f2"),)), True),
    "it is still there": (report(findings=(finding(),)), False),
    "it could not be decided": (report(undecided=(UNDECIDED,)), False),
    "it is elsewhere, and here undecided": (report(findings=(finding("f2"),), undecided=(UNDECIDED,)), False),
    "the check did not run": (report(healthy=("another",)), False),
}


@pytest.mark.parametrize("case", LATER)
def test_cause_is_resolved_only_if_a_later_report_proves_it_absent(case: str) -> None:
    later, over = LATER[case]
    assert bool(find_absent([("queue-full", ("node-3", "f1"))], later)) is over


def test_host_with_undecided_checks_is_not_counted_as_healthy() -> None:
    assert build_verdict(report()).fine == 1
    assert build_verdict(report(undecided=(UNDECIDED,))).fine == 0
