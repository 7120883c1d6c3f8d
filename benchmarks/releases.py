"""Compares this version with earlier releases in one run: the host's CPU time per visit, and a large sweep.

All versions visit the same busy host in turn. Each sweeps the replayed fleet with its own `sweep` benchmark.
"""

import json
import tempfile
from collections.abc import Mapping
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from benchmarks import Effort, ProgressPrinter
from benchmarks._busy_host import HostSize
from benchmarks._cpu_meter import WINDOW_SECONDS
from benchmarks._figures import Result, Table, format_number, format_spread
from benchmarks._namespace import missing_requirement, run_in_namespaces
from benchmarks._releases import compose_visit, extract_releases, missing_history, run_python
from benchmarks.host_cpu import ROUNDS, TYPICAL_HOST

TITLE = "host CPU and sweep time, compared with earlier releases"
SIZES = (TYPICAL_HOST, replace(TYPICAL_HOST, namespaces=200))


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement({"git": "git"}) or missing_history()


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Measure the visits alternately, and then one sweep with each version."""
    with tempfile.TemporaryDirectory(prefix="netdiag-releases-") as directory:
        checkouts = extract_releases(Path(directory))
        programs = {version: compose_visit(checkout, WINDOW_SECONDS) for version, checkout in checkouts.items()}
        visits = {}
        for size in SIZES:
            on_progress(f"visiting a host with {size}")
            visits[f"{size.namespaces} namespaces"] = _measure_visits(size, programs, effort.rounds(ROUNDS))
        sweeps = {}
        for version, checkout in checkouts.items():
            on_progress(f"sweeping with {version}")
            sweeps[version] = _measure_sweep(checkout, Path(directory) / "sweep.json", effort)
    rows = tuple(
        (
            version,
            *(format_spread(cpu_ms[version], 0) for cpu_ms in visits.values()),
            format_number(sweep["seconds"], 0),
            format_number(sweep["peak_mb"], 0),
        )
        for version, sweep in sweeps.items()
    )
    host_count = next(iter(sweeps.values()))["hosts"]
    headers = ("Version", *(f"Visit, {name} (ms)" for name in visits), f"{host_count:,} hosts (s)", "Peak memory (MB)")
    return Result((Table("", headers, rows, compares_releases=True),), {"visits": visits, "sweeps": sweeps})


def _measure_visits(size: HostSize, programs: Mapping[str, str], rounds: int) -> dict[str, list[float]]:
    cpu_ms: dict[str, list[float]] = {version: [] for version in programs}
    with run_in_namespaces("benchmarks._cpu_meter", json.dumps(asdict(size))) as host:
        host.request(do="program", program=next(iter(programs.values())))  # fills the kernel's cache of /proc entries
        for round_number in range(rounds):
            for version in reversed(cpu_ms) if round_number % 2 else cpu_ms:
                cpu_ms[version].append(host.request(do="program", program=programs[version])["cpu"])
    return cpu_ms


def _measure_sweep(checkout: Path, output: Path, effort: Effort) -> Any:
    run_python(checkout, "-m", "benchmarks", "sweep", "--json", str(output), *(["--quick"] if effort.quick else []))
    return json.loads(output.read_text())["benchmarks"]["sweep"]["samples"]["default"]
