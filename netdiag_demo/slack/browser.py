"""Serves the browser page: streams updates to it and performs the actions of the person who uses it."""

import asyncio
import json
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import asdict

from aiohttp import web

from netdiag_demo.slack import interactions, json_shapes
from netdiag_demo.slack import people as people_actions
from netdiag_demo.slack.model import Json, Person, StoredMessage, View
from netdiag_demo.slack.outcome import Outcome
from netdiag_demo.slack.server import STATE_KEY
from netdiag_demo.slack.state import SLACKBOT, PageUpdate, WorkspaceState

MESSAGES_SHOWN = 300
"""Number of latest messages per channel that a page loads."""
HEARTBEAT = 15.0
"""Seconds without an update after which a keep-alive comment is sent."""
STOPPING = web.AppKey("stopping", asyncio.Event)


def build_snapshot(desk: WorkspaceState, who: Person) -> Json:
    """Return all data that the page shows to one person. Ephemeral messages are left out: a reload removes them."""
    world, app = desk.world, desk.app
    channels = world.visible(who.id)
    modals = world.modals.get(who.id, ())
    home = world.homes.get(who.id)
    return {
        "team": {"id": world.team_id, "name": world.team_name},
        "me": who.id,
        "bot": {"id": app.user_id, "name": app.name, "description": desk.manifest.description},
        "slackbot": SLACKBOT,
        "people": {one.id: json_shapes.full_person_json(one, world.team_id) for one in world.people.values()},
        "groups": {
            one.id: {"handle": one.handle, "name": one.name, "users": list(one.users)}
            for one in world.usergroups.values()
        },
        "channels": [_format_channel(desk, one.id) for one in channels],
        "messages": {
            one.id: [
                json_shapes.message_json(each, world, app) for each in world.messages.get(one.id, ())[-MESSAGES_SHOWN:]
            ]
            for one in channels
        },
        "commands": [asdict(one) for one in desk.manifest.commands],
        "shortcuts": [asdict(one) for one in desk.manifest.shortcuts],
        "home_tab": desk.manifest.home_tab,
        "messages_tab": desk.manifest.messages_tab,
        "messages_read_only": desk.manifest.messages_read_only,
        "home": json_shapes.view_json(home, world, app) if home is not None else None,
        "modals": [json_shapes.view_json(one, world, app) for one in modals],
    }


def _format_channel(state: WorkspaceState, id_: str) -> Json:
    conversation = state.world.channels[id_]
    return json_shapes.channel_json(conversation, state.world, state.app) | {"members": sorted(conversation.members)}


async def stream_events(request: web.Request) -> web.StreamResponse:
    """Stream server-sent events to one person's page: first the whole state, then each change."""
    state = request.app[STATE_KEY]
    try:
        who = state.person(request.query.get("as", ""))
    except LookupError as error:
        return web.Response(status=404, text=str(error))
    state.im(who.id)
    stream = web.StreamResponse(headers={"Content-Type": "text/event-stream"})
    await stream.prepare(request)
    with state.listening(who.id) as update, suppress(ConnectionError):  # the page was closed
        await _send_event(stream, "state", build_snapshot(state, who))
        while not request.app[STOPPING].is_set():
            await _write_next_update(state, who, stream, update)
    return stream


async def _write_next_update(
    state: WorkspaceState, who: Person, stream: web.StreamResponse, update: asyncio.Queue[PageUpdate]
) -> None:
    """Write the next update, or a keep-alive comment."""
    try:
        async with asyncio.timeout(HEARTBEAT):
            one = await update.get()
    except TimeoutError:
        await stream.write(b": still here\n\n")
        return
    if one.kind == "reload":
        await _send_event(stream, "state", build_snapshot(state, who))
    elif one.kind == "channel":
        await _send_event(stream, "channel", _format_channel(state, one.data["id"]))
    elif one.kind != "stop":
        await _send_event(stream, one.kind, one.data)


