"""Measures the size of the store for a Kubernetes node whose pods come and go, over a year of sweeps."""

import asyncio
import random
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table
from bot.adapters.store.store import Store
from bot.app.system import SystemClock
from bot.core.report.measure import Measure
from bot.core.report.report import HostReport, Status
from bot.engine.ports.store import VisitResults

TITLE = "size of the store, with pod churn"
FLEET_SIZE = 500
START = datetime(2026, 1, 1, tzinfo=UTC)
INTERVAL = timedelta(minutes=15)
SWEEPS_PER_DAY = 96
DAYS = 365
QUICK_DAYS = 3
DETAILED_DAYS = 95
"""Anything older is one point per series and day however often it was measured, so earlier days get one sweep each."""
POD_LIFETIMES = (7 * SWEEPS_PER_DAY,) * 20 + (4,) * 10
"""For each pod of the node, the number of sweeps after which a pod with a new name replaces it."""
PROCESS_COUNT = 20
LISTENER_COUNT = 8
HOST_MEASURES = (
    *("open-files", "softnet-drops", "tcp-sockets-allocated", "tcp-orphans", "tcp-memory-pages", "udp-memory-pages"),
    *("neighbour-entries", "conntrack-entries", "retransmitted-share"),
)
NAMESPACE_MEASURES = ("sockets-used", "tcp-sockets-in-use", "time-wait-sockets", "listen-overflows")


def missing() -> str | None:
    """This benchmark runs everywhere."""
    return None


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Store the node's sweeps, and downsample once a day."""
    days = QUICK_DAYS if effort.quick else DAYS
    with TemporaryDirectory() as state_dir:
        size = asyncio.run(_simulate(Path(state_dir), days, on_progress))
    row = (str(days), f"{size / 1e6:.1f}", f"{size * FLEET_SIZE / 1e9:.2f}")
    table = Table("", ("Days", "One node (MB)", f"{FLEET_SIZE} nodes (GB)"), (row,), "The size includes free pages.")
    return Result((table,), {"bytes": size})


async def _simulate(state_dir: Path, days: int, on_progress: ProgressPrinter) -> int:
    """The growth of the database in bytes."""
    store = await Store.open(state_dir, SystemClock())
    empty_bytes = _read_size(state_dir)
    rng = random.Random(1)
    try:
        for day in range(days):
            first_sweep = day * SWEEPS_PER_DAY
            count = SWEEPS_PER_DAY if day >= days - DETAILED_DAYS else 1
            for sweep in range(first_sweep, first_sweep + count):
                report = HostReport(host="node-123", status=Status.OK, measures=tuple(_list_measures(sweep, rng)))
                run = f"r{rng.getrandbits(40):010x}"
                await store.history.save_results(VisitResults(START + sweep * INTERVAL, run, [report], sweep="fleet"))
            while any((await store.history.prune(START + timedelta(days=day + 1))).values()):
                pass
            if day % 10 == 0:
                on_progress(f"day {day}: {(_read_size(state_dir) - empty_bytes) / 1e6:.1f} MB")
        return _read_size(state_dir) - empty_bytes
    finally:
        await store.close()


def _list_measures(sweep: int, rng: random.Random) -> Iterator[Measure]:
    def make_measure(name: str, limit: int | None = None, **scope: str) -> Measure:
        value = 0 if name == "listen-overflows" else rng.randrange(300)
        return Measure(id=name, playbook="simulated", scope=scope, value=value, limit=limit)

    pods = [
        f"shop/app{slot}-7d9f8b6c5-{(sweep + 31 * slot) // lifetime:05x}" for slot, lifetime in enumerate(POD_LIFETIMES)
    ]
    yield from (make_measure(name, 262_144) for name in HOST_MEASURES)
    yield from (make_measure(name, namespace=label) for label in ("host", *pods) for name in NAMESPACE_MEASURES)
    yield from (
        make_measure("process-descriptors", 1_048_576, namespace=pod, process="java") for pod in pods[:PROCESS_COUNT]
    )
    for port in range(10_248, 10_248 + LISTENER_COUNT):
        yield make_measure("accept-queue", 4_096, namespace="host", process="kubelet", local=f"127.0.0.1:{port}")


def _read_size(state_dir: Path) -> int:
    with closing(sqlite3.connect(state_dir / "netdiag.db")) as database:
        (size,) = database.execute("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").fetchone()
    return int(size)
