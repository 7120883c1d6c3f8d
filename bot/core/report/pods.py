"""The table of a node's namespaces and pods. Its JSON is the contract `netdiag.pods/1`: only add fields."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Literal

from pydantic import Field

from bot.core.frozen_model import FrozenModel
from bot.core.hosts.host import HostFailure
from bot.core.report.report import SEVERITY_RANK, ProbeCoverage, Severity

Number = int | float


@dataclass(frozen=True, slots=True)
class PodsColumn:
    """One number of a row: its name in the document and its meaning."""

    name: str
    description: str


COLUMNS: tuple[PodsColumn, ...] = (
    PodsColumn("sockets", "sockets of every family in the namespace, as the kernel counts them"),
    PodsColumn("tcp", "TCP sockets except TIME_WAIT, IPv4 and IPv6, including listening ones"),
    PodsColumn("time_wait", "TIME_WAIT sockets, IPv4 and IPv6"),
    PodsColumn("udp", "bound UDP sockets, IPv4 and IPv6"),
    PodsColumn("descriptors", "socket descriptors that its processes hold"),
    PodsColumn("close_wait", "those in CLOSE_WAIT: the peer has closed, the process has not"),
    PodsColumn("detached", "those whose socket is in no kernel table: reset, or never connected"),
    PodsColumn("fd_fill", "sockets of the fullest process, as a share of its file descriptor limit"),
    PodsColumn("listeners", "listening TCP sockets"),
    PodsColumn("queue", "connections waiting in the fullest accept queue (median of the visit's samples)"),
    PodsColumn("queue_limit", "the limit of that queue"),
    PodsColumn("full_queues", "listeners whose queue was full in most of the samples"),
    PodsColumn("overflows", "connections per second dropped at a full accept queue"),
    PodsColumn("drops", "SYNs and connections per second that listeners dropped, including overflows"),
    PodsColumn("retransmits", "retransmitted TCP segments per second"),
    PodsColumn("retransmit_share", "retransmitted segments, as a share of those sent"),
    PodsColumn("accepted", "incoming connections per second"),
    PodsColumn("opened", "outgoing connections per second"),
)


class SocketHolder(FrozenModel):
    """A process and the socket descriptors that it holds."""

    process: str
    pid: int
    container: str
    sockets: int
    close_wait: int
    detached: int
    fd_limit: int
    """The soft file descriptor limit. 0: unknown or unlimited."""


class RowProblem(FrozenModel):
    """One problem in a row, in a few words. It is not a finding: `netdiag run` finds causes."""

    severity: Severity
    say: str


class PodsRow(FrozenModel):
    """One namespace, or one pod in the host's namespace (kind "pod": the kernel counts it with the host)."""

    kind: Literal["namespace", "pod"]
    label: str
    """The pod, container or unit; "host"; or net:[inode]."""
    netns: str
    """Inode of the network namespace, decimal."""
    pod: str = ""
    container: str = ""
    unit: str = ""
    process: str = ""
    """Name of the process with the lowest PID in it."""
    pid: int = 0
    processes: int | None = None
    """Number of processes in the namespace; null for a pod in the host's namespace."""
    fullest: str = ""
    """The listener with the fullest accept queue: "nginx on 0.0.0.0:80"."""
    holders: tuple[SocketHolder, ...] = ()
    """The processes that hold the most sockets."""
    hurts: tuple[RowProblem, ...] = ()
    values: Mapping[str, Number | None]
    """By column; null if unknown."""
    unknown: Mapping[str, str] = Field(default_factory=dict)
    """The reason for every column that is null."""
    at_least: tuple[str, ...] = ()
    """Columns whose number is a lower bound, because processes with few descriptors were not read."""


class HostPods(FrozenModel):
    """The table of one host, worst rows first."""

    host: str
    rows: tuple[PodsRow, ...] = ()
    unread: tuple[str, ...] = ()
    """What the table does not show, and why: namespaces that could not be read, and namespaces without processes."""
    coverage: tuple[ProbeCoverage, ...] = ()
    failure: HostFailure | None = None
    looks: int = 0
    """Number of samples of the accept queues."""
    seconds: float = 0.0

    @property
    def known(self) -> bool:
        return self.failure is None and all(part.state == "ok" for part in self.coverage)


class PodsReport(FrozenModel):
    """The tables of all requested hosts."""

    schema_: str = Field(default="netdiag.pods/1", serialization_alias="schema", validation_alias="schema")
    run: str
    started: str
    seconds: float
    asker: str = ""
    target: str = ""
    hosts: tuple[HostPods, ...]
    unlogged: str = Field(default="", exclude_if=lambda reason: not reason)
    """Why the request is not in the audit log; empty if it is."""

    def document(self) -> str:
        return self.model_dump_json(by_alias=True, indent=2)


