"""Serves the requests of the app: Web API, file uploads, response URLs and Socket Mode."""

import asyncio
import hmac
import json
from dataclasses import replace
from typing import Any

from aiohttp import web

from netdiag_demo.slack import response_urls
from netdiag_demo.slack.api import METHODS
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, check_scopes
from netdiag_demo.slack.fault_injection import ArmedFault
from netdiag_demo.slack.model import Json
from netdiag_demo.slack.state import RecordedCall, WorkspaceState

STATE_KEY = web.AppKey("desk", WorkspaceState)


async def read_arguments(request: web.Request) -> dict[str, Any]:
    """Return the arguments of a call, merged from the query and the form or JSON body. The body takes precedence."""
    args: dict[str, Any] = dict(request.query)
    if request.method != "POST" or not request.can_read_body:
        return args
    if request.content_type == "application/json":
        try:
            body = await request.json()
        except ValueError:
            raise ApiError("invalid_form_data") from None
        if not isinstance(body, dict):
            raise ApiError("invalid_array_arg")
        return args | body
    if request.content_type in ("application/x-www-form-urlencoded", "multipart/form-data"):
        return args | dict(await request.post())
    raise ApiError("invalid_post_type")


def check_token(state: WorkspaceState, method: ApiMethod, token: str) -> None:
    """Raise ApiError with Slack's error code if the token is missing, wrong, revoked or of the wrong type."""
    if not token:
        raise ApiError("not_authed")
    kind_by_token = {state.tokens.bot: "bot", state.tokens.app: "app"}
    kind = next(
        (
            kind
            for valid_token, kind in kind_by_token.items()
            if hmac.compare_digest(valid_token.encode(), token.encode())
        ),
        None,
    )
    if kind is None:
        raise ApiError("invalid_auth")
    if kind == "bot" and state.tokens.revoked:
        raise ApiError("token_revoked")
    if method.credential not in ("any", kind):
        raise ApiError("not_allowed_token_type")


def read_bearer_token(request: web.Request) -> str:
    """Return the bearer token of the Authorization header, or ""."""
    scheme, _, token = request.headers.get("Authorization", "").partition(" ")
    return token.strip() if scheme.lower() == "bearer" else ""


def run_call(state: WorkspaceState, name: str, token: str, call: ApiCall) -> tuple[int, Json, dict[str, str]]:
    """Run one Web API call. Returns the HTTP status, the reply and extra headers."""
    try:
        method = _find_method(name)
        check_token(state, method, token)
        if retry_after := _get_retry_after(state, method, call):
            return 429, {"ok": False, "error": "ratelimited"}, {"Retry-After": str(retry_after)}
        check_scopes(state, method, call)
        _raise_armed_error(state, name)
        # Slack lists the scopes of the token in each reply.
        if token == state.tokens.bot:
            headers = {"X-OAuth-Scopes": ",".join(sorted(state.manifest.scopes))}
        else:
            headers = {}
        return 200, {"ok": True, **_run_method(state, method, call)}, headers
    except ApiError as error:
        return 200, {"ok": False, "error": error.error, **error.extra}, {}


def _run_method(state: WorkspaceState, method: ApiMethod, call: ApiCall) -> Json:
    reply = method.handler(state, call)
    if state.organization is None:
        return reply
    return state.organization.shape_reply(method.name, reply)


def _find_method(name: str) -> ApiMethod:
    if name not in METHODS:
        raise ApiError("unknown_method", req_method=name)
    return METHODS[name]


def _get_retry_after(state: WorkspaceState, method: ApiMethod, call: ApiCall) -> int:
    """Return the seconds for Retry-After, from an armed fault or the method's tier, or 0 if the call may proceed."""
    fault = state.faults.take("rate_limit", method.name)
    if fault is not None:
        return int(fault.with_.get("retry_after", 1))
    return state.rates.try_acquire(method.name, method.tier, call.text("channel"), state.ids.now())


def _raise_armed_error(state: WorkspaceState, name: str) -> None:
    fault = state.faults.take("error", name)
    if fault is None:
        return
    messages = fault.with_.get("messages")
    extra = {"response_metadata": {"messages": messages}} if messages else {}
    raise ApiError(fault.with_.get("error", "internal_error"), **extra)


def _build_error_page(fault: ArmedFault) -> web.Response:
    """Slack's answer during an outage: an HTML page. A proxy in front of it may answer in plain `text` instead."""
    status = fault.with_.get("status", 503)
    if text := fault.with_.get("text"):
        return web.Response(status=status, text=text)
    page = "<!DOCTYPE html><html><head><title>Server Error | Slack</title></head><body>Server Error</body></html>"
    return web.Response(status=status, text=page, content_type="text/html")


async def handle_api_call(request: web.Request) -> web.StreamResponse:
    """Handle POST and GET /api/METHOD."""
    state = request.app[STATE_KEY]
    name = request.match_info["method"]
    try:
        args = await read_arguments(request)
    except ApiError as error:
        return web.json_response({"ok": False, "error": error.error})
    token = read_bearer_token(request) or str(args.pop("token", ""))
    if (fault := state.faults.take("status", name)) is not None:
        state.calls.append(RecordedCall(name, args, fault.with_.get("status", 503), {}))
        return _build_error_page(fault)
    if (slow_fault := state.faults.take("slow", name)) is not None:
        await asyncio.sleep(slow_fault.with_.get("seconds", 1.0))
    status, reply, headers = run_call(state, name, token, ApiCall(args))
    state.calls.append(RecordedCall(name, args, status, reply))
    if state.faults.take("lost_reply", name) is not None and request.transport is not None:
        request.transport.close()
    return web.json_response(reply, status=status, headers=headers)


async def handle_upload(request: web.Request) -> web.Response:
    """Receive the content of a file at the URL from files.getUploadURLExternal."""
    state = request.app[STATE_KEY]
    file = state.uploads.get(request.match_info["ticket"])
    if file is None:
        return web.Response(status=404, text="file_not_found")
    content = await request.read()
    if request.content_type == "multipart/form-data":
        parts = [part for part in (await request.post()).values() if isinstance(part, web.FileField)]
        content = parts[0].file.read() if parts else b""
    is_binary = file.mimetype.startswith("text/") and b"\0" in content
    kind = "application/octet-stream" if is_binary else file.mimetype
    state.uploads[request.match_info["ticket"]] = replace(file, content=content, mimetype=kind)
    return web.Response(text=f"OK - {len(content)}")


async def handle_response_url(request: web.Request) -> web.Response:
    """Handle a request to a response URL."""
    if (fault := request.app[STATE_KEY].faults.take("status", "response_url")) is not None:
        return _build_error_page(fault)
    try:
        body = json.loads(await request.text())
    except ValueError:
        return web.Response(status=400, text="invalid_payload")
    if not isinstance(body, dict):
        return web.Response(status=400, text="invalid_payload")
    status, text = response_urls.handle_response(request.app[STATE_KEY], request.match_info["id"], body)
    return web.Response(status=status, text=text)


async def handle_socket(request: web.Request) -> web.StreamResponse:
    """Handle a Socket Mode connection."""
    return await request.app[STATE_KEY].socket_mode.serve(request)


ROUTES = (
    web.post("/api/{method}", handle_api_call),
    web.get("/api/{method}", handle_api_call),
    web.post("/upload/v1/{ticket}", handle_upload),
    web.post("/hooks/{kind}/{team}/{id}", handle_response_url),
    web.get("/link/", handle_socket),
)
