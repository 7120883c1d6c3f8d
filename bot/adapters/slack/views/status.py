"""Gives each status one mark. It always stands beside a word, so that colour is never needed."""

import re
from collections.abc import Mapping

from bot.core.report.report import Severity, Status

CRITICAL = "🔴"
WARNING = "🔶"
AWAITING_APPROVAL = "⏳"
FIXED = "✅"
MARK_BY_SYMBOL = {"✖": CRITICAL, "▲": WARNING, "✔": FIXED}
"""For text that the terminal shows too."""

STATUS_LABELS: Mapping[Status, str] = {
    Status.CRITICAL: f"{CRITICAL} critical",
    Status.WARNING: f"{WARNING} warning",
    Status.OK: "✔ ok",
    Status.UNKNOWN: "? unknown",
}
SEVERITY_LABELS: Mapping[Severity, str] = {
    Severity.CRITICAL: f"{CRITICAL} critical",
    Severity.WARNING: f"{WARNING} warning",
    Severity.INFO: "· info",
}
_MARK_BY_LABEL = {"critical": CRITICAL, "warning": WARNING, "awaiting approval": AWAITING_APPROVAL, "fixed": FIXED}


def add_mark(label: str) -> str:
    """Put the mark before a severity or the status of a change, if that has one."""
    mark = _MARK_BY_LABEL.get(re.split(r", | \(", label.lower())[0])
    return f"{mark} {label}" if mark else label
