"""Builds the parts of a message that belong to a watch: its progress, and what each visit saw. No I/O."""

from bot.adapters.slack.views.answers import cancel_button
from bot.adapters.slack.views.blocks import (
    Block,
    Element,
    Message,
    bold_line,
    bullet_list,
    local_time,
    notification_text,
    rich_text_block,
    text_line,
    text_run,
)
from bot.core.report.report import Period, Report
from bot.core.report.request import RunProgress
from bot.core.report.watch import list_sightings
from bot.core.text import format_count
from bot.core.timestamps import format_timestamp

MAX_SIGHTINGS = 10


def watch_progress_message(target: str, step: RunProgress) -> Message:
    progress = f"{step.total - step.done} s left: {step.message}."
    line = text_line("Watching ", text_run(target, bold=True), f"… {progress}")
    return Message(notification_text(f"Watching {target}.", progress), (rich_text_block(line), cancel_button(step.run)))


def build_watch_summary(report: Report) -> tuple[Block, ...]:
    """The period that was covered, and how often and when each finding was seen. Empty for an ordinary run."""
    if report.watch is None:
        return ()
    visit_count = report.watch.visits
    sightings = list_sightings(report)
    heading = bold_line(
        "Watched ", *_describe_period(report.watch.period), f" in {format_count(visit_count, 'visit')}."
    )
    rows = []
    for finding, sighting in sightings[:MAX_SIGHTINGS]:
        host_prefix = f"{sighting.host}: " if len(report.hosts) > 1 else ""
        title = text_run(f"{host_prefix}{finding.title or finding.id}", max_length=200)
        frequency = text_run(f" ({finding.severity}): {sighting.visits} of {visit_count} visits, ")
        rows.append(text_line(title, frequency, *_describe_period(sighting.period)))
    elements = [heading]
    if rows:
        elements.append(bullet_list(rows))
    if omitted_count := len(sightings) - len(rows):
        elements.append(text_line(f"and {omitted_count} more in the full report, under Evidence"))
    return (rich_text_block(*elements),)


def _describe_period(period: Period) -> tuple[Element, ...]:
    start, end = (local_time(format_timestamp(moment), "{time_secs}") for moment in (period.start, period.end))
    return (start,) if start == end else (start, text_run(" to "), end)