def pods_exit_status(report: PodsReport) -> int:
    """0 if everything was read, 3 if something is unknown or a host could not be reached."""
    return 0 if all(host.known for host in report.hosts) else 3


MANY_DESCRIPTORS = 100
"""More descriptors of one kind are worth a note. The playbook `socket-fds` has the same limit."""
FD_FILL_WARNING = 0.85
FD_FILL_CRITICAL = 0.95
QUEUE_FILL_WARNING = 0.8
MIN_NOTABLE_BACKLOG = 16
"""Backlogs below this are small by design: one waiting client nearly fills them."""
RETRANSMIT_SHARE_WARNING = 0.05
RETRANSMIT_RATE_WARNING = 1.0

RowValues = Mapping[str, Number | None]


def _default_to_zero(values: RowValues) -> Mapping[str, Number]:
    return defaultdict(int, {name: value or 0 for name, value in values.items()})


def _is_queue_nearly_full(values: Mapping[str, Number]) -> bool:
    limit = values["queue_limit"]
    return limit >= MIN_NOTABLE_BACKLOG and values["queue"] >= QUEUE_FILL_WARNING * limit


_PROBLEM_RULES: tuple[tuple[Severity, Callable[[Mapping[str, Number]], bool], str], ...] = (
    (
        Severity.CRITICAL,
        lambda row: row["full_queues"] > 0 and row["overflows"] > 0,
        "accept queue full, {overflows}/s dropped",
    ),
    (
        Severity.WARNING,
        lambda row: row["overflows"] > 0 and not row["full_queues"],
        "{overflows}/s dropped at a full accept queue",
    ),
    (Severity.WARNING, lambda row: row["drops"] > row["overflows"], "{drops}/s dropped by listeners"),
    (Severity.CRITICAL, lambda row: row["fd_fill"] >= FD_FILL_CRITICAL, "descriptors at {fd_fill}"),
    (Severity.WARNING, lambda row: FD_FILL_WARNING <= row["fd_fill"] < FD_FILL_CRITICAL, "descriptors at {fd_fill}"),
    # A busy server has such counts for a moment. Only a diagnosis checks whether the same sockets stay open.
    (Severity.INFO, lambda row: row["close_wait"] > MANY_DESCRIPTORS, "{close_wait} in CLOSE_WAIT"),
    (Severity.INFO, lambda row: row["detached"] > MANY_DESCRIPTORS, "{detached} closed but still held"),
    (
        Severity.WARNING,
        lambda row: _is_queue_nearly_full(row) and not row["overflows"],
        "accept queue {queue}/{queue_limit}",
    ),
    (
        Severity.INFO,
        lambda row: (
            row["retransmits"] >= RETRANSMIT_RATE_WARNING and row["retransmit_share"] >= RETRANSMIT_SHARE_WARNING
        ),
        "{retransmit_share} of segments retransmitted",
    ),
)
_SHARE_COLUMNS = frozenset({"fd_fill", "retransmit_share"})


def format_column_value(name: str, value: Number) -> str:
    if name in _SHARE_COLUMNS:
        return f"{100 * value:.0f}%"
    if isinstance(value, int):
        return str(value)
    return f"{value:.1f}" if 0 < value < 10 else f"{value:.0f}"  # noqa: PLR2004 - decimals are noise above 10


def find_row_problems(values: RowValues) -> tuple[RowProblem, ...]:
    formatted = {name: format_column_value(name, value) for name, value in values.items() if value is not None}
    numbers = _default_to_zero(values)
    problems = [
        RowProblem(severity=severity, say=template.format(**formatted))
        for severity, applies, template in _PROBLEM_RULES
        if applies(numbers)
    ]
    return tuple(sorted(problems, key=lambda problem: SEVERITY_RANK[problem.severity]))


def sort_rows(rows: Iterable[PodsRow]) -> tuple[PodsRow, ...]:

    def key(row: PodsRow) -> tuple[object, ...]:
        values = _default_to_zero(row.values)
        severity_rank = min((SEVERITY_RANK[problem.severity] for problem in row.hurts), default=len(SEVERITY_RANK))
        if _is_queue_nearly_full(values):
            queue_fill = values["queue"] / max(1, values["queue_limit"])
        else:
            queue_fill = 0
        stuck_socket_count = values["close_wait"] + values["detached"]
        socket_count = max(values["sockets"], values["descriptors"])
        return (
            severity_rank,
            -values["drops"],
            -stuck_socket_count,
            -values["fd_fill"],
            -queue_fill,
            -socket_count,
            row.label,
            row.netns,
        )

    return tuple(sorted(rows, key=key))
