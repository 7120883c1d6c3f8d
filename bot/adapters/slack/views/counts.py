"""Builds the answers to `sockets`, `queues`, `sysctl` and `ipvs-table`. No I/O."""

from bot.adapters.slack.views.blocks import (
    Block,
    Message,
    bold_line,
    context_block,
    notification_text,
    rich_text_block,
    table_block,
    text_line,
)
from bot.core.report.counts import (
    RANKED_TABLES,
    CountsReport,
    list_gaps,
    list_timeouts,
    summarize_counts,
    tabulate_counts,
)

MAX_ROWS = 10
MAX_LISTED_ROWS = 45
"""Each row may need another for its virtual service, and Slack accepts 100."""
MAX_GAPS = 6


def counts_message(report: CountsReport) -> Message:
    summary = summarize_counts(report)
    max_rows = MAX_ROWS if report.thing in RANKED_TABLES else MAX_LISTED_ROWS
    headings, rows = tabulate_counts(report, max_rows)
    timeout_lines = [text_line(line) for line in list_timeouts(report)][:MAX_GAPS]
    blocks: list[Block] = [rich_text_block(bold_line(summary), *timeout_lines)]
    if rows:
        column_settings = []
        for cells in zip(*rows, strict=True):
            is_numeric = not "".join(cells).strip("0123456789,%? ")
            column_settings.append({"align": "right" if is_numeric else "left"})
        blocks.append(table_block((headings, *rows), column_settings))
    gaps = list(list_gaps(report, max_rows))
    if gaps:
        blocks.append(context_block(*gaps[:MAX_GAPS]))
    return Message(notification_text(f"{summary}."), tuple(blocks))
