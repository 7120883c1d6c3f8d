"""Runs the real `netdiag` command under caps on memory and time."""

import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from tests.support.mounts import mount_empty

MEMORY_LIMIT_BYTES = 1 << 30
LIMIT_MEMORY = ("prlimit", f"--data={MEMORY_LIMIT_BYTES}")
NETDIAG = (*LIMIT_MEMORY, "--cpu=120", sys.executable, "-m", "bot")
NETDIAG_SERVE = (*LIMIT_MEMORY, "--cpu=600", sys.executable, "-m", "bot", "serve")
"""Posts to Slack are paced, so a bot can be busy for a quarter of an hour."""
SANDBOX = f"ip link set lo up; {mount_empty('/run', '/var/lib')}; mount -t sysfs none /sys"
MEASURE_USAGE = """\
import resource, subprocess, sys
status, used = subprocess.call(sys.argv[1:]), resource.getrusage(resource.RUSAGE_CHILDREN)
print("\\nusage", used.ru_utime + used.ru_stime, used.ru_maxrss >> 10)
sys.exit(status)
"""
"""A small parent process, because a child of pytest would inherit its peak memory."""


@dataclass(frozen=True, slots=True)
class Result:
    """How a command ended. `seconds` is CPU time, which hardly depends on the machine's load."""

    status: int
    text: str
    seconds: float
    megabytes: int


def build_environment(directory: Path) -> dict[str, str]:
    return {
        "PATH": os.environ["PATH"],
        "HOME": str(directory),
        "COLUMNS": "1000",
        "NETDIAG_STATE": str(directory / "state"),
        "NETDIAG_WINDOW": "0.2",
    }


def write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    file.chmod(0o755 if text.startswith("#!") else 0o644)


def run_netdiag(directory: Path, *args: str, before: str = "") -> Result:
    """Run netdiag in `directory`, in namespaces with only loopback, after the shell commands `before`."""
    isolation_prefix = ("timeout", "-s", "KILL", "800", "unshare", "-nmpf", "--kill-child", "--mount-proc")
    script = f'{{ {SANDBOX}\n{before}\n}} >setup.log 2>&1; "$@"'
    argv = [*isolation_prefix, "sh", "-ec", script, "sh", sys.executable, "-Sc", MEASURE_USAGE, *NETDIAG, *args]
    process = subprocess.run(
        argv, cwd=directory, env=build_environment(directory), stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False,
    )  # fmt: skip
    text, separator, usage = process.stdout.rpartition("\nusage ")
    assert separator, (directory / "setup.log").read_text()
    result = Result(process.returncode, text, float(usage.split()[0]), int(usage.split()[1]))
    print(f"{' '.join(args)[:60]}: status {result.status}, {result.seconds:.1f} s, {result.megabytes} MB")
    assert "Traceback" not in text, text[-2000:]
    return result
