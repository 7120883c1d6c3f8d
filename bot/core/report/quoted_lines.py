"""Adds quoted log lines to the findings of a report that is about to be printed in a terminal.

Nothing else gets them. A Slack channel can gain a guest at any time, and assistants can read what is stored.
"""

from collections.abc import Mapping, Sequence

from bot.core.report.report import EvidenceUnit, Finding, Report
from bot.core.visit.quotes import QuotedLine

QUOTED_LINES = "quoted_lines"
"""Their key in the evidence."""
MAX_LINES = 3
"""Quoted lines for one finding."""


def add_quoted_lines(report: Report, quotes: Mapping[str, Sequence[QuotedLine]]) -> Report:
    """Return a copy in which each finding that shows a log's message also has the line. `quotes` are by host."""
    hosts = []
    for host in report.hosts:
        if host_quotes := quotes.get(host.host):
            findings = tuple(_add_lines(finding, host_quotes) for finding in host.findings)
            hosts.append(host.model_copy(update={"findings": findings}))
        else:
            hosts.append(host)
    return report.model_copy(update={"hosts": tuple(hosts)})


def _add_lines(finding: Finding, quotes: Sequence[QuotedLine]) -> Finding:
    finding_text = f"{finding.summary} {list(finding.evidence.values())}"
    lines = [
        quote.line
        for quote in quotes
        if quote.message in finding_text and finding.scope.get("log", quote.log) == quote.log
    ]
    if not lines:
        return finding
    evidence = {**finding.evidence, QUOTED_LINES: lines[-MAX_LINES:]}
    units = {**finding.units, QUOTED_LINES: EvidenceUnit(label="Log line")}
    return finding.model_copy(update={"evidence": evidence, "units": units})
