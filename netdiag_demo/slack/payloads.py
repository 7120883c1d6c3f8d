"""Builds the payloads that the app receives, in the format of payloads recorded from Slack. Pure functions."""

from collections.abc import Sequence
from dataclasses import dataclass

from netdiag_demo.slack import json_shapes
from netdiag_demo.slack.json_shapes import AppIdentity
from netdiag_demo.slack.model import Conversation, Json, Person, StoredMessage, View, Workspace

TOKEN = "local-verification-token"  # noqa: S105 - Slack's legacy field; nothing checks it


@dataclass(frozen=True, slots=True)
class ActionContext:
    """The context of an action: the workspace, the app, and the person who acts."""

    world: Workspace
    app: AppIdentity
    who: Person


def slash_command(
    scene: ActionContext, where: Conversation, command: str, text: str, *, hook: str, trigger: str
) -> Json:
    """Return the payload of a slash command. As on Slack, it has no thread field."""
    return {
        "token": TOKEN,
        "team_id": scene.world.team_id,
        "team_domain": scene.world.domain,
        "channel_id": where.id,
        "channel_name": "directmessage" if where.kind.value == "im" else where.name,
        "user_id": scene.who.id,
        "user_name": scene.who.name,
        "command": command,
        "text": text,
        "api_app_id": scene.app.app_id,
        "is_enterprise_install": "false",
        "response_url": hook,
        "trigger_id": trigger,
    }


def _build_interaction(kind: str, context: ActionContext) -> Json:
    return {
        "type": kind,
        "user": {
            "id": context.who.id,
            "username": context.who.name,
            "name": context.who.name,
            "team_id": context.world.team_id,
        },
        "api_app_id": context.app.app_id,
        "token": TOKEN,
        "team": {"id": context.world.team_id, "domain": context.world.domain},
        "enterprise": None,
        "is_enterprise_install": False,
    }


def message_action(
    scene: ActionContext,
    message: StoredMessage,
    actions: list[Json],
    values: Json,
    *,
    hook: str,
    trigger: str,
) -> Json:
    """Return the payload of a click on an element of a message."""
    where = scene.world.channels[message.channel]
    container: Json = {
        "type": "message",
        "message_ts": message.ts,
        "channel_id": message.channel,
        "is_ephemeral": message.recipient is not None,
    }
    thread = message.thread_ts or (message.ts if scene.world.replies(message.channel, message.ts) else None)
    if thread is not None:
        container["thread_ts"] = thread
    shown = json_shapes.message_json(message, scene.world, scene.app)
    out = _build_interaction("block_actions", scene) | {
        "container": container,
        "trigger_id": trigger,
        "channel": {"id": where.id, "name": "directmessage" if where.kind.value == "im" else where.name},
        "state": {"values": values},
        "response_url": hook,
        "actions": actions,
    }
    # For an ephemeral message, Slack does not include the message itself.
    return out if message.recipient is not None else out | {"message": shown}


def view_action(scene: ActionContext, view: View, actions: list[Json], values: Json, *, trigger: str) -> Json:
    """Return the payload of a click on an element of a modal or the Home tab."""
    return _build_interaction("block_actions", scene) | {
        "container": {"type": "view", "view_id": view.id},
        "trigger_id": trigger,
        "view": json_shapes.view_json(view, scene.world, scene.app, values),
        "actions": actions,
    }


def view_submission(
    scene: ActionContext, view: View, values: Json, *, trigger: str, response_urls: Sequence[Json] = ()
) -> Json:
    """Return the payload of a submitted modal."""
    return _build_interaction("view_submission", scene) | {
        "trigger_id": trigger,
        "view": json_shapes.view_json(view, scene.world, scene.app, values),
        "response_urls": list(response_urls),
    }


def view_closed(scene: ActionContext, view: View, *, cleared: bool) -> Json:
    """Return the payload of a closed modal that has notify_on_close set."""
    return _build_interaction("view_closed", scene) | {
        "view": json_shapes.view_json(view, scene.world, scene.app),
        "is_cleared": cleared,
    }


