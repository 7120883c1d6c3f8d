"""A run cannot pass because tests were skipped, or because sample files are missing."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.integration(quick=1)

SKIPS = """
import pytest
@pytest.fixture(scope="module")
def server(): pytest.skip("needs nginx")
def test_fixture(server): pass
@pytest.mark.skipif(True, reason="needs root")
def test_marker(): pass
def test_import(): pytest.importorskip("no_such_module")
def test_kernel(): pytest.skip("this kernel has no TCP-MD5")
@pytest.mark.xfail
def test_known_failure(): assert False
"""
SKIPPED_MODULE = "import pytest; pytest.importorskip('no_such_module')"
SAMPLES = """
import pytest
from tests.public_samples import find_public_sample
def test_own(): pass
@pytest.mark.public_samples
def test_public(): find_public_sample("sample")
"""


def run_pytest(directory: Path, source: str, *options: str, samples: str = "") -> tuple[int, str]:
    """The exit status and the totals."""
    (directory / "test_example.py").write_text(source)
    environment = os.environ | {
        "PYTHONPATH": str(Path(__file__).parents[1]),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTEST_ADDOPTS": "-q --color=no -p tests.skips -p tests.public_samples",
        "PUBLIC_SAMPLES": samples,
    }
    argv = [sys.executable, "-m", "pytest", *options]
    result = subprocess.run(argv, cwd=directory, env=environment, capture_output=True, text=True, check=False)
    return result.returncode, result.stdout.splitlines()[-1].partition(" in ")[0]


@pytest.mark.parametrize(
    ("source", "options", "expected"),
    [
        (SKIPS, "--strict-skips", (1, "1 failed, 1 skipped, 1 xfailed, 2 errors")),
        (SKIPS, "--strict-skips -p xdist -n 1", (1, "1 failed, 1 skipped, 1 xfailed, 2 errors")),
        (SKIPS, "--strict-skips -k kernel", (0, "1 skipped, 4 deselected")),
        (SKIPS, "", (0, "4 skipped, 1 xfailed")),
        (SKIPPED_MODULE, "--strict-skips", (2, "1 error")),
    ],
    ids=["strict", "in a worker", "expected", "not strict", "whole module"],
)
def test_an_unexpected_skip_fails_a_strict_run(tmp_path: Path, source: str, options: str, expected: tuple) -> None:
    assert run_pytest(tmp_path, source, *options.split()) == expected


@pytest.mark.parametrize(
    ("samples", "expected"),
    [("", (0, "1 passed, 1 deselected")), (".", (0, "2 passed")), ("missing", (1, "1 failed, 1 passed"))],
)
def test_public_samples_are_required_only_if_the_variable_is_set(tmp_path: Path, samples: str, expected: tuple) -> None:
    (tmp_path / "sample").touch()
    assert run_pytest(tmp_path, SAMPLES, samples=samples) == expected
