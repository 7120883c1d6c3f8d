"""The SSH clients that are compared: netdiag's adapter, parallel-ssh, and `ssh` with and without ControlMaster.

Each client runs in its own process, which keeps its connections between rounds. All run the same program on the same
addresses, with the same number at a time. A client is a function `start(directory, addresses) -> (run, close)`;
`run(program)` returns how many hosts answered completely.
"""

import asyncio
import gc
import getpass
import json
import logging
import os
import resource
import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from benchmarks._sshd import PORT, host_address

CONCURRENCY = 64
"""Hosts that every client queries at the same time."""
TIMEOUT_SECONDS = 120.0
MAX_BYTES = 8_000_000
MAX_COMMAND_CHARS = 30_000
"""Longest program that libssh2 can send as a command. A longer one is written to the standard input of `sh`."""
END_MARK = b"the program came to its end"
"""The last line that every program prints. An answer without it is incomplete and does not count."""

RunOnHosts = Callable[[str], int]
StartClient = Callable[[Path, Sequence[str]], tuple[RunOnHosts, Callable[[], None]]]


def add_end_mark(program: str) -> str:
    return f"{program}\necho {END_MARK.decode()}\n"


def start_netdiag(directory: Path, addresses: Sequence[str]) -> tuple[RunOnHosts, Callable[[], None]]:
    """netdiag: one connection and one running shell per host."""
    from bot.adapters.ssh import HostShell
    from bot.core.hosts.host import Host, Inventory
    from bot.engine.ports.hosts import ProgramOutput

    gc.set_threshold(50_000)  # as `netdiag` does
    host_defaults = {"port": PORT, "user": getpass.getuser(), "sudo": False, "key": str(directory / "id")}
    known_hosts = str(directory / "known_hosts")
    hosts = {name: Host(name=name, address=name, known_hosts=known_hosts, **host_defaults) for name in addresses}
    shell = HostShell(Inventory(hosts=hosts))
    runner = asyncio.Runner()

    async def visit(program: str) -> int:
        pending_hosts = iter(hosts.values())

        async def run_worker() -> int:
            completed_count = 0
            for host in pending_hosts:
                result = await shell.run(host, program, deadline=TIMEOUT_SECONDS, max_bytes=MAX_BYTES)
                if (
                    isinstance(result, ProgramOutput)
                    and result.status == 0
                    and result.stdout.endswith(END_MARK + b"\n")
                ):
                    completed_count += 1
            return completed_count

        return sum(await asyncio.gather(*(run_worker() for _ in range(CONCURRENCY))))

    return (lambda program: runner.run(visit(program))), (lambda: runner.run(shell.close()))


def start_parallel_ssh(directory: Path, addresses: Sequence[str]) -> tuple[RunOnHosts, Callable[[], None]]:
    """parallel-ssh (libssh2 and gevent): one session per host, one channel per command."""
    from gevent import joinall, spawn
    from pssh.clients import ParallelSSHClient

    logging.getLogger("pssh").setLevel(logging.CRITICAL)
    client = ParallelSSHClient(
        list(addresses), user=getpass.getuser(), port=PORT, pkey=str(directory / "id"), pool_size=CONCURRENCY,
        allow_agent=False, identity_auth=False,
    )  # fmt: skip

    def visit(program: str) -> int:
        needs_stdin = len(program) > MAX_COMMAND_CHARS
        answers = client.run_command(
            "sh" if needs_stdin else program, read_timeout=TIMEOUT_SECONDS, stop_on_errors=False
        )
        if needs_stdin:
            joinall([spawn(_send_program, answer, program) for answer in answers if answer.exception is None])
        client.join(answers)
        # on a busy machine, the exit status of a complete answer is missing now and then
        return sum(answer.exception is None and END_MARK.decode() in list(answer.stdout) for answer in answers)

    return visit, lambda: None


def _send_program(answer: Any, program: str) -> None:
    answer.stdin.write(f"{program}\nexit\n")
    answer.stdin.flush()


