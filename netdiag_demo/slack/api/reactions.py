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
    conversation = find_conversation(state, call)
    message = state.workspace.message(conversation.id, call.text("timestamp"))
    if message is None:
        raise ApiError("message_not_found")
    return message, name


def _has_reaction(message: StoredMessage, name: str, user: str) -> bool:
    return any(reaction.name == name and user in reaction.users for reaction in message.reactions)


def add_reaction(state: WorkspaceState, call: ApiCall) -> Json:
    """Add a reaction."""
    message, name = _find_message(state, call)
    if _has_reaction(message, name, state.app.user_id):
        raise ApiError("already_reacted")
    state.edit(model.add_reaction(message, name, state.app.user_id))
    return {}


def remove_reaction(state: WorkspaceState, call: ApiCall) -> Json:
    """Remove a reaction."""
    message, name = _find_message(state, call)
    if not _has_reaction(message, name, state.app.user_id):
        raise ApiError("no_reaction")
    state.edit(model.remove_reaction(message, name, state.app.user_id))
    return {}


METHODS = (
    ApiMethod("reactions.add", add_reaction, "t3", ("reactions:write",)),
    ApiMethod("reactions.remove", remove_reaction, "t2", ("reactions:write",)),
)
