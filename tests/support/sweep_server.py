"""Runs `netdiag serve` with sweeps."""

import asyncio
import os
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from netdiag_demo.slack import LocalSlack

ROOT = Path(__file__).parents[2]


@asynccontextmanager
async def run_server(slack: LocalSlack, directory: Path, window: float) -> AsyncIterator[asyncio.subprocess.Process]:
    """Start `netdiag serve`, and wait for Slack's hello."""
    connection_count = slack.connections
    variables = {
        "NETDIAG_STATE": str(directory / "state"),
        "NETDIAG_INVENTORY": str(directory / "inventory"),
        "NETDIAG_PLAYBOOKS": str(directory / "inventory/playbooks"),
        "NETDIAG_WINDOW": str(window),
        "NETDIAG_SLACK_BOT_TOKEN": slack.bot_token,
        "NETDIAG_SLACK_APP_TOKEN": slack.app_token,
        "NETDIAG_SLACK_API_URL": slack.api_url,
    }
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "bot", "serve", cwd=ROOT, env={**os.environ, **variables}
    )
    try:
        await slack.wait_until(lambda: slack.connections > connection_count, 60)
        yield process
    finally:
        if process.returncode is None:
            process.terminate()
        await process.wait()
