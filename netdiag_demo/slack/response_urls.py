"""Handles requests to response URLs: posts, replaces or deletes a message."""

from dataclasses import replace

from netdiag_demo.slack.api.call import ApiCall, ApiError
from netdiag_demo.slack.api.chat import read_message_fields
from netdiag_demo.slack.model import Json, StoredMessage
from netdiag_demo.slack.state import WorkspaceState
from netdiag_demo.slack.tickets import ResponseUrl


def handle_response(desk: WorkspaceState, id_: str, body: Json) -> tuple[int, str]:
    """Use the URL once. Returns the HTTP status and body, which is `ok` on success."""
    hook = desk.passes.use(id_)
    if isinstance(hook, str):
        return 404, hook
    try:
        _apply_response(desk, hook, ApiCall(body))
    except ApiError as error:
        return 400 if error.error != "message_not_found" else 404, error.error
    return 200, "ok"


def apply_ack_payload(desk: WorkspaceState, hook: ResponseUrl, body: Json) -> None:
    """Do the same for the payload of an ack, which is the immediate answer to a slash command. Raises Refused."""
    _apply_response(desk, hook, ApiCall(body))


def _find_target(state: WorkspaceState, hook: ResponseUrl) -> StoredMessage:
    if hook.ephemeral:
        theirs = state.world.ephemerals.get(hook.user, ())
        found = next((one for one in theirs if one.ts == hook.target), None)
    else:
        found = state.world.message(hook.channel, hook.target or "")
    if found is None:
        raise ApiError("message_not_found")
    return found


def _apply_response(state: WorkspaceState, hook: ResponseUrl, call: ApiCall) -> None:
    if hook.target is not None and call.flag("delete_original"):
        state.delete(_find_target(state, hook))
        return
    given = read_message_fields(state, call)
    if not given:
        raise ApiError("no_text")
    if hook.target is not None and call.flag("replace_original"):
        bare = {"text": "", "blocks": (), "attachments": ()}
        state.edit(replace(_find_target(state, hook), **(bare | given)))
        return
    public = call.text("response_type") == "in_channel"
    state.post(
        StoredMessage(
            ts=state.mint.ts(),
            channel=hook.channel,
            user=state.app.user_id,
            thread_ts=call.text("thread_ts") or None,
            recipient=None if public else hook.user,
            **given,
        )
    )
