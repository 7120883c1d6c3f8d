"""Serves `/healthz`, which only shows that the event loop is running, and `/readyz`, which lists failing parts."""

import asyncio
import json
import time
from collections.abc import Awaitable, Callable, Mapping

import structlog
from aiohttp import web

from bot.adapters.http.server import Handler, Reply
from bot.core.text import sanitize_text

ReadinessCheck = Callable[[], Awaitable[str | None]]
"""Returns the reason a component is not ready, or None. `/readyz` shows it without authentication."""
MAX_REASON_LENGTH = 2_000
TIMEOUT_SECONDS = 5.0
"""Timeout for one check, in seconds."""
CACHE_SECONDS = 2.0
"""Seconds to cache the result, so that frequent polling causes no extra work."""

log = structlog.get_logger()


def health_handlers(checks: Mapping[str, ReadinessCheck]) -> tuple[Handler, Handler]:
    failure_reason_by_check: dict[str, str] = {}
    lock = asyncio.Lock()
    checked_at = -CACHE_SECONDS

    async def alive(_request: web.BaseRequest) -> Reply:
        return Reply(200, "ok\n")

    async def ready(_request: web.BaseRequest) -> Reply:
        nonlocal checked_at
        async with lock:
            if time.monotonic() - checked_at >= CACHE_SECONDS:
                failure_reason_by_check.update(await run_checks(checks))
                checked_at = time.monotonic()
        is_ready = not any(failure_reason_by_check.values())
        check_statuses = {
            name: {"ok": False, "why": reason} if reason else {"ok": True}
            for name, reason in failure_reason_by_check.items()
        }
        body = json.dumps({"ready": is_ready, "checks": check_statuses}, indent=2) + "\n"
        return Reply(200 if is_ready else 503, body, "application/json")

    return alive, ready


async def run_checks(checks: Mapping[str, ReadinessCheck]) -> Mapping[str, str]:
    reasons = await asyncio.gather(*(run_check(name, check) for name, check in checks.items()))
    return dict(zip(checks, reasons, strict=True))


async def run_check(name: str, check: ReadinessCheck) -> str:
    """The reason a component is not ready, or "". A check that hangs or raises must not stop the bot."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            reason = await check() or ""
            return sanitize_text(reason.replace("\n", "; "), MAX_REASON_LENGTH)
    except TimeoutError:
        return f"timed out after {TIMEOUT_SECONDS:.0f} s"
    except Exception:
        log.exception("health.failed", check=name)
        return "the check itself failed; see the log"
