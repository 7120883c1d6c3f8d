"""Leaves out the traces of a problem that was being fixed while a sweep read its host.

A restart within the visit removes the cause, but its symptoms stay in the counters, and look like a new fault.
"""

from collections.abc import Sequence

from bot.core.change.approval import IN_FLIGHT_STATES, ChangeState
from bot.core.diagnosis.diagnosis import overall_status
from bot.core.graph import find_reachable
from bot.core.playbook.playbook import Playbook
from bot.core.report.fingerprint import scopes_agree
from bot.core.report.report import Finding, HostReport
from bot.core.timestamps import format_timestamp
from bot.engine.change.service import ChangeService
from bot.engine.diagnosis.run import PlannedRun

MAX_RECENT_CHANGES = 50


async def omit_fixed_symptoms(
    changes: ChangeService, plan: PlannedRun, hosts: Sequence[HostReport]
) -> list[HostReport]:
    """Raises StoreUnavailable."""
    reports = {report.host: report for report in hosts}
    started = format_timestamp(plan.started)
    for record in await changes.store.list(states=[*IN_FLIGHT_STATES, ChangeState.DONE], limit=MAX_RECENT_CHANGES):
        report = reports.get(record.change.host)
        has_overlapped = record.intent_at and (record.measured_at or record.change.expires) >= started
        if report and report.findings and has_overlapped and (fixed := await changes.read_finding(record.change.id)):
            reports[report.host] = omit_symptoms(report, fixed, plan.playbooks)
    return list(reports.values())


def omit_symptoms(report: HostReport, fixed: Finding, playbooks: Sequence[Playbook]) -> HostReport:
    """They become unclear, so that this run neither opens nor resolves them."""
    explains = {check.id: check.explains for playbook in playbooks for check in playbook.checks}
    symptom_ids = set(find_reachable([fixed.id], lambda name: explains.get(name, ()))) - {fixed.id}
    omitted = {
        finding.fingerprint
        for finding in report.findings
        if finding.id in symptom_ids and not finding.explained_by and scopes_agree(fixed.scope, finding.scope)
    }
    if not omitted:
        return report
    omitted |= {finding.fingerprint for finding in report.findings if finding.explained_by in omitted}
    findings = tuple(finding for finding in report.findings if finding.fingerprint not in omitted)
    status = overall_status(findings, report.undecided, report.coverage, playbooks)
    return report.model_copy(update={"findings": findings, "status": status, "unclear": (*report.unclear, *omitted)})