def _start_ssh(directory: Path, addresses: Sequence[str], *, master: bool) -> tuple[RunOnHosts, Callable[[], None]]:
    argv = ["ssh", "-F", "none", "-p", str(PORT), "-i", str(directory / "id"), "-o", "BatchMode=yes"]
    argv += ["-o", f"UserKnownHostsFile={directory}/known_hosts", "-o", "GlobalKnownHostsFile=/dev/null"]
    if master:
        argv += ["-o", f"ControlPath={directory}/c-%h", "-o", "ControlMaster=auto", "-o", "ControlPersist=300"]
    output_file = directory / "out"
    names = "\n".join(addresses).encode()

    def visit(program: str) -> int:
        (directory / "program").write_text(program)
        # one file per host: in a shared pipe the answers would be mixed
        per_host_script = f'exec "$@" sh <{directory}/program >{directory}/answer-"$host" 2>/dev/null'
        xargs = [
            "xargs",
            "-P",
            str(CONCURRENCY),
            "-I",
            "{}",
            "env",
            "host={}",
            "sh",
            "-c",
            per_host_script,
            "sh",
            *argv,
            "{}",
        ]
        for stale_answer in directory.glob("answer-*"):
            stale_answer.unlink()
        with output_file.open("wb") as sink:
            subprocess.run(xargs, input=names, stdout=sink, stderr=subprocess.DEVNULL, check=False)
        return sum(END_MARK in answer.read_bytes() for answer in directory.glob("answer-*"))

    def close() -> None:
        if not master:
            return
        for name in addresses:
            subprocess.run([*argv, "-O", "exit", name], stderr=subprocess.DEVNULL, check=False)

    return visit, close


def start_control_master(directory: Path, addresses: Sequence[str]) -> tuple[RunOnHosts, Callable[[], None]]:
    """`ssh` started by xargs, over persistent master connections."""
    return _start_ssh(directory, addresses, master=True)


def start_plain_ssh(directory: Path, addresses: Sequence[str]) -> tuple[RunOnHosts, Callable[[], None]]:
    """`ssh` started by xargs, with a new login each time."""
    return _start_ssh(directory, addresses, master=False)


CLIENTS: Mapping[str, StartClient] = {
    "netdiag": start_netdiag,
    "parallel-ssh": start_parallel_ssh,
    "ssh, ControlMaster": start_control_master,
    "ssh": start_plain_ssh,
}


def _cpu_seconds(directory: Path) -> float:
    """CPU seconds of this process, its ended children, and the ssh masters that still run in the background."""
    usages = [resource.getrusage(resource.RUSAGE_SELF), resource.getrusage(resource.RUSAGE_CHILDREN)]
    cpu_seconds: float = sum(usage.ru_utime + usage.ru_stime for usage in usages)
    control_path_prefix = f"{directory}/c-".encode()
    if not any(directory.glob("c-*")):
        return cpu_seconds  # scanning /proc would count as work of a client that has no masters
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if control_path_prefix in (process / "cmdline").read_bytes() and process.name != str(os.getpid()):
                cpu_seconds += int((process / "schedstat").read_text().split()[0]) / 1e9
        except OSError:
            continue  # the process has ended meanwhile
    return cpu_seconds


def main() -> None:
    """Run rounds on request. A request is a line of JSON with `mode` (warm or cold) and `program`; the answer is one
    with `wall`, `cpu`, `good` (complete answers), and this process's `peak_mb` and open `files`.
    """
    client_name = sys.argv[1]
    directory = Path(sys.argv[2])
    count = int(sys.argv[3])
    addresses = [host_address(number) for number in range(count)]
    _, max_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))
    warm_client = None
    for line in sys.stdin:
        request = json.loads(line)
        if request["mode"] == "warm" and warm_client is None:
            warm_client = CLIENTS[client_name](directory, addresses)
        cpu_before = _cpu_seconds(directory)
        started = time.perf_counter()
        run, close = warm_client or CLIENTS[client_name](directory, addresses)
        completed_count = run(request["program"])
        sample = {
            "wall": time.perf_counter() - started,
            "cpu": _cpu_seconds(directory) - cpu_before,
            "good": completed_count,
            "peak_mb": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1_024,
            "files": len(os.listdir("/proc/self/fd")),
        }
        if warm_client is None:
            close()
        print(json.dumps(sample), flush=True)
    if warm_client is not None:
        _, close = warm_client
        close()


if __name__ == "__main__":
    main()
