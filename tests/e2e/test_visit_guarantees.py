"""Visit guarantees under failure, on real hosts: unknown is never OK, and one bad host does not affect others."""

import asyncio
import json
import re
import socket
import subprocess
import sys
from collections.abc import Iterator

import pytest

from bot.core.report.report import Status
from bot.core.visit import program
from bot.core.visit.program import with_dependencies
from bot.probes import catalog
from tests.e2e.deployment import Deployment

pytestmark = [pytest.mark.needs("fleet"), pytest.mark.asyncio(loop_scope="module")]

FAILURE_MODE_BY_HOST = {"node-3": "slow", "node-4": "flood", "node-5": "garbage"}


async def test_only_broken_hosts_have_findings(deployment: Deployment) -> None:
    reports = await deployment.diagnose("all")
    unhealthy = {name: report.status for name, report in reports.items() if report.status is not Status.OK}
    assert unhealthy == {"node-3": Status.CRITICAL, "node-4": Status.WARNING}
    assert reports["node-1"].findings == reports["node-2"].findings == ()
    roots = {finding.id for finding in reports["node-3"].findings if finding.explained_by is None}
    assert roots == {"accept-queue-overflow"}
    assert {finding.id for finding in reports["node-4"].findings} == {"close-wait-leak", "tcp-socket-leak"}


async def test_host_without_sudo_gives_partial_results_and_is_never_ok(deployment: Deployment) -> None:
    for host in ("node-2", "node-3"):
        await deployment.fleet.set_sudo(host, False)
    try:
        reports = await deployment.diagnose("node-1,node-2,node-3")
    finally:
        for host in ("node-2", "node-3"):
            await deployment.fleet.set_sudo(host, True)
    assert reports["node-1"].status is Status.OK
    assert reports["node-2"].status is Status.UNKNOWN, "a healthy host of which a part was not seen"
    assert {item.id for item in reports["node-3"].findings} >= {"accept-queue-bursts"}, "by the counters of the pod"
    for host in ("node-2", "node-3"):
        assert "close-wait-leak" in {item.id for item in reports[host].undecided}
        assert "sudo" in reports[host].not_root


PROBES = catalog()
PROBES_USING_SS = frozenset(
    name
    for name in PROBES
    if any(re.search(r"\bss -", dependency.script) for dependency in with_dependencies([name], PROBES))
)
"""Probes that run ss, or that are joined with one that does."""


def clear_limit_caches() -> None:
    caches = (
        program.compose_probe_file,
        program._compose_cached_part,
        program._compute_limits,
        program._compute_idle_timeout,
    )
    for cached_function in caches:
        cached_function.cache_clear()


@pytest.fixture
def short_limits(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Limit probes that run ss to eight seconds. The others keep their timeouts, because they must succeed here."""
    real_section_seconds = program.section_seconds
    clear_limit_caches()
    monkeypatch.setattr(
        program, "section_seconds", lambda probe: "8" if probe.name in PROBES_USING_SS else real_section_seconds(probe)
    )
    yield
    clear_limit_caches()


async def test_a_broken_tool_makes_only_what_needs_it_unknown(short_limits: None, deployment: Deployment) -> None:
    """One host for each way in which `ss` can fail, and a healthy one beside them, in one run."""
    try:
        await deployment.fleet.hide_tool("node-1", "ss")
        for host, failure_mode in FAILURE_MODE_BY_HOST.items():
            await deployment.fleet.break_tool(host, "ss", failure_mode)
        reports = await deployment.diagnose("all")
    finally:
        for host in ("node-1", *FAILURE_MODE_BY_HOST):
            await deployment.fleet.restore_tool(host, "ss")
    assert reports["node-2"].status is Status.OK
    for host in ("node-1", *FAILURE_MODE_BY_HOST):
        report = reports[host]
        assert report.status in {Status.UNKNOWN, Status.WARNING, Status.CRITICAL}
        unknown_probes = {
            item.probe: item.reason or item.unseen for item in report.coverage if item.state == "unknown" or item.unseen
        }
        # socket_fds, for example, reads connections with ss if it is installed, and otherwise from /proc
        assert {"listen_queues"} <= set(unknown_probes) <= PROBES_USING_SS, (host, unknown_probes)
        assert all(unknown_probes.values()), "each with its reason"
        assert "accept-queue-overflow" in {item.id for item in report.undecided}
        decided = {finding.id for finding in report.findings} | set(report.healthy)
        assert "listen-drops" in decided, "what does not need ss is decided all the same"


async def test_connection_failure_affects_only_its_own_host(deployment: Deployment) -> None:
    hosts = deployment.settings.inventory / "hosts.yaml"
    text = hosts.read_text()
    wrong_key = (deployment.settings.inventory / "known_hosts").read_text()
    lines = wrong_key.splitlines()
    keys = {line.split()[0]: line.split(None, 1)[1] for line in lines}
    names = list(keys)
    keys[names[0]], keys[names[1]] = keys[names[1]], keys[names[0]]
    closed_socket = socket.socket()  # a port of its own, on which nothing listens
    closed_socket.bind(("127.0.0.1", 0))
    port = closed_socket.getsockname()[1]
    (deployment.settings.inventory / "known_hosts").write_text(
        "".join(f"{name} {key}\n" for name, key in keys.items()) + f"[127.0.0.1]:{port} {keys[names[2]]}\n"
    )
    hosts.write_text(text.replace("hosts:\n", f"hosts:\n  ghost:\n    address: 127.0.0.1\n    port: {port}\n", 1))
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "bot", "run", "all", "--format", "json", "--window", "0.5",
        "--state", str(deployment.settings.state), "--inventory", str(deployment.settings.inventory),
        stdout=subprocess.PIPE,
    )  # fmt: skip
    output, _ = await process.communicate()
    closed_socket.close()
    host_reports = {host["host"]: host for host in json.loads(output)["hosts"]}
    causes = {name: host["failure"]["cause"] for name, host in host_reports.items() if host["failure"]}
    assert causes == {"node-1": "host-key-changed", "node-2": "host-key-changed", "ghost": "unreachable"}
    assert all(host["failure"]["remedy"] for host in host_reports.values() if host["failure"])
    assert host_reports["node-3"]["findings"], "its faults are found as if it were alone"
    assert process.returncode == 1
    logged = [json.loads(entry.body) async for entry in deployment.app.store.entries()]
    refused = [event["data"]["hosts"] for event in logged if event["kind"] == "HostKeyRefused"]
    assert [sorted(hosts) for hosts in refused] == [["node-1", "node-2"]]
