"""Measures what it costs to query a whole fleet over SSH with netdiag, parallel-ssh and `ssh` with ControlMaster.

One sshd serves N addresses of 127.0.0.0/8 in its own network namespace. In each round all clients run one after the
other, so that all see the same load, and ratios are taken within a round. There are two programs: the real visit for
all playbooks, where the hosts' work dominates, and a short command, which shows the client's share. All "hosts" are
one machine, so they use the same cores as the clients.
"""

import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from importlib.util import find_spec
from statistics import median
from typing import Any

from benchmarks import Effort, ProgressPrinter
from benchmarks._cgroup import create_cgroup
from benchmarks._figures import Result, Table, format_number, format_ratios, format_spread
from benchmarks._namespace import ROOT, NamespaceProcess, missing_requirement, run_in_namespaces
from benchmarks._releases import compose_visit
from benchmarks._ssh_clients import add_end_mark

TITLE = "fan-out over SSH: netdiag, parallel-ssh, ssh with ControlMaster"
WINDOW_SECONDS = 0.2
SHORT_COMMAND = (
    "cat /proc/net/sockstat /proc/net/netstat /proc/net/snmp; ss -Hnt state listening; cat /proc/sys/net/core/somaxconn"
)
"""Not `ss -l`: it also asks for closed sockets, for which the kernel walks through all connections of the machine. That
takes longer than all the rest, whoever asks."""
WARM_CLIENTS = ("netdiag", "parallel-ssh", "ssh, ControlMaster")
COLD_CLIENTS = ("netdiag", "parallel-ssh", "ssh")
MAX_SSH_HOSTS = 64
"""The maximum number of hosts for `ssh` itself. Each login costs it 0.1 s of CPU, and more show nothing new."""


@dataclass(frozen=True, slots=True)
class Comparison:
    """One comparison: the program, open (warm) or new (cold) connections, and the numbers of hosts and rounds."""

    program: str
    mode: str
    host_count: int
    rounds: int

    @property
    def clients(self) -> Sequence[str]:
        """The clients to compare."""
        excluded = {"parallel-ssh"} if find_spec("pssh") is None else set()
        if self.host_count > MAX_SSH_HOSTS:
            excluded |= {"ssh", "ssh, ControlMaster"}
        candidates = WARM_CLIENTS if self.mode == "warm" else COLD_CLIENTS
        return [client for client in candidates if client not in excluded]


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
    programs = {"short command": SHORT_COMMAND, "visit": compose_visit(ROOT, WINDOW_SECONDS)}
    if find_spec("pssh"):
        skip_reasons = []
    else:
        skip_reasons = ["parallel-ssh: not installed here (pip install parallel-ssh)"]
    rows: list[tuple[str, ...]] = []
    samples: dict[str, Any] = {}
    max_hosts = str(max(comparison.host_count for comparison in comparisons))
    with tempfile.TemporaryDirectory(prefix="netdiag-fanout-") as directory, create_cgroup() as group:
        if group is None:
            skip_reasons.append("CPU of the hosts' side: there is no writable cgroup v2 tree")
        with run_in_namespaces("benchmarks._sshd", directory, max_hosts, str(group or "")) as fleet:
            for comparison in comparisons:
                samples_by_client = _run_rounds(
                    fleet,
                    comparison,
                    add_end_mark(programs[comparison.program]),
                    effort.rounds(comparison.rounds),
                    on_progress,
                )
                samples[f"{comparison.program}, {comparison.mode}, {comparison.host_count} hosts"] = samples_by_client
                rows += _result_rows(comparison, samples_by_client, has_host_cpu=group is not None)
    headers = ("Program", "Client", "Seconds", "Relative to netdiag", "Client CPU (ms/host)", "Host CPU (ms/host)")
    return Result((Table("", headers, tuple(rows)),), samples, tuple(skip_reasons))


def _run_rounds(
    fleet: NamespaceProcess, comparison: Comparison, program: str, rounds: int, on_progress: ProgressPrinter
) -> Mapping[str, list[dict[str, float]]]:
    """Run the rounds of all clients in turn. The first round, with connections and imports, is not counted."""
    clients = list(comparison.clients)
    samples_by_client: dict[str, list[dict[str, float]]] = {client: [] for client in clients}
    for client in clients:
        fleet.request(do="start", peer=client, count=comparison.host_count)
    for round_number in range(rounds + 1):
        # Rotate the order, so that no client always runs first.
        offset = round_number % len(clients)
        for client in clients[offset:] + clients[:offset]:
            measured = fleet.request(do="round", peer=client, mode=comparison.mode, program=program)
            if round_number:
                samples_by_client[client].append(measured)
        if round_number:
            wall_times = ", ".join(
                f"{client} {measured[-1]['wall']:.2f} s" for client, measured in samples_by_client.items()
            )
            on_progress(
                f"{comparison.program}, {comparison.mode}, {comparison.host_count} hosts, "
                f"round {round_number} of {rounds}: {wall_times}"
            )
    fleet.request(do="stop")
    return samples_by_client


def _result_rows(
    comparison: Comparison, samples_by_client: Mapping[str, list[dict[str, float]]], *, has_host_cpu: bool
) -> Iterator[tuple[str, ...]]:
    netdiag_samples = samples_by_client["netdiag"]
    for client, client_samples in samples_by_client.items():
        min_answered_hosts = min(sample["good"] for sample in [*client_samples, *netdiag_samples])
        if client == "netdiag":
            ratio = "1"
        else:
            ratio = format_ratios([r["wall"] for r in client_samples], [r["wall"] for r in netdiag_samples])
        if min_answered_hosts != comparison.host_count:
            ratio = f"only {min_answered_hosts:.0f} answered"
        host_cpu = "-"
        if has_host_cpu:
            host_cpu = format_number(
                median(sample["hosts"] for sample in client_samples) * 1000 / comparison.host_count
            )
        yield (
            f"{comparison.program}, {comparison.host_count} hosts, {comparison.mode}",
            client,
            format_spread([sample["wall"] for sample in client_samples], 2),
            ratio,
            format_number(median(sample["cpu"] for sample in client_samples) * 1000 / comparison.host_count),
            host_cpu,
        )
