"""Extracts earlier releases from the Git history, and runs their code with this environment's libraries."""

import os
import subprocess
import sys
from pathlib import Path

from benchmarks._namespace import ROOT

RELEASES = {"0.3.0.dev0": "a801793f", "0.3.0": "fa64b8e7"}


def has_history() -> bool:
    command = ["git", "cat-file", "-e"]
    return all(
        subprocess.call([*command, commit], cwd=ROOT, stderr=subprocess.DEVNULL) == 0 for commit in RELEASES.values()
    )


def extract_releases(directory: Path) -> dict[str, Path]:
    """The source tree of each release, and this one."""
    checkouts = {}
    for version, commit in RELEASES.items():
        checkouts[version] = directory / version
        checkouts[version].mkdir()
        archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
        subprocess.run(["tar", "-x"], cwd=checkouts[version], input=archive, check=True)
    return {**checkouts, "This version": ROOT}


def run_python(checkout: Path, *arguments: str) -> str:
    """The standard output of Python, with `bot` and `benchmarks` from that source tree."""
    environment = os.environ | {"PYTHONPATH": str(checkout)}
    return subprocess.check_output([sys.executable, "-P", *arguments], cwd=checkout, env=environment, text=True)


def compose_visit(checkout: Path, window: float) -> str:
    """The program of a visit with all default playbooks."""
    return run_python(checkout, str(Path(__file__).with_name("_visit_program.py")), str(window))
