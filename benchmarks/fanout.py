"""Measures what it costs to query a whole fleet over SSH with netdiag, parallel-ssh and `ssh` with ControlMaster.

One sshd serves N addresses of 127.0.0.0/8 in its own network namespace. In each round all clients run one after the
other, so that all see the same load, and ratios are taken within a round. There are two programs: the real visit for
all playbooks, where the hosts' work dominates, and a short command, which shows the client's share. All "hosts" are
one machine, so they use the same cores as the clients.
"""

import contextlib
import os
import secrets
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_number, format_ratios, format_spread
from benchmarks._namespace import NamespaceProcess, missing_requirement, run_in_namespaces
from benchmarks._ssh_clients import END_MARK
from bot import actions, probes
from bot.adapters.files.playbooks.load import load_playbooks
from bot.core.playbook.playbook import required_by_playbooks
from bot.core.visit.program import compose_program, with_dependencies
from bot.settings import CHECKED_OUT_PLAYBOOKS
from netdiag_demo.fleet import cgroups

TITLE = "fan-out over SSH: netdiag, parallel-ssh, ssh with ControlMaster"
WINDOW = 0.2
SHORT = (
    "cat /proc/net/sockstat /proc/net/netstat /proc/net/snmp; ss -Hnt state listening; cat /proc/sys/net/core/somaxconn"
)
"""Not `ss -l`: it also asks for closed sockets, for which the kernel walks through all connections of the machine. That
takes longer than all the rest, whoever asks."""
WARM = ("netdiag", "parallel-ssh", "ssh, ControlMaster")
COLD = ("netdiag", "parallel-ssh", "ssh")
MAX_SSH_HOSTS = 64
"""Most hosts for `ssh` itself: each login costs it a tenth of a second of CPU, and more of them show nothing new."""
CGROUP_PREFIX = "netdiag-bench-"


@dataclass(frozen=True, slots=True)
class Comparison:
    """One comparison: the program, open (warm) or new (cold) connections, and the numbers of hosts and rounds."""

    program: str
    mode: str
    hosts: int
    rounds: int

    @property
    def peers(self) -> Sequence[str]:
        """The clients to compare."""
        excluded = {"parallel-ssh"} if find_spec("pssh") is None else set()
        if self.hosts > MAX_SSH_HOSTS:
            excluded |= {"ssh", "ssh, ControlMaster"}
        candidates = WARM if self.mode == "warm" else COLD
        return [peer for peer in candidates if peer not in excluded]


