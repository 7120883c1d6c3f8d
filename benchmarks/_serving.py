"""Starts a real sshd, and `netdiag serve` beside the local Slack. Call these in namespaces of your own."""

import asyncio
import json
import os
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from benchmarks._sshd import SshdFleet, hide_startup_files
from netdiag_demo.slack import LocalSlack

CONNECT_TIMEOUT = 120.0


def start_sshd(directory: Path) -> None:
    hide_startup_files()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run"], check=True)
    Path("/run/sshd").mkdir()
    SshdFleet(directory, 1, None)


def describe_host(directory: Path, address: str, port: int) -> dict[str, Any]:
    """The inventory entry of a host that accepts the key in `directory`."""
    return {"address": address, "port": port, "user": "root", "key": str(directory / "id")}


async def start_bot(slack: LocalSlack, directory: Path, hosts: Mapping[str, Any]) -> asyncio.subprocess.Process:
    """Start the bot with the configuration in DIRECTORY/inventory, and wait until it has connected."""
    inventory = directory / "inventory"
    inventory.mkdir(exist_ok=True)
    (inventory / "hosts.yaml").write_text(json.dumps({"hosts": hosts}))
    (inventory / "known_hosts").write_text((directory / "known_hosts").read_text())
    settings = {
        "INVENTORY": str(inventory),
        "STATE": str(directory / "state"),
        "SSH_CONFIG": "none",
        "SLACK_API_URL": slack.api_url,
        "SLACK_BOT_TOKEN": slack.bot_token,
        "SLACK_APP_TOKEN": slack.app_token,
    }
    environment = os.environ | {f"NETDIAG_{name}": value for name, value in settings.items()}
    netdiag = Path(sys.executable).with_name("netdiag")
    with (directory / "bot.log").open("wb") as log:
        bot = await asyncio.create_subprocess_exec(
            netdiag, "serve", env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
        )
    await slack.wait_until(lambda: slack.connections, CONNECT_TIMEOUT)
    return bot
