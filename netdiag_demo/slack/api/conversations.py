"""Web API methods that list conversations, their members and their messages, and that open or join them."""

from collections.abc import Sequence

from netdiag_demo.slack import json_shapes, model
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, find_conversation, paginate, require_membership
from netdiag_demo.slack.model import ConversationKind, Json, StoredMessage
from netdiag_demo.slack.state import PageUpdate, WorkspaceState

KIND_BY_TYPE = {
    "public_channel": ConversationKind.PUBLIC,
    "private_channel": ConversationKind.PRIVATE,
    "im": ConversationKind.IM,
}


def get_conversation(state: WorkspaceState, call: ApiCall) -> Json:
    """Return one conversation."""
    return {"channel": json_shapes.channel_json(find_conversation(state, call), state.workspace, state.app)}


def list_conversations(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the conversations of the requested types that the bot can see."""
    requested_types = {item.strip() for item in call.text("types", "public_channel").split(",")}
    if not requested_types <= {*KIND_BY_TYPE, "mpim"}:
        raise ApiError("invalid_types")
    kinds = {KIND_BY_TYPE[item] for item in requested_types if item in KIND_BY_TYPE}
    visible_channels = [
        channel
        for channel in state.workspace.channels.values()
        if channel.kind in kinds and (channel.kind is ConversationKind.PUBLIC or state.app.user_id in channel.members)
    ]
    page, cursor = paginate(visible_channels, call)
    return {
        "channels": [json_shapes.channel_json(conversation, state.workspace, state.app) for conversation in page],
        "response_metadata": {"next_cursor": cursor},
    }


def list_members(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the members of a conversation."""
    page, cursor = paginate(sorted(find_conversation(state, call).members), call)
    return {"members": list(page), "response_metadata": {"next_cursor": cursor}}


def open_direct_message(state: WorkspaceState, call: ApiCall) -> Json:
    """Open the direct message channel with one person."""
    if channel_id := call.text("channel"):
        channel = find_conversation(state, call)
        if channel.kind is not ConversationKind.IM:
            raise ApiError("method_not_supported_for_channel_type", channel=channel_id)
        return {"channel": {"id": channel.id}}
    users = [item for item in call.text("users").split(",") if item]
    if not users:
        raise ApiError("users_list_not_supplied")
    if len(users) > 1:
        raise ApiError("invalid_user_combination")
    if users[0] not in state.workspace.people:
        raise ApiError("user_not_found")
    already_open = "D" + users[0][1:] in state.workspace.channels
    conversation = state.im(users[0])
    return {"no_op": already_open, "already_open": already_open, "channel": {"id": conversation.id}}


def join_channel(state: WorkspaceState, call: ApiCall) -> Json:
    """Make the bot a member of a public channel."""
    channel = find_conversation(state, call)
    if channel.kind is not ConversationKind.PUBLIC:
        raise ApiError("method_not_supported_for_channel_type")
    workspace = model.add_member(state.workspace, channel.id, state.app.user_id)
    state.commit(
        workspace,
        PageUpdate(
            "channel",
            json_shapes.channel_json(workspace.channels[channel.id], workspace, state.app),
            channel=channel.id,
        ),
    )
    return {"channel": json_shapes.channel_json(workspace.channels[channel.id], workspace, state.app)}


def _filter_by_time(messages: Sequence[StoredMessage], call: ApiCall) -> list[StoredMessage]:
    oldest = call.text("oldest", "0")
    latest = call.text("latest") or "9999999999.999999"
    for name, value in (("oldest", oldest), ("latest", latest)):
        if not value.replace(".", "", 1).isdigit():
            raise ApiError(f"invalid_ts_{name}")
    inclusive = call.flag("inclusive")
    low = float(oldest)
    high = float(latest)
    return [
        message
        for message in messages
        if low < float(message.ts) < high or (inclusive and float(message.ts) in (low, high))
    ]


def get_history(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the messages of a conversation, newest first, without thread replies."""
    channel = find_conversation(state, call)
    require_membership(state, channel)
    top_level_messages = [
        message for message in state.workspace.messages.get(channel.id, ()) if not message.is_reply or message.broadcast
    ]
    page, cursor = paginate(_filter_by_time(top_level_messages, call)[::-1], call)
    reply: Json = {
        "messages": [
            json_shapes.message_json(message, state.workspace, state.app, metadata=call.flag("include_all_metadata"))
            for message in page
        ],
        "has_more": bool(cursor),
        "pin_count": 0,
        "channel_actions_ts": None,
        "channel_actions_count": 0,
    }
    if cursor:
        reply["response_metadata"] = {"next_cursor": cursor}
    return reply


def get_replies(state: WorkspaceState, call: ApiCall) -> Json:
    """Return a parent message and its replies, oldest first."""
    channel = find_conversation(state, call)
    require_membership(state, channel, "channel_not_found")
    parent = state.workspace.message(channel.id, call.text("ts"))
    if parent is None:
        raise ApiError("thread_not_found")
    thread = [parent, *_filter_by_time(state.workspace.replies(channel.id, parent.ts), call)]
    page, cursor = paginate(thread, call, 1_000)
    reply: Json = {
        "messages": [
            json_shapes.message_json(message, state.workspace, state.app, metadata=call.flag("include_all_metadata"))
            for message in page
        ],
        "has_more": bool(cursor),
    }
    if cursor:
        reply["response_metadata"] = {"next_cursor": cursor}
    return reply


METHODS = (
    ApiMethod("conversations.info", get_conversation, "t3", ("{}:read",)),
    ApiMethod("conversations.list", list_conversations, "t2", ("{}:read",)),
    ApiMethod("conversations.members", list_members, "t4", ("{}:read",)),
    ApiMethod("conversations.open", open_direct_message, "t3", ("im:write",)),
    ApiMethod("conversations.join", join_channel, "t3", ("channels:join",)),
    ApiMethod("conversations.history", get_history, "t3", ("{}:history",)),
    ApiMethod("conversations.replies", get_replies, "t3", ("{}:history",)),
)
