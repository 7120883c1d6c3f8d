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

BYTES_MAX = 20 * 1024 * 1024
"""Maximum size of a file in bytes. Slack allows 1 GB, but this server keeps files in memory."""
UPLOADS_MAX = 100
ALT_MAX = 1_000
"""Maximum length of the alternative text of an image, in characters."""
SNIPPET_MAX = 1_000_000
"""Maximum size of a code snippet in bytes."""


def create_upload_url(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return the URL to which the content is sent with POST."""
    name = call.need("filename", "missing_argument")
    length = call.number("length", 0, "missing_argument")
    if length <= 0:
        raise ApiError("missing_argument")
    if len(call.text("alt_txt")) > ALT_MAX:
        raise ApiError("alt_txt_too_large")
    if length > (SNIPPET_MAX if call.text("snippet_type") else BYTES_MAX):
        raise ApiError("snippet_too_large" if call.text("snippet_type") else "file_upload_size_restricted")
    mimetype = mimetypes.guess_type(name)[0] or "text/plain"
    file = StoredFile(
        id=desk.mint.id("F"),
        name=name,
        title=name,
        mimetype=mimetype,
        content=b"",
        user=desk.app.user_id,
        created=int(desk.mint.now()),
        alt=call.text("alt_txt"),
    )
    ticket = desk.mint.secret()
    desk.uploads[ticket] = file
    for old in list(desk.uploads)[:-UPLOADS_MAX]:
        del desk.uploads[old]
    return {"file_id": file.id, "upload_url": f"{desk.app.origin}/upload/v1/{ticket}"}


def complete_upload(desk: WorkspaceState, call: ApiCall) -> Json:
    """Complete the upload. If a channel is given, share all files there in one message."""
    wanted = call.json("files", "file_not_found")
    uploaded = {file.id: (ticket, file) for ticket, file in desk.uploads.items() if file.content}
    if not isinstance(wanted, list) or not wanted or any(one.get("id") not in uploaded for one in wanted):
        raise ApiError("file_not_found")
    channel = call.text("channel_id") or call.text("channels").split(",")[0]
    where = find_conversation(desk, ApiCall({"channel": channel})) if channel else None
    if where is not None:
        require_membership(desk, where)
    blocks = read_blocks(call)
    thread = call.text("thread_ts")
    if where is not None and thread and desk.world.message(where.id, thread) is None:
        raise ApiError("invalid_channel")
    ts = desk.mint.ts()
    files = []
    for one in wanted:
        ticket, file = uploaded[one["id"]]
        del desk.uploads[ticket]
        shares = ((where.id, ts),) if where is not None else ()
        files.append(replace(file, title=one.get("title") or file.name, shares=shares))
    world = desk.world
    for file in files:
        world = replace(world, files=with_entry(world.files, file.id, file, FILES_MAX))
    desk.put(world)
    if where is not None:
        desk.post(
            StoredMessage(
                ts=ts,
                channel=where.id,
                user=desk.app.user_id,
                text=call.text("initial_comment"),
                blocks=block_kit.normalize_blocks(blocks or (), desk.mint.short),
                files=tuple(file.id for file in files),
                thread_ts=thread or None,
            )
        )
    return {"files": [json_shapes.file_json(file, desk.app) for file in files]}


def get_file(desk: WorkspaceState, call: ApiCall) -> Json:
    """Return one file, and its content if it is text."""
    found = desk.world.files.get(call.text("file"))
    if found is None:
        raise ApiError("file_not_found")
    out: Json = {"file": json_shapes.file_json(found, desk.app), "comments": []}
    if found.mimetype.startswith("text/"):
        out["content"] = found.content.decode("utf-8", "replace")
    return out


METHODS = (
    ApiMethod("files.getUploadURLExternal", create_upload_url, "t4", ("files:write",)),
    ApiMethod("files.completeUploadExternal", complete_upload, "t4", ("files:write",)),
    ApiMethod("files.info", get_file, "t4", ("files:read",)),
)
