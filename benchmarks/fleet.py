"""Measures what a fleet costs netdiag, phase by phase.

Each size runs in a process of its own (`_replayed`), because a process does not give back its peak memory.
"""

import json
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import median

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_number

TITLE = "CPU and memory of a sweep, by the size of the fleet"
STATES = ("healthy", "faulty")
SIZES = (100, 1_000)
QUICK_SIZES = (10, 100)
ROUNDS = 1
ROOT = Path(__file__).parents[1]

Figures = Mapping[str, Mapping[str, float]]
"""CPU seconds (`cpu`) and peak memory in MB (`peak`) of each part."""


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    if Path("/proc/self/clear_refs").exists():
        return None
    return "peak memory needs Linux's /proc"


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Measure every part with a fleet of each size, and how much more the largest one costs than the one before."""
    sizes = QUICK_SIZES if effort.quick else SIZES
    runs: dict[int, list[Figures]] = {size: [] for size in sizes}
    for _ in range(effort.rounds(ROUNDS)):
        for size in sizes:
            runs[size].append(_measure_size(size, on_progress))
    figures = {size: _summarize(runs[size]) for size in sizes}
    previous_size, largest_size = sizes[-2:]
    rows = tuple(
        (
            phase,
            *(_format_costs(figures[size][phase]) for size in sizes),
            f"{format_number(figures[largest_size][phase]['cpu'] / max(figures[previous_size][phase]['cpu'], 1e-3))}x",
        )
        for phase in figures[largest_size]
    )
    headers = ("Phase", *(f"{size:,} hosts (CPU s / peak MB)" for size in sizes), "CPU growth")
    return Result((Table("", headers, rows),), {str(size): figures[size] for size in sizes})


def _measure_size(size: int, on_progress: ProgressPrinter) -> Figures:
    """The figures of a healthy fleet of this size, and of a faulty one."""
    figures: dict[str, Mapping[str, float]] = {}
    for state in STATES:
        costs_by_phase = _measure_fleet(size, state)
        suffix = "" if state == "healthy" else f", every host {state}"
        figures |= {f"{phase}{suffix}": costs for phase, costs in costs_by_phase.items()}
        on_progress(
            f"{size:,} {state} hosts: "
            + ", ".join(f"{phase} {costs['cpu']} s" for phase, costs in costs_by_phase.items())
        )
    return figures


def _summarize(runs: Sequence[Figures]) -> Figures:
    return {phase: {cost: median(run[phase][cost] for run in runs) for cost in ("cpu", "peak")} for phase in runs[0]}


def _measure_fleet(size: int, state: str) -> Figures:
    argv = [sys.executable, "-m", "benchmarks._replayed", str(size), state]
    result = subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, check=False)
    if result.returncode:
        raise RuntimeError(f"{size:,} {state} hosts: {result.stderr.strip()[-600:]}")
    figures: Figures = json.loads(result.stdout.splitlines()[-1])
    return figures


def _format_costs(costs: Mapping[str, float]) -> str:
    return f"{format_number(costs['cpu'], 2)} / {costs['peak']:,.0f}"
