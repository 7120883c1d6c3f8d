"""Builds the counts with which an answer of `show` begins."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from operator import itemgetter
from typing import Any

from bot.core.report.counts import CountedThing, CountsReport, Row, list_rows
from bot.core.show import connections

MAX_VALUES = 4
MIN_SUMMARIZED_ROWS = 9
"""Fewer rows are quicker to read than their summary."""
MAX_DESCRIBED_PROCESSES = 3
NEAR_FD_LIMIT = 0.8

Summary = Mapping[str, str]
"""Counts by their label, such as {"State": "1,200 ESTAB, 3 SYN-SENT"}."""

_CONNTRACK_DIMENSIONS: Mapping[str, Callable[[Row], Any]] = {
    "State": itemgetter("state"),
    "Source": lambda row: f"from {_remove_port(str(row['source']))}",
    "Destination": lambda row: f"to {row['destination']}",
}


def _remove_port(end: str) -> str:
    """An ICMP entry has no port, and its IPv6 address no brackets."""
    return end.rpartition(":")[0] if end.startswith("[") or end.count(":") == 1 else end


def summarize_rows(report: CountsReport) -> Summary:
    if report.thing is CountedThing.SOCKETS:
        return dict(_describe_descriptors(report))
    if report.is_table or report.comparison:
        return {}
    if report.thing == "connections":
        return _count_connections(report)
    rows = [row for host in report.hosts for row in host.rows if row.get("state")]
    if len(rows) < MIN_SUMMARIZED_ROWS:
        return {}
    dimensions = _CONNTRACK_DIMENSIONS if report.thing == "conntrack" else {"State": itemgetter("state")}
    return {label: _format_counts(Counter(map(read, rows))) for label, read in dimensions.items()}


def _count_connections(report: CountsReport) -> Summary:
    counts: dict[str, Counter[str]] = {label: Counter() for label in (*connections.DIMENSIONS, "Host")}
    for host in report.hosts:
        for bucket in connections.bucket_connections(row for row in host.rows if row["direction"]):
            counts["Host"][host.host] += len(bucket)
            for label, read in connections.DIMENSIONS.items():
                counts[label][read(bucket[0])] += len(bucket)
    if counts["Host"].total() < MIN_SUMMARIZED_ROWS:
        return {}
    if report.netns or counts["Namespace"].keys() <= {"host", ""}:
        del counts["Namespace"]
    if len(report.hosts) == 1:
        del counts["Host"]
    return {label: _format_counts(counter) for label, counter in counts.items()}


def _format_counts(counter: Counter[str]) -> str:
    counts = counter.most_common()
    shown_count = len(counts) if len(counts) == MAX_VALUES + 1 else MAX_VALUES
    phrases = [f"{count:,} {value}" for value, count in counts[:shown_count]]
    if others := counts[shown_count:]:
        phrases.append(f"{sum(count for _, count in others):,} with {len(others):,} others")
    return ", ".join(phrases)


def _describe_descriptors(report: CountsReport) -> Iterator[tuple[str, str]]:
    """The process with the most sockets, and those that are close to their limit."""
    rows = list_rows(report)
    notable_rows = [*rows[:1], *(row for row in rows[1:] if float(row["fill"] or 0) >= NEAR_FD_LIMIT)]
    for row in notable_rows[:MAX_DESCRIBED_PROCESSES]:
        process = f"{row['process']} on {row['host']}" if len(report.hosts) > 1 else row["process"]
        for label, key in (("Descriptors", "types"), ("Peers", "peers")):
            if row.get(key):
                yield f"{label} of {process}", str(row[key])
