"""Runs small programs that were written for each release. Each passed on its release, and is never adapted."""

from pathlib import Path

import pytest

from tests.compat.interpreter import PROGRAMS, run_python
from tests.compat.released import RELEASES


def test_every_release_has_programs() -> None:
    assert {f"released-{file.parent.name}" for file in PROGRAMS.glob("*/*.py")} == {file.stem for file in RELEASES}


@pytest.mark.parametrize("program", sorted(PROGRAMS.glob("*/*.py")), ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_a_program_for_an_earlier_release_still_works(program: Path, tmp_path: Path) -> None:
    done = run_python(program.parent.name, tmp_path, program.name)
    assert (done.returncode, done.stdout.splitlines()[-1:]) == (0, ["ok"]), done.stderr
