"""Converts people, channels, messages, files and views to JSON as in Slack's replies. Pure functions."""

from dataclasses import dataclass
from zlib import adler32

from netdiag_demo.slack.model import (
    Conversation,
    ConversationKind,
    Json,
    Person,
    StoredFile,
    StoredMessage,
    View,
    Workspace,
)

COLORS = ("7a5bc0", "2f7fc1", "a34b4b", "8a6d3b", "c2557a", "5566b8", "b3683a", "3a8f5c")
DEACTIVATED_FIELDS = ("id", "team_id", "name", "deleted", "profile", "is_bot", "is_app_user", "updated")


@dataclass(frozen=True, slots=True)
class AppIdentity:
    """The bot's ids and name, and the base URL of this workspace."""

    app_id: str
    bot_id: str
    user_id: str
    name: str
    origin: str


def person_json(person: Person, team_id: str) -> Json:
    """Return a `user` object. That of a deactivated account has only a few of the fields."""
    user = full_person_json(person, team_id)
    if person.deleted:
        return {name: user[name] for name in DEACTIVATED_FIELDS} | {"is_forgotten": False}
    return user


def full_person_json(person: Person, team_id: str) -> Json:
    """Return a `user` object with every field, which the browser page needs for anyone's old messages."""
    return {
        "id": person.id,
        "team_id": team_id,
        "name": person.name,
        "deleted": person.deleted,
        "color": pick_color(person.id),
        "real_name": person.real_name,
        "tz": "Etc/UTC",
        "tz_label": "Coordinated Universal Time",
        "tz_offset": 0,
        "profile": {
            "real_name": person.real_name,
            "display_name": person.name,
            "real_name_normalized": person.real_name,
            "display_name_normalized": person.name,
            "team": team_id,
        },
        "is_admin": person.is_admin,
        "is_owner": False,
        "is_primary_owner": False,
        "is_restricted": person.is_restricted,
        "is_ultra_restricted": False,
        "is_bot": person.is_bot,
        "is_app_user": False,
        "updated": 0,
    }


def pick_color(user: str) -> str:
    """Return a color for a person, as six hex digits. It is always the same for one id."""
    return COLORS[adler32(user.encode()) % len(COLORS)]


def channel_json(channel: Conversation, workspace: Workspace, app: AppIdentity) -> Json:
    """Return a `conversation` object, as the bot sees it."""
    common_fields = {
        "id": channel.id,
        "created": 0,
        "is_archived": channel.archived,
        "is_org_shared": False,
        "context_team_id": workspace.team_id,
    }
    if channel.kind is ConversationKind.IM:
        peer_id = next((member for member in sorted(channel.members) if member != app.user_id), app.user_id)
        return {
            **common_fields,
            "is_im": True,
            "user": peer_id,
            "is_user_deleted": workspace.people[peer_id].deleted,
            "priority": 0,
        }
    return {
        **common_fields,
        "name": channel.name,
        "name_normalized": channel.name,
        "is_channel": channel.kind is ConversationKind.PUBLIC,
        "is_group": channel.kind is ConversationKind.PRIVATE,
        "is_im": False,
        "is_mpim": False,
        "is_private": channel.kind is ConversationKind.PRIVATE,
        "is_general": channel.name == "general",
        "is_shared": channel.shared,
        "is_ext_shared": channel.shared,
        "is_pending_ext_shared": False,
        "is_member": app.user_id in channel.members,
        "unlinked": 0,
        "creator": app.user_id,
        "topic": {"value": channel.topic, "creator": "", "last_set": 0},
        "purpose": {"value": channel.purpose, "creator": "", "last_set": 0},
        "num_members": len(channel.members),
    }


