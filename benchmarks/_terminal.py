"""Times `netdiag diagnose` against a real sshd. Runs as process 1 of its own namespaces; each input line is one run."""

import json
import os
import resource
import subprocess
import sys
import time
from pathlib import Path

from benchmarks._busy_host import bring_up_loopback
from benchmarks._sshd import PORT, SshdFleet, hide_startup_files, host_address


def time_run(directory: Path, window: float, checkout: str | None) -> dict[str, float]:
    """Seconds from starting the command until it prints the report and until it exits, and its CPU time.

    The command is netdiag from that source tree, or else the baseline.
    """
    # An installed package has its bytecode, whatever the environment of this checkout says.
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    environment.setdefault("PYTHONPYCACHEPREFIX", str(directory / "bytecode"))
    if checkout is None:
        command = [sys.executable, "-m", "benchmarks._bare_run", host_address(0), str(PORT), str(window)]
    else:
        environment["PYTHONPATH"] = checkout
        command = [sys.executable, "-m", "bot", "diagnose", "web-1"]
        command += [f"--window={window}", f"--state=state-{Path(checkout).name}", "-i", "hosts.yaml"]
    usage_before = resource.getrusage(resource.RUSAGE_CHILDREN)
    started = time.monotonic()
    with subprocess.Popen(command, cwd=directory, env=environment, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        report = process.stdout.read(1)
        seconds_to_report = time.monotonic() - started
        report += process.stdout.read()
    seconds_to_exit = time.monotonic() - started
    usage_after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if "checks" not in report or process.returncode == 1:  # a finding would add the time of a path trace
        raise RuntimeError(f"expected a diagnosis without findings: {report}")
    cpu = usage_after.ru_utime + usage_after.ru_stime - usage_before.ru_utime - usage_before.ru_stime
    return {"printed": seconds_to_report, "exited": seconds_to_exit, "cpu": cpu}


def main() -> None:
    bring_up_loopback()
    hide_startup_files()
    Path("/run/sshd").mkdir(exist_ok=True)
    directory = Path(sys.argv[1])
    # The machine's DNS server has no route in this namespace, which netdiag would report and trace.
    (directory / "resolv.conf").touch()
    subprocess.run(["mount", "--bind", directory / "resolv.conf", "/etc/resolv.conf"], check=True)
    SshdFleet(directory, 1, None).write_inventory()
    for line in sys.stdin:
        print(json.dumps(time_run(directory, **json.loads(line))), flush=True)


if __name__ == "__main__":
    main()
