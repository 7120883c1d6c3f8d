"""Chooses what the charts show. Only the worst hosts get a row in the heat map; the others are one square each."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.core.report.order import WORST_FIRST
from bot.core.report.report import SEVERITY_RANK, Severity, Status
from bot.core.sweep.digest import Digest
from bot.core.trends.history import MeasureCurve

MAX_ROWS = 12
MAX_SWEEPS = 7
MAX_CURVES = 5
DROPS_RANK = 0.5
"""A drop rate has no limit. If it is not zero, it ranks like a measure that is half full."""
MAX_SQUARES = 5_000
"""Maximum number of squares. Further hosts are only counted."""


@dataclass(frozen=True, slots=True)
class HostRow:
    """A host's status in the latest sweeps (None: not checked), and its worst current problem."""

    host: str
    history: tuple[Status | None, ...]
    cause: str = ""


@dataclass(frozen=True, slots=True)
class HeatMap:
    """The content of the heat map: `packed` hosts are squares without a name, `omitted` hosts are not drawn."""

    rows: tuple[HostRow, ...]
    packed: tuple[Status, ...]
    sweeps: int
    counts: Mapping[Status, int]
    omitted: int = 0

    @property
    def total(self) -> int:
        return len(self.rows) + len(self.packed) + self.omitted


def build_heat_map(digest: Digest) -> HeatMap:
    """The heat map of a digest, worst hosts first: by current status, then by how often a host was not OK."""
    grid = {host: statuses[-MAX_SWEEPS:] for host, statuses in digest.grid.items() if statuses}
    sweep_count = max(map(len, grid.values()), default=0)
    hosts_worst_first = sorted(grid, key=lambda host: (WORST_FIRST.index(grid[host][-1]), -_count_not_ok(grid[host])))
    row_hosts = [host for host in hosts_worst_first[:MAX_ROWS] if len(grid) <= MAX_ROWS or _count_not_ok(grid[host])]
    other_statuses = [grid[host][-1] for host in hosts_worst_first[len(row_hosts) :]]
    causes = _find_causes(digest)
    rows = tuple(
        HostRow(host, (None,) * (sweep_count - len(grid[host])) + tuple(grid[host]), causes.get(host, ""))
        for host in row_hosts
    )
    host_count_by_status = Counter(statuses[-1] for statuses in grid.values())
    return HeatMap(
        rows,
        tuple(other_statuses[:MAX_SQUARES]),
        sweep_count,
        host_count_by_status,
        max(0, len(other_statuses) - MAX_SQUARES),
    )


def _count_not_ok(statuses: Sequence[Status]) -> int:
    return sum(status is not Status.OK for status in statuses)


def _find_causes(digest: Digest) -> Mapping[str, str]:
    worst_fault_by_host: dict[str, tuple[int, str]] = {}

    def keep_worst(host: str, severity: Severity, title: str) -> None:
        if host not in worst_fault_by_host or SEVERITY_RANK[severity] < worst_fault_by_host[host][0]:
            worst_fault_by_host[host] = (SEVERITY_RANK[severity], title)

    for item in digest.items:
        if item.news in ENDED_UPDATE_KINDS:
            continue
        for place in item.places:
            keep_worst(place.host, item.severity, item.title or item.id)
    for open_fault in digest.open:
        for host in open_fault.hosts:
            keep_worst(host, open_fault.severity, open_fault.title or open_fault.id)
    titles = {host: title for host, (_, title) in worst_fault_by_host.items()}
    failure_by_host = {host: unknown.reason for unknown in digest.blind if unknown.whole for host in unknown.hosts}
    return failure_by_host | titles


ENDED_UPDATE_KINDS = frozenset({"better", "resolved", "left"})


def choose_curves(curves: Sequence[MeasureCurve]) -> Sequence[MeasureCurve]:
    """The most relevant curves: nearest to their limit first, then those that changed most.

    A measure that exists several times (one per interface, say) appears once before any appears twice. Curves that are
    always zero are left out unless there are no others.
    """

    def sort_key(curve: MeasureCurve) -> tuple[float, float]:
        high = max(point.high for point in curve.points)
        low = min(point.low for point in curve.points)
        limit = curve.points[-1].limit
        if limit:
            fill_ratio = high / limit
        elif curve.unit == "1/s" and high:
            fill_ratio = DROPS_RANK
        else:
            fill_ratio = 0.0
        return (-fill_ratio, -(high - low) / (abs(high) or 1.0))

    nonzero = [curve for curve in curves if any(point.low or point.high for point in curve.points)]
    ranked_curves = sorted(nonzero or [curve for curve in curves if curve.points], key=sort_key)
    first_by_title: dict[str, MeasureCurve] = {}
    for curve in ranked_curves:
        first_by_title.setdefault(curve.title or curve.key, curve)
    other_curves = [curve for curve in ranked_curves if curve not in first_by_title.values()]
    return [*first_by_title.values(), *other_curves][:MAX_CURVES]