COMPARISONS = (
    Comparison("short command", "warm", 64, 9),
    Comparison("short command", "cold", 64, 2),
    # All hosts are this machine, which cannot run more visits at once within their time limits.
    Comparison("visit", "warm", 16, 3),
)
QUICK_COMPARISONS = (
    Comparison("short command", "warm", 64, 3),
    Comparison("visit", "warm", 16, 2),
    Comparison("short command", "cold", 16, 2),
)


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement(
        {"sshd": "openssh-server", "ssh": "openssh-client", "ss": "iproute2", "xargs": "findutils"}
    )


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Run every comparison, alternating between the clients."""
    comparisons = QUICK_COMPARISONS if effort.quick else COMPARISONS
    programs = {"short command": f"{SHORT}\necho {END_MARK.decode()}\n", "visit": _compose_visit()}
    if find_spec("pssh"):
        skipped = []
    else:
        skipped = ["parallel-ssh: not installed here (pip install parallel-ssh)"]
    rows: list[tuple[str, ...]] = []
    samples: dict[str, Any] = {}
    max_hosts = str(max(comparison.hosts for comparison in comparisons))
    with tempfile.TemporaryDirectory(prefix="netdiag-fanout-") as directory, _create_cgroup() as group:
        if group is None:
            skipped.append("CPU of the hosts' side: there is no writable cgroup v2 tree")
        with run_in_namespaces("benchmarks._sshd", directory, max_hosts, str(group or "")) as fleet:
            for comparison in comparisons:
                by_client = _run_rounds(
                    fleet, comparison, programs[comparison.program], effort.rounds(comparison.rounds), on_progress
                )
                samples[f"{comparison.program}, {comparison.mode}, {comparison.hosts} hosts"] = by_client
                rows += _result_rows(comparison, by_client, has_host_cpu=group is not None)
    head = ("Program", "Client", "Seconds", "Relative to netdiag", "Client CPU (ms/host)", "Host CPU (ms/host)")
    return Result((Table("", head, tuple(rows)),), samples, tuple(skipped))


def _compose_visit() -> str:
    """The program of a real visit for all playbooks of netdiag."""
    probe_catalog = probes.catalog()
    playbooks = load_playbooks(CHECKED_OUT_PLAYBOOKS, probe_catalog, actions.catalog())
    program = compose_program(
        with_dependencies(required_by_playbooks(tuple(playbooks.values())), probe_catalog),
        nonce=secrets.token_hex(16),
        window=WINDOW,
    )
    return f"{program}\necho {END_MARK.decode()}\n"


def _run_rounds(
    fleet: NamespaceProcess, comparison: Comparison, program: str, rounds: int, on_progress: ProgressPrinter
) -> Mapping[str, list[dict[str, float]]]:
    """Run the rounds of all clients in turn. The first round, with connections and imports, is not counted."""
    peers = list(comparison.peers)
    by_client: dict[str, list[dict[str, float]]] = {peer: [] for peer in peers}
    for peer in peers:
        fleet.request(do="start", peer=peer, count=comparison.hosts)
    for round_number in range(rounds + 1):
        # Rotate the order, so that no client always runs first.
        offset = round_number % len(peers)
        for peer in peers[offset:] + peers[:offset]:
            measured = fleet.request(do="round", peer=peer, mode=comparison.mode, program=program)
            if round_number:
                by_client[peer].append(measured)
        if round_number:
            walls = ", ".join(f"{peer} {measured[-1]['wall']:.2f} s" for peer, measured in by_client.items())
            on_progress(
                f"{comparison.program}, {comparison.mode}, {comparison.hosts} hosts, "
                f"round {round_number} of {rounds}: {walls}"
            )
    fleet.request(do="stop")
    return by_client


def _result_rows(
    comparison: Comparison, by_client: Mapping[str, list[dict[str, float]]], *, has_host_cpu: bool
) -> Iterator[tuple[str, ...]]:
    ours = by_client["netdiag"]
    for peer, theirs in by_client.items():
        answered = min(sample["good"] for sample in [*theirs, *ours])
        if peer == "netdiag":
            ratio = "1"
        else:
            ratio = format_ratios([r["wall"] for r in theirs], [r["wall"] for r in ours])
        if answered != comparison.hosts:
            ratio = f"only {answered:.0f} answered"
        host_cpu = "-"
        if has_host_cpu:
            host_cpu = format_number(median(sample["hosts"] for sample in theirs) * 1000 / comparison.hosts)
        yield (
            f"{comparison.program}, {comparison.hosts} hosts, {comparison.mode}",
            peer,
            format_spread([sample["wall"] for sample in theirs], 2),
            ratio,
            format_number(median(sample["cpu"] for sample in theirs) * 1000 / comparison.hosts),
            host_cpu,
        )


@contextlib.contextmanager
def _create_cgroup() -> Iterator[Path | None]:
    """Create a cgroup for the hosts' side; None if that is not possible. Removes cgroups that killed runs left."""
    root = cgroups.find_hierarchy()
    if root is None:
        yield None
        return
    for old in root.glob(f"{CGROUP_PREFIX}*"):
        with contextlib.suppress(OSError):
            old.rmdir()  # fails if the cgroup is still in use
    group = root / f"{CGROUP_PREFIX}{os.getpid()}"
    try:
        group.mkdir()
        (group / "cpu.stat").read_text()
    except OSError:
        yield None
        return
    try:
        yield group
    finally:
        cgroups.remove_group(group)
