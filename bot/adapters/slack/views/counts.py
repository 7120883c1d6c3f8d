"""Builds the answers to `sockets`, `queues`, `sysctl` and `ipvs-table`. No I/O.

A phone has room for two columns, so related values share a cell. Cells wrap only between words, so a table with a long
key or address becomes a list.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from bot.adapters.slack.views.blocks import (
    CELL_MAX,
    Block,
    Element,
    Message,
    bold_line,
    bullet_list,
    context_block,
    notification_text,
    rich_text_block,
    table_block,
    text_line,
    text_run,
)
from bot.core.report.counts import (
    RANKED_TABLES,
    CountedThing,
    CountsReport,
    Row,
    describe_scheduling,
    format_cell,
    list_gaps,
    list_rows,
    list_timeouts,
    summarize_counts,
)
from bot.core.show.describe import list_topic_notes
from bot.core.show.summary import summarize_rows

MAX_ROWS = 10
MAX_LISTED_ROWS = 45
MAX_GAPS = 6
PHONE_COLUMNS = 31
"""Characters that fit in the two cells of a row, on a screen 390 pixels wide."""
MIN_WRAPPED_WIDTH = 12
NOTABLE_FD_SHARE = 0.1

_Cells = tuple[str, str]


def count_shown_rows(report: CountsReport) -> int:
    return MAX_ROWS if report.thing in RANKED_TABLES else MAX_LISTED_ROWS


def counts_message(report: CountsReport) -> Message:
    summary = summarize_counts(report)
    max_rows = count_shown_rows(report)
    timeout_lines = map(text_line, limit_lines(list(list_timeouts(report))))
    details = render_summary(summarize_rows(report).items())
    blocks: list[Block] = [rich_text_block(bold_line(summary), *details, *timeout_lines)]
    if rows := list_rows(report)[:max_rows]:
        show_host = len(report.hosts) > 1
        if report.thing is CountedThing.IPVS_TABLE:
            blocks.append(rich_text_block(*_list_real_servers(rows, show_host)))
        else:
            blocks.append(_fit_to_phone(list(_TABULATORS[CountedThing(report.thing)](rows, show_host))))
    row_count = sum(len(host.rows) for host in report.hosts)
    notes = list(limit_lines([*list_gaps(report, row_count), *list_topic_notes(report)]))
    if row_count > max_rows:
        notes.append(f"Showing {max_rows} of {row_count:,}. The full list is in the thread.")
    if notes:
        blocks.append(context_block(*notes))
    return Message(notification_text(f"{summary}."), tuple(blocks))


def render_summary(summary: Iterable[tuple[str, str]]) -> list[Element]:
    return [text_line(text_run(f"{label}: ", italic=True), counts) for label, counts in summary]


def _fit_to_phone(table: Sequence[_Cells]) -> Block:
    columns = list(zip(*table, strict=True))
    is_wrapped = [max(map(len, column)) > MIN_WRAPPED_WIDTH for column in columns]
    if (
        sum(map(_measure_column, columns)) <= PHONE_COLUMNS
        and max(len(cell) for row in table for cell in row) <= CELL_MAX
    ):
        return table_block(table, [{"is_wrapped": wraps} for wraps in is_wrapped])
    return rich_text_block(bullet_list(text_line(f"{name}: ", text_run(value, bold=True)) for name, value in table[1:]))


def _measure_column(cells: Sequence[str]) -> int:
    """The least number of characters that a column needs. Its heading does not wrap."""
    longest_word = max(len(word) for cell in cells for word in re.split(r" |(?<=-)", cell))
    return max(len(cells[0]), longest_word, min(MIN_WRAPPED_WIDTH, max(map(len, cells))))


def limit_lines(lines: Sequence[str]) -> Sequence[str]:
    return lines if len(lines) <= MAX_GAPS else [*lines[: MAX_GAPS - 1], f"and {len(lines) - MAX_GAPS + 1} more"]


def _locate(name: str, row: Row, show_host: bool) -> str:
    """The name with its pod, container or unit, and its host."""
    place = "" if row["place"] in ("host", "") else f" in {row['place']}"
    return f"{name}{place} on {row['host']}" if show_host else f"{name}{place}"


def _tabulate_sockets(rows: Sequence[Row], show_host: bool) -> Iterator[_Cells]:
    yield "process", "sockets"
    for row in rows:
        details = []
        if row["close_wait"]:
            details.append(f"{format_cell(row, 'close_wait')} CLOSE_WAIT")
        elif row["close_wait"] is None:
            details.append("states not read")
        if float(row["fill"] or 0) >= NOTABLE_FD_SHARE:
            details.append(f"{format_cell(row, 'fill')} of fd limit")
        suffix = f" ({', '.join(details)})" if details else ""
        yield _locate(format_cell(row, "process"), row, show_host), format_cell(row, "sockets") + suffix


def _tabulate_queues(rows: Sequence[Row], show_host: bool) -> Iterator[_Cells]:
    yield "process, listener", "queue"
    for row in rows:
        yield f"{_locate(format_cell(row, 'process'), row, show_host)}, {row['listener']}", format_cell(row, "waiting")


def _tabulate_sysctls(rows: Sequence[Row], show_host: bool) -> Iterator[_Cells]:
    row_counts = Counter(row["key"] for row in rows)
    yield "where" if len(row_counts) == 1 else "sysctl", "value"
    for row in sorted(rows, key=lambda row: str(row["key"])):
        place = f"{row['host']}: {row['place']}" if show_host else str(row["place"])
        if len(row_counts) == 1:  # the headline has the key
            name = place
        elif row_counts[row["key"]] == 1 and not show_host and place.startswith("host"):
            name = str(row["key"])
        else:
            name = f"{row['key']} ({place})"
        yield name, format_cell(row, "value")


def _list_real_servers(rows: Sequence[Row], show_host: bool) -> Iterator[Element]:
    """A list under each service, because an address and three numbers never fit side by side."""
    for service, group in groupby(rows, lambda row: _locate(str(row["service"]), row, show_host)):
        servers = list(group)
        scheduling = describe_scheduling(servers[0])
        yield text_line(text_run(service, bold=True), f" {scheduling}") if scheduling else bold_line(service)
        yield bullet_list(map(_describe_real_server, servers))


def _describe_real_server(row: Row) -> Element:
    if row["real_server"] == "none":
        return text_line("no real server")
    connections = f"{format_cell(row, 'active')} active, {format_cell(row, 'inactive')} inactive"
    address = text_run(str(row["real_server"]), code=True)
    return text_line(address, f" weight {row['weight']}, {row['forward']}, {connections}")


_TABULATORS = {
    CountedThing.SOCKETS: _tabulate_sockets,
    CountedThing.QUEUES: _tabulate_queues,
    CountedThing.SYSCTL: _tabulate_sysctls,
}
