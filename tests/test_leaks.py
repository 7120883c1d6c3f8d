"""A test file that leaves a process running fails, and the next file does not."""

import subprocess
import sys
from pathlib import Path

import pytest

FILES = {
    "child": "subprocess.Popen(['sleep', '601'], env={})",
    "daemon": "subprocess.run('setsid sleep 602 &', shell=True)",
    "server": "request.getfixturevalue('server')",
    "shared": "request.getfixturevalue('shared_server')",
}
TEMPLATE = """
import subprocess, pytest

@pytest.fixture(scope="module")
def server():
    with subprocess.Popen(["sleep", "603"]) as process:
        yield
        process.kill()

@pytest.fixture(scope="session")
def shared_server():
    with subprocess.Popen(["sleep", "604"]) as process:
        yield
        process.kill()

def test_it(request):
    {}
"""


@pytest.mark.integration
def test_only_the_files_that_leave_a_process_fail(tmp_path: Path) -> None:
    for name, statement in FILES.items():
        (tmp_path / f"test_{name}.py").write_text(TEMPLATE.format(statement))
    options = ["--disable-plugin-autoload", "-p", "tests.leaks", "-o", "leak_timeout=1", "-c", tmp_path / "pytest.ini"]
    (tmp_path / "pytest.ini").touch()
    argv = [sys.executable, "-m", "pytest", *options, tmp_path]
    output = subprocess.run(argv, cwd=Path(__file__).parents[1], capture_output=True, text=True, check=False).stdout
    assert "4 passed, 2 errors" in output
    assert "test_child.py left processes running" in output
    assert "test_daemon.py left processes running" in output
    assert "sleep 602" in output
