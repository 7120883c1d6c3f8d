"""Adds findings that need history or peers: forecasts, outliers, and settings that differ or have changed."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from types import MappingProxyType

from bot.core.lean_model import share_equal
from bot.core.report.report import Finding, HostReport, Severity, Status, UndecidedFinding
from bot.core.trends import outliers
from bot.core.trends.drift import AppliedSetting, ChangedSetting, find_changed_settings
from bot.core.trends.finding_kinds import CHANGED, DIFFERS, LIMIT, OUTLIER, make_trend_finding
from bot.core.trends.history import KernelSetting, TrendHistory
from bot.core.trends.limits_ahead import find_limits_ahead
from bot.core.trends.outliers import MIN_PEERS
from bot.core.visit.probe import qualify_reason


def _compare_hosts(  # noqa: PLR0917
    hosts: Sequence[HostReport],
    history: TrendHistory,
    roles: Mapping[str, str],
    now: datetime,
    horizon: int,
    by_netdiag: Sequence[AppliedSetting],
    ahead: Mapping[str, Sequence[Finding]],
) -> Mapping[str, Sequence[Finding | str]]:
    alive = [host for host in hosts if host.failure is None]
    known = _group_settings_by_host(history)
    results: dict[str, list[Finding | str]] = {
        host.host: [
            *ahead.get(host.host, ()),
            *find_limits_ahead(host, history, now, horizon),
            *_find_setting_changes(host, known.get(host.host, ()), now, by_netdiag),
        ]
        for host in alive
    }
    for role, group in outliers.group_by_role(alive, roles).items():
        for name, finding in (
            *outliers.compare_measures(role, group, history.norms),
            *outliers.compare_settings(role, group, by_netdiag),
        ):
            results[name].append(finding)
    return results


def hosts_with_odd_settings(
    hosts: Sequence[HostReport], past: TrendHistory, roles: Mapping[str, str], now: datetime
) -> Sequence[str]:
    """The hosts with a changed or differing kernel setting. netdiag's own changes are loaded only for these."""
    alive = [host for host in hosts if host.failure is None]
    known = _group_settings_by_host(past)
    found = {
        host.host
        for host in alive
        if find_changed_settings(host.host, host.settings, known.get(host.host, ()), (), now)
    }
    for role, group in outliers.group_by_role(alive, roles).items():
        found |= {name for name, _ in outliers.find_differing_settings(role, group, ())}
    return sorted(found)


def _group_settings_by_host(history: TrendHistory) -> Mapping[str, Sequence[KernelSetting]]:
    known: dict[str, list[KernelSetting]] = {}
    for setting in history.settings:
        known.setdefault(setting.host, []).append(setting)
    return known


def add_trend_findings(
    hosts: Sequence[HostReport],
    past: TrendHistory,
    roles: Mapping[str, str],
    now: datetime,
    horizon: int,
    *,
    by_netdiag: Sequence[AppliedSetting] = (),
    ahead: Mapping[str, Sequence[Finding]] = MappingProxyType({}),
) -> tuple[HostReport, ...]:
    """The reports with trend findings added, and their checks and status updated.

    `past` is the history before this sweep, `roles` each host's role label, `horizon` how many seconds ahead to
    forecast, and `by_netdiag` the kernel settings that netdiag set. `ahead` has forecasts that were already computed,
    by host.
    """
    results = _compare_hosts(hosts, past, roles, now, horizon, by_netdiag, ahead)
    groups = outliers.group_by_role([host for host in hosts if host.failure is None], roles)
    compared = {host.host for group in groups.values() if len(group) > MIN_PEERS for host in group}
    return tuple(
        host if host.failure else _add_findings(host, results.get(host.host, ()), compared=host.host in compared)
        for host in hosts
    )


def _add_findings(host: HostReport, results: Sequence[Finding | str], *, compared: bool) -> HostReport:
    """A check is healthy only with complete evidence, so that a known fault is never resolved without it."""
    findings = [one for one in results if isinstance(one, Finding)]
    lost = next(
        (qualify_reason(part.probe, part.reason or "no reason") for part in host.coverage if part.state != "ok"), ""
    )
    known = bool(host.settings)
    seen = {LIMIT: not lost, OUTLIER: not lost and compared, CHANGED: known, DIFFERS: known and compared}
    ids = {finding.id for finding in findings}
    healthy = [name for name, enough in seen.items() if enough and name not in ids]
    # The same fault may also exist in a place that could not be read.
    places = {(finding.id, finding.playbook): None for finding in findings if not seen[finding.id] and lost}
    undecided = [UndecidedFinding(id=name, playbook=playbook, reason=lost) for name, playbook in places]
    severities = {finding.severity for finding in findings}
    status = host.status
    if Severity.CRITICAL in severities:
        status = Status.CRITICAL
    elif Severity.WARNING in severities and status is not Status.CRITICAL:
        status = Status.WARNING
    return host.model_copy(
        update={
            "status": status,
            "findings": (*host.findings, *findings),
            "healthy": share_equal((*host.healthy, *healthy)),
            "undecided": (*host.undecided, *undecided),
            "unclear": tuple(one for one in results if isinstance(one, str)),
        }
    )


def _find_setting_changes(
    host: HostReport, known: Sequence[KernelSetting], now: datetime, applied: Sequence[AppliedSetting]
) -> Iterator[Finding]:
    for drift in find_changed_settings(host.host, host.settings, known, applied, now):
        yield _setting_change_finding(host.host, drift)


def _setting_change_finding(host: str, drift: ChangedSetting) -> Finding:
    where, _, name = drift.key.rpartition(" ")
    by = drift.by
    who = f"netdiag change {by.change}, requested by {by.requester}" if by else "not by netdiag"
    if by and by.voters:
        who += f" and approved by {by.voters}"
    cause = (
        f"It was set by {who}. It will be lost at reboot unless it was made persistent."
        if by
        else "It was changed manually, by configuration management, or by a reboot. If that was not intended, set it "
        f"back and add it to /etc/sysctl.d. `netdiag diff {host}` shows what else changed."
    )
    return make_trend_finding(
        CHANGED,
        host,
        title="Kernel setting changed",
        severity=Severity.INFO if by else Severity.WARNING,
        # Each change is a separate fault, so the same change on another day is notified again.
        scope={"namespace": where, "setting": name, "since": drift.since.isoformat(timespec="seconds")},
        summary=f"{name} in {where} changed from {drift.before} to {drift.value} ({who})",
        cause=cause,
        evidence={
            "before": drift.before,
            "now": drift.value,
            "change": by.change if by else "",
            "requester": by.requester if by else "",
        },
    )
