"""The Python programs that run on hosts."""

import subprocess
import sys

import pytest

from bot.probes import flow_attempts, flow_capture


@pytest.mark.parametrize(
    "program", [flow_attempts.PYTHON_CLIENT, flow_capture.BUILD_FILTERS], ids=["attempts", "filters"]
)
def test_a_program_that_is_joined_from_several_files_defines_every_name(program: str) -> None:
    command = [sys.executable, "-m", "ruff", "check", "--isolated", "--target-version=py37", "--select=F821", "-"]
    result = subprocess.run(command, input=program, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout
