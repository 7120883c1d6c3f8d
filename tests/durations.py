"""Records how long each test file takes, and starts the longest files first.

With `--phase=NAME`, a run writes `build/durations/NAME.tsv`, and is ordered by `tests/recorded_durations/NAME.tsv`.
"""

import csv
import os
import statistics
from collections import defaultdict
from collections.abc import Generator
from dataclasses import dataclass
from pathlib import Path

import pytest

RECORDED_DIRECTORY = "tests/recorded_durations"
OUTPUT_DIRECTORY = "build/durations"
SUMMARY_FILES = 10


@dataclass
class Duration:
    wall: float = 0.0
    cpu: float = 0.0


def read_cpu_seconds() -> float:
    """Includes the descendants that were waited for, but not daemons or processes that died with a PID namespace."""
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


def read_wall_seconds(table: Path) -> dict[str, float]:
    if not table.exists():
        return {}
    return {row["file"]: float(row["wall"]) for row in csv.DictReader(table.read_text().splitlines(), delimiter="\t")}


def get_file(node_id: str) -> str:
    return node_id.partition("::")[0]


class DurationRecorder:
    def __init__(self, root: Path, phase: str) -> None:
        self.recorded_table = root / RECORDED_DIRECTORY / f"{phase}.tsv"
        self.output_table = root / OUTPUT_DIRECTORY / f"{phase}.tsv"
        self.durations: defaultdict[str, Duration] = defaultdict(Duration)
        self.cpu_seconds = 0.0

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        """A long file that starts late would run alone at the end. A new file counts as an average one."""
        if seconds := read_wall_seconds(self.recorded_table):
            average = statistics.fmean(seconds.values())
            items.sort(key=lambda item: (-seconds.get(get_file(item.nodeid), average), get_file(item.nodeid)))

    def pytest_runtest_logstart(self) -> None:
        self.cpu_seconds = read_cpu_seconds()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        """pytest-xdist sends a report's attributes from the worker to the main process."""
        report = yield
        if report.when == "teardown":
            report.cpu_seconds = read_cpu_seconds() - self.cpu_seconds
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        duration = self.durations[get_file(report.nodeid)]
        duration.wall += report.duration
        duration.cpu += getattr(report, "cpu_seconds", 0.0)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
        if hasattr(config, "workerinput") or not self.durations:
            return
        longest_first = sorted(self.durations.items(), key=lambda pair: -pair[1].wall)
        lines = ["wall\tcpu\tfile", *(f"{each.wall:.1f}\t{each.cpu:.1f}\t{file}" for file, each in longest_first)]
        self.output_table.parent.mkdir(parents=True, exist_ok=True)
        self.output_table.write_text("\n".join(lines) + "\n")
        terminalreporter.section(f"longest files, in seconds ({OUTPUT_DIRECTORY}/{self.output_table.name})")
        for line in lines[: SUMMARY_FILES + 1]:
            terminalreporter.line(line)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--phase", metavar="NAME", help="record the duration of each file, and run the longest first")


def pytest_configure(config: pytest.Config) -> None:
    if phase := config.getoption("phase"):
        config.pluginmanager.register(DurationRecorder(config.rootpath, phase))
