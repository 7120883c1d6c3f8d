"""Describes the result of an action by a person."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from netdiag_demo.slack.model import StoredMessage
from netdiag_demo.slack.socket_mode import NotAcknowledged
from netdiag_demo.slack.state import WorkspaceState

InputValues = Mapping[str, Mapping[str, Any]]
"""State entries or plain values (a text or an option's value), by block_id and action_id."""


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of an action. If it failed, `notice` is shown to the person; `errors` are by block_id of a modal."""

    ok: bool = True
    notice: str = ""
    errors: Mapping[str, str] = field(default_factory=dict)
    message: StoredMessage | None = None


def explain_no_answer(state: WorkspaceState, failure: NotAcknowledged) -> str:
    """Return the text shown to a person when the app does not answer."""
    reasons = {"operation_timeout": "no answer within 3 seconds", "dispatch_failed": "the app is not connected"}
    return f"{state.app.name} did not respond ({reasons[str(failure)]})."
