"""Sends requests to the HTTP API."""

import hashlib
import io
from types import MappingProxyType
from typing import Any

import aiohttp

from bot.core.change.policy import AssistantRules

TOKEN = "a-token-that-a-portal-has"
RULES = AssistantRules(
    requests_per_hour=4, tokens=MappingProxyType({hashlib.sha256(TOKEN.encode()).hexdigest(): ("alice", "portal")})
)


async def post(base: str, name: str, payload: Any = None, token: str = TOKEN) -> tuple[int, Any]:
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    if isinstance(payload, bytes):
        payload = io.BytesIO(payload)  # aiohttp warns about a large body that is not a stream
    url = f"{base}/api/v1/{name}"
    body = {} if payload is None else {"data": payload}
    async with aiohttp.ClientSession(headers=headers) as session, session.post(url, **body) as reply:
        return reply.status, await reply.json()
