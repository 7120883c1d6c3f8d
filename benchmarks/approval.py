"""Times the demo's main fix from its approval to "fixed", beside the previous release. Each run has new hosts."""

import tempfile
from pathlib import Path

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_spread
from benchmarks._releases import PREVIOUS_RELEASE, extract_releases, missing_history, run_python
from netdiag_demo import fleet_unavailable_reason

TITLE = 'time from an approval to "fixed"'
ROUNDS = 5


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_history() or fleet_unavailable_reason()


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """The versions take turns, so that both see the same load."""
    seconds: dict[str, list[float]] = {}
    with tempfile.TemporaryDirectory(prefix="netdiag-releases-") as directory:
        checkouts = extract_releases(Path(directory), [PREVIOUS_RELEASE])
        for round_number in range(effort.rounds(ROUNDS)):
            for version, checkout in checkouts.items():
                output = run_python(checkout, str(Path(__file__).with_name("_approve_fix.py")))
                seconds.setdefault(version, []).append(float(output.split()[-1]))
                on_progress(f"round {round_number + 1}: {version}: {seconds[version][-1]:.1f} s")
    rows = tuple((version, format_spread(values)) for version, values in seconds.items())
    return Result((Table("", ("Version", "Approval to fixed (s)"), rows),), seconds)
