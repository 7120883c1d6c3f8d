"""Tables of sockets, accept queues, sysctls and IPVS real servers. Their JSON is a contract: only add fields."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import groupby

from pydantic import Field

from bot.core.frozen_model import FrozenModel
from bot.core.hosts.host import HostFailure
from bot.core.text import format_count, sanitize_text

MAX_ROWS = 30
MAX_LISTED_ROWS = 500
"""Rows for each host in the tables that are complete listings: sysctls and real servers."""
MATCH_PARAM = "match"
"""The parameter of a request that selects a sysctl key, or an address in the IPVS table."""


class CountedThing(StrEnum):
    """What is counted."""

    SOCKETS = "sockets"
    QUEUES = "queues"
    SYSCTL = "sysctl"
    IPVS_TABLE = "ipvs-table"


@dataclass(frozen=True, slots=True)
class CountColumn:
    """A value of each row, and its heading."""

    name: str
    heading: str


_HEADINGS = {
    CountedThing.SOCKETS: {
        "sockets": "sockets", "process": "process", "fill": "of fd limit", "close_wait": "CLOSE_WAIT",
        "limit": "fd limit", "place": "where",
    },
    CountedThing.QUEUES: {
        "fill": "full", "listener": "listener", "waiting": "waiting", "limit": "backlog", "process": "process",
        "place": "where",
    },
    CountedThing.SYSCTL: {"value": "value", "key": "sysctl", "place": "where"},
    CountedThing.IPVS_TABLE: {
        "real_server": "service → real server", "weight": "weight", "active": "active", "inactive": "inactive",
        "forward": "forward", "place": "where",
    },
}  # fmt: skip
COLUMNS: Mapping[CountedThing, tuple[CountColumn, ...]] = {
    thing: tuple(CountColumn(*column) for column in columns.items()) for thing, columns in _HEADINGS.items()
}
"""The key column comes first, because a phone cuts off the rest. `place` is the host, a pod, a container or a unit."""
RANKED_TABLES = frozenset({CountedThing.SOCKETS, CountedThing.QUEUES})
"""The tables that are sorted by their first column, and show only the top."""

Value = str | int | float | None


class HostCounts(FrozenModel):
    """The rows of one host. `fill` is a share, and null is unknown."""

    host: str
    rows: tuple[Mapping[str, Value], ...] = ()
    left_out: int = 0
    """The number of rows that were read but omitted."""
    read: float | None = None
    """The share that was read: of the sockets that the kernel counts, or of the network namespaces. Null: unknown."""
    skipped: int = 0
    """Processes that were left out to save time, because each has few descriptors."""
    unread: tuple[str, ...] = ()
    """What could not be read, and why."""
    failure: HostFailure | None = None
    seconds: float = 0.0
    timeouts: Mapping[str, Mapping[str, int | None]] = Field(default={}, exclude_if=lambda tables: not tables)
    """The IPVS timeouts in seconds (tcp, tcpfin, udp), by the place of the table."""


class CountsReport(FrozenModel):
    """The tables of all requested hosts."""

    schema_: str = Field(serialization_alias="schema", validation_alias="schema")
    run: str
    started: str
    seconds: float
    asker: str = ""
    target: str = ""
    thing: CountedThing
    hosts: tuple[HostCounts, ...]

    def document(self) -> str:
        return self.model_dump_json(by_alias=True, indent=2)

    @property
    def known(self) -> bool:
        return not any(host.failure or host.unread for host in self.hosts)


def tabulate_counts(report: CountsReport, max_rows: int) -> tuple[tuple[str, ...], Sequence[tuple[str, ...]]]:
    columns = COLUMNS[report.thing]
    has_multiple_hosts = len(report.hosts) > 1
    rows = [{**row, "host": host.host} for host in report.hosts for row in host.rows]
    if has_multiple_hosts:
        columns = (columns[0], CountColumn("host", "host"), *columns[1:])
    if has_multiple_hosts and report.thing in RANKED_TABLES:
        rows.sort(key=lambda row: -float(row.get(columns[0].name) or 0))
    table_rows: list[tuple[str, ...]] = []
    rows_by_service = groupby(rows[:max_rows], lambda row: (row["host"], row.get("place"), row.get("service")))
    for (_, _, service), group in rows_by_service:
        if service:  # a row of its own, as in ipvsadm: a phone has no room for both addresses
            empty_cells = [""] * (len(columns) - 1)
            table_rows.append((str(service), *empty_cells))
        table_rows += [tuple(_format_value(column.name, row.get(column.name)) for column in columns) for row in group]
    return tuple(column.heading for column in columns), table_rows


def list_timeouts(report: CountsReport) -> Iterator[str]:
    for host in report.hosts:
        for namespace, seconds_by_name in host.timeouts.items():
            where_suffix = ""
            if len(report.hosts) > 1:
                where_suffix += f" on {host.host}"
            if namespace != "host":
                where_suffix += f" in {namespace}"
            values = ", ".join(f"{name} {_format_value(name, value)} s" for name, value in seconds_by_name.items())
            yield sanitize_text(f"Timeouts{where_suffix}: {values}")


def list_gaps(report: CountsReport, shown_rows: int) -> Iterator[str]:
    hidden_row_count = sum(len(host.rows) + host.left_out for host in report.hosts) - shown_rows
    if hidden_row_count > 0:
        advice = "" if report.thing in RANKED_TABLES else ": add a key or an address to narrow the list"
        yield f"{format_count(hidden_row_count, 'more row')} not shown{advice}"
    if report.thing is CountedThing.SOCKETS:
        subject = "sockets were traced to a process"
    else:
        subject = "network namespaces were read"
    for host in report.hosts:
        host_prefix = f"{host.host}: " if len(report.hosts) > 1 else ""
        if host.failure is not None:
            reason = host.failure.describe_without(host.host)
            yield sanitize_text(f"{host.host} could not be read: {reason}. {host.failure.remedy}", 600)
        elif host.read is not None and host.read < 1:
            if host.skipped:
                skipped_note = f"; {host.skipped} processes with few descriptors were skipped"
            else:
                skipped_note = ""
            yield f"{host_prefix}{100 * host.read:.0f} % of its {subject}{skipped_note}"
        yield from (sanitize_text(f"{host_prefix}{reason}", 600) for reason in host.unread)


def summarize_counts(report: CountsReport) -> str:
    if len(report.hosts) == 1:
        hosts_label = report.hosts[0].host
    else:
        hosts_label = format_count(len(report.hosts), "host")
    rows = [row for host in report.hosts for row in host.rows]
    if not rows:
        summary = _EMPTY_TABLE_MESSAGES[report.thing] if report.known else "unknown"
        return f"{hosts_label}: {summary}"
    if report.thing in RANKED_TABLES:
        key_column = COLUMNS[report.thing][0]
        top_row = max(rows, key=lambda row: float(row.get(key_column.name) or 0))
    else:
        top_row = rows[0]
    keys = {row.get("key") for row in rows}
    values = {row.get("value") for row in rows}
    match report.thing:
        case CountedThing.SOCKETS:
            summary = f"{top_row['process']} has the most sockets, {top_row['sockets']:,}"
        case CountedThing.QUEUES if any(row["waiting"] for row in rows):
            summary = f"the fullest accept queue is {top_row['listener']} ({top_row['waiting']}/{top_row['limit']})"
        case CountedThing.QUEUES:
            summary = "all accept queues are empty"
        case CountedThing.SYSCTL if len(keys) == 1:
            if len(values) == 1:
                summary = f"{top_row['key']} = {top_row['value']}"
            else:
                summary = f"{top_row['key']} has {len(values)} values"
        case _:
            if report.thing is CountedThing.SYSCTL:
                summary = format_count(len(keys), "sysctl")
            else:
                summary = "IPVS table"
    return f"{hosts_label}: {summary}"


_EMPTY_TABLE_MESSAGES = {
    CountedThing.SOCKETS: "no process has a socket",
    CountedThing.QUEUES: "nothing is listening",
    CountedThing.SYSCTL: "no such sysctl",
    CountedThing.IPVS_TABLE: "no IPVS virtual service found",
}


def _format_value(name: str, value: Value) -> str:
    if value is None:
        return "?"
    if name == "fill" and not isinstance(value, str):
        return f"{100 * value:.0f} %"
    if name == "real_server":
        return f"→ {value}"
    return f"{value:,}" if isinstance(value, int) else str(value)
