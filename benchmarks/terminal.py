"""Measures `netdiag diagnose HOST` from start to exit, relative to its sampling window."""

import tempfile
from pathlib import Path

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_spread, pair_ratios
from benchmarks._namespace import missing_requirement, run_in_namespaces
from benchmarks._releases import PREVIOUS_RELEASE, THIS_VERSION, extract_releases, missing_history

TITLE = "`netdiag diagnose HOST` at the terminal, relative to its sampling window"
ROUNDS = 9
WINDOW_SECONDS = 3.0
BASELINE = "Libraries and login only"
"""The program `_bare_run`."""
HEADERS = ("Program", "Until the report (s)", "Report / window", "Exit / window", "CPU (s)")

Runs = list[dict[str, float]]


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement({"sshd": "openssh-server"})


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """The first round is not counted: it creates the store and compiles the bytecode."""
    history_problem = missing_history()
    with (
        tempfile.TemporaryDirectory(prefix="netdiag-terminal-") as directory,
        run_in_namespaces("benchmarks._terminal", directory) as machine,
    ):
        checkouts = extract_releases(Path(directory), [] if history_problem else [PREVIOUS_RELEASE])
        programs: dict[str, str | None] = {version: str(checkout) for version, checkout in checkouts.items()}
        programs[BASELINE] = None
        runs: dict[str, Runs] = {label: [] for label in programs}
        for checkout in programs.values():
            machine.request(window=0.2, checkout=checkout)
        for round_number in range(effort.rounds(ROUNDS)):
            for label in reversed(programs) if round_number % 2 else programs:
                runs[label].append(machine.request(window=WINDOW_SECONDS, checkout=programs[label]))
                on_progress(f"{label}: {runs[label][-1]['printed']:.2f} s")
    rows = (_format_row("`netdiag diagnose`", runs[THIS_VERSION]), _format_row(BASELINE, runs[BASELINE]))
    table = Table("", HEADERS, rows)
    if history_problem:
        return Result((table,), runs, (f"the comparison with {PREVIOUS_RELEASE}: {history_problem}",))
    return Result((table, _compare(runs[THIS_VERSION], runs[PREVIOUS_RELEASE])), runs)


def _compare(current_runs: Runs, previous_runs: Runs) -> Table:
    rows = []
    for label, key in (("Until the report", "printed"), ("CPU", "cpu")):
        current, previous = [run[key] for run in current_runs], [run[key] for run in previous_runs]
        rows.append((label, *(format_spread(each, 2) for each in (previous, current, pair_ratios(current, previous)))))
    headers = ("Time", f"{PREVIOUS_RELEASE} (s)", f"{THIS_VERSION} (s)", "Ratio")
    return Table("Beside the previous release", headers, tuple(rows), compares_releases=True)


def _format_row(label: str, runs: Runs) -> tuple[str, ...]:
    columns = (("printed", 1.0), ("printed", WINDOW_SECONDS), ("exited", WINDOW_SECONDS), ("cpu", 1.0))
    return (label, *(format_spread([run[key] / divisor for run in runs], 2) for key, divisor in columns))
