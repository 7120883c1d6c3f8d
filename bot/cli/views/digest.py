"""Renders a digest for the terminal: open problems, worst first, then ended, unknown and suppressed ones."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from rich.console import Group, RenderableType
from rich.text import Text

from bot.cli.terminal import STATUS_STYLES, format_status, indent_lines
from bot.cli.views.report import impact_line
from bot.core.report.report import SEVERITY_RANK, Status
from bot.core.sweep.digest import Digest, DigestItem, NewsKind, OpenCause, UnknownHosts
from bot.core.sweep.digest_text import (
    ENDED_OR_BETTER,
    HEADINGS,
    count_hosts,
    describe_canaries,
    describe_ending,
    describe_timing,
    format_age,
    list_symptoms,
    summarize_news,
)
from bot.core.sweep.sweep import Sweep
from bot.core.text import format_count, format_first_names, sanitize_text
from bot.core.timestamps import format_utc
from bot.core.trends.outlook import MovedMeasure

MAX_HOSTS = 12
MAX_PLACES = 5
MAX_MOVED = 8
MAX_ROWS = 40


def render_digest(told: Digest, sweep: Sweep) -> RenderableType:
    parts: list[RenderableType] = [*_header_lines(told, sweep)]
    for _, heading, lines in sorted(_list_problems(told), key=lambda section: section[0]):
        parts += _section(heading, lines)
    parts += _section("Unknown", _unknown_lines(told.blind, told.sighted))
    parts += _section("Changed measures", _moved_lines(told.moved))
    held = [f"{format_count(one.count, 'finding')}: {sanitize_text(one.why, 300)}" for one in told.held]
    parts += _section("Suppressed", [Text(line, style="dim") for line in held])
    if told.off:
        parts += [Text(f"· disabled and not checked: {format_first_names(told.off, 12)}", style="dim"), Text("")]
    parts += _history_grid(told)
    return Group(*parts)


def _section(heading: str, lines: Sequence[Text]) -> list[RenderableType]:
    return [Text(heading, style="bold"), *map(indent_lines, lines), Text("")] if lines else []


def _header_lines(digest: Digest, sweep: Sweep) -> Iterator[RenderableType]:
    title = sanitize_text(sweep.title or sweep.name, 80)
    when = f"{format_utc(digest.due)}, {digest.seconds:.1f} s"
    yield Text.assemble((title, "bold"), f"  {summarize_news(digest)}", (f"  {when}", "dim"))
    first = ", first run of this sweep" if digest.before is None else ""
    yield indent_lines(Text(f"{count_hosts(digest)}{first}"))
    for line in digest.missed:
        yield indent_lines(Text.assemble(("▲ ", "bold yellow"), sanitize_text(line, 600)))
    yield Text("")


def _list_problems(digest: Digest) -> Iterator[tuple[int, str, list[Text]]]:
    """The sections about findings: the rank of the worst open problem in each, its heading and its lines."""
    ended = len(SEVERITY_RANK)
    for news in NewsKind:
        items = [item for item in digest.items if item.news is news and not item.folded]
        items.sort(key=lambda item: (SEVERITY_RANK[item.severity], -len(item.places)))
        if items:
            rank = ended if news in ENDED_OR_BETTER else SEVERITY_RANK[items[0].severity]
            yield rank, HEADINGS[news], [line for item in items for line in _item_lines(item, digest.due)]
    if still_open := sorted(digest.open, key=lambda one: (SEVERITY_RANK[one.severity], -len(one.hosts))):
        lines = [line for one in still_open for line in (_open_line(one, digest.due), *_symptom_lines(one))]
        yield SEVERITY_RANK[still_open[0].severity], "Still open", lines


def _item_lines(item: DigestItem, now: datetime) -> Iterator[Text]:
    hosts = tuple(dict.fromkeys(sanitize_text(place.host, 80) for place in item.places))
    since = min((place.since for place in item.places), default=now)
    title = sanitize_text(item.title or item.id, 160)
    if item.news in ENDED_OR_BETTER:
        if item.news is NewsKind.RESOLVED and item.places and item.places[0].relief:
            title = sanitize_text(item.places[0].relief, 160)  # the title would not say which destination has recovered
        mark, after = describe_ending(item, item.severity, format_age(since, now))
        look = "dim" if item.news is NewsKind.LEFT else "green"
        yield Text.assemble((f"{mark} ", look), (title, "bold"), f"  {format_first_names(hosts, MAX_HOSTS)}{after}")
        return
    names = format_first_names(hosts, MAX_HOSTS)
    where = hosts[0] if len(hosts) == 1 else f"{format_count(len(hosts), 'host')}: {names}"
    long = f", for {format_age(since, now)}" if item.news not in (NewsKind.NEW, NewsKind.EVENT) else ""
    long += _describe_timing(item, now)
    folds = f", explains {format_count(len(item.explains), 'more finding')}" if item.explains else ""
    first = item.places[0] if item.places else None
    if first and first.harm:
        yield impact_line(item.severity, where, first.harm, f"{item.id}{long}{folds}", alone=len(hosts) == 1)
        if first.short:
            yield Text(f"  {sanitize_text(first.short, 400)}")
        yield from _symptom_lines(item)
        return
    yield Text.assemble(format_status(item.severity, item.id), "  ", (where, "bold"), (f"{long}{folds}", "dim"))
    if len(hosts) > 1:
        yield Text(f"  {title}")
    for place in item.places[:MAX_PLACES]:
        label = "" if len(hosts) == 1 else f"{sanitize_text(place.host, 80)}: "
        yield Text(f"  {label}{sanitize_text(place.summary, 400)}", style="" if len(hosts) == 1 else "dim")
    if len(item.places) > MAX_PLACES:
        yield Text(f"  and {format_count(len(item.places) - MAX_PLACES, 'more place')}", style="dim")
    yield from _symptom_lines(item)
    if item.canaries:
        yield Text(f"  {describe_canaries(item)}", style="dim")


def _symptom_lines(line: DigestItem | OpenCause) -> list[Text]:
    return [Text(f"  ↳ {symptom}") for symptom in list_symptoms(line)]


def _describe_timing(line: DigestItem | OpenCause, now: datetime) -> str:
    timing = describe_timing(line, now)
    return f", {timing}" if timing else ""


def _open_line(one: OpenCause, now: datetime) -> Text:
    flapping = (", flapping" if one.flapping else "") + _describe_timing(one, now)
    hosts = format_first_names([sanitize_text(host, 80) for host in one.hosts], MAX_HOSTS)
    if one.harm:
        small = f"{one.id}, for {format_age(one.oldest, now)}{flapping}"
        return impact_line(one.severity, hosts, one.harm, small, alone=len(one.hosts) == 1)
    return Text.assemble(
        format_status(one.severity, one.id), f"  {hosts}", (f"  for {format_age(one.oldest, now)}{flapping}", "dim")
    )


def _unknown_lines(unknown_groups: Sequence[UnknownHosts], readable_again: Sequence[str]) -> list[Text]:
    mark, style = STATUS_STYLES[Status.UNKNOWN]
    lines = []
    for unknown in sorted(unknown_groups, key=lambda one: (not one.whole, not one.news, -len(one.hosts))):
        what = f"{format_count(len(unknown.hosts), 'host')} not checked" if unknown.whole else "some checks incomplete"
        hosts = format_first_names([sanitize_text(host, 80) for host in unknown.hosts], MAX_HOSTS)
        said = f"{what}  {hosts}: {sanitize_text(unknown.reason, 300)}"
        lines.append(Text.assemble((f"{mark} ", style), ("new: " if unknown.news else "", "bold"), said))
    if readable_again:
        names = format_first_names([sanitize_text(host, 80) for host in readable_again], MAX_HOSTS)
        lines.append(Text.assemble(("✔ ", "green"), "reachable again  ", names))
    return lines


def _moved_lines(moved: Sequence[MovedMeasure]) -> list[Text]:
    lines = []
    for one in moved[:MAX_MOVED]:
        limit = f" of {_format_number(one.limit)}" if one.limit is not None else ""
        unit = f" {sanitize_text(one.unit, 40)}" if one.unit else ""
        said = Text(f"{sanitize_text(one.host, 80)}  {sanitize_text(one.title or one.key, 120)}: ")
        said.append(f"{_format_number(one.before)} → {_format_number(one.now)}{limit}{unit}", style="bold")
        if one.outlook is not None and one.outlook.soonest is not None:
            said.append(f"  may reach the limit as early as {format_utc(one.outlook.soonest)}", style="yellow")
        lines.append(said)
    if len(moved) > MAX_MOVED:
        lines.append(Text(f"and {len(moved) - MAX_MOVED} more", style="dim"))
    return lines


def _format_number(value: float) -> str:
    return f"{value:,.0f}" if abs(value) >= 100 or value == int(value) else f"{value:.2g}"  # noqa: PLR2004 - three digits


def _history_grid(digest: Digest) -> Iterator[RenderableType]:
    rows = [(host, row) for host, row in digest.grid.items() if any(status is not Status.OK for status in row)]
    if not rows or all(len(row) < 2 for _, row in rows):  # noqa: PLR2004 - one run is no history
        return
    yield Text(f"The last {max(len(row) for _, row in rows)} runs, newest on the right", style="bold")
    width = max(len(sanitize_text(host, 40)) for host, _ in rows[:MAX_ROWS])
    for host, row in rows[:MAX_ROWS]:
        line = Text(f"{sanitize_text(host, 40):<{width}}  ")
        for status in row:
            line.append("· " if status is Status.OK else f"{STATUS_STYLES[status][0]} ", style=STATUS_STYLES[status][1])
        yield indent_lines(line)
    if len(rows) > MAX_ROWS:
        yield indent_lines(Text(f"and {len(rows) - MAX_ROWS} more hosts", style="dim"))
    yield Text("")
