"""Digests and histories to draw."""

from datetime import UTC, datetime, timedelta
from math import sin

from bot.core.faults.fault import Fault, FaultStage
from bot.core.report.report import Severity, Status
from bot.core.sweep.digest import AffectedHost, Digest, DigestItem, UpdateKind
from bot.core.trends.history import HostHistory, MeasureCurve, Point
from bot.core.trends.outlook import MovedMeasure

NOW = datetime(2030, 5, 13, 9, 0, tzinfo=UTC)

C, W, U, O = Status.CRITICAL, Status.WARNING, Status.UNKNOWN, Status.OK  # noqa: E741 - rows of a grid


def make_digest(grid: dict[str, tuple[Status, ...]], **fields: object) -> Digest:
    values: dict[str, object] = {"sweep": "s", "due": NOW, "run": "r1", "begun": NOW, "seconds": 1.0, "hosts": {}}
    return Digest.model_validate(values | {"grid": grid} | fields)


def make_digest_item(
    host: str, title: str, severity: Severity = Severity.CRITICAL, news: UpdateKind = UpdateKind.NEW
) -> DigestItem:
    affected_host = AffectedHost(host=host, fingerprint="f", summary="s", since=NOW, severity=severity)
    return DigestItem(news=news, id="x", playbook="p", title=title, severity=severity, places=(affected_host,))


GRID = {"a": (O, O, O), "b": (O, W, W), "c": (O, O, C), "d": (U, U, U), "e": (O, C, O), "f": (O,)}


def make_moved_measure(**fields: object) -> MovedMeasure:
    values: dict[str, object] = {
        "host": "node-3", "key": "tcp-sockets", "title": "TCP sockets", "unit": "sockets", "before": 800, "now": 3000,
        "limit": 4096, "points": ((NOW - timedelta(hours=1), 800), (NOW, 3000)),
    }  # fmt: skip
    return MovedMeasure.model_validate(values | fields)


HOSTILE_NAMES = ("$\\frac{1}{", "<!channel>", "名前\u202e👩\u200d👧", "n\n\x1b[31m", "x" * 300, "")


def make_fault(number: int, stage: FaultStage, *days: float, title: str = "") -> Fault:
    transition_times = tuple(NOW - timedelta(days=day) for day in days)
    return Fault(
        host="node-3", fingerprint=f"f{number}", id="x", playbook="p", severity=list(Severity)[number % 3],
        title=title, stage=stage, first=transition_times[0], since=transition_times[-1],
        last=transition_times[-1], changes=transition_times,
    )  # fmt: skip


def make_curve(
    number: int, *, step: int = 3_600, count: int = 200, limit: float | None = None, title: str = ""
) -> MeasureCurve:
    points = tuple(
        Point(NOW - timedelta(hours=count - n), step, 4, 90 + 10 * sin(n), 120 + n, 100 + n / 2, limit)
        for n in range(count)
    )
    return MeasureCurve(
        f"k{number}", title or f"Measure {number}", "sockets", points, "netns web/shop" if number % 2 else ""
    )


def make_history(
    curves: tuple[MeasureCurve, ...] = (), faults: tuple[Fault, ...] = (), host: str = "node-3"
) -> HostHistory:
    return HostHistory(host, NOW - timedelta(days=14), NOW, curves, faults)


PASTS = {
    "all": make_history(
        (make_curve(1, limit=240), make_curve(2), make_curve(3, limit=10**6)),
        (
            make_fault(0, FaultStage.OPEN, 9, 7, 2),
            make_fault(1, FaultStage.RESOLVED, 6, 5),
            make_fault(2, FaultStage.RESOLVING, 40),
        ),
    ),
    "faults alone": make_history((), (make_fault(0, FaultStage.UNCONFIRMED, 0.01),)),
    "one visit": make_history((make_curve(1, step=0, count=1),)),
    "too much": make_history(
        tuple(map(make_curve, range(30))), tuple(make_fault(n, FaultStage.OPEN, n + 1) for n in range(40))
    ),
    "hostile": make_history(
        tuple(make_curve(n, title=name) for n, name in enumerate(HOSTILE_NAMES)),
        tuple(make_fault(n, FaultStage.OPEN, 3, title=name) for n, name in enumerate(HOSTILE_NAMES)),
        HOSTILE_NAMES[2],
    ),
}
