"""Renders the results of `netdiag doctor`: problems first, each with advice, and a summary line."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from rich.console import Group, RenderableType
from rich.text import Text

from bot.app.doctor_finding import DoctorFinding
from bot.cli import terminal
from bot.core.text import format_count, format_first_names, sanitize_text
from bot.core.timestamps import humanize_timestamps

STATE_STYLES: Mapping[str, tuple[str, str]] = {
    "fault": ("✖", "bold red"),
    "unknown": ("?", "magenta"),
    "ok": ("✔", "green"),
    "skipped": ("-", "dim"),
}
"""Mark and style of each state, in the order in which they are shown."""
MAX_LINES = 12
MAX_LINE = 600
MAX_HEALTHY_ROWS = 5
"""If more hosts than this are healthy, they share one line."""


def render_findings(findings: Sequence[DoctorFinding], now: datetime | None = None) -> RenderableType:
    """Render all findings, showing each command only once. Times on the day of `now` omit the date."""
    order = list(STATE_STYLES)
    shown = sorted(_join_hosts(findings), key=lambda item: order.index(item.state))
    width = max((len(sanitize_text(item.about, 40)) for item in shown), default=0)
    lines: list[RenderableType] = []
    printed: set[str] = set()
    for item in shown:
        if item.command and item.command in printed:
            deduplicated = replace(item, remedy="", command="")
        else:
            deduplicated = item
        lines += _render_finding(deduplicated, width, now)
        printed.add(item.command)
    return Group(*lines, Text(), _summarize(findings))


def _join_hosts(findings: Sequence[DoctorFinding]) -> Iterable[DoctorFinding]:
    healthy = [item for item in findings if item.check == "hosts" and item.state == "ok"]
    if len(healthy) <= MAX_HEALTHY_ROWS:
        return findings
    joined = []
    for mode in dict.fromkeys(item.mode for item in healthy):
        names = [item.about for item in healthy if item.mode == mode]
        joined.append(
            DoctorFinding("hosts", "ok", f"{mode}: {format_count(len(names), 'host')} ({format_first_names(names)})")
        )
    return [*(item for item in findings if item not in healthy), *joined]


def _render_finding(item: DoctorFinding, width: int, now: datetime | None) -> Iterator[RenderableType]:
    mark, style = STATE_STYLES[item.state]
    grid = terminal.Table.grid(padding=(0, 2, 0, 0))
    grid.add_column(no_wrap=True)
    grid.add_column(no_wrap=True, style="bold" if item.state in ("fault", "unknown") else "", min_width=width)
    grid.add_column(overflow="fold")
    lines = [sanitize_text(line, MAX_LINE) for line in item.detail.splitlines()]
    if len(lines) > MAX_LINES:
        lines = [*lines[:MAX_LINES], f"and {len(lines) - MAX_LINES} more"]
    words = Text(humanize_timestamps("\n".join(lines), now))
    if item.remedy:
        colon = ":" if item.command else ""
        words.append(f"\n→ {sanitize_text(item.remedy, MAX_LINE)}{colon}")
    if item.state == "skipped":
        words.stylize("dim")
    grid.add_row(Text(mark, style=style), sanitize_text(item.about, 40), words)
    yield grid
    if item.command:
        yield terminal.command_line(item.command, width + 7)


def _summarize(findings: Sequence[DoctorFinding]) -> Text:
    summary = Text()
    for state in ("fault", "unknown"):
        subjects = [sanitize_text(finding.about, 40) for finding in findings if finding.state == state]
        if not subjects:
            continue
        if summary:
            summary.append("; ")
        mark, style = STATE_STYLES[state]
        label = format_count(len(subjects), "problem") if state == "fault" else f"{len(subjects)} not checked"
        summary.append(f"{mark} {label}", style=style)
        summary.append(f": {format_first_names(list(dict.fromkeys(subjects)))}")
    return summary or Text("✔ No problems.", style="bold green")
