"""Measures one bot that sweeps 10,000 hosts with default settings and all playbooks, while people use it in Slack.

The baseline is the same bot with `concurrency = 64`, on fewer hosts. Hosts are recordings that answer after three
seconds, so SSH is not included.
"""

import asyncio
import tempfile
import time
from dataclasses import asdict, dataclass
from pathlib import Path

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_number, format_spread
from benchmarks._replayed import read_memory_mb
from benchmarks._sweeping_bot import FIRST_VISIT_MARKER
from benchmarks.answers import diagnose_and_approve, run_bot
from netdiag_demo.slack import LocalSlack

TITLE = "a sweep of 10,000 hosts by one bot"
HOST_COUNT = 10_000
QUICK_HOSTS = 1_000
BASELINE_HOSTS = 512
MAX_DIAGNOSES = 15
"""The maximum number of diagnoses that are requested during a sweep."""
REQUEST_INTERVAL_SECONDS = 5.0
"""Seconds between those requests."""
TIMEOUT = 1_200


@dataclass(frozen=True, slots=True)
class _Sweep:
    hosts: int
    seconds: float
    peak_mb: float
    first_answers: list[float]

    @property
    def rate(self) -> float:
        return self.hosts / self.seconds


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    if Path("/proc/self/status").exists():
        return None
    return "peak memory needs Linux's /proc"


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Sweep once with each setting."""
    baseline = asyncio.run(_sweep(BASELINE_HOSTS, on_progress, concurrency="64"))
    sweeps = {"64": baseline, "default": asyncio.run(_sweep(QUICK_HOSTS if effort.quick else HOST_COUNT, on_progress))}
    rows = tuple(
        (
            name,
            f"{sweep.hosts:,}",
            format_number(sweep.seconds, 0),
            f"{sweep.rate:.0f} ({sweep.rate / baseline.rate:.1f}x)",
            format_number(sweep.peak_mb, 0),
            format_spread(sweep.first_answers, 2),
        )
        for name, sweep in sweeps.items()
    )
    headers = ("`concurrency`", "Hosts", "Seconds", "Hosts/s", "Peak memory (MB)", "First answer in Slack (s)")
    return Result((Table("", headers, rows),), {name: asdict(sweep) for name, sweep in sweeps.items()})


async def _sweep(hosts: int, on_progress: ProgressPrinter, **settings: str) -> _Sweep:
    first_reply_seconds: list[float] = []
    with tempfile.TemporaryDirectory(prefix="netdiag-sweep-") as directory:
        async with await LocalSlack.start() as slack, asyncio.timeout(TIMEOUT):
            with run_bot(slack, Path(directory), hosts, MAX_DIAGNOSES, **settings) as bot:

                async def wait_for(event: str) -> float:
                    while event not in (log := (Path(directory) / "log").read_text(errors="replace")):
                        if bot.poll() is not None:
                            raise RuntimeError(f"the bot exited: {log[-600:]}")
                        await asyncio.sleep(0.2)
                    return time.monotonic()

                async def request_diagnoses() -> None:
                    for number in range(1, MAX_DIAGNOSES + 1):
                        await asyncio.sleep(REQUEST_INTERVAL_SECONDS)
                        latency, _approved = await diagnose_and_approve(slack, f"db-{number}")
                        first_reply_seconds.append(latency.first)
                        on_progress(f"{hosts:,} hosts: first answer after {latency.first:.2f} s")

                started = await wait_for(FIRST_VISIT_MARKER)
                async with asyncio.TaskGroup() as tasks:
                    request_task = tasks.create_task(request_diagnoses())
                    seconds = await wait_for("sweep.told") - started
                    request_task.cancel()
                return _Sweep(hosts, seconds, read_memory_mb(bot.pid), first_reply_seconds)
