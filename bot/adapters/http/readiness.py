"""Queries the readiness endpoint of a running bot."""

import json
from collections.abc import Mapping

import aiohttp

from bot.adapters.http.server import parse_address, read_at_most
from bot.core.errors import ConfigError
from bot.core.text import sanitize_text

TIMEOUT_SECONDS = 10
MAX_RESPONSE_BYTES = 100_000
ANY_ADDRESS: Mapping[str, str] = {"": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104 - the listen address


async def read_readiness(listen: str) -> Mapping[str, str]:
    """Query `/readyz` and return each component's failure reason, or "". Raises ConfigError on a bad response."""
    host, port = parse_address(listen)
    host = ANY_ADDRESS.get(host, host)
    url_host = f"[{host}]" if ":" in host else host
    url = f"http://{url_host}:{port}/readyz"
    try:
        async with (
            aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)) as session,
            session.get(url, allow_redirects=False) as reply,
        ):
            answer = json.loads(await read_at_most(reply.content, MAX_RESPONSE_BYTES) or "")
        return {str(name): "" if part["ok"] else str(part.get("why", "")) for name, part in answer["checks"].items()}
    except (aiohttp.ClientError, TimeoutError, ValueError, LookupError, TypeError, AttributeError) as error:
        detail = sanitize_text(str(error) or type(error).__name__)
        raise ConfigError(f"no valid netdiag response from {url} ({detail})") from None
