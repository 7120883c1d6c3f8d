"""Measures time, memory and open files of a client that is connected to 1,000 hosts over real SSH.

The hosts are those of `fanout`. They share this machine's cores, so they run its short command instead of a visit.
"""

import tempfile
from importlib.util import find_spec
from statistics import median

from benchmarks import Effort, ProgressPrinter, fanout
from benchmarks._figures import Result, Table, format_number, format_spread
from benchmarks._namespace import run_in_namespaces
from benchmarks._ssh_clients import add_end_mark

TITLE = "1,000 hosts over SSH: netdiag and parallel-ssh"
HOST_COUNT = 1_000
QUICK_HOST_COUNT = 100
ROUNDS = 3
CLIENTS = ("netdiag", "parallel-ssh")
HEADERS = ("Client", "Answered", "With logins (s)", "Connected (s)", "Client CPU (s)", "Peak memory (MB)", "Open files")


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return fanout.missing() or (None if find_spec("pssh") else "parallel-ssh is not installed")


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Let each client log in, and then run the command again over its open connections."""
    host_count = QUICK_HOST_COUNT if effort.quick else HOST_COUNT
    program = add_end_mark(fanout.SHORT_COMMAND)
    samples: dict[str, list[dict[str, float]]] = {client: [] for client in CLIENTS}
    with (
        tempfile.TemporaryDirectory(prefix="netdiag-connections-") as directory,
        run_in_namespaces("benchmarks._sshd", directory, str(host_count), "") as fleet,
    ):
        for client in CLIENTS:
            fleet.request(do="start", peer=client, count=host_count)
        for _ in range(1 + effort.rounds(ROUNDS)):
            for client, rounds in samples.items():
                rounds.append(fleet.request(do="round", peer=client, mode="warm", program=program))
                on_progress(f"{client}: {rounds[-1]['wall']:.1f} s")
    rows = tuple(
        (
            client,
            f"{min(sample['good'] for sample in (first, *later)):,} of {host_count:,}",
            format_number(first["wall"]),
            format_spread([sample["wall"] for sample in later]),
            f"{format_number(first['cpu'])} / {format_number(median(sample['cpu'] for sample in later))}",
            format_number(later[-1]["peak_mb"], 0),
            format_number(later[-1]["files"], 0),
        )
        for client, (first, *later) in samples.items()
    )
    return Result((Table("", HEADERS, rows, "Client CPU is given with logins, and when connected."),), samples)
