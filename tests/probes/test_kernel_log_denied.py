"""A denied dmesg leaves a real host unknown. In a container, the checks that need it do not apply."""

import os
import subprocess
from pathlib import Path

import pytest

from bot.core.visit.probe import NotApplicable, Reading
from bot.probes import kernel_log

DENIED = "dmesg() { echo 'dmesg: Operation not permitted' >&2; return 1; }\njournalctl() { return 1; }\n"


def run_denied(*prefix: str) -> subprocess.CompletedProcess[str]:
    words = [*prefix, "sh", "-c", DENIED + kernel_log.SCRIPT]
    return subprocess.run(words, capture_output=True, text=True, timeout=30, check=False)


def test_on_a_real_host_the_probe_fails_with_the_reason() -> None:
    if Path("/run/systemd/container").exists() or not Path("/proc/sys/net/core/netdev_max_backlog").exists():
        pytest.skip("the tests are running in a container")
    done = run_denied()
    assert done.returncode == 1
    assert "Operation not permitted" in done.stderr


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root for a network namespace")
def test_in_a_container_the_probe_does_not_apply() -> None:
    done = run_denied("unshare", "--net")
    assert done.returncode == 0, done.stderr
    with pytest.raises(NotApplicable):
        kernel_log.parse([Reading(done.stdout)], {})
