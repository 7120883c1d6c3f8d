"""Web API methods that list conversations, their members and their messages, and that open or join them."""

from collections.abc import Sequence

from netdiag_demo.slack import json_shapes, model
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, find_conversation, paginate, require_membership
from netdiag_demo.slack.model import ConversationKind, Json, StoredMessage
from netdiag_demo.slack.state import PageUpdate, WorkspaceState

TYPES = {
    "public_channel": ConversationKind.PUBLIC,
    "private_channel": ConversationKind.PRIVATE,
    "im": ConversationKind.IM,
}


def get_conversation(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return one conversation."""
    return {"channel": json_shapes.channel_json(find_conversation(desk, call), desk.world, desk.app)}


def list_conversations(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return the conversations of the requested types that the bot can see."""
    wanted = {one.strip() for one in call.text("types", "public_channel").split(",")}
    if not wanted <= {*TYPES, "mpim"}:
        raise ApiError("invalid_types")
    kinds = {TYPES[one] for one in wanted if one in TYPES}
    seen = [
        one
        for one in desk.world.channels.values()
        if one.kind in kinds and (one.kind is ConversationKind.PUBLIC or desk.app.user_id in one.members)
    ]
    shown, cursor = paginate(seen, call)
    return {
        "channels": [json_shapes.channel_json(one, desk.world, desk.app) for one in shown],
        "response_metadata": {"next_cursor": cursor},
    }


def list_members(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return the members of a conversation."""
    shown, cursor = paginate(sorted(find_conversation(desk, call).members), call)
    return {"members": list(shown), "response_metadata": {"next_cursor": cursor}}


def open_direct_message(desk: WorkspaceState, call: ApiCall) -> Json:
    """Open the direct message channel with one person."""
    if where := call.text("channel"):
        found = find_conversation(desk, call)
        if found.kind is not ConversationKind.IM:
            raise ApiError("method_not_supported_for_channel_type", channel=where)
        return {"channel": {"id": found.id}}
    users = [one for one in call.text("users").split(",") if one]
    if not users:
        raise ApiError("users_list_not_supplied")
    if len(users) > 1:
        raise ApiError("invalid_user_combination")
    if users[0] not in desk.world.people:
        raise ApiError("user_not_found")
    already = "D" + users[0][1:] in desk.world.channels
    conversation = desk.im(users[0])
    return {"no_op": already, "already_open": already, "channel": {"id": conversation.id}}


def join_channel(desk: WorkspaceState, call: ApiCall) -> Json:
    """Make the bot a member of a public channel."""
    found = find_conversation(desk, call)
    if found.kind is not ConversationKind.PUBLIC:
        raise ApiError("method_not_supported_for_channel_type")
    world = model.add_member(desk.world, found.id, desk.app.user_id)
    desk.put(
        world,
        PageUpdate("channel", json_shapes.channel_json(world.channels[found.id], world, desk.app), channel=found.id),
    )
    return {"channel": json_shapes.channel_json(world.channels[found.id], world, desk.app)}


def _filter_by_time(messages: Sequence[StoredMessage], call: ApiCall) -> list[StoredMessage]:
    oldest, latest = call.text("oldest", "0"), call.text("latest") or "9999999999.999999"
    for name, value in (("oldest", oldest), ("latest", latest)):
        if not value.replace(".", "", 1).isdigit():
            raise ApiError(f"invalid_ts_{name}")
    inclusive = call.flag("inclusive")
    low, high = float(oldest), float(latest)
    return [one for one in messages if low < float(one.ts) < high or (inclusive and float(one.ts) in (low, high))]


def get_history(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return the messages of a conversation, newest first, without thread replies."""
    found = find_conversation(desk, call)
    require_membership(desk, found)
    top = [one for one in desk.world.messages.get(found.id, ()) if not one.is_reply or one.broadcast]
    shown, cursor = paginate(_filter_by_time(top, call)[::-1], call)
    out: Json = {
        "messages": [
            json_shapes.message_json(one, desk.world, desk.app, metadata=call.flag("include_all_metadata"))
            for one in shown
        ],
        "has_more": bool(cursor),
        "pin_count": 0,
        "channel_actions_ts": None,
        "channel_actions_count": 0,
    }
    return out | ({"response_metadata": {"next_cursor": cursor}} if cursor else {})


def get_replies(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return a parent message and its replies, oldest first."""
    found = find_conversation(desk, call)
    require_membership(desk, found, "channel_not_found")
    parent = desk.world.message(found.id, call.text("ts"))
    if parent is None:
        raise ApiError("thread_not_found")
    thread = [parent, *_filter_by_time(desk.world.replies(found.id, parent.ts), call)]
    shown, cursor = paginate(thread, call, 1_000)
    out: Json = {
        "messages": [
            json_shapes.message_json(one, desk.world, desk.app, metadata=call.flag("include_all_metadata"))
            for one in shown
        ],
        "has_more": bool(cursor),
    }
    return out | ({"response_metadata": {"next_cursor": cursor}} if cursor else {})


METHODS = (
    ApiMethod("conversations.info", get_conversation, "t3", ("{}:read",)),
    ApiMethod("conversations.list", list_conversations, "t2", ("{}:read",)),
    ApiMethod("conversations.members", list_members, "t4", ("{}:read",)),
    ApiMethod("conversations.open", open_direct_message, "t3", ("im:write",)),
    ApiMethod("conversations.join", join_channel, "t3", ("channels:join",)),
    ApiMethod("conversations.history", get_history, "t3", ("{}:history",)),
    ApiMethod("conversations.replies", get_replies, "t3", ("{}:history",)),
)
