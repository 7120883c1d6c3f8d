"""Web API methods with which the bot adds and removes reactions."""

import re

from netdiag_demo.slack import model
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, find_conversation
from netdiag_demo.slack.model import Json, StoredMessage
from netdiag_demo.slack.state import WorkspaceState

_EMOJI_NAME = re.compile(r"[a-z0-9_+'-]{1,100}(::skin-tone-[2-6])?")


def _find_message(state: WorkspaceState, call: ApiCall) -> tuple[StoredMessage, str]:
    name = call.text("name").strip(":")
    if not _EMOJI_NAME.fullmatch(name):
        raise ApiError("invalid_name")
    if not call.text("timestamp"):
        raise ApiError("no_item_specified")
    where = find_conversation(state, call)
    found = state.world.message(where.id, call.text("timestamp"))
    if found is None:
        raise ApiError("message_not_found")
    return found, name


def _has_reaction(message: StoredMessage, name: str, user: str) -> bool:
    return any(one.name == name and user in one.users for one in message.reactions)


def add_reaction(desk: WorkspaceState, call: ApiCall) -> Json:
    """Add a reaction."""
    message, name = _find_message(desk, call)
    if _has_reaction(message, name, desk.app.user_id):
        raise ApiError("already_reacted")
    desk.edit(model.add_reaction(message, name, desk.app.user_id))
    return {}


def remove_reaction(desk: WorkspaceState, call: ApiCall) -> Json:
    """Remove a reaction."""
    message, name = _find_message(desk, call)
    if not _has_reaction(message, name, desk.app.user_id):
        raise ApiError("no_reaction")
    desk.edit(model.remove_reaction(message, name, desk.app.user_id))
    return {}


METHODS = (
    ApiMethod("reactions.add", add_reaction, "t3", ("reactions:write",)),
    ApiMethod("reactions.remove", remove_reaction, "t2", ("reactions:write",)),
)
