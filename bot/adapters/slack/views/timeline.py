"""Builds the answer to `/netdiag timeline`: what is still open, the key events, and all of it as a file. No I/O."""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from bot.adapters.slack.views.blocks import (
    Element,
    File,
    Message,
    bold_line,
    bullet_list,
    context_block,
    fallback_text,
    header_block,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.status import MARK_BY_SYMBOL
from bot.core.text import format_count, sanitize_text
from bot.core.timeline.events import TimelineEvent
from bot.core.timeline.summary import select_key_events
from bot.core.timeline.timeline import Timeline, event_symbol, format_event, write_markdown
from bot.core.timestamps import format_utc

MAX_EVENTS = 12
"""Maximum number of events in the message. The file has all of them."""
MAX_LINE = 220
MAX_TIME_DISTANCE = timedelta(days=400)
_UTC_TIME = re.compile(r"(\d{4}-\d\d-\d\d )?(\d\d:\d\d) UTC")
"""A time as `format_utc` writes it, without its date on the last day of the timeline."""


def build_timeline_message(timeline: Timeline) -> Message:
    if timeline.open_faults:
        status = f"{format_count(len(timeline.open_faults), 'finding')} still open"
    else:
        status = "no open findings"
    key_events = select_key_events(timeline.events, MAX_EVENTS)
    blocks = [header_block(f"{_name_hosts(timeline)}: {status}")]
    if timeline.open_faults:
        blocks.append(rich_text_block(bullet_list([_event_line(event, timeline) for event in timeline.open_faults])))
    if timeline.current_state:
        lines = [text_line(*_text_runs(line, timeline)) for line in timeline.current_state[:MAX_EVENTS]]
        blocks.append(rich_text_block(bold_line("Now"), bullet_list(lines)))
    rows = [_event_line(event, timeline) for event in key_events]
    blocks.append(
        rich_text_block(bold_line("Events"), bullet_list(rows) if rows else text_line("No findings or changes."))
    )
    if omitted_count := len(timeline.events) - len(key_events):
        if len(timeline.events) > MAX_EVENTS:
            source = "the file"
        else:
            source = "netdiag timeline in a terminal"
        blocks.append(context_block(f"{format_count(omitted_count, 'more event')}: see {source}."))
    if timeline.data_gaps:
        blocks.append(
            rich_text_block(*(text_line(*_text_runs(f"Note: {line}.", timeline)) for line in timeline.data_gaps))
        )
    return Message(fallback_text(f"{_name_hosts(timeline)}: {status}"), tuple(blocks))


def build_timeline_file(timeline: Timeline) -> File | None:
    if len(timeline.events) <= MAX_EVENTS:
        return None
    name = f"timeline-{timeline.since.astimezone(UTC):%Y%m%dT%H%M}.md"
    return File(name, f"Timeline of {timeline.title}", write_markdown(timeline))


def _name_hosts(timeline: Timeline) -> str:
    if len(timeline.hosts) == 1:
        return timeline.hosts[0]
    return format_count(len(timeline.hosts), "host")


def _event_line(event: TimelineEvent, timeline: Timeline) -> Element:
    mark = event_symbol(event)
    content = _text_runs(format_event(replace(event, text=event.brief or event.text)), timeline, bold=bool(mark))
    separator = f" {MARK_BY_SYMBOL.get(mark, mark)} " if mark else " "
    return text_line(_local_time(event.at, timeline), separator, *content)


def _text_runs(text: str, timeline: Timeline, *, bold: bool = False) -> Iterator[Element]:
    content = sanitize_text(text, MAX_LINE)
    offset = 0
    for time in _UTC_TIME.finditer(content):
        moment = _read_time(time, timeline)
        if moment is None:
            continue
        if leading_text := content[offset : time.start()]:
            yield text_run(leading_text, bold=bold)
        yield _local_time(moment, timeline)
        offset = time.end()
    if rest := content[offset:]:
        yield text_run(rest, bold=bold)


def _read_time(time: re.Match[str], timeline: Timeline) -> datetime | None:
    """Parse a time within a text. None if it is invalid or far from the timeline: a host may have written it."""
    day = time[1] or f"{timeline.until.astimezone(UTC):%Y-%m-%d} "
    try:
        moment = datetime.fromisoformat(f"{day}{time[2]}+00:00")
    except ValueError:
        return None
    return moment if abs(moment - timeline.until) < MAX_TIME_DISTANCE else None


def _local_time(at: datetime, timeline: Timeline) -> Element:
    is_last_day = at.astimezone(UTC).date() == timeline.until.astimezone(UTC).date()
    date_format = "{time}" if is_last_day else "{date_short_pretty} {time}"
    return {"type": "date", "timestamp": int(at.timestamp()), "format": date_format, "fallback": format_utc(at)}
