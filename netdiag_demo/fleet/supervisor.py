"""Runs a fleet in a separate process that stops it even if the fleet's owner crashes.

The supervisor has its own mount namespace. It reads commands as lines of JSON from standard input and answers each with
a line on standard output. It stops the fleet on the command `down`, when the pipe closes, or when the owner has ended.
If the supervisor itself is killed, parent death signals end the hosts, and the next fleet to start removes the rest.
"""

import contextlib
import json
import os
import select
import signal
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from netdiag_demo.fleet.instance_number import claim_instance, lock_directory
from netdiag_demo.fleet.machine import FleetError
from netdiag_demo.fleet.pidfd import open_pidfd
from netdiag_demo.fleet.runtime import COMMANDS, FleetRuntime

LOCK_TIMEOUT = 5.0  # seconds to wait for the directory while the fleet of a killed owner is still stopping


def read_commands(owner_pid: int, run_timers: Callable[[], float | None]) -> Iterator[dict[str, Any]]:
    """Yield the owner's commands until the pipe closes or the owner ends.

    `run_timers` is called before each wait for input. It returns the seconds until it must be called again, or None.
    """
    poll = select.poll()
    buffer = b""
    owner_pidfd = open_pidfd(owner_pid)
    poll.register(0, select.POLLIN)
    poll.register(owner_pidfd, select.POLLIN)
    while True:
        seconds = run_timers()
        timeout_ms = None if seconds is None else max(0.0, seconds) * 1000
        ready_fds = dict(poll.poll(timeout_ms))
        if 0 in ready_fds:
            chunk = os.read(0, 65536)
            if not chunk:
                return
            *lines, buffer = (buffer + chunk).split(b"\n")
            yield from (json.loads(line) for line in lines)
        elif owner_pidfd in ready_fds:
            return


def send_answer(answer: dict[str, Any]) -> None:
    """Send an answer to the owner, which may have ended."""
    with contextlib.suppress(OSError):
        os.write(1, json.dumps(answer).encode() + b"\n")


def main() -> None:
    """Serve one owner. Its first command is `up`."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the owner handles Ctrl-C
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    os.umask(0o022)  # sshd refuses directories that are writable by a group
    owner_pid = int(sys.argv[1])
    directory = sys.argv[2]
    host_count = int(sys.argv[3])
    parts = sys.argv[4].split()
    mode = sys.argv[5]
    try:
        lock_fd = lock_directory(Path(directory), timeout=LOCK_TIMEOUT)
        runtime = FleetRuntime(claim_instance(), host_count, parts, mode)
    except (FleetError, OSError, ValueError) as error:
        send_answer({"error": str(error)})
        return
    try:
        for command in read_commands(owner_pid, runtime.end_faults):
            if command["do"] == "down":
                break
            try:
                send_answer(COMMANDS[command.pop("do")](runtime, **command))
            except (FleetError, OSError) as error:
                send_answer({"error": str(error)})
    finally:
        runtime.down()
        os.close(lock_fd)


if __name__ == "__main__":
    main()
