"""Runs small programs that were written for each release. Each passed on its release, and is never adapted."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.compat.test_released_names import RELEASES

PROGRAMS = Path(__file__).parent / "programs"
CHECKOUT = Path(os.environ.get("RELEASE_CHECKOUT", Path(__file__).parents[2]))
"""The code under test. Set the variable to try a new program on the release that it was written for."""


def run_python(release: str, directory: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run Python in a copy of the release's directory, which has its inventory and playbooks."""
    shutil.copytree(PROGRAMS / release, directory, dirs_exist_ok=True)
    environment = os.environ | {"PYTHONPATH": str(CHECKOUT)}
    return subprocess.run(
        [sys.executable, *arguments], cwd=directory, env=environment, capture_output=True, text=True, check=False
    )


def test_every_release_has_programs() -> None:
    assert {f"released-{file.parent.name}" for file in PROGRAMS.glob("*/*.py")} == {file.stem for file in RELEASES}


@pytest.mark.parametrize("program", sorted(PROGRAMS.glob("*/*.py")), ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_a_program_for_an_earlier_release_still_works(program: Path, tmp_path: Path) -> None:
    done = run_python(program.parent.name, tmp_path, program.name)
    assert (done.returncode, done.stdout.splitlines()[-1:]) == (0, ["ok"]), done.stderr
