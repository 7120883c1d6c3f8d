"""Adds the trace of a broken expected path to its finding."""

from bot.core.hosts.host import Inventory
from bot.core.path.answer import PathReport, PathStatus, find_steps, locate_cause
from bot.core.path.expected import BROKEN
from bot.core.path.question import PathQuestion
from bot.core.report.report import EvidenceUnit, Finding


def add_answer(finding: Finding, host: str, answer: PathReport) -> Finding:
    """Add to a finding about an expected path what stops it, from the answer about this path.

    The answer may come from another host with the same destination, which the summary then says.
    """
    own = answer.from_ == host
    cause = answer.cause
    where = answer.broken_at
    if answer.status is PathStatus.OK and own and finding.id == BROKEN:
        return finding.model_copy(update={"summary": f"{finding.summary}. A retry succeeded"})
    if answer.status not in (PathStatus.BROKEN, PathStatus.SLOW) or cause is None or (where is None and not own):
        return finding
    reason = f"{where}: {cause.summary}" if where else cause.summary
    summary = answer.summary.removeprefix(f"{host} ")
    if not own:
        summary = f"{finding.summary}. From {answer.from_}, it fails at {reason}"
    found = locate_cause(answer)
    return finding.model_copy(
        update={
            "summary": summary,
            "cause": f"{reason} {found[1].cause}" if found else finding.cause,
            "short": reason,
            "evidence": {"broken_at": where or "", **finding.evidence},
            "units": {"broken_at": EvidenceUnit(label="Fails at"), **finding.units},
            "by_hand": find_steps(answer) or finding.by_hand,
        }
    )


def find_other_hosts(question: PathQuestion, answer: PathReport | None, inventory: Inventory) -> tuple[str, ...]:
    """The other hosts involved in a broken path: the destination, the failing hop, and a silent next hop."""
    found = [question.destination, (answer.broken_at if answer else None) or ""]
    cause = locate_cause(answer) if answer else None
    silent = cause[1].scope.get("next_hop") if cause else None
    found += [host.name for host in inventory.hosts.values() if host.address == silent]
    return tuple(name for name in dict.fromkeys(found) if name in inventory.hosts and name != question.host)
