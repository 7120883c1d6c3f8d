"""Injects faults into the local Slack over HTTP. Requests need the admin token of this run.

curl -H "Authorization: Bearer $TOKEN" -d '{"kind": "drop", "at": "slash_commands"}' $URL/admin/faults
"""

import hmac
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import asdict, replace

from aiohttp import web

from netdiag_demo.slack.fault_injection import KINDS
from netdiag_demo.slack.model import Json
from netdiag_demo.slack.server import STATE_KEY, read_bearer_token
from netdiag_demo.slack.state import WorkspaceState


async def _request_reconnect(state: WorkspaceState, body: Json) -> None:
    await state.socket_mode.disconnect(body.get("reason", "refresh_requested"))


async def _break_sockets(state: WorkspaceState, _body: Json) -> None:
    await state.socket_mode.abort_connections()


async def _expire_trigger_ids(state: WorkspaceState, _body: Json) -> None:
    state.tickets.expire_triggers()


async def _exhaust_response_urls(state: WorkspaceState, _body: Json) -> None:
    state.tickets.exhaust_response_urls()


async def _revoke_bot_token(state: WorkspaceState, body: Json) -> None:
    state.tokens = replace(state.tokens, revoked=bool(body.get("revoked", True)))


async def _switch_rate_limits(state: WorkspaceState, body: Json) -> None:
    state.rates.enabled = bool(body.get("enabled", True))


async def _disarm_faults(state: WorkspaceState, _body: Json) -> None:
    state.faults.disarm()


IMMEDIATE_FAULTS: Mapping[str, tuple[str, Callable[[WorkspaceState, Json], Awaitable[None]]]] = {
    "disconnect": ("ask the app to reconnect, with a `reason`", _request_reconnect),
    "cut": ("break the sockets without a close frame", _break_sockets),
    "expire_triggers": ("expire every trigger id", _expire_trigger_ids),
    "exhaust_response_urls": ("use up every response URL", _exhaust_response_urls),
    "revoke_token": ('revoke the bot token ({"revoked": false} restores it)', _revoke_bot_token),
    "rates": ('turn rate limits on or off ({"enabled": false})', _switch_rate_limits),
    "disarm": ("remove every armed fault", _disarm_faults),
}
"""Faults that take effect immediately. The kinds in `KINDS` are armed first and fire later."""


async def list_faults(request: web.Request) -> web.Response:
    """GET: lists the known faults, the armed ones and those that have fired."""
    state = request.app[STATE_KEY]
    if not _is_admin(request):
        return web.json_response({"ok": False, "error": "not_authed"}, status=403)
    description_by_fault = {**KINDS, **{name: description for name, (description, _) in IMMEDIATE_FAULTS.items()}}
    return web.json_response(
        {
            "ok": True,
            "known": description_by_fault,
            "armed": [asdict(fault) for fault in state.faults.armed],
            "struck": [asdict(fault) for fault in state.faults.triggered],
        }
    )


async def inject_fault(request: web.Request) -> web.Response:
    """POST {"kind": …, "at": …, "times": …} and the settings of that kind: triggers or arms a fault."""
    state = request.app[STATE_KEY]
    if not _is_admin(request):
        return web.json_response({"ok": False, "error": "not_authed"}, status=403)
    try:
        body = dict(await request.json())
        kind = str(body.pop("kind"))
        if kind in IMMEDIATE_FAULTS:
            _, apply_fault = IMMEDIATE_FAULTS[kind]
            await apply_fault(state, body)
        else:
            state.faults.arm(kind, str(body.pop("at", "*")), int(body.pop("times", 1)), **body)
    except (ValueError, TypeError, KeyError) as error:
        return web.json_response({"ok": False, "error": str(error)}, status=400)
    return web.json_response({"ok": True})


def _is_admin(request: web.Request) -> bool:
    return hmac.compare_digest(read_bearer_token(request).encode(), request.app[STATE_KEY].tokens.admin.encode())


ROUTES = (web.get("/admin/faults", list_faults), web.post("/admin/faults", inject_fault))
