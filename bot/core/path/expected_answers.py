"""Adds the trace of a broken expected path to its finding."""

from bot.core.hosts.host import Inventory
from bot.core.path.answer import PathReport, PathStatus, list_manual_steps, locate_cause
from bot.core.path.expected import BROKEN
from bot.core.path.question import PathQuestion
from bot.core.report.report import EvidenceUnit, Finding


def add_path_report(finding: Finding, host: str, report: PathReport) -> Finding:
    """Add to a finding about an expected path what stops it, from the answer about this path.

    The answer may come from another host with the same destination, which the summary then says.
    """
    is_same_source = report.from_ == host
    cause = report.cause
    failing_host = report.broken_at
    if report.status is PathStatus.OK and is_same_source and finding.id == BROKEN:
        return finding.model_copy(update={"summary": f"{finding.summary}. A retry succeeded"})
    if (
        report.status not in (PathStatus.BROKEN, PathStatus.SLOW)
        or cause is None
        or (failing_host is None and not is_same_source)
    ):
        return finding
    reason = f"{failing_host}: {cause.summary}" if failing_host else cause.summary
    summary = report.summary.removeprefix(f"{host} ")
    if not is_same_source:
        summary = f"{finding.summary}. From {report.from_}, it fails at {reason}"
    located = locate_cause(report)
    return finding.model_copy(
        update={
            "summary": summary,
            "cause": f"{reason} {located[1].cause}" if located else finding.cause,
            "short": reason,
            "evidence": {"broken_at": failing_host or "", **finding.evidence},
            "units": {"broken_at": EvidenceUnit(label="Fails at"), **finding.units},
            "by_hand": list_manual_steps(report) or finding.by_hand,
        }
    )


def find_other_hosts(question: PathQuestion, report: PathReport | None, inventory: Inventory) -> tuple[str, ...]:
    """The other hosts involved in a broken path: the destination, the failing hop, and a silent next hop."""
    names = [question.destination, (report.broken_at if report else None) or ""]
    cause = locate_cause(report) if report else None
    next_hop = cause[1].scope.get("next_hop") if cause else None
    names += [host.name for host in inventory.hosts.values() if host.address == next_hop]
    return tuple(name for name in dict.fromkeys(names) if name in inventory.hosts and name != question.host)
