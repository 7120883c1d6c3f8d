"""The demo starts after an unclean exit, and shows recorded hosts if it may not create real ones."""

import json
import os
import re
import signal
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.request import HTTPCookieProcessor, build_opener

import pytest
import yaml

from bot.adapters.files.initial_config import InitialUser, write_policy
from netdiag_demo.fleet.extra_hosts import DEMO_PARTS, get_part_hosts
from netdiag_demo.fleet.plan import plan_fleet
from tests.e2e.conftest import Demo, start_demo, stop_demo

WITHOUT_ADMIN = """
import ctypes, os
from bot.cli import main
PR_CAPBSET_DROP, CAP_SYS_ADMIN = 24, 21
assert os.geteuid() != 0 or ctypes.CDLL(None).prctl(PR_CAPBSET_DROP, CAP_SYS_ADMIN, 0, 0, 0) == 0
main()
"""
"""A netdiag command without permission to mount or to create namespaces."""


def check_policy_and_sweep(demo: Demo) -> None:
    """The policy is the one that `netdiag init` writes, and the sweep is due when the demo says: within minutes."""
    policy = yaml.safe_load(Path(demo.info["inventory"], "policy.yaml").read_text())
    team = [
        InitialUser(name, (identities["slack"],) if "slack" in identities else (), identities.get("terminal", ""))
        for name, identities in policy["people"].items()
    ]
    assert policy == yaml.safe_load(write_policy(team))
    first_sweep_at = datetime.fromisoformat(demo.info["first_sweep"])
    assert first_sweep_at - datetime.now(UTC) <= timedelta(minutes=3)
    [sweep] = json.loads(demo.netdiag("sweep", "--format", "json").stdout)["sweeps"]
    assert datetime.fromisoformat(sweep["next"]) == first_sweep_at


@pytest.mark.needs("fleet", "ssh")
def test_a_demo_comes_up_after_one_that_was_killed(tmp_path: Path) -> None:
    first, demo = start_demo(tmp_path)
    assert demo.somaxconn() == 128
    os.kill(first.pid, signal.SIGKILL)
    first.wait()
    second, restarted_demo = start_demo(tmp_path)
    try:
        assert restarted_demo.somaxconn() == 128
        check_policy_and_sweep(restarted_demo)
        output = (tmp_path / "demo.log").read_text()
        assert "node-3 is broken: try /netdiag node-3" in output
        (printed_command,) = re.findall(
            r"^  (.* diagnose) node-3$", output, re.MULTILINE
        )  # as printed, from any directory
        result = subprocess.run(
            f"{printed_command} node-1 --window 0.5", shell=True, cwd="/", check=False, capture_output=True
        )
        assert result.returncode == 0, result.stdout.decode()
    finally:
        assert stop_demo(second) == 0
    assert not (tmp_path / "demo.json").exists()


@pytest.mark.integration
def test_demo_falls_back_to_recorded_hosts_without_namespace_privileges(tmp_path: Path) -> None:
    process, demo = start_demo(tmp_path, netdiag=(sys.executable, "-c", WITHOUT_ADMIN))
    try:
        check_policy_and_sweep(demo)
        assert demo.info["replayed"]
        output = (tmp_path / "demo.log").read_text()
        assert "The hosts are recordings" in " ".join(output.replace("│", "").split())
        assert "Bob" not in output, "a recording has no fix to approve"
        printed_commands = re.findall(r"^  (.*/netdiag \w+ node-3)$", output, re.MULTILINE)
        results = [subprocess.run(line, shell=True, capture_output=True, check=False) for line in printed_commands]
        assert [item.returncode for item in results] == [1, 0, 0], results
        run_result = demo.netdiag("run", "all", "--format", "json")
        assert run_result.returncode == 1, run_result.stderr
        hosts = {host["host"]: host for host in json.loads(run_result.stdout)["hosts"]}
        assert set(hosts) == {node.name for node in plan_fleet(0, 4, get_part_hosts(DEMO_PARTS)).nodes}
        assert hosts["node-3"]["status"] == "critical"
        assert "ipvs-stale-real-server" in {finding["id"] for finding in hosts["lb-1"]["findings"]}
        assert all(p["refused"] for host in hosts.values() for p in host["proposals"]), "a recording cannot be changed"
        browser = build_opener(HTTPCookieProcessor())
        with browser.open(demo.info["url"]) as response:
            assert response.status == 200
    finally:
        assert stop_demo(process) == 0
