"""Simulates a fleet: one real sshd that listens on all of 127.0.0.0/8, in its own namespaces.

This module runs as process 1 of these namespaces. It starts the sshd and the clients (`_ssh_clients`), each in its own
process. Requests and answers are lines of JSON. On a machine with cgroup v2, the sshd and everything it starts are in
one cgroup, which counts the CPU time of the hosts' side.
"""

import getpass
import json
import shutil
import socket
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from benchmarks._busy_host import bring_up_loopback

SSHD = "/usr/sbin/sshd"
PORT = 2222
_CONFIG = """\
Port {port}
ListenAddress 0.0.0.0
HostKey {place}/host
AuthorizedKeysFile {place}/id.pub
PasswordAuthentication no
KbdInteractiveAuthentication no
PermitRootLogin prohibit-password
UsePAM no
UseDNS no
StrictModes no
PidFile none
LogLevel ERROR
MaxStartups 1000
PermitUserRC no
PerSourcePenalties no
"""
_START_TIMEOUT = 10.0


def host_address(number: int) -> str:
    """The address of the host with that number."""
    return f"127.1.{number // 250}.{number % 250 + 1}"


_SHELL_STARTUP_FILES = (".bashrc", ".zshenv", ".kshrc")
"""Start-up files of shells. A slow one would distort the results of clients that start a shell for each command."""


def hide_startup_files() -> None:
    """Hide the start-up files of this user, in this mount namespace only."""
    for name in _SHELL_STARTUP_FILES:
        if (path := Path.home() / name).is_file():
            subprocess.run(["mount", "--bind", "/dev/null", path], check=True)


class SshdFleet:
    """The sshd and the running clients."""

    def __init__(self, directory: Path, max_hosts: int, cgroup: Path | None) -> None:
        self.directory = directory
        self._cgroup = cgroup
        self._clients: dict[str, subprocess.Popen[str]] = {}
        for name in ("host", "id"):
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory / name], check=True)
        key = " ".join((directory / "host.pub").read_text().split()[:2])
        known_hosts = "".join(f"[{host_address(number)}]:{PORT} {key}\n" for number in range(max_hosts))
        (directory / "known_hosts").write_text(known_hosts)
        self._start_sshd()

    def _start_sshd(self) -> None:
        config = _CONFIG.format(port=PORT, place=self.directory)
        (self.directory / "config").write_text(config)
        result = subprocess.run(
            [SSHD, "-t", "-f", self.directory / "config"], capture_output=True, text=True, check=False
        )
        if "PerSourcePenalties" in result.stderr:  # sshd before 9.8 does not know this option
            (self.directory / "config").write_text(config.replace("PerSourcePenalties no\n", ""))
        if self._cgroup:
            launch_script = f'echo $$ >{self._cgroup}/cgroup.procs; exec "$@"'
        else:
            launch_script = 'exec "$@"'
        log = (self.directory / "log").open("wb")
        server = subprocess.Popen(
            ["sh", "-c", launch_script, "sh", SSHD, "-D", "-e", "-f", self.directory / "config"],
            stderr=log,
            stdin=subprocess.DEVNULL,
        )
        deadline = time.monotonic() + _START_TIMEOUT
        while True:
            try:
                socket.create_connection((host_address(0), PORT), 1.0).close()
            except OSError:
                if server.poll() is not None or time.monotonic() > deadline:
                    raise SystemExit(f"sshd did not start: {(self.directory / 'log').read_text()}") from None
                time.sleep(0.02)
            else:
                return

    def start(self, peer: str, count: int) -> None:
        """Start a client for `count` hosts."""
        directory = self.directory / peer.replace(", ", "-")
        shutil.rmtree(directory, ignore_errors=True)
        directory.mkdir()
        for name in ("id", "known_hosts"):
            shutil.copy(self.directory / name, directory / name)
        argv = [sys.executable, "-m", "benchmarks._ssh_clients", peer, str(directory), str(count)]
        self._clients[peer] = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def round(self, peer: str, mode: str, program: str) -> dict[str, float]:
        """Run one round of one client: seconds, CPU seconds of client and hosts, and hosts that answered."""
        process = self._clients[peer]
        assert process.stdin is not None
        assert process.stdout is not None
        cpu_before = self.cpu_seconds()
        process.stdin.write(json.dumps({"mode": mode, "program": program}) + "\n")
        process.stdin.flush()
        sample: dict[str, float] = json.loads(process.stdout.readline())
        return {**sample, "hosts": self.cpu_seconds() - cpu_before}

    def stop(self) -> None:
        """Stop all clients."""
        for process in self._clients.values():
            assert process.stdin is not None
            process.stdin.close()
            process.wait(120)
        self._clients.clear()

    def write_inventory(self) -> Path:
        """Write an inventory with the first host as web-1, and return its path."""
        host = {"address": host_address(0), "port": PORT, "user": getpass.getuser(), "sudo": False}
        host |= {"key": str(self.directory / "id"), "known_hosts": str(self.directory / "known_hosts")}
        path = self.directory / "hosts.yaml"
        path.write_text(json.dumps({"hosts": {"web-1": host}}))
        return path

    def cpu_seconds(self) -> float:
        """The CPU time of the hosts' side so far. 0 without a cgroup."""
        if self._cgroup is None:
            return 0.0
        words = (self._cgroup / "cpu.stat").read_text().split()
        return int(words[words.index("usage_usec") + 1]) / 1e6


def main() -> None:
    bring_up_loopback()
    hide_startup_files()
    Path("/run/sshd").mkdir(exist_ok=True)
    directory, max_hosts, cgroup = sys.argv[1:]
    fleet = SshdFleet(Path(directory), int(max_hosts), Path(cgroup) if cgroup else None)
    for line in sys.stdin:
        request: dict[str, Any] = json.loads(line)
        print(json.dumps(getattr(fleet, request.pop("do"))(**request)), flush=True)


if __name__ == "__main__":
    main()
