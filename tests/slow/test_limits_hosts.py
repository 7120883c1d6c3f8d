"""The limits on a host's output, its namespaces and the hosts of a change, at their real size."""

import json
import shlex
from pathlib import Path
from typing import Any

import pytest

from tests.slow.capped import NETDIAG, run_netdiag, write

pytestmark = pytest.mark.needs("root")

MOUNT_STUBS = "mount -t overlay none -o lowerdir=$PWD/bin:/usr/sbin /usr/sbin"
# chronyc is only run if there is a process named chronyd.
CHRONY = f"{MOUNT_STUBS}; cp /bin/sleep chronyd; setsid -f ./chronyd 800"
TRACKING = "echo 'System time : 0.000001 seconds fast of NTP time'; echo 'Leap status : Normal'"
POLICY = """\
people: {alice: {terminal: root}, bob: {terminal: daemon}}
groups: {ops: [bob]}
rules: [{hosts: all, risk: [low, medium, high], approve: {people: 1, from: [ops], ttl: 30m}}]
"""


def write_hosts(directory: Path, count: int = 1) -> None:
    hosts = "".join(f"  h{number}: {{transport: local}}\n" for number in range(count))
    write(directory / "inventory/hosts.yaml", f"hosts:\n{hosts}")


def diagnose(directory: Path, *playbooks: str, setup: str = "") -> dict[str, Any]:
    write_hosts(directory)
    result = run_netdiag(directory, "run", "h0", *playbooks, "--format", "json", before=setup)
    assert result.megabytes < 400
    warnings, brace, report = result.text.partition("{\n")
    print(warnings)
    return json.loads(brace + report)["hosts"][0]


def list_unknown(host: dict[str, Any]) -> dict[str, str]:
    return {item["probe"]: item["reason"] for item in host["coverage"] if item["state"] == "unknown"}


@pytest.mark.parametrize(
    ("program", "reason"),
    [
        ("yes '' | head -c 260000", ""),
        ("yes", "truncated at 262144 bytes"),
        ("tr '\\0' x </dev/zero", "truncated at 262144 bytes"),
        ("yes >&2", "timed out after 5 s"),
        ("sleep 3", ""),
        ("sleep 700", "timed out after 5 s"),
    ],
)
def test_a_probe_above_its_limit_is_unknown_and_the_others_still_run(program: str, reason: str, tmp_path: Path) -> None:
    write(tmp_path / "bin/chronyc", f"#!/bin/sh\n{TRACKING}\n{program}\n")
    host = diagnose(tmp_path, "clock", "listen-queue", setup=CHRONY)
    assert list_unknown(host) == ({"clock": reason} if reason else {})
    assert "accept-queue-overflow" in host["healthy"]


@pytest.mark.parametrize("stream", ["1", "2"], ids=["stdout", "stderr"])
def test_endless_output_outside_any_probe_ends_the_diagnosis(stream: str, tmp_path: Path) -> None:
    """The program floods the output of the login shell, which no probe's limit covers."""
    flood = f"exec yes >/proc/$(pgrep -o -P $(pgrep -f '^[^ ]* -m bot '))/fd/{stream}"
    write(tmp_path / "bin/chronyc", f"#!/bin/sh\n{flood}\n")
    host = diagnose(tmp_path, "clock", setup=CHRONY)
    assert host["status"] == "unknown"
    assert "limit" in list_unknown(host)["clock"]


@pytest.mark.parametrize(("count", "message"), [(512, ""), (1024, "512 of 1024 network namespaces")])
def test_namespaces_above_the_limit_are_reported_as_not_checked(count: int, message: str, tmp_path: Path) -> None:
    create_namespaces = f"for _ in $(seq {count - 1}); do unshare -n setsid -f sleep 800; done"
    host = diagnose(tmp_path, "listen-queue", setup=create_namespaces)
    assert message in json.dumps(host)
    assert (host["status"] == "ok") == (not message), host


@pytest.mark.parametrize(("count", "status", "message"), [(20, 0, "h19"), (10_000, 2, "at most 20")])
def test_number_of_hosts_per_change_is_limited(count: int, status: int, message: str, tmp_path: Path) -> None:
    write_hosts(tmp_path, count)
    write(tmp_path / "inventory/policy.yaml", POLICY)
    result = run_netdiag(tmp_path, "propose", "all", "sysctl.set", "net.core.somaxconn=5000", "--reason", "INC-1")
    assert message in result.text
    assert result.status == status


@pytest.mark.parametrize("size", [250_000, 10**9])
def test_the_output_of_a_change_does_not_hide_its_outcome(size: int, tmp_path: Path) -> None:
    write_hosts(tmp_path)
    write(tmp_path / "inventory/policy.yaml", f"{POLICY.replace('[bob]', '[alice]')}self_approval: high\n")
    noise = f'case "$*" in *-w*) yes | head -c {size} ;; esac'
    write(tmp_path / "bin/sysctl", f'#!/bin/sh\n{noise}\nexec /var/lib/sysctl "$@"\n')
    propose = f"{shlex.join(NETDIAG)} propose h0 sysctl.set net.core.somaxconn=5000 --reason INC-1"
    change = f"$({propose} | grep -o 'netdiag approve [0-9a-z]*' | cut -d ' ' -f 3 | head -n 1)"
    setup = f'cp /usr/sbin/sysctl /var/lib; {MOUNT_STUBS}; set -- "$@" {change}'
    result = run_netdiag(tmp_path, "approve", "--yes", before=setup)
    assert (result.status, "5000" in result.text) == (0, True), result.text
    assert len(result.text) < 5000
    assert result.megabytes < 400


@pytest.mark.parametrize(("size", "message"), [(16_000_000, ""), (10**12, "truncated at 16777216 bytes")])
def test_output_of_the_largest_probe_is_limited(size: int, message: str, tmp_path: Path) -> None:
    write_hosts(tmp_path)
    write(tmp_path / "bin/nft", f"#!/bin/sh\nyes '#{' ' * 998}' | head -c {size}; echo\n")
    result = run_netdiag(tmp_path, "diff", "h0", before=MOUNT_STUBS)
    assert message in result.text
    assert (result.status == 0) == (not message), result.text
