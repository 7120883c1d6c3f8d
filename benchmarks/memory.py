"""Measures whether the memory of `netdiag serve` levels off, over two hours with a sweep every 10 s."""

import tempfile
from statistics import mean

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_number
from benchmarks._namespace import missing_requirement, run_in_namespaces

TITLE = "memory of a bot that runs for two hours"
PERIODS = 8
SAMPLES_PER_PERIOD = 5
SAMPLE_SECONDS = 180
QUICK_SAMPLE_SECONDS = 3


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement({"sshd": "openssh-server"})


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Sample the bot's resident memory, and report the mean of each period."""
    seconds = QUICK_SAMPLE_SECONDS if effort.quick else SAMPLE_SECONDS
    samples = []
    rows = []
    with (
        tempfile.TemporaryDirectory(prefix="netdiag-memory-") as directory,
        run_in_namespaces("benchmarks._sweeping_host", directory) as host,
    ):
        for _ in range(PERIODS):
            for _ in range(SAMPLES_PER_PERIOD):
                samples.append(host.request(seconds=seconds))
                on_progress("{sweeps} sweeps, {mb:.0f} MB, {files} open files".format(**samples[-1]))
            period = samples[-SAMPLES_PER_PERIOD:]
            rows.append((
                format_number(len(samples) * seconds / 60, 0),
                str(period[-1]["sweeps"]),
                format_number(mean(sample["mb"] for sample in period), 0),
                str(max(sample["files"] for sample in period)),
            ))  # fmt: skip
    return Result((Table("", ("Minutes", "Sweeps", "Memory (MB)", "Open files"), tuple(rows)),), {"samples": samples})