def message_json(message: StoredMessage, workspace: Workspace, app: AppIdentity, *, metadata: bool = False) -> Json:
    """Return a `message` object with its reactions, files and thread summary."""
    fields: Json = {
        "type": "message",
        "user": message.user,
        "ts": message.ts,
        "text": message.text,
        "team": workspace.team_id,
    }
    if message.user == app.user_id:
        fields |= {"bot_id": app.bot_id, "app_id": app.app_id}
        fields["bot_profile"] = {"id": app.bot_id, "app_id": app.app_id, "name": app.name, "deleted": False}
    if message.client_msg_id is not None:
        fields["client_msg_id"] = message.client_msg_id
    if message.blocks:
        fields["blocks"] = list(message.blocks)
    if message.attachments:
        fields["attachments"] = [{"id": index, **attachment} for index, attachment in enumerate(message.attachments, 1)]
    if message.files:
        fields["files"] = [file_json(workspace.files[name], app) for name in message.files if name in workspace.files]
    if message.reactions:
        fields["reactions"] = [
            {"name": reaction.name, "users": list(reaction.users), "count": len(reaction.users)}
            for reaction in message.reactions
        ]
    if message.edited is not None:
        fields["edited"] = {"user": message.user, "ts": message.edited}
    if metadata and message.metadata is not None:
        fields["metadata"] = message.metadata
    if message.recipient is not None:
        fields["is_ephemeral"] = True
    if not message.mrkdwn:
        fields["mrkdwn"] = False
    return fields | _thread_fields(message, workspace)


def _thread_fields(message: StoredMessage, workspace: Workspace) -> Json:
    if message.is_reply:
        parent = workspace.message(message.channel, message.thread_ts or "")
        fields: Json = {"thread_ts": message.thread_ts}
        if parent is not None:
            fields["parent_user_id"] = parent.user
        if message.broadcast:
            fields["subtype"] = "thread_broadcast"
        return fields
    if message.recipient is None:
        replies = workspace.replies(message.channel, message.ts)
    else:
        replies = ()
    if not replies:
        return {}
    users = list(dict.fromkeys(reply.user for reply in replies))
    return {
        "thread_ts": message.ts,
        "reply_count": len(replies),
        "reply_users_count": len(users),
        "reply_users": users[:5],
        "latest_reply": replies[-1].ts,
        "is_locked": False,
        "subscribed": False,
    }


def file_json(file: StoredFile, app: AppIdentity) -> Json:
    """Return a `file` object. Its URLs point to this server."""
    shares: dict[str, list[Json]] = {}
    for channel, ts in file.shares:
        shares.setdefault(channel, []).append({"ts": ts})
    url = f"{app.origin}/files/{file.id}"
    return {
        "id": file.id,
        "created": file.created,
        "timestamp": file.created,
        "name": file.name,
        "title": file.title,
        "mimetype": file.mimetype,
        "filetype": file.name.rpartition(".")[2] or "text",
        "pretty_type": file.mimetype,
        "user": file.user,
        "size": len(file.content),
        "mode": "hosted",
        "is_external": False,
        "is_public": True,
        "alt_txt": file.alt,
        "url_private": url,
        "url_private_download": f"{url}?download=1",
        "permalink": url,
        "channels": sorted({channel for channel, _ in file.shares}),
        "shares": {"public": shares},
    }


def view_json(view: View, workspace: Workspace, app: AppIdentity, values: Json | None = None) -> Json:
    """Return a `view` object. `values` is its `state.values`."""
    body = view.body
    fields: Json = {
        "id": view.id,
        "team_id": workspace.team_id,
        "type": body["type"],
        "blocks": body["blocks"],
        "private_metadata": body.get("private_metadata", ""),
        "callback_id": body.get("callback_id", ""),
        "state": {"values": values or {}},
        "hash": view.hash,
        "title": body.get("title", {"type": "plain_text", "text": "View Title", "emoji": True}),
        "clear_on_close": body.get("clear_on_close", False),
        "notify_on_close": body.get("notify_on_close", False),
        "close": body.get("close"),
        "submit": body.get("submit"),
        "previous_view_id": view.previous_id,
        "root_view_id": view.root_id,
        "app_id": app.app_id,
        "external_id": body.get("external_id", ""),
        "app_installed_team_id": workspace.team_id,
        "bot_id": app.bot_id,
    }
    return fields
