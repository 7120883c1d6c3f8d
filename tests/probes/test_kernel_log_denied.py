"""A denied dmesg leaves a real host unknown. In a container, the checks that need it do not apply."""

import subprocess
from pathlib import Path

import pytest

from bot.core.visit.probe import NotApplicable, Reading
from bot.probes import kernel_log

DENY_DMESG = "dmesg() { echo 'dmesg: Operation not permitted' >&2; return 1; }\njournalctl() { return 1; }\n"


def run_denied(*prefix: str, script: str = kernel_log.SCRIPT) -> subprocess.CompletedProcess[str]:
    argv = [*prefix, "sh", "-c", DENY_DMESG + script]
    return subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)


def test_on_a_real_host_the_probe_fails_with_the_reason(tmp_path: Path) -> None:
    # The tests often run in a container themselves, so the script reads a directory with the files of a host.
    for sysctl in ("somaxconn", "netdev_max_backlog"):
        (tmp_path / sysctl).touch()
    script = kernel_log.SCRIPT.replace("/proc/sys/net/core", str(tmp_path)).replace("/run/systemd", str(tmp_path))
    result = run_denied(script=script)
    assert result.returncode == 1
    assert "Operation not permitted" in result.stderr


@pytest.mark.needs("root")
def test_in_a_container_the_probe_does_not_apply() -> None:
    result = run_denied("unshare", "--net")
    assert result.returncode == 0, result.stderr
    with pytest.raises(NotApplicable):
        kernel_log.parse([Reading(result.stdout)], {})
