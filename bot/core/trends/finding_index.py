"""Collects the names of all findings: those of the playbooks, and those that sweeps report."""

from collections.abc import Iterable

from bot.core.faults.fault import CHECKS_UNKNOWN, HOST_UNREAD
from bot.core.playbook.keywords import FindingIndex, FindingName
from bot.core.playbook.playbook import Playbook
from bot.core.trends.finding_kinds import CHANGED, LIMIT_FORECAST, OUTLIER, SETTING_DIFFERS

SWEEP_FINDINGS = FindingIndex.from_names(
    (
        FindingName(LIMIT_FORECAST, "Approaching a limit", ("forecast", "trend")),
        FindingName(OUTLIER, "Host is an outlier in its role", ("anomaly",)),
        FindingName(SETTING_DIFFERS, "Kernel setting is inconsistent across hosts", ("drift", "sysctl")),
        FindingName(CHANGED, "Kernel setting changed", ("drift", "sysctl")),
        FindingName(HOST_UNREAD, "Host could not be checked", ("unreachable", "ssh", "host down")),
        FindingName(CHECKS_UNKNOWN, "Some checks could not run", ("unknown", "incomplete")),
    )
)


def index_findings(playbooks: Iterable[Playbook]) -> FindingIndex:
    names: list[FindingName] = []
    for playbook in playbooks:
        path_only = bool(playbook.on_path) and playbook.on_request
        names += (
            FindingName(check.id, check.title, check.keywords, check.playbook, path_only) for check in playbook.checks
        )
    return FindingIndex.from_names((*names, *SWEEP_FINDINGS.names.values()))
