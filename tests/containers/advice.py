"""Reads the findings of a report, and follows their advice as it is printed."""

import re
from typing import Any

from tests.machines.controller import Netdiag

LIMITS_FILE = "/etc/netdiag/limits"
Report = dict[str, Any]


def only_cause(report: Report) -> Report:
    """The one finding above info that nothing else explains."""
    causes = [item for item in report["findings"] if item["severity"] != "info" and not item.get("explained_by")]
    assert len(causes) == 1, [(item["id"], item["summary"]) for item in causes or report["findings"]]
    return causes[0]


def find_step(finding: Report, text: str) -> Report:
    steps = [step for step in finding["by_hand"] if text in step["say"]]
    assert len(steps) == 1, finding["by_hand"]
    return steps[0]


def quoted_code(step: Report) -> str:
    """The first text in backticks: the line or option that the step says to add."""
    return re.findall(r"`([^`]+)`", step["say"])[0]


def approve(netdiag: Netdiag, change: str) -> Report:
    """Approve as many times as the policy requires for the change's risk."""
    result = netdiag.approve(change)
    return netdiag.approve(change, "carol") if result["state"] == "pending" else result
