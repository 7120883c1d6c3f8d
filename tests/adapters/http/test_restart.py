"""A real process is killed right after it has stored an alert. The next process posts the alert exactly once."""

import asyncio
import os
import shutil
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import aiohttp
import pytest

from netdiag_demo.slack import LocalSlack, StoredMessage
from tests.fakes.alerts import make_body, make_raw_alert

pytestmark = pytest.mark.integration

TOKEN = "s3cret-of-alertmanager"
ALERTS = "channel: CHANNEL\ndefault: {host: '{instance}', playbooks: [clock]}\n"


@asynccontextmanager
async def run_server(env: dict[str, str], url: str) -> AsyncIterator[asyncio.subprocess.Process]:
    """Start `netdiag serve` and wait until it answers."""
    bot = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "bot", "serve", env=env, stderr=asyncio.subprocess.DEVNULL
    )
    try:
        async with asyncio.timeout(60), aiohttp.ClientSession() as session:
            while bot.returncode is None:
                try:
                    async with session.get(f"{url}/healthz") as response:
                        if response.status == 200:
                            break
                except aiohttp.ClientError:
                    pass
                await asyncio.sleep(0.05)
        assert bot.returncode is None, "it ended before it answered"
        yield bot
    finally:
        if bot.returncode is None:
            bot.terminate()
        async with asyncio.timeout(60):
            await bot.wait()


async def post(url: str, data: bytes) -> int:
    headers = {"Content-Type": "application/json", "Authorization": f"Bearer {TOKEN}"}
    async with (
        aiohttp.ClientSession() as session,
        session.post(f"{url}/alerts", data=data, headers=headers) as response,
    ):
        return response.status


@pytest.mark.parametrize("after", [0.0, 0.5])
async def test_alert_accepted_before_a_kill_is_posted_once_after_restart(
    tmp_path: Path, unused_tcp_port: int, after: float
) -> None:
    inventory = tmp_path / "inventory"
    inventory.mkdir()
    (inventory / "hosts.yaml").write_text("hosts: {here: {address: localhost, transport: local, sudo: false}}\n")
    playbooks = tmp_path / "playbooks"
    playbooks.mkdir()
    shutil.copy(Path(__file__).parents[3] / "playbooks/clock.yaml", playbooks)
    url = f"http://127.0.0.1:{unused_tcp_port}"
    async with await LocalSlack.start(rates=False) as slack:
        (inventory / "alerts.yaml").write_text(ALERTS.replace("CHANNEL", slack.channels["netops"]))
        env = {
            "PATH": os.environ["PATH"],
            "HOME": str(tmp_path),
            "NETDIAG_STATE": str(tmp_path / "state"),
            "NETDIAG_INVENTORY": str(inventory),
            "NETDIAG_PLAYBOOKS": str(playbooks),
            "NETDIAG_SLACK_BOT_TOKEN": slack.bot_token,
            "NETDIAG_SLACK_APP_TOKEN": slack.app_token,
            "NETDIAG_SLACK_API_URL": slack.api_url,
            "NETDIAG_HTTP_LISTEN": f"127.0.0.1:{unused_tcp_port}",
            "NETDIAG_ALERTS_TOKEN": TOKEN,
            "NETDIAG_WINDOW": "0.2",
        }
        async with run_server(env, url) as bot:
            assert await post(url, make_body(make_raw_alert(instance="here"))) == 200
            await asyncio.sleep(after)
            bot.kill()
            await bot.wait()
        async with run_server(env, url):
            parent = await _wait_for_diagnosis(slack)
        assert len(_list_alert_messages(slack)) == 1
        reply_texts = [reply.text + str(reply.blocks) for reply in slack.thread("netops", parent.ts)]
        assert len(reply_texts) == len(set(reply_texts)), "no reply is there twice"


def _list_alert_messages(slack: LocalSlack) -> list[StoredMessage]:
    return [message for message in slack.messages("netops") if "Down" in message.text]


async def _wait_for_diagnosis(slack: LocalSlack) -> StoredMessage:
    async with asyncio.timeout(60):
        while True:
            for message in _list_alert_messages(slack):
                if "by these checks" in message.text + str(message.blocks):
                    return message
            await asyncio.sleep(0.1)
