"""Starts the bot with its HTTP endpoints."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import aiohttp

from bot.app import App, open_app
from bot.app.serve import run_bot
from bot.settings import Settings, load_settings
from netdiag_demo.slack import LocalSlack

TOKEN = "s3cret-of-alertmanager"
HOSTS = "hosts: {here: {address: localhost, transport: local, sudo: false}}\n"
ALERTS = """\
channel: CHANNEL
routes:
  - {name: clocks, match: {alertname: Down}, host: "{instance}", playbooks: [clock]}
"""


@dataclass
class RunningBot:
    app: App
    slack: LocalSlack
    base: str
    inventory: Path
    reload: asyncio.Event

    async def get(self, path: str) -> tuple[int, str]:
        async with aiohttp.ClientSession() as session, session.get(self.base + path) as response:
            return response.status, await response.text()

    async def post(self, body: bytes) -> int:
        headers = {"Content-Type": "application/json", "Authorization": f"Bearer {TOKEN}"}
        url = f"{self.base}/alerts"
        async with aiohttp.ClientSession() as session, session.post(url, data=body, headers=headers) as response:
            return response.status


def make_settings(tmp_path: Path, slack: LocalSlack, port: int) -> Settings:
    inventory = tmp_path / "inventory"
    inventory.mkdir(exist_ok=True)
    (inventory / "hosts.yaml").write_text(HOSTS)
    (inventory / "alerts.yaml").write_text(ALERTS.replace("CHANNEL", slack.channels["netops"]))
    tokens = {"slack_bot_token": slack.bot_token, "slack_app_token": slack.app_token, "slack_api_url": slack.api_url}
    http_settings = {"http_listen": f"127.0.0.1:{port}", "alerts_token": TOKEN, "window": 0.2}
    return load_settings(
        {"state": tmp_path / "state", "inventory": inventory, **tokens, **http_settings},
        environ={"HOME": str(tmp_path)},
    )


@asynccontextmanager
async def start_bot(tmp_path: Path, slack: LocalSlack, port: int) -> AsyncIterator[RunningBot]:
    settings = make_settings(tmp_path, slack, port)
    stop = asyncio.Event()
    ready = asyncio.Event()
    reload = asyncio.Event()
    async with open_app(settings) as app, asyncio.TaskGroup() as tasks:
        tasks.create_task(run_bot(app, stop=stop, ready=ready, reload=reload))
        async with asyncio.timeout(60):
            await ready.wait()
        try:
            yield RunningBot(app, slack, f"http://127.0.0.1:{port}", settings.inventory, reload)
        finally:
            stop.set()
