"""Formats the parts of a digest as text. Chat and terminal use the same wording."""

from collections.abc import Mapping
from datetime import datetime

from bot.core.report.order import WORST_FIRST
from bot.core.sweep.digest import Digest, DigestItem, NewsKind, OpenCause
from bot.core.text import format_count, format_first_names, sanitize_text

ENDED_OR_BETTER = frozenset({NewsKind.BETTER, NewsKind.RESOLVED, NewsKind.LEFT})
HEADINGS: Mapping[NewsKind, str] = {
    NewsKind.NEW: "New",
    NewsKind.REOPENED: "Reopened",
    NewsKind.WORSE: "Worse",
    NewsKind.FLAPPING: "Flapping (reported once until it settles)",
    NewsKind.SETTLED: "No longer flapping, still open",
    NewsKind.FORECAST: "Approaching a limit",
    NewsKind.EVENT: "Past events",
    NewsKind.REMIND: "Reminder: still open",
    NewsKind.BETTER: "Improved",
    NewsKind.RESOLVED: "Resolved",
    NewsKind.LEFT: "Removed from the inventory (no longer checked)",
}
NEWS_LABELS: Mapping[NewsKind, str] = {
    NewsKind.NEW: "new",
    NewsKind.REOPENED: "reopened",
    NewsKind.WORSE: "worse",
    NewsKind.FLAPPING: "flapping",
    NewsKind.SETTLED: "settled",
    NewsKind.FORECAST: "approaching a limit",
    NewsKind.EVENT: "between sweeps",
    NewsKind.REMIND: "still open",
    NewsKind.BETTER: "improved",
    NewsKind.RESOLVED: "resolved",
    NewsKind.LEFT: "removed from the inventory",
}
MAX_HOST_NAMES = 8
MAX_SYMPTOMS = 5
_MINUTE, _HOUR, _DAY = 60, 3_600, 86_400


def format_age(since: datetime, now: datetime) -> str:
    seconds = max(0.0, (now - since).total_seconds())
    if seconds < _HOUR:
        return f"{max(1, round(seconds / _MINUTE))} min"
    return f"{round(seconds / _HOUR)} h" if seconds < 2 * _DAY else f"{round(seconds / _DAY)} d"


def summarize_news(digest: Digest) -> str:
    counts = [
        (sum(item.news is news and not item.folded for item in digest.items), NEWS_LABELS[news]) for news in NewsKind
    ]
    said = [f"{count} {word}" for count, word in counts if count]
    fresh = sum(len(unknown.hosts) for unknown in digest.blind if unknown.news and unknown.whole)
    said += [f"{format_count(fresh, 'host')} unreadable"] if fresh else []
    return ", ".join(said) or describe_no_news(digest)


def describe_no_news(digest: Digest) -> str:
    return f"nothing new, {len(digest.open)} still open" if digest.open else "nothing new"


def count_hosts(digest: Digest, *, compared: bool = True) -> str:
    """Count hosts by status, compared with the last run: `200 hosts: 2 critical (+1), 1 unknown, 197 ok (-1)`."""
    before = digest.before or {}
    said = []
    for status in WORST_FIRST:
        now, was = digest.hosts.get(status, 0), before.get(status, 0)
        moved = f" ({now - was:+d})" if compared and digest.before is not None and now != was else ""
        if now or moved:
            said.append(f"{now} {status}{moved}")
    return f"{format_count(sum(digest.hosts.values()), 'host')}: {', '.join(said) or 'none was read'}"


def describe_canaries(item: DigestItem) -> str:
    names = format_first_names([sanitize_text(host, 80) for host in item.canaries], MAX_HOST_NAMES)
    return f"fixes are proposed for {names} first; request the others once these are fixed" if names else ""


def describe_ending(item: DigestItem, severity: str, long: str) -> tuple[str, str]:
    """The symbol and suffix of an item that ended or improved. Removed hosts get no tick: their state is unknown."""
    ends = {NewsKind.RESOLVED: f" after {long}", NewsKind.LEFT: f", last known {severity}, open for {long}"}
    return ("-" if item.news is NewsKind.LEFT else "✔"), ends.get(item.news, f", now {severity}")


def list_symptoms(line: DigestItem | OpenCause) -> tuple[str, ...]:
    """The symptoms under a line. One that only some of its hosts have names them."""
    hosts = {place.host for place in line.places}
    lines = []
    for symptom in line.symptoms[:MAX_SYMPTOMS]:
        names = format_first_names([sanitize_text(host, 80) for host in symptom.hosts], MAX_HOST_NAMES)
        harm = sanitize_text(symptom.harm, 300)
        lines.append(harm if hosts <= set(symptom.hosts) else f"{names}: {harm}")
    left = len(line.symptoms) - len(lines)
    return (*lines, f"and {format_count(left, 'more symptom')}") if left else tuple(lines)


def describe_timing(line: DigestItem | OpenCause, now: datetime) -> str:
    """How a line differs from a continuous problem: `3 times, last seen 20 min ago`. Empty if it does not."""
    times = max((place.times for place in line.places), default=0)
    parts = [f"{times} times"] if times > 1 else []
    last_seen = [place.last_seen for place in line.places if place.last_seen]
    if last_seen and len(last_seen) == len(line.places):
        parts.append(f"last seen {format_age(max(last_seen), now)} ago")
    return ", ".join(parts)


def list_hosts(item: DigestItem) -> str:
    return format_first_names(
        tuple(dict.fromkeys(sanitize_text(place.host, 80) for place in item.places)), MAX_HOST_NAMES
    )
