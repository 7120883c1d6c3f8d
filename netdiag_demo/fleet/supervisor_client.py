"""Starts the supervisor of a fleet, sends it commands, and runs commands in the namespaces of hosts."""

import asyncio
import contextlib
import json
import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from netdiag_demo.fleet.disk import HERE
from netdiag_demo.fleet.machine import CLEAN_ENVIRONMENT, FleetError

COMMAND_TIMEOUT = 90.0  # seconds that the supervisor has for one command
ALL_NAMESPACES = ("-n", "-u", "-i", "-m", "-p", "-C")  # every namespace of a host


async def start_supervisor(directory: Path, hosts: int, parts: Sequence[str], mode: str) -> asyncio.subprocess.Process:
    """Start a supervisor. It stops its fleet when this process closes the pipe or ends."""
    argv = [sys.executable, "-m", "netdiag_demo.fleet.supervisor", str(os.getpid()), str(directory)]
    argv += [str(hosts), " ".join(parts), mode]
    return await asyncio.create_subprocess_exec(
        *("unshare", "--mount", "--propagation", "private", *argv),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        env={**CLEAN_ENVIRONMENT, "PYTHONPATH": str(HERE.parent.parent)},
        limit=1 << 20,
        start_new_session=True,
    )


async def send_command(supervisor: asyncio.subprocess.Process, command: dict[str, Any]) -> dict[str, Any]:
    """Send the supervisor a command and return its answer. Raises FleetError with its error message."""
    assert supervisor.stdin is not None
    assert supervisor.stdout is not None
    with contextlib.suppress(ConnectionError):  # it has ended, but its last answer can still be read
        supervisor.stdin.write(json.dumps(command).encode() + b"\n")
        await supervisor.stdin.drain()
    async with asyncio.timeout(COMMAND_TIMEOUT):
        line = await supervisor.stdout.readline()
    if not line:
        raise FleetError("the fleet has stopped because its supervisor process exited")
    answer: dict[str, Any] = json.loads(line)
    if "error" in answer:
        raise FleetError(answer["error"])
    return answer


async def stop_supervisor(supervisor: asyncio.subprocess.Process) -> None:
    """Close the supervisor's pipe, which stops the fleet, and wait until it has ended."""
    assert supervisor.stdin is not None
    supervisor.stdin.close()
    try:
        async with asyncio.timeout(COMMAND_TIMEOUT):
            await supervisor.wait()
    except TimeoutError:
        supervisor.kill()
        await supervisor.wait()
        raise FleetError("the fleet did not stop in time and was killed; the next one removes its leftovers") from None


async def run_in_namespaces(
    pid: int, argv: Sequence[str], stdin: str, within: float
) -> subprocess.CompletedProcess[str]:
    """Run a command in every namespace of a process. Raises TimeoutError after `within` seconds."""
    pipe = asyncio.subprocess.PIPE
    child = await asyncio.create_subprocess_exec(
        *("nsenter", "-t", str(pid), *ALL_NAMESPACES, "--", *argv),
        stdin=pipe,
        stdout=pipe,
        stderr=pipe,
        env=CLEAN_ENVIRONMENT,
        start_new_session=True,
    )
    try:
        async with asyncio.timeout(within):
            out, err = await child.communicate(stdin.encode())
    finally:
        if child.returncode is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(child.pid, signal.SIGKILL)
            await child.wait()
    assert child.returncode is not None
    texts = (out.decode(errors="replace"), err.decode(errors="replace"))
    return subprocess.CompletedProcess(list(argv), child.returncode, *texts)
