"""A run records the duration of each file, and is ordered by the recorded ones."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.durations import OUTPUT_DIRECTORY, RECORDED_DIRECTORY

FILES = {
    "busy": "end = time.process_time() + 0.5\n    while time.process_time() < end: pass",
    "idle": "time.sleep(0.5)",
    "new": "pass",
}


@pytest.mark.integration
def test_a_worker_runs_long_files_first_and_reports_their_times(tmp_path: Path) -> None:
    for name, body in FILES.items():
        (tmp_path / f"test_{name}.py").write_text(f"import time\ndef test_it():\n    {body}\n")
    (tmp_path / "pytest.ini").touch()
    (tmp_path / RECORDED_DIRECTORY).mkdir(parents=True)
    (tmp_path / RECORDED_DIRECTORY / "x.tsv").write_text("wall\tcpu\tfile\n1\t1\ttest_busy.py\n9\t0\ttest_idle.py\n")
    argv = [sys.executable, "-m", "pytest", "-p", "tests.durations", "--phase=x", "-n1", "-rp", tmp_path]

    output = subprocess.check_output(argv, cwd=Path(__file__).parents[1], text=True)

    assert re.findall(r"PASSED .*test_(\w+)\.py", output) == ["idle", "new", "busy"]
    _, *rows = map(str.split, (tmp_path / OUTPUT_DIRECTORY / "x.tsv").read_text().splitlines())
    wall = {file: float(seconds) for seconds, _, file in rows}
    cpu = {file: float(seconds) for _, seconds, file in rows}
    assert cpu["test_busy.py"] >= 0.5
    assert cpu["test_idle.py"] < 0.5 <= wall["test_idle.py"]
