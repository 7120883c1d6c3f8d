"""Collects the names of all findings: those of the playbooks, and those that sweeps report."""

from collections.abc import Iterable

from bot.core.faults.fault import CHECKS_UNKNOWN, HOST_UNREAD
from bot.core.playbook.keywords import FindingIndex, FindingName
from bot.core.playbook.playbook import Playbook
from bot.core.trends.finding_kinds import CHANGED, DIFFERS, LIMIT, OUTLIER

SWEEP_FINDINGS = FindingIndex.of(
    (
        FindingName(LIMIT, "Approaching a limit", ("forecast", "trend")),
        FindingName(OUTLIER, "Host is an outlier in its role", ("anomaly",)),
        FindingName(DIFFERS, "Kernel setting is inconsistent across hosts", ("drift", "sysctl")),
        FindingName(CHANGED, "Kernel setting changed", ("drift", "sysctl")),
        FindingName(HOST_UNREAD, "Host could not be checked", ("unreachable", "ssh", "host down")),
        FindingName(CHECKS_UNKNOWN, "Some checks could not run", ("unknown", "incomplete")),
    )
)


def index_findings(playbooks: Iterable[Playbook]) -> FindingIndex:
    names: list[FindingName] = []
    for playbook in playbooks:
        path_only = bool(playbook.on_path) and playbook.on_request
        names += (FindingName(one.id, one.title, one.keywords, one.playbook, path_only) for one in playbook.checks)
    return FindingIndex.of((*names, *SWEEP_FINDINGS.names.values()))
