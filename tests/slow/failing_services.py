"""Helpers for changes whose services fail."""

import asyncio

from tests.engine.path.network import Network
from tests.engine.path.scenarios import run_step

MOUNT_TMPFS = "mount -t tmpfs tmpfs /run; mount -t tmpfs tmpfs /var/log; cd /run\n"


async def perform(net: Network, step: str) -> None:
    target, _, script = step.partition(" ")
    if not target.endswith("!"):
        await run_step(net, step)
        return
    argv = ["nsenter", "-t", str(net.pids[target[:-1]]), "-n", "-m", "-p", "sh", "-ec", f"cd /run; {script}"]
    child = await asyncio.create_subprocess_exec(*argv, stdout=asyncio.subprocess.DEVNULL)
    assert await child.wait() == 0, step


async def prepare(net: Network, *steps: str) -> None:
    for host in net.pids:
        await perform(net, f"{host}! {MOUNT_TMPFS}mount -t sysfs sysfs /sys")
    for step in (*steps, "wait 3"):
        await perform(net, step)
