"""Controls a fleet that another process owns, over a Unix socket of the owner.

The registry of instances lists the running fleets. The owner answers each request, one line of JSON, with another.
"""

import asyncio
import contextlib
import json
import os
import signal
import time
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from netdiag_demo.fleet import faults
from netdiag_demo.fleet.fleet import Fleet
from netdiag_demo.fleet.instance_number import REGISTRY, list_instances, read_metadata
from netdiag_demo.fleet.machine import FleetError, start_time

SOCKET: Final = "owner.sock"
ANSWER_TIMEOUT: Final = 240.0  # seconds
LINE_MAX: Final = 16 << 20


@dataclass(frozen=True, slots=True)
class RunningFleet:
    """A running fleet: its instance number, its directory and the PID of its owner."""

    instance: int
    directory: Path
    owner: int


def list_running_fleets() -> list[RunningFleet]:
    """Return every fleet on this machine whose owner is alive."""
    fleets = []
    for instance in list_instances():
        metadata = read_metadata(instance)
        if metadata and start_time(metadata["owner"]) is not None and (REGISTRY / str(instance) / SOCKET).exists():
            fleets.append(RunningFleet(instance, Path(metadata["directory"]), metadata["owner"]))
    return fleets


def select_fleet(directory: Path | None) -> RunningFleet:
    """Return the fleet in a directory, or the only running fleet. Raises FleetError if there is none or several."""
    fleets = [fleet for fleet in list_running_fleets() if directory is None or fleet.directory == directory.resolve()]
    if len(fleets) == 1:
        return fleets[0]
    if fleets:
        directories = ", ".join(str(fleet.directory) for fleet in fleets)
        raise FleetError(f"several fleets are running; select one with --in DIR: {directories}")
    if directory:
        raise FleetError(f"no fleet is running in {directory}")
    raise FleetError("no fleet is running")


@contextlib.asynccontextmanager
async def serve_requests(fleet: Fleet) -> AsyncIterator[None]:
    """Answer requests for a fleet while the `with` block runs."""

    async def handle_connection(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(ConnectionError):
            answer = await _handle_request(fleet, json.loads(await reader.readline()))
            writer.write(json.dumps(answer).encode() + b"\n")
            await writer.drain()
        writer.close()

    path = REGISTRY / str(fleet.instance) / SOCKET
    server = await asyncio.start_unix_server(handle_connection, str(path), limit=LINE_MAX)
    try:
        yield
    finally:
        server.close()
        path.unlink(missing_ok=True)


async def _handle_request(fleet: Fleet, request: dict[str, Any]) -> dict[str, Any]:
    try:
        match request:
            case {"do": "break", "fault": name}:
                await faults.inject_fault(fleet, name)
            case {"do": "heal", "fault": None}:
                await faults.heal_all_faults(fleet)
            case {"do": "heal", "fault": name}:
                await faults.heal_fault(fleet, name)
            case {"do": "exec", "host": host, "argv": argv, "stdin": stdin, "within": within}:
                result = await fleet.exec(host, argv, stdin=stdin, within=within)
                return {"code": result.returncode, "out": result.stdout, "err": result.stderr}
    except KeyError as error:
        return {"error": f"unknown fault or host: {error.args[0]}"}
    except (FleetError, TimeoutError) as error:
        return {"error": str(error) or "the request timed out"}
    return {
        "hosts": {name: [node.address, node.role.labels["role"]] for name, node in fleet.hosts.items()},
        "broken": sorted(fleet.broken),
    }


async def send_request(fleet: RunningFleet, **fields: Any) -> dict[str, Any]:
    """Send a request to a fleet's owner. Raises FleetError with the owner's error message."""
    try:
        async with asyncio.timeout(ANSWER_TIMEOUT):
            reader, writer = await asyncio.open_unix_connection(REGISTRY / str(fleet.instance) / SOCKET, limit=LINE_MAX)
            writer.write(json.dumps(fields).encode() + b"\n")
            line = await reader.readline()
            writer.close()
    except (OSError, TimeoutError) as error:
        raise FleetError(f"the fleet in {fleet.directory} is not responding: {error}") from error
    if not line:
        raise FleetError(f"the fleet in {fleet.directory} stopped before responding")
    answer: dict[str, Any] = json.loads(line)
    if "error" in answer:
        raise FleetError(answer["error"])
    return answer


def stop_fleet(fleet: RunningFleet, seconds: float = 60.0) -> None:
    """Stop a fleet and wait until it is gone. Raises FleetError on timeout."""
    with contextlib.suppress(ProcessLookupError):
        os.kill(fleet.owner, signal.SIGTERM)
    deadline = time.monotonic() + seconds
    while read_metadata(fleet.instance).get("owner") == fleet.owner:
        if time.monotonic() > deadline:
            raise FleetError(f"the fleet in {fleet.directory} did not stop in time; its owner is process {fleet.owner}")
        time.sleep(0.1)
