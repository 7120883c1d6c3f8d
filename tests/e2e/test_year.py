"""The manual's commands work for routine maintenance: staff changes, replaced hosts and lost disks."""

from pathlib import Path

import pytest

from tests.e2e import year


@pytest.mark.slow
@pytest.mark.needs("namespaces", "sshd")
def test_manual_commands_work_through_a_simulated_year_of_operations(tmp_path: Path) -> None:
    result = year.start(tmp_path, capture_output=True, text=True)
    assert result.returncode == 0, result.stdout + result.stderr
