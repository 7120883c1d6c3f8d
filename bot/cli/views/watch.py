"""Renders what a watch covered and saw, or offers a watch after a healthy result."""

from collections.abc import Iterator, Sequence

from rich.console import RenderableType
from rich.text import Text

from bot.cli.terminal import format_status, indent_lines
from bot.core.audit import format_command
from bot.core.report.report import Period, Report, Status
from bot.core.report.watch import MAX_WATCHED_HOSTS, SUGGESTED_WATCH, list_sightings
from bot.core.text import format_count, sanitize_text


def watch_lines(report: Report, requested: Sequence[str]) -> Iterator[RenderableType]:
    """`requested` are the playbooks that were requested."""
    if report.watch is None:
        all_healthy = all(host_prefix.status is Status.OK and host_prefix.passed for host_prefix in report.hosts)
        if all_healthy and report.target and len(report.hosts) <= MAX_WATCHED_HOSTS:
            command = format_command(["netdiag", "diagnose", report.target, *requested, "--for", SUGGESTED_WATCH])
            yield Text(f"· for an intermittent fault: {command}", style="dim")
        return
    visits_label = format_count(report.watch.visits, "visit")
    yield Text.assemble(("Watched", "bold"), f" {describe_period(report.watch.period)} in {visits_label}")
    for finding, sighting in list_sightings(report):
        host_prefix = f"{sanitize_text(sighting.host)}: " if len(report.hosts) > 1 else ""
        sighting_note = f"  {sighting.visits} of {visits_label}, {describe_period(sighting.period)}"
        yield indent_lines(Text.assemble(format_status(finding.severity, f"{host_prefix}{finding.id}"), sighting_note))
        yield indent_lines(Text(sanitize_text(finding.summary, 300), style="dim"), 2)


def describe_period(period: Period) -> str:
    times = dict.fromkeys(f"{moment:%H:%M:%S}" for moment in (period.start, period.end))
    return f"{' to '.join(times)} UTC"
