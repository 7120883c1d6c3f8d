"""Reads the recorded output of real hosts."""

import subprocess
from pathlib import Path

import pytest

from bot.probes.ipvs import tables as _ipvs

HERE = Path(__file__).resolve().parent


def _find_samples() -> Path:
    """Return the directory of the captures: beside the project, or beside the main checkout of a worktree."""
    argv = ["git", "-C", str(HERE), "rev-parse", "--path-format=absolute", "--git-common-dir"]
    git_directory = subprocess.run(argv, capture_output=True, text=True, check=False).stdout.strip()
    parents = [HERE.parents[2], *([Path(git_directory).parents[1]] if git_directory else [])]
    candidates = [parent / "shared" / "samples" for parent in parents]
    return next((path for path in candidates if path.is_dir()), candidates[0])


SAMPLES = _find_samples()


def read_sample(name: str) -> list[str]:
    path = SAMPLES / name
    if not path.exists():
        pytest.skip(f"no {name} among the captures")
    return path.read_text(errors="replace").splitlines()


def parse_ipvs_table(rows: list[str]) -> dict[str, list[_ipvs.RealServerRow]]:
    """Return the real servers by service name. Titles and empty lines are ignored."""
    servers_by_service: dict[str, list[_ipvs.RealServerRow]] = {}
    name = ""
    for row in rows:
        if row.startswith("  ->") and "RemoteAddress" not in row:
            servers_by_service[name].append(_ipvs.parse_real_server(row))
        elif row.startswith(("TCP", "UDP", "FWM")):
            name = _ipvs.parse_virtual_service(row).name
            servers_by_service.setdefault(name, [])
    return servers_by_service