def block_suggestion(
    scene: ActionContext, surface: StoredMessage | View, block_id: str, action_id: str, value: str
) -> Json:
    """Return the payload with which an external select requests options for the typed text."""
    out = _build_interaction("block_suggestion", scene) | {
        "action_id": action_id,
        "block_id": block_id,
        "value": value,
    }
    if isinstance(surface, View):
        return out | {
            "container": {"type": "view", "view_id": surface.id},
            "view": json_shapes.view_json(surface, scene.world, scene.app),
        }
    where = scene.world.channels[surface.channel]
    return out | {
        "container": {
            "type": "message",
            "message_ts": surface.ts,
            "channel_id": surface.channel,
            "is_ephemeral": False,
        },
        "channel": {"id": where.id, "name": where.name},
        "message": json_shapes.message_json(surface, scene.world, scene.app),
    }


def global_shortcut(scene: ActionContext, callback_id: str, *, trigger: str, ts: str) -> Json:
    """Return the payload of a global shortcut."""
    return _build_interaction("shortcut", scene) | {
        "callback_id": callback_id,
        "trigger_id": trigger,
        "action_ts": ts,
    }


def message_shortcut(
    scene: ActionContext, message: StoredMessage, callback_id: str, *, hook: str, trigger: str, ts: str
) -> Json:
    """Return the payload of a message shortcut."""
    where = scene.world.channels[message.channel]
    return _build_interaction("message_action", scene) | {
        "callback_id": callback_id,
        "trigger_id": trigger,
        "response_url": hook,
        "action_ts": ts,
        "message_ts": message.ts,
        "channel": {"id": where.id, "name": where.name},
        "message": json_shapes.message_json(message, scene.world, scene.app),
    }


def event_callback(world: Workspace, app: AppIdentity, inner: Json, *, event_id: str, at: float) -> Json:
    """Return an Events API callback that contains one event."""
    return {
        "token": TOKEN,
        "team_id": world.team_id,
        "api_app_id": app.app_id,
        "event": inner,
        "type": "event_callback",
        "event_id": event_id,
        "event_time": int(at),
        "authorizations": [
            {
                "enterprise_id": None,
                "team_id": world.team_id,
                "user_id": app.user_id,
                "is_bot": True,
                "is_enterprise_install": False,
            }
        ],
        "is_ext_shared_channel": inner.get("channel") in {one.id for one in world.channels.values() if one.shared},
    }


def message_event(world: Workspace, message: StoredMessage, kind: str) -> Json:
    """Return the event of a person's message: `message`, or `app_mention`, which has no channel_type."""
    out: Json = {
        "type": kind,
        "user": message.user,
        "ts": message.ts,
        "client_msg_id": message.client_msg_id,
        "text": message.text,
        "team": world.team_id,
        "blocks": list(message.blocks),
        "channel": message.channel,
        "event_ts": message.ts,
    }
    if message.is_reply:
        parent = world.message(message.channel, message.thread_ts or "")
        out |= {"thread_ts": message.thread_ts, "parent_user_id": parent.user if parent else ""}
    if kind == "message":
        out["channel_type"] = world.channels[message.channel].kind.value
    return out


def reaction_event(kind: str, who: str, name: str, message: StoredMessage, ts: str) -> Json:
    """Return a `reaction_added` or `reaction_removed` event."""
    return {
        "type": kind,
        "user": who,
        "reaction": name,
        "item": {"type": "message", "channel": message.channel, "ts": message.ts},
        "item_user": message.user,
        "event_ts": ts,
    }


def home_opened_event(scene: ActionContext, channel: str, tab: str, ts: str) -> Json:
    """Return the event of a person opening the app's Home or Messages tab."""
    out: Json = {"type": "app_home_opened", "user": scene.who.id, "channel": channel, "tab": tab, "event_ts": ts}
    home = scene.world.homes.get(scene.who.id)
    return out | {"view": json_shapes.view_json(home, scene.world, scene.app)} if home is not None else out
