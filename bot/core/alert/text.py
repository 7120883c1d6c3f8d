"""Formats the message of an alert group: what fires, where, and what the diagnoses found."""

import hashlib
from collections import Counter
from collections.abc import Sequence

from bot.core.alert.group import AlertDiagnosis, AlertGroup, AlertState, DiagnosisStep
from bot.core.report.order import describe_remote_cause, list_remote_symptoms
from bot.core.report.report import HostReport, Report, Status
from bot.core.text import format_count, format_first_names, format_first_reasons

MAX_LINES = 12
MAX_DIAGNOSIS_LINES = 16
MAX_NAMES = 5
MAX_CAUSES = 3
RESOLVED_MARK = "✔"
"""Starts the title once every alert in the group is resolved."""
LAPSED_LABEL = "silenced or ended"
"""Alertmanager does not say which of the two happened to an alert that it no longer sends."""
_WORST_FIRST = (Status.CRITICAL, Status.WARNING, Status.UNKNOWN, Status.OK)


def format_alert_message(group: AlertGroup) -> tuple[str, Sequence[str]]:
    alerts = sorted(group.alerts, key=lambda alert: (not alert.firing, alert.starts))
    names = list(dict.fromkeys(alert.name for alert in alerts))
    firing_count = group.firing
    ended_count = len(alerts) - group.firing
    end_label = _describe_end(group)
    if firing_count:
        status = f"▲ {format_count(firing_count, 'alert')} firing"
        if ended_count:
            status += f", {ended_count} {end_label}"
    else:
        mark = "?" if end_label == LAPSED_LABEL else RESOLVED_MARK
        status = f"{mark} {end_label}"
    title = f"{status}: {format_first_names(names, MAX_NAMES)}"
    lines = [_alert_line(alert) for alert in alerts[:MAX_LINES]]
    omitted_count = max(0, len(alerts) - MAX_LINES) + group.more
    if omitted_count:
        lines.append(f"and {omitted_count} more alerts")
    problem_counts = Counter(alert.trouble for alert in alerts if alert.trouble)
    for problem, occurrences in problem_counts.most_common(MAX_LINES):
        count_suffix = f" ({occurrences} alerts)" if occurrences > 1 else ""
        lines.append(f"not diagnosed: {problem}{count_suffix}")
    if len(problem_counts) > MAX_LINES:
        lines.append(f"not diagnosed for {len(problem_counts) - MAX_LINES} more reasons")
    return title, (*lines, *_diagnosis_lines(group.looks))


def describe_alert_end(group: AlertGroup) -> str:
    names = format_first_names(list(dict.fromkeys(alert.name for alert in group.alerts)), MAX_NAMES)
    return "" if group.firing else f"{_describe_end(group).capitalize()}: {names}"


def _describe_end(group: AlertGroup) -> str:
    return LAPSED_LABEL if any(alert.lapsed for alert in group.alerts) else "resolved"


def _diagnosis_lines(diagnoses: Sequence[AlertDiagnosis]) -> Sequence[str]:
    lines: list[str] = []
    for shown_count, diagnosis in enumerate(reversed(diagnoses)):
        outcome = _outcome_lines(diagnosis)
        if lines and len(lines) + len(outcome) > MAX_DIAGNOSIS_LINES:
            return (f"{format_count(len(diagnoses) - shown_count, 'earlier result')} in the thread", *lines)
        lines = [*outcome, *lines]
    return lines


def alert_message_hash(group: AlertGroup) -> str:
    """The hash of the message, used to skip edits that change nothing."""
    title, lines = format_alert_message(group)
    return hashlib.sha256("\n".join((title, *lines)).encode()).hexdigest()[:16]


def is_group_settled(group: AlertGroup) -> bool:
    return not group.due and group.shown == alert_message_hash(group)


def diagnosis_outcome(report: Report) -> tuple[str, ...]:
    lines = []
    for host in sorted(report.hosts, key=lambda host: _WORST_FIRST.index(host.status)):
        cause_summaries = [finding.summary for finding in host.findings if finding.explained_by is None]
        summary = format_first_reasons(cause_summaries, MAX_CAUSES) or _explain_no_findings(host)
        lines.append(f"{host.host}: {host.status}: {summary}")
    return tuple(lines)


def has_critical_host(report: Report) -> bool:
    return any(host.status is Status.CRITICAL for host in report.hosts)


def _explain_no_findings(host: HostReport) -> str:
    if host.failure is not None:
        return host.failure.reason
    if remote_symptoms := list_remote_symptoms(host):
        return describe_remote_cause(remote_symptoms)
    if host.status is Status.UNKNOWN:
        return "nothing found, but some checks had no evidence"
    return "nothing found by these checks"


def _alert_line(alert: AlertState) -> str:
    host_names = ", ".join(alert.hosts[:MAX_NAMES]) or alert.where
    if alert.firing:
        start_text = f"since {alert.starts:%Y-%m-%d %H:%M}"
    else:
        start_text = f"from {alert.starts:%Y-%m-%d %H:%M}"
    end_text = f" to {alert.ends:%Y-%m-%d %H:%M}" if alert.ends and not alert.lapsed else ""
    if alert.firing:
        state = "firing"
    elif alert.lapsed:
        state = LAPSED_LABEL
    else:
        state = "resolved"
    host_suffix = f" on {host_names}" if host_names else ""
    summary_suffix = f": {alert.summary}" if alert.summary else ""
    return f"{state}: {alert.name}{host_suffix}, {start_text}{end_text} UTC{summary_suffix}"


def _outcome_lines(diagnosis: AlertDiagnosis) -> Sequence[str]:
    if diagnosis.step is DiagnosisStep.GIVEN_UP:
        return (f"not diagnosed ({', '.join(diagnosis.hosts)}): {diagnosis.why}",)
    if diagnosis.step is DiagnosisStep.PENDING:
        return (f"diagnosis pending: {', '.join(diagnosis.hosts)}",)
    return diagnosis.outcome[:MAX_LINES]
