"""A busy host with a real sshd, `netdiag serve` and the local Slack. It runs as process 1 of its own namespaces.

With the address of a booted machine instead of a size, it runs only the bot and Slack, for that machine.

Each request is a line of JSON that names a tool and a command. The answer is the time in seconds until its result.
"""

import asyncio
import json
import subprocess
import sys
import time
from pathlib import Path

from benchmarks._busy_host import HostSize, start_processes
from benchmarks._services import format_iptables_services
from benchmarks._serving import describe_host, start_bot, start_sshd
from benchmarks._sshd import PORT, host_address
from netdiag_demo.slack import LocalSlack

CHANNEL = "#netops"
TIMEOUT = 60.0
PAUSE_SECONDS = 3.0
"""The bot accepts 20 runs per minute from one user."""


async def time_bot(slack: LocalSlack, command: str) -> float:
    """From the slash command until Slack has the table. Raises RuntimeError for an incomplete one."""
    await asyncio.sleep(PAUSE_SECONDS)
    earlier_count = len(slack.messages(CHANNEL))

    def list_answers() -> list[str]:
        messages = slack.messages(CHANNEL)[earlier_count:]
        return [message.text for message in messages if message.text.startswith("web-1: ")]

    started = time.monotonic()
    outcome = await slack.command("alice", CHANNEL, f"/netdiag show web-1 {command}")
    try:
        await slack.wait_until(list_answers, TIMEOUT)
    except TimeoutError:
        messages = (*slack.messages(CHANNEL)[earlier_count:], *slack.ephemerals("alice"))
        raise RuntimeError(f"no table for {command} ({outcome}): {[message.text for message in messages]}") from None
    seconds = time.monotonic() - started
    if "incomplete" in list_answers()[0] or "unknown" in list_answers()[0]:
        raise RuntimeError(list_answers()[0])
    return seconds


def time_ssh(directory: Path, address: str, port: int, command: str, *, shares_connection: bool) -> float:
    options = [f"UserKnownHostsFile={directory}/known_hosts", f"IdentityFile={directory}/id", f"Port={port}"]
    if shares_connection:
        options += ["ControlMaster=auto", f"ControlPath={directory}/control", "ControlPersist=600"]
    argv = ["ssh", "-F", "none", *(f"-o{option}" for option in options), f"root@{address}", command]
    started = time.monotonic()
    subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
    return time.monotonic() - started


async def serve(directory: Path, address: str, port: int) -> None:
    async with await LocalSlack.start() as slack:
        await start_bot(slack, directory, {"web-1": describe_host(directory, address, port)})
        while line := await asyncio.to_thread(sys.stdin.readline):
            request = json.loads(line)
            if request["tool"] == "netdiag":
                seconds = await time_bot(slack, request["command"])
            else:
                is_shared = request["tool"] == "shared_ssh"
                seconds = time_ssh(directory, address, port, request["command"], shares_connection=is_shared)
            print(json.dumps(seconds), flush=True)


def start_busy_host(directory: Path, size: HostSize) -> None:
    # The NAT rules come first, so that conntrack tracks the connections.
    subprocess.run(["iptables-nft-restore"], input=format_iptables_services(5_000), text=True, check=True)
    start_processes(size)
    start_sshd(directory)


def main() -> None:
    directory, host = Path(sys.argv[1]), json.loads(sys.argv[2])
    if "address" in host:
        asyncio.run(serve(directory, host["address"], 22))
    else:
        start_busy_host(directory, HostSize(**host))
        asyncio.run(serve(directory, host_address(0), PORT))


if __name__ == "__main__":
    main()
