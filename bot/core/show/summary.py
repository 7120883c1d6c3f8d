"""Builds the counts with which an answer of `show` begins."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from bot.core.report.counts import CountedThing, CountsReport, Row, list_rows
from bot.core.show import connections

MAX_VALUES = 4
MIN_SUMMARIZED_ROWS = 9
"""Fewer rows are quicker to read than their summary."""
MAX_DESCRIBED_PROCESSES = 3
NEAR_FD_LIMIT = 0.8

Summary = Mapping[str, str]
"""Counts by their label, such as {"State": "1,200 ESTAB, 3 SYN-SENT"}."""

_CONNTRACK_DIMENSIONS: Mapping[str, Callable[[Row], str]] = {
    "State": lambda row: str(row["state"]),
    "Source": lambda row: str(row["source"]).rpartition(":")[0] or str(row["source"]),
    "Destination": lambda row: str(row["destination"]),
}


def summarize_rows(report: CountsReport) -> Summary:
    if report.thing is CountedThing.SOCKETS:
        return dict(_describe_descriptors(report))
    if report.is_table or report.comparison:
        return {}
    rows = [row for host in report.hosts for row in host.rows if row.get("state")]
    if len(rows) < MIN_SUMMARIZED_ROWS:
        return {}
    if report.thing == "connections":
        return _count_connections(report, [row for row in rows if row["direction"]])
    if report.thing == "conntrack":
        return {label: _format_counts(map(read, rows)) for label, read in _CONNTRACK_DIMENSIONS.items()}
    return {"State": _format_counts(str(row["state"]) for row in rows)}


def _count_connections(report: CountsReport, rows: Sequence[Row]) -> Summary:
    if len(rows) < MIN_SUMMARIZED_ROWS:
        return {}
    summary = {label: _format_counts(map(read, rows)) for label, read in connections.DIMENSIONS.items()}
    if report.netns or all(row["place"] in ("host", "") for row in rows):
        del summary["Namespace"]
    if len(report.hosts) > 1:
        summary["Host"] = _format_counts(host.host for host in report.hosts for row in host.rows if row["direction"])
    return summary


def _format_counts(values: Iterable[str]) -> str:
    counts = Counter(values).most_common()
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
