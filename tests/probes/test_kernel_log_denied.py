"""A denied dmesg leaves a real host unknown. In a container, the checks that need it do not apply."""

import subprocess
from pathlib import Path

import pytest

from bot.core.visit.probe import NotApplicable, Reading
from bot.probes import kernel_log

DENY_DMESG = "dmesg() { echo 'dmesg: Operation not permitted' >&2; return 1; }\njournalctl() { return 1; }\n"


def run_denied(*prefix: str) -> subprocess.CompletedProcess[str]:
    argv = [*prefix, "sh", "-c", DENY_DMESG + kernel_log.SCRIPT]
    return subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)


def test_on_a_real_host_the_probe_fails_with_the_reason() -> None:
    if Path("/run/systemd/container").exists() or not Path("/proc/sys/net/core/netdev_max_backlog").exists():
        pytest.skip("the tests are running in a container")
    result = run_denied()
    assert result.returncode == 1
    assert "Operation not permitted" in result.stderr


@pytest.mark.needs("root")
def test_in_a_container_the_probe_does_not_apply() -> None:
    result = run_denied("unshare", "--net")
    assert result.returncode == 0, result.stderr
    with pytest.raises(NotApplicable):
        kernel_log.parse([Reading(result.stdout)], {})
