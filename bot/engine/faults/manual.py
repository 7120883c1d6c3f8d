"""Lists the open faults that netdiag has no fix for."""

from collections.abc import Mapping, Sequence

from bot.core.faults.fault import CHECKS_UNKNOWN, Fault, FaultStage
from bot.core.playbook.playbook import Playbook
from bot.core.report.report import SEVERITY_RANK, Severity
from bot.core.status.finding import ABSENT_STATES
from bot.engine.ports.store import FleetHistory, StorePort
from bot.engine.status import read_findings


async def list_manual_faults(
    history: FleetHistory, playbooks: Mapping[str, Playbook], store: StorePort | None = None
) -> Sequence[Fault]:
    """Open root causes that no action fixes, worst first. Raises StoreUnavailable."""
    fixable_checks = {
        (check.playbook, check.id) for playbook in playbooks.values() for check in playbook.checks if check.offers
    }
    manual_faults = []
    for status in await read_findings(history, store, None):
        fault = status.fault
        if not fault or status.state in ABSENT_STATES or fault.stage is FaultStage.UNCONFIRMED:
            continue
        needs_action = not fault.under and fault.severity is not Severity.INFO and fault.id != CHECKS_UNKNOWN
        if needs_action and (fault.playbook, fault.id) not in fixable_checks:
            manual_faults.append(fault)
    return sorted(manual_faults, key=lambda fault: (SEVERITY_RANK[fault.severity], fault.since))
