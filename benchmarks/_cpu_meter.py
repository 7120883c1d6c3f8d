"""Measures the CPU time that a command costs the host. Runs as process 1 of the namespace with the busy host.

It counts user and system time of everything that the command started, including orphans, because the kernel hands
those to process 1. Requests and answers are lines of JSON.
"""

import json
import os
import resource
import secrets
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from benchmarks._busy_host import HostSize, start_processes
from benchmarks._diagnose import run_diagnosis
from benchmarks._host_files import mount_private_files
from benchmarks._node_exporter import measure_node_exporter
from benchmarks._router import start_routing
from benchmarks._sshd import SshdFleet, hide_startup_files

SHELL_LOOP = "for i in $(ps aux |awk '{print $2}');do echo $i;ls -l /proc/$i/fd |awk '/socket/' |wc -l;done"
WINDOW_SECONDS = 0.3
"""Seconds between the samples of a visit. The host's work does not depend on it, so it is short."""


def measure_loop() -> dict[str, float]:
    """Measure the shell loop that netdiag replaces."""
    cpu_ms, _ = _measure_cpu(["sh", "-c", SHELL_LOOP], b"")
    return {"cpu": cpu_ms}


def measure_program(program: str) -> dict[str, Any]:
    """Measure a program that the caller composed, such as the visit of an earlier release."""
    pid_before = _read_last_pid()
    cpu_ms, stdout = _measure_cpu(["sh"], program.encode())
    return {"cpu": cpu_ms, "processes": _read_last_pid() - pid_before, "stdout": stdout.decode("latin-1")}


def _read_last_pid() -> int:
    return int(Path("/proc/loadavg").read_text().split()[-1])


def measure_diagnosis(checkout: str, cgroup: str) -> dict[str, float]:
    """Measure all that `netdiag diagnose` from this source tree makes the host do, including its sshd."""
    sshd = _start_sshd(cgroup)
    cpu_before = sshd.cpu_seconds()
    diagnosis = run_diagnosis(Path(checkout), sshd.write_inventory(), "web-1", f"--window={WINDOW_SECONDS}")
    if diagnosis.status != 0:
        raise RuntimeError(f"expected a healthy host, which gets the visit for leads: {diagnosis.text}")
    while len(Path(cgroup, "cgroup.procs").read_text().split()) > 1:  # the session is still ending
        time.sleep(0.05)
    _reap_orphans()  # or their CPU time would be added to the next measurement
    return {"cpu": (sshd.cpu_seconds() - cpu_before) * 1e3}


@cache
def _start_sshd(cgroup: str) -> SshdFleet:
    hide_startup_files()
    directory = Path("/run/sshd")
    directory.mkdir()
    return SshdFleet(directory, 1, Path(cgroup))


def measure_visit(playbooks: Sequence[str], shell: str = "sh", *, gate: bool = False) -> dict[str, Any]:
    """Measure a whole visit for these playbooks.

    The result names the probes that stayed unknown: a visit without them is too cheap to compare.
    """
    from bot import actions
    from bot import probes as catalog
    from bot.adapters.files.playbooks.load import load_playbooks
    from bot.adapters.ssh.frame import wrap_program
    from bot.core.gate.requests import PROTOCOL_VERSION, format_visit_request
    from bot.core.playbook.playbook import list_visit_probes
    from bot.core.visit.output import parse_output
    from bot.core.visit.probe import Unknown
    from bot.core.visit.program import compose_program, with_dependencies
    from bot.settings import CHECKED_OUT_PLAYBOOKS

    probe_catalog = catalog.catalog()
    all_playbooks = load_playbooks(CHECKED_OUT_PLAYBOOKS, probe_catalog, actions.catalog())
    visit_probes = with_dependencies(list_visit_probes([all_playbooks[name] for name in playbooks]), probe_catalog)
    nonce = secrets.token_hex(16)
    program = compose_program(visit_probes, nonce=nonce, window=WINDOW_SECONDS)
    # as the bot sends it to bash, which reads its input byte by byte
    stdin = wrap_program(program, nonce, bulk=True) if shell == "bash" else program.encode()
    if gate:
        request = (
            f"f00d\t{PROTOCOL_VERSION}\t{format_visit_request(visit_probes, nonce=nonce, window=WINDOW_SECONDS)}\n"
        )
        with TemporaryDirectory() as directory:
            cpu, stdout = _measure_cpu([*shell.split(), _install_gate(Path(directory))], request.encode())
    else:
        cpu, stdout = _measure_cpu(shell.split(), stdin)
    outcomes = parse_output(stdout, visit_probes, nonce=nonce, root=True)
    reason_by_unknown_probe = {
        name: outcome.reason for name, outcome in outcomes.items() if isinstance(outcome, Unknown) and outcome.applies
    }
    return {
        "cpu": cpu,
        "unknown": reason_by_unknown_probe,
        "program": len(program),
        "answer": len(stdout),
        "probes": len(visit_probes),
    }


def _install_gate(directory: Path) -> str:
    """Write the gate's files and read-only limits. Returns the path of the gate."""
    from bot.adapters.ssh.installer import list_files

    (directory / "limits").write_text("allow read\n")
    for name, text in list_files(str(directory), str(directory / "limits")).items():
        (directory / "current" / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / "current" / name).write_text(text)
    return str(directory / "current/gate")


def count_resources() -> dict[str, int]:
    """Count the real processes, descriptors, sockets and network namespaces in /proc."""
    pids = [name for name in os.listdir("/proc") if name.isdecimal()]
    fd_targets = [_read_link(f"/proc/{pid}/fd/{number}") for pid in pids for number in os.listdir(f"/proc/{pid}/fd")]
    namespaces = {_read_link(f"/proc/{pid}/ns/net") for pid in pids}
    sockets = sum(link.startswith("socket:") for link in fd_targets)
    return {"processes": len(pids), "descriptors": len(fd_targets), "sockets": sockets, "namespaces": len(namespaces)}


def _read_link(path: str) -> str:
    try:
        return os.readlink(path)
    except OSError:
        return ""


def _measure_cpu(argv: Sequence[str], program: bytes) -> tuple[float, bytes]:
    """Run a command. Returns its CPU time in milliseconds and its output."""
    usage_before = resource.getrusage(resource.RUSAGE_CHILDREN)
    stdout = subprocess.run(argv, input=program, capture_output=True, timeout=600, check=False).stdout
    _reap_orphans()
    usage_after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return (usage_after.ru_utime - usage_before.ru_utime + usage_after.ru_stime - usage_before.ru_stime) * 1e3, stdout


def _reap_orphans() -> None:
    """Reap ended orphans, so that their CPU time is counted."""
    try:
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    except ChildProcessError:
        return


def main() -> None:
    size = HostSize(**json.loads(sys.argv[1]))
    mount_private_files()
    start_processes(size)
    if size.conntrack:
        start_routing(size.conntrack)
    handlers: Mapping[str, Any] = {
        "loop": measure_loop,
        "visit": measure_visit,
        "program": measure_program,
        "diagnosis": measure_diagnosis,
        "node_exporter": measure_node_exporter,
        "counted": count_resources,
    }
    for line in sys.stdin:
        request = json.loads(line)
        print(json.dumps(handlers[request.pop("do")](**request)), flush=True)


if __name__ == "__main__":
    main()
