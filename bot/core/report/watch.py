"""Sets the limits of a watch (`HOST for 2m`), and merges its visits into one report."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from bot.core.durations import MINUTE, format_exact_duration, parse_duration
from bot.core.errors import RequestError
from bot.core.report.order import WORST_FIRST, detach_orphans, summarize_report
from bot.core.report.report import (
    SEVERITY_RANK,
    Finding,
    HostReport,
    Period,
    Report,
    Sighting,
    Status,
    UndecidedFinding,
    Watch,
)
from bot.core.text import format_count
from bot.core.timestamps import parse_timestamp

VISIT_INTERVAL_SECONDS = 10
"""Seconds from the start of one visit to the start of the next."""
MAX_WATCH_SECONDS = 10 * MINUTE
MAX_WATCHED_HOSTS = 20
SUGGESTED_WATCH = "2m"


def parse_watch(text: str) -> int:
    """The duration of a watch in seconds. Raises RequestError."""
    seconds = int(parse_duration(text))
    if not VISIT_INTERVAL_SECONDS <= seconds <= MAX_WATCH_SECONDS:
        limits = f"{VISIT_INTERVAL_SECONDS} s and {format_exact_duration(MAX_WATCH_SECONDS)}"
        raise RequestError(f"a watch must last between {limits}; use a sweep for longer periods")
    return seconds


def merge_visits(visits: Sequence[Report]) -> Report:
    """One report with every finding that any visit saw. `visits` are in order, and have the same hosts."""
    first_visit = visits[0]
    last_visit = visits[-1]
    period = Period(start=parse_timestamp(first_visit.started), end=_find_end(last_visit))
    by_host: dict[str, list[tuple[Report, HostReport]]] = {host.host: [] for host in last_visit.hosts}
    for visit in visits:
        for host in visit.hosts:
            by_host.setdefault(host.host, []).append((visit, host))
    merged_hosts = [_merge_host(host_visits) for host_visits in by_host.values()]
    report = last_visit.model_copy(
        update={
            "started": first_visit.started,
            "seconds": round((period.end - period.start).total_seconds(), 3),
            "unlogged": next((visit.unlogged for visit in visits if visit.unlogged), ""),
            "hosts": detach_orphans([host for host, _ in merged_hosts]),
            "watch": Watch(
                period=period,
                visits=len(visits),
                sightings=tuple(sighting for _, sightings in merged_hosts for sighting in sightings),
            ),
        }
    )
    return report.model_copy(update={"summary": summarize_report(report)})


def _find_end(visit: Report) -> datetime:
    return parse_timestamp(visit.started) + timedelta(seconds=visit.seconds)


def _merge_host(visits: Sequence[tuple[Report, HostReport]]) -> tuple[HostReport, list[Sighting]]:
    successful_reports = [host for _, host in visits if host.failure is None]
    if not successful_reports:
        _, last_failed_report = visits[-1]
        return last_failed_report, []
    latest_report = successful_reports[-1]
    by_fingerprint: dict[str, list[tuple[Finding, Period]]] = {}
    for visit, host in visits:
        visit_period = Period(start=parse_timestamp(visit.started), end=_find_end(visit))
        for finding in host.findings:
            if finding.fingerprint not in host.earlier_events:
                by_fingerprint.setdefault(finding.fingerprint, []).append((finding, finding.period or visit_period))
    ongoing_fingerprints = {finding.fingerprint for finding in latest_report.findings if finding.period is None}
    findings = []
    sightings = []
    for fingerprint, occurrences in by_fingerprint.items():
        period = Period(
            start=min(period.start for _, period in occurrences), end=max(period.end for _, period in occurrences)
        )
        worst_finding = min(
            (finding for finding, _ in reversed(occurrences)), key=lambda finding: SEVERITY_RANK[finding.severity]
        )
        findings.append(
            worst_finding.model_copy(update={"period": None if fingerprint in ongoing_fingerprints else period})
        )
        sightings.append(
            Sighting(host=latest_report.host, fingerprint=fingerprint, visits=len(occurrences), period=period)
        )
    finding_ids = {finding.id for finding in findings}
    first_report = successful_reports[0]
    earlier_fingerprints = set(first_report.earlier_events) - by_fingerprint.keys()
    earlier_events = [finding for finding in first_report.findings if finding.fingerprint in earlier_fingerprints]
    findings += earlier_events
    findings.sort(key=lambda finding: (finding.explained_by is not None, SEVERITY_RANK[finding.severity]))
    failed_visit_findings = _describe_gaps([host for _, host in visits])
    statuses = [
        latest_report.status,
        *(host.status for host in successful_reports if host.status is not Status.UNKNOWN),
    ]
    if failed_visit_findings:
        statuses.append(Status.UNKNOWN)
    proposals = {
        (proposal.change, proposal.refused): proposal for host in successful_reports for proposal in host.proposals
    }
    accepted_by_fingerprint = {finding.fingerprint: finding for host in successful_reports for finding in host.expected}
    update = {
        "status": min(statuses, key=WORST_FIRST.index),
        "findings": tuple(findings),
        "proposals": tuple(proposals.values()),
        "undecided": (*latest_report.undecided, *failed_visit_findings),
        "healthy": tuple(check for check in latest_report.healthy if check not in finding_ids),
        "expected": tuple(accepted_by_fingerprint.values()),
        "covered_since": first_report.covered_since,
        "earlier_events": tuple(event.fingerprint for event in earlier_events),
    }
    return latest_report.model_copy(update=update), sightings


def _describe_gaps(visits: Sequence[HostReport]) -> list[UndecidedFinding]:
    """A host that was unreachable for part of the watch may have had the very fault that is being looked for."""
    failures = [host.failure for host in visits if host.failure is not None]
    if not failures:
        return []
    reason = f"{len(failures)} of {format_count(len(visits), 'visit')} failed: {failures[-1].reason}"
    return [UndecidedFinding(id="host-unread", playbook="netdiag", reason=reason)]


def list_sightings(report: Report) -> list[tuple[Finding, Sighting]]:
    """The findings of a watch with their sightings: worst first, and causes before symptoms."""
    findings = {finding.fingerprint: finding for host in report.hosts for finding in host.findings}
    sightings = report.watch.sightings if report.watch else ()
    pairs = [(findings[sighting.fingerprint], sighting) for sighting in sightings if sighting.fingerprint in findings]

    def rank(pair: tuple[Finding, Sighting]) -> tuple[int, bool]:
        finding, _ = pair
        return SEVERITY_RANK[finding.severity], finding.explained_by is not None

    return sorted(pairs, key=rank)
