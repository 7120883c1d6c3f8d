"""The compatibility layer loads for other people's code, and for nothing else."""

import os
import re
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
MODULE, FUNCTION = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["scripts"]["netdiag"].split(":")
CONSOLE_SCRIPT = ("-c", f"from {MODULE} import {FUNCTION}; {FUNCTION}()")
OLD_SCRIPT = ("-c", "from bot.cli import main; main()")
OLD_PLUGIN = """
from bot.api import BARRED, Facts, Probe

PROBE = Probe("old", "?", BARRED, lambda _readings, _seen: Facts(), Facts)
"""


def run_python(directory: Path, *arguments: str) -> tuple[str, bool]:
    """The output, and whether the layer was imported."""
    environment = os.environ | {"PYTHONPATH": f"{ROOT}:{directory}", "NETDIAG_STATE": str(directory / "state")}
    argv = [sys.executable, "-X", "importtime", *arguments]
    done = subprocess.run(argv, cwd=directory, env=environment, capture_output=True, text=True, check=False)
    modules = re.findall(r"^import time:.*\| +(\S+)$", done.stderr, re.MULTILINE)
    assert "bot" in modules, done.stderr
    assert "Traceback" not in done.stderr
    return done.stdout, "bot.compat" in modules


@pytest.mark.integration
@pytest.mark.parametrize("file", sorted(ROOT.glob("tests/compat/test_*.py")), ids=lambda file: file.stem)
def test_released_interfaces_work_with_the_layer(file: Path) -> None:
    """The layer changes modules as they are imported, so these tests need a process of their own."""
    done = subprocess.run([sys.executable, "-m", "pytest", "-q", file], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def test_all_other_tests_run_without_the_layer() -> None:
    assert [finder for finder in sys.meta_path if type(finder).__module__ == "bot.compat"] == []


@pytest.mark.integration
@pytest.mark.parametrize("start", [CONSOLE_SCRIPT, ("-m", "bot")], ids=["netdiag", "python -m bot"])
def test_netdiag_runs_a_playbook_and_a_recording_of_0_1_0_without_the_layer(
    start: tuple[str, ...], tmp_path: Path
) -> None:
    shutil.copytree(ROOT / "tests/compat/programs/0.1.0", tmp_path, dirs_exist_ok=True)
    (tmp_path / "playbooks").symlink_to("own-playbooks")
    output, has_layer = run_python(tmp_path, *start, "run", "web-1", "--inventory", ".", "--format", "json")
    assert '"syn-cookies"' in output
    assert '"rp-filter-drops"' in output
    assert not has_layer


@pytest.mark.integration
@pytest.mark.parametrize(
    "arguments",
    [
        (*CONSOLE_SCRIPT, "--help"),  # imports every command
        ("-m", "netdiag_demo", "--help"),
        ("-m", "netdiag_demo.fleet.supervisor", "1", "/dev/null/fleet", "0", "", ""),  # ends for lack of a directory
    ],
    ids=["netdiag", "demo", "supervisor"],
)
def test_own_programs_do_not_import_the_layer(arguments: tuple[str, ...], tmp_path: Path) -> None:
    assert not run_python(tmp_path, *arguments)[1]


@pytest.mark.integration
def test_console_script_of_an_earlier_installation_still_runs(tmp_path: Path) -> None:
    assert run_python(tmp_path, *OLD_SCRIPT, "--version")[0].startswith("netdiag ")


def test_another_program_gets_the_layer_even_if_an_argument_is_bot(tmp_path: Path) -> None:
    (tmp_path / "theirs").mkdir()
    (tmp_path / "theirs/__init__.py").write_text("import bot")
    (tmp_path / "theirs/__main__.py").touch()
    assert run_python(tmp_path, "-m", "theirs", "-m", "bot")[1]


@pytest.mark.integration
def test_netdiag_loads_the_layer_for_a_plugin(tmp_path: Path) -> None:
    (tmp_path / "old.py").write_text(OLD_PLUGIN)
    (tmp_path / "old-1.dist-info").mkdir()
    (tmp_path / "old-1.dist-info/METADATA").write_text("Name: old\nVersion: 1\n")
    (tmp_path / "old-1.dist-info/entry_points.txt").write_text("[netdiag.probes]\nold = old:PROBE\n")
    output, has_layer = run_python(tmp_path, *CONSOLE_SCRIPT, "playbooks", "facts", "old")
    assert has_layer
    assert output.startswith("old")