async def _send_event(stream: web.StreamResponse, kind: str, data: Json) -> None:
    await stream.write(f"event: {kind}\ndata: {json.dumps(data)}\n\n".encode())


def find_surface(desk: WorkspaceState, who: Person, body: Json) -> StoredMessage | View:
    """Return the message or view that an action refers to. Raises LookupError if this person cannot see it."""
    if view_id := body.get("view"):
        view = desk.world.view(str(view_id))
        if view is None or view.user != who.id:
            raise LookupError("This view no longer exists.")
        return view
    channel, ts = str(body.get("channel")), str(body.get("ts"))
    mine = (one for one in desk.world.ephemerals.get(who.id, ()) if (one.channel, one.ts) == (channel, ts))
    seen = channel in {one.id for one in desk.world.visible(who.id)}
    found = next(mine, None) or (desk.world.message(channel, ts) if seen else None)
    if found is None:
        raise LookupError("This message no longer exists.")
    return found


def _find_view(state: WorkspaceState, who: Person, body: Json) -> View:
    found = find_surface(state, who, {"view": body.get("view", "-")})
    assert isinstance(found, View)
    return found


def _find_message(state: WorkspaceState, who: Person, body: Json) -> StoredMessage:
    found = find_surface(state, who, {"channel": body.get("channel"), "ts": body.get("ts")})
    assert isinstance(found, StoredMessage)
    return found


async def _post_message(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    where = state.channel(str(body["channel"]))
    if where not in state.world.visible(who.id):
        raise LookupError("You cannot see this channel.")
    return await people_actions.post_message(state, who, where, str(body["text"]), body.get("thread_ts"))


async def _click_element(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    return await interactions.click_element(
        state,
        who,
        find_surface(state, who, body),
        str(body["action_id"]),
        block_id=str(body["block_id"]),
        chosen=body.get("chosen"),
        values=body.get("values"),
    )


async def _submit_modal(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    return await interactions.submit_modal(state, who, _find_view(state, who, body), body.get("values"))


async def _close_modal(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    return await interactions.close_modal(state, who, _find_view(state, who, body), everything=bool(body.get("all")))


async def _toggle_reaction(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    return people_actions.toggle_reaction(state, who, _find_message(state, who, body), str(body["name"]))


async def _open_home(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    return interactions.open_home(state, who, str(body.get("tab", "home")))


async def _run_shortcut(state: WorkspaceState, who: Person, body: Json) -> Outcome:
    message = _find_message(state, who, body) if body.get("ts") else None
    return await interactions.run_shortcut(state, who, str(body["callback_id"]), message)


PageAction = Callable[[WorkspaceState, Person, Json], Awaitable[Outcome]]
PAGE_ACTIONS: Mapping[str, PageAction] = {
    "say": _post_message,
    "click": _click_element,
    "submit": _submit_modal,
    "close": _close_modal,
    "react": _toggle_reaction,
    "home": _open_home,
    "shortcut": _run_shortcut,
}


async def perform_action(request: web.Request) -> web.Response:
    """Perform an action that a person takes on the page."""
    state = request.app[STATE_KEY]
    try:
        body = await request.json()
        who = state.person(str(body["as"]))
        if body["act"] == "suggest":
            where = find_surface(state, who, body)
            names = {"block_id": str(body["block_id"]), "action_id": str(body["action_id"])}
            found = await interactions.request_options(state, who, where, typed=str(body["value"]), **names)
            return web.json_response({"ok": True, "options": found})
        outcome = await PAGE_ACTIONS[body["act"]](state, who, body)
    except LookupError as error:
        said = error.args[0] if error.args else "gone"
        return web.json_response({"ok": False, "notice": str(said), "errors": {}}, status=404)
    except (ValueError, TypeError):
        return web.json_response({"ok": False, "notice": "Invalid request.", "errors": {}}, status=400)
    return web.json_response({"ok": outcome.ok, "notice": outcome.notice, "errors": dict(outcome.errors)})


ROUTES = (web.get("/page/events", stream_events), web.post("/page/act", perform_action))
