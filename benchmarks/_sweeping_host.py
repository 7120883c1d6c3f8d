"""`netdiag serve` with a sweep every 10 s, beside a real sshd. It runs as process 1 of its own namespaces.

Each request is a line of JSON with the seconds to wait. The answer has the bot's memory and open files after that time.
"""

import asyncio
import json
import os
import sys
from pathlib import Path

from benchmarks._busy_host import bring_up_loopback
from benchmarks._replayed import read_memory_mb
from benchmarks._serving import describe_host, start_bot, start_sshd
from benchmarks._sshd import PORT, host_address
from netdiag_demo.fleet.inventory_files import write_policy, write_yaml
from netdiag_demo.fleet.replay import RECORDINGS
from netdiag_demo.slack import LocalSlack

RECORDED_HOSTS = ("node-1", "node-2", "node-3", "node-4")


async def serve(directory: Path) -> None:
    hosts = {name: {"transport": "replay", "recording": str(RECORDINGS / f"{name}.yaml")} for name in RECORDED_HOSTS}
    hosts["web-1"] = describe_host(directory, host_address(0), PORT)
    async with await LocalSlack.start() as slack:
        inventory = directory / "inventory"
        inventory.mkdir()
        write_policy(inventory, {name: {"slack": slack.people[name]} for name in ("alice", "bob")}, "never")
        sweep = {"every": "10s", "target": "all", "quiet": "digest", "channel": slack.channels["netdiag-audit"]}
        write_yaml(inventory / "sweeps.yaml", {"sweeps": {"fleet": sweep}})
        bot = await start_bot(slack, directory, hosts)
        while line := await asyncio.to_thread(sys.stdin.readline):
            await slack.command("alice", "#netops", "/netdiag web-1")
            await asyncio.sleep(json.loads(line)["seconds"])
            log = (directory / "bot.log").read_text(errors="replace")
            if bot.returncode is not None:
                raise SystemExit(f"the bot exited: {log[-600:]}")
            sample = {
                "sweeps": log.count("sweep.told"),
                "mb": read_memory_mb(bot.pid, "VmRSS"),
                "files": len(os.listdir(f"/proc/{bot.pid}/fd")),
            }
            print(json.dumps(sample), flush=True)


def main() -> None:
    directory = Path(sys.argv[1])
    bring_up_loopback()
    start_sshd(directory)
    asyncio.run(serve(directory))


if __name__ == "__main__":
    main()
