"""Measures `netdiag diagnose HOST` from start to exit, relative to its sampling window."""

import tempfile

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_spread
from benchmarks._namespace import missing_requirement, run_in_namespaces

TITLE = "`netdiag diagnose HOST` at the terminal, relative to its sampling window"
ROUNDS = 9
WINDOW_SECONDS = 3.0
IS_BASELINE_BY_LABEL = {"`netdiag diagnose`": False, "Libraries and login only": True}
"""By label, whether the program is the baseline (`_bare_run`)."""


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement({"sshd": "openssh-server"})


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """The first round is not counted: it creates the store and compiles the bytecode."""
    runs: dict[str, list[dict[str, float]]] = {label: [] for label in IS_BASELINE_BY_LABEL}
    with (
        tempfile.TemporaryDirectory(prefix="netdiag-terminal-") as directory,
        run_in_namespaces("benchmarks._terminal", directory) as machine,
    ):
        for bare in IS_BASELINE_BY_LABEL.values():
            machine.request(window=0.2, bare=bare)
        for _ in range(effort.rounds(ROUNDS)):
            for label, bare in IS_BASELINE_BY_LABEL.items():
                runs[label].append(machine.request(window=WINDOW_SECONDS, bare=bare))
                on_progress(f"{label}: {runs[label][-1]['printed']:.2f} s")
    headers = ("Program", "Until the report (s)", "Report / window", "Exit / window", "CPU (s)")
    return Result((Table("", headers, tuple(_format_row(label, samples) for label, samples in runs.items())),), runs)


def _format_row(label: str, runs: list[dict[str, float]]) -> tuple[str, ...]:
    columns = (("printed", 1.0), ("printed", WINDOW_SECONDS), ("exited", WINDOW_SECONDS), ("cpu", 1.0))
    return (label, *(format_spread([run[key] / divisor for run in runs], 2) for key, divisor in columns))
