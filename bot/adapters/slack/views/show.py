"""Builds the answer to `show`: a message for a phone, and a file if that cannot hold everything. No I/O."""

from collections.abc import Sequence
from itertools import islice

from bot.adapters.slack.views.blocks import (
    Element,
    File,
    Message,
    bold_line,
    bullet_list,
    context_block,
    fixed_width_text,
    notification_text,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.counts import MAX_GAPS, count_shown_rows, counts_message, limit_lines, render_summary
from bot.core.report.counts import CountsReport, Difference
from bot.core.show import describe
from bot.core.show.describe import Sections
from bot.core.show.summary import summarize_rows
from bot.core.text import sanitize_text

MAX_SECTIONS = 4
MAX_DIFFERENCES = 5
MAX_LINE_LENGTH = 240
MAX_SCREEN_LINES = 20
PHONE_COLUMNS = 36
"""Characters in a line of a code block, on a screen 390 pixels wide."""
PHONE_TEXT_COLUMNS = 44


def build_topic_answer(report: CountsReport) -> tuple[Message, Sequence[File]]:
    sections = describe.list_sections(report)
    if report.is_table and not report.comparison:
        message = counts_message(report)
        is_whole = sum(len(host.rows) for host in report.hosts) <= count_shown_rows(report)
    else:
        message, is_whole = _build_message(report, sections)
    if is_whole:
        return message, ()
    title = f"{report.thing} on {sanitize_text(report.target, 100)}"
    return message, [
        File(f"netdiag-{report.thing}-{report.run}.txt", title, describe.format_document(report, sections))
    ]


def _build_message(report: CountsReport, sections: Sections) -> tuple[Message, bool]:
    """The message, and whether it has everything."""
    summary = describe.summarize_topic(report)
    parts = [bold_line(summary)]
    notes = list(describe.list_notes(report))
    file_note = ""
    if comparison := report.comparison:
        if differences := comparison.differences[:MAX_DIFFERENCES]:
            parts.append(bullet_list(map(_render_difference, differences)))
        preview = {} if differences else _fit_to_screen(describe.list_shared_sections(comparison))
        hidden_count = len(comparison.differences) - len(differences)
        more = f"the other {hidden_count:,}, and " if hidden_count else ""
        file_note = f"The file in the thread has {more}the full list for each host."
    else:
        summary_lines = list(summarize_rows(report).items())
        parts += render_summary(summary_lines)
        used_lines = sum(1 + len(f"{label}: {counts}") // PHONE_TEXT_COLUMNS for label, counts in summary_lines)
        overview = describe.list_overview(report) if describe.is_grouped(report) else sections
        # Next to the summary of several hosts, their listeners would push the headline off the screen.
        is_crowded = bool(summary_lines) and len(report.hosts) > 1
        minor_headings = (describe.DEFAULTS_HEADING, ": Listening") if is_crowded else (describe.DEFAULTS_HEADING,)
        main_sections = {name: lines for name, lines in overview.items() if not name.endswith(minor_headings)}
        preview = _fit_to_screen(main_sections or overview, MAX_SCREEN_LINES - used_lines)
        if preview != sections or len(notes) > MAX_GAPS:
            file_note = _describe_file(report, preview, sections)
    for heading, lines in preview.items():
        if heading:
            parts.append(text_line(text_run(heading, italic=True, max_length=MAX_LINE_LENGTH)))
        has_wrapped_rows = len(lines) > 1 and max(map(len, lines)) > PHONE_COLUMNS
        parts.append(fixed_width_text([f"• {line}" for line in lines] if has_wrapped_rows else lines))
    blocks = [rich_text_block(*parts)]
    if footer := [*limit_lines(notes), *filter(None, [file_note])]:
        blocks.append(context_block(*footer))
    return Message(notification_text(f"{summary}."), tuple(blocks)), not file_note


def _describe_file(report: CountsReport, preview: Sections, sections: Sections) -> str:
    if describe.is_grouped(report):
        return f"The full list is in the thread. {describe.FILTER_ADVICE}"
    shown_count, total = (sum(map(len, item.values())) for item in (preview, sections))
    advice = "" if report.match else " To filter, add an address, port or name."
    return f"Showing {shown_count} of {total:,}. The full list is in the thread.{advice}"


def _render_difference(difference: Difference) -> Element:
    section = [text_run(f"{difference.section}: ", italic=True)] if difference.section else []
    key = text_run(difference.key, code=True, max_length=MAX_LINE_LENGTH)
    return text_line(*section, key, f" is {describe.describe_groups(difference.groups)}")


def _fit_to_screen(sections: Sections, screen_lines: int = MAX_SCREEN_LINES) -> Sections:
    """The first lines of the first sections. They take turns, so that a long one does not displace the others."""
    preview: dict[str, list[str]] = {heading: [] for heading in islice(sections, MAX_SECTIONS)}
    free_lines = screen_lines - 2 * len(preview)  # a heading and the margins of a code block
    for index in range(MAX_SCREEN_LINES):
        for heading, lines in preview.items():
            if index < len(sections[heading]) and (free_lines > 0 or not lines):
                lines.append(sanitize_text(sections[heading][index], MAX_LINE_LENGTH))
                free_lines -= 1 + len(lines[-1]) // PHONE_COLUMNS
    return preview
