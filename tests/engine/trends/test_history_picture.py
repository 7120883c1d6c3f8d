"""Tests that a host's history contains what the store has for the chosen time range."""

from collections.abc import Sequence
from datetime import timedelta

from bot.core.faults.fault import Fault, FaultStage
from bot.core.report.measure import Measure
from bot.core.report.report import HostReport, Severity, Status
from bot.core.sweep.digest import Digest
from bot.core.trends.history import HostHistory
from bot.engine.ports.chat import Picture
from bot.engine.ports.store import VisitResults
from bot.engine.trends.history_chart import HISTORY_WINDOW, HistoryRenderer
from tests.fakes.clock import FakeClock
from tests.fakes.history import MemoryHistory


class RecordingPainter:
    """A painter that records its input."""

    def __init__(self) -> None:
        self.seen: list[tuple[HostHistory, str]] = []

    async def draw_digest(self, digest: Digest, *, title: str, zone: str) -> Sequence[Picture]:
        raise NotImplementedError

    async def draw_history(self, history: HostHistory, *, zone: str) -> Picture | None:
        self.seen.append((history, zone))
        return Picture("p.png", "p", "p", b"png")


def measure(ident: str, value: float, **scope: str) -> Measure:
    return Measure(id=ident, playbook="p", scope=scope, value=value, limit=100)


async def test_picture_covers_two_weeks_of_a_host_with_measure_titles() -> None:
    clock = FakeClock()
    history = MemoryHistory()
    painter = RecordingPainter()
    resolved_fault = Fault(
        host="node-3", fingerprint="f", id="x", playbook="p", severity=Severity.WARNING, stage=FaultStage.RESOLVED,
        first=clock.now(), since=clock.now(), last=clock.now(), changes=(clock.now(), clock.now()),
    )  # fmt: skip
    for number in range(40):
        measures = (measure("sockets", number, netns="shop"), measure("memory", 2 * number))
        hosts = [HostReport(host="node-3", status=Status.OK, measures=measures)]
        hosts.append(HostReport(host="node-4", status=Status.OK, measures=measures))
        await history.save_results(
            VisitResults(clock.now(), f"r{number}", hosts, [resolved_fault] if number == 0 else [])
        )
        clock.tick(timedelta(days=1).total_seconds())
    renderer = HistoryRenderer(history, painter, clock, {"sockets": ("TCP sockets", "sockets")}, "Europe/Berlin")
    assert await renderer.render("node-3") is not None
    ((host_history, zone),) = painter.seen
    assert (host_history.host, host_history.until - host_history.since, zone) == (
        "node-3",
        HISTORY_WINDOW,
        "Europe/Berlin",
    )
    assert [(curve.title, curve.unit, curve.scope) for curve in host_history.curves] == [
        ("memory", "", ""),
        ("TCP sockets", "sockets", "netns shop"),
    ]
    assert all(
        host_history.since <= point.at <= host_history.until for curve in host_history.curves for point in curve.points
    )
    assert host_history.faults == (), "it was over before"


async def test_time_axis_starts_at_the_first_sample_of_a_short_history() -> None:
    clock = FakeClock()
    history = MemoryHistory()
    painter = RecordingPainter()
    for number in range(3):
        report = HostReport(host="node-3", status=Status.OK, measures=(measure("sockets", number),))
        await history.save_results(VisitResults(clock.now(), f"r{number}", [report]))
        clock.tick(3_600)
    await HistoryRenderer(history, painter, clock).render("node-3")
    ((host_history, _),) = painter.seen
    assert host_history.until - host_history.since == timedelta(hours=3)
    assert host_history.curves[0].points[0].at == host_history.since


async def test_unknown_host_passes_an_empty_history_to_the_painter() -> None:
    clock = FakeClock()
    history = MemoryHistory()
    painter = RecordingPainter()
    await HistoryRenderer(history, painter, clock).render("nowhere")
    ((host_history, _),) = painter.seen
    assert (host_history.curves, host_history.faults) == ((), ())
