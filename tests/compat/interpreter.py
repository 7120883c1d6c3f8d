"""Runs a program in a new Python process."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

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
