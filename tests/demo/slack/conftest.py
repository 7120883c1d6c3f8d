"""Fixtures that connect an unmodified Bolt app, or a plain Socket Mode client, to a local Slack."""

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Any

import aiohttp
import pytest
from slack_bolt.adapter.socket_mode.async_handler import AsyncSocketModeHandler
from slack_bolt.async_app import AsyncApp
from slack_sdk.web.async_client import AsyncWebClient

from netdiag_demo.slack import LocalSlack, Manifest
from netdiag_demo.slack.manifest import Shortcut

Listeners = Callable[[AsyncApp], None]
AckHandler = Callable[[dict[str, Any]], dict[str, Any] | None]

MANIFEST = Manifest(shortcuts=(Shortcut("Diagnose", "diagnose", "global"), Shortcut("Look into it", "look", "message")))


@pytest.fixture(autouse=True)
def no_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    """Remove proxy settings, because the SDK would also use the proxy for loopback connections."""
    for name in list(os.environ):
        if name.lower() in ("http_proxy", "https_proxy") or name in ("SLACK_CLIENT_ID", "SLACK_CLIENT_SECRET"):
            monkeypatch.delenv(name)


@asynccontextmanager
async def workspace() -> AsyncIterator[LocalSlack]:
    """Start a workspace without rate limits. An exception in its background tasks fails the test."""
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST) as local_slack:
        yield local_slack
        assert local_slack.failures == ()


@asynccontextmanager
async def open_client(slack: LocalSlack) -> AsyncIterator[AsyncWebClient]:
    """Return the SDK's client, as the bot uses it."""
    async with aiohttp.ClientSession() as session:
        yield AsyncWebClient(token=slack.bot_token, base_url=slack.api_url, session=session)


@pytest.fixture
async def slack() -> AsyncIterator[LocalSlack]:
    async with workspace() as local_slack:
        yield local_slack


@pytest.fixture
async def client(slack: LocalSlack) -> AsyncIterator[AsyncWebClient]:
    async with open_client(slack) as web_client:
        yield web_client


@asynccontextmanager
async def connected(slack: LocalSlack, listeners: Listeners) -> AsyncIterator[AsyncSocketModeHandler]:
    """Connect a Bolt app with these listeners while the `with` block runs."""
    async with aiohttp.ClientSession() as session:
        app = AsyncApp(client=AsyncWebClient(token=slack.bot_token, base_url=slack.api_url, session=session))
        listeners(app)
        handler = AsyncSocketModeHandler(app, slack.app_token, ping_interval=1)
        connection_count = slack.connections
        await handler.connect_async()
        await slack.wait_until(lambda: slack.connections > connection_count)
        try:
            yield handler
        finally:
            await handler.close_async()


@pytest.fixture
async def bolt(slack: LocalSlack) -> AsyncIterator[Callable[[Listeners], Awaitable[AsyncSocketModeHandler]]]:
    """`await bolt(listeners)` connects an app with these listeners until the test ends."""
    async with AsyncExitStack() as stack:

        async def connect(listeners: Listeners) -> AsyncSocketModeHandler:
            return await stack.enter_async_context(connected(slack, listeners))

        yield connect


@asynccontextmanager
async def raw_socket(slack: LocalSlack, answer: AckHandler) -> AsyncIterator[list[dict[str, Any]]]:
    """Connect a plain Socket Mode client. It acknowledges with `answer(envelope)`, unless that is None."""
    received: list[dict[str, Any]] = []
    async with aiohttp.ClientSession() as session:
        headers = {"Authorization": f"Bearer {slack.app_token}"}
        async with session.post(f"{slack.api_url}apps.connections.open", headers=headers) as reply:
            url = (await reply.json())["url"]
        async with session.ws_connect(url) as socket, _pump(socket, received, answer):
            await slack.wait_until(lambda: slack.connections)
            yield received


@asynccontextmanager
async def _pump(
    socket: aiohttp.ClientWebSocketResponse, received: list[dict[str, Any]], answer: AckHandler
) -> AsyncIterator[None]:
    async def listen() -> None:
        async for frame in socket:
            envelope = frame.json()
            received.append(envelope)
            payload = answer(envelope) if "envelope_id" in envelope else None
            if payload is not None:
                await socket.send_json({"envelope_id": envelope["envelope_id"], "payload": payload})

    async with asyncio.TaskGroup() as group:
        listen_task = group.create_task(listen())
        try:
            yield
        finally:
            listen_task.cancel()


@pytest.fixture
def socket() -> Any:
    """`async with socket(slack, answer) as heard` connects a plain Socket Mode client."""
    return raw_socket


@pytest.fixture
def button() -> Callable[..., dict[str, Any]]:
    """`button(action_id, label)` returns an actions block with one button."""

    def make_button(action_id: str, label: str = "Press", **extra: Any) -> dict[str, Any]:
        text = {"type": "plain_text", "text": label}
        element = {"type": "button", "action_id": action_id, "text": text, **extra}
        return {"type": "actions", "block_id": f"b-{action_id}", "elements": [element]}

    return make_button
