"""Web API methods with which the bot shares files.

As on Slack, this takes three steps: request an upload URL, send the content there, share the file.
"""

import mimetypes
from dataclasses import replace

from netdiag_demo.slack import blocks as block_kit
from netdiag_demo.slack import json_shapes
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, find_conversation, read_blocks, require_membership
from netdiag_demo.slack.model import FILES_MAX, Json, StoredFile, StoredMessage, with_entry
from netdiag_demo.slack.state import WorkspaceState

MAX_FILE_BYTES = 20 * 1024 * 1024
"""Maximum size of a file in bytes. Slack allows 1 GB, but this server keeps files in memory."""
UPLOADS_MAX = 100
MAX_ALT_TEXT_CHARS = 1_000
"""Maximum length of the alternative text of an image, in characters."""
SNIPPET_MAX = 1_000_000
"""Maximum size of a code snippet in bytes."""


def create_upload_url(state: WorkspaceState, call: ApiCall) -> Json:
    """Return the URL to which the content is sent with POST."""
    name = call.require("filename", "missing_argument")
    length = call.number("length", 0, "missing_argument")
    if length <= 0:
        raise ApiError("missing_argument")
    if len(call.text("alt_txt")) > MAX_ALT_TEXT_CHARS:
        raise ApiError("alt_txt_too_large")
    if call.text("snippet_type"):
        if length > SNIPPET_MAX:
            raise ApiError("snippet_too_large")
    elif length > MAX_FILE_BYTES:
        raise ApiError("file_upload_size_restricted")
    mimetype = mimetypes.guess_type(name)[0] or "text/plain"
    file = StoredFile(
        id=state.ids.id("F"),
        name=name,
        title=name,
        mimetype=mimetype,
        content=b"",
        user=state.app.user_id,
        created=int(state.ids.now()),
        alt=call.text("alt_txt"),
    )
    ticket = state.ids.secret()
    state.uploads[ticket] = file
    for old_ticket in list(state.uploads)[:-UPLOADS_MAX]:
        del state.uploads[old_ticket]
    return {"file_id": file.id, "upload_url": f"{state.app.origin}/upload/v1/{ticket}"}


def complete_upload(state: WorkspaceState, call: ApiCall) -> Json:
    """Complete the upload. If a channel is given, share all files there in one message."""
    requested_files = call.json("files", "file_not_found")
    uploads_by_file_id = {file.id: (ticket, file) for ticket, file in state.uploads.items() if file.content}
    if (
        not isinstance(requested_files, list)
        or not requested_files
        or any(item.get("id") not in uploads_by_file_id for item in requested_files)
    ):
        raise ApiError("file_not_found")
    channel = call.text("channel_id") or call.text("channels").split(",")[0]
    conversation = find_conversation(state, ApiCall({"channel": channel})) if channel else None
    if conversation is not None:
        require_membership(state, conversation)
    blocks = read_blocks(call)
    thread_ts = call.text("thread_ts")
    if conversation is not None and thread_ts and state.workspace.message(conversation.id, thread_ts) is None:
        raise ApiError("invalid_channel")
    ts = state.ids.ts()
    files = []
    for item in requested_files:
        ticket, file = uploads_by_file_id[item["id"]]
        del state.uploads[ticket]
        shares = ((conversation.id, ts),) if conversation is not None else ()
        files.append(replace(file, title=item.get("title") or file.name, shares=shares))
    workspace = state.workspace
    for file in files:
        workspace = replace(workspace, files=with_entry(workspace.files, file.id, file, FILES_MAX))
    state.commit(workspace)
    if conversation is not None:
        state.post(
            StoredMessage(
                ts=ts,
                channel=conversation.id,
                user=state.app.user_id,
                text=call.text("initial_comment"),
                blocks=block_kit.normalize_blocks(blocks or (), state.ids.short_id),
                files=tuple(file.id for file in files),
                thread_ts=thread_ts or None,
            )
        )
    return {"files": [json_shapes.file_json(file, state.app) for file in files]}


def get_file(state: WorkspaceState, call: ApiCall) -> Json:
    """Return one file, and its content if it is text."""
    file = state.workspace.files.get(call.text("file"))
    if file is None:
        raise ApiError("file_not_found")
    reply: Json = {"file": json_shapes.file_json(file, state.app), "comments": []}
    if file.mimetype.startswith("text/"):
        reply["content"] = file.content.decode("utf-8", "replace")
    return reply


METHODS = (
    ApiMethod("files.getUploadURLExternal", create_upload_url, "t4", ("files:write",)),
    ApiMethod("files.completeUploadExternal", complete_upload, "t4", ("files:write",)),
    ApiMethod("files.info", get_file, "t4", ("files:read",)),
)
