"""Serves `/api/v1` to assistants and scripts, authenticated by the tokens in the access policy."""

import asyncio
import hashlib
import json
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from typing import Any

from aiohttp import web

from bot import __version__
from bot.adapters.http.server import Handler, Reply, Routes, extend_deadline, read_at_most, read_bearer_token
from bot.core.assistant.answers import answer_refusal
from bot.core.errors import ConfigError, RequestError
from bot.engine.assistant.openapi import PREFIX, build_openapi
from bot.engine.assistant.operations import OPERATIONS
from bot.engine.assistant.service import TOO_DEEP_ERROR, Caller, RateLimitExceeded
from bot.engine.ports.store import StoreUnavailable

TIMEOUT_SECONDS = 300.0
"""Response timeout in seconds. A request may cover many hosts."""
SEND_SECONDS = 20.0
"""Additional seconds allowed for sending the response."""
MAX_REQUEST_BYTES = 64_000
NO_OBJECT = 'the request body must be a JSON object, such as {"target": "node-3"}'

FindCaller = Callable[[str], Caller | None]
"""Looks up a caller by the SHA-256 of its token. Raises ConfigError if the policy is invalid."""
CallOperation = Callable[[Caller, str, Mapping[str, Any]], Awaitable[Mapping[str, Any]]]
WRONG_TOKEN = "missing or wrong token: send Authorization: Bearer with a token from `assistants.tokens` in policy.yaml"  # noqa: S105 - a message


def api_routes(find_caller: FindCaller, call_operation: CallOperation) -> Routes:
    routes: dict[tuple[str, str], Handler] = {
        ("POST", f"{PREFIX}{name}"): _make_handler(name, find_caller, call_operation) for name in OPERATIONS
    }

    async def describe(_request: web.BaseRequest) -> Reply:
        return Reply(200, json.dumps(build_openapi(__version__)), "application/json")

    return {**routes, ("GET", f"{PREFIX}openapi.json"): describe}


def _make_handler(name: str, find_caller: FindCaller, call_operation: CallOperation) -> Handler:
    async def handle(request: web.BaseRequest) -> Reply:
        try:
            caller = find_caller(hashlib.sha256(read_bearer_token(request)).hexdigest())
        except ConfigError as error:  # the sender is unauthenticated, so the details go only to the log
            return replace(Reply.refusal(503, "the policy has an error: see `netdiag doctor`"), reason=str(error))
        if caller is None:
            return Reply.refusal(401, WRONG_TOKEN, WWW_Authenticate='Bearer realm="netdiag"')
        body = await read_at_most(request.content, MAX_REQUEST_BYTES)
        if body is None:
            return Reply.refusal(
                413, f"the request has more than {MAX_REQUEST_BYTES} bytes: split it into smaller ones"
            )
        extend_deadline(request, TIMEOUT_SECONDS + SEND_SECONDS)
        try:
            arguments = json.loads(body or b"{}")
        except RecursionError:
            return Reply.refusal(400, TOO_DEEP_ERROR)
        except ValueError:
            arguments = None
        if not isinstance(arguments, dict):
            return Reply.refusal(400, NO_OBJECT)
        return await _answer(caller, name, arguments, call_operation)

    return handle


async def _answer(caller: Caller, name: str, arguments: Mapping[str, Any], call_operation: CallOperation) -> Reply:
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            answer = await call_operation(caller, name, arguments)
    except TimeoutError:
        return Reply.refusal(504, f"timed out after {TIMEOUT_SECONDS:.0f} seconds: select fewer hosts")
    except RateLimitExceeded as error:
        return Reply.refusal(429, str(error), Retry_After="600")
    except RequestError as error:
        return Reply(400, json.dumps(answer_refusal(error)) + "\n", "application/json", reason=str(error))
    except (ConfigError, StoreUnavailable) as error:
        return Reply.refusal(503, str(error))
    return Reply(200, json.dumps(answer, ensure_ascii=False) + "\n", "application/json")
