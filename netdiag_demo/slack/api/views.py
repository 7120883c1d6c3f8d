"""Web API methods with which the bot opens and updates modals and publishes Home tabs."""

from typing import Any

from netdiag_demo.slack import blocks as block_kit
from netdiag_demo.slack import json_shapes
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, raise_violations
from netdiag_demo.slack.model import MAX_STACKED_VIEWS, Json, View
from netdiag_demo.slack.state import WorkspaceState
from netdiag_demo.slack.tickets import TriggerId
from netdiag_demo.slack.validation import check_view


def validate_view(state: WorkspaceState, view: Any, kinds: tuple[str, ...]) -> Json:
    """Return the view with defaults added. Raises ApiError if it is invalid."""
    if not isinstance(view, dict):
        raise ApiError("invalid_arguments", response_metadata={"messages": ["[ERROR] missing required field: view"]})
    if view.get("type") not in kinds:
        message = f"[ERROR] must be one of: {', '.join(kinds)} [json-pointer:/view/type]"
        raise ApiError("invalid_arguments", response_metadata={"messages": [message]})
    raise_violations(check_view(view), "invalid_arguments")
    return {**view, "blocks": list(block_kit.normalize_blocks(view["blocks"], state.ids.short_id))}


def create_view(state: WorkspaceState, user: str, body: Json, parent: View | None = None) -> View:
    """Create a view for a person, on top of the view `parent` if it is given."""
    id_ = state.ids.id("V")
    if parent is None:
        return View(id_, user, body, _create_hash(state), root_id=id_)
    return View(id_, user, body, _create_hash(state), root_id=parent.root_id, previous_id=parent.id)


def replace_body(state: WorkspaceState, old_view: View, body: Json) -> View:
    """Return the same view with a new body."""
    return View(old_view.id, old_view.user, body, _create_hash(state), old_view.root_id, old_view.previous_id)


def _create_hash(state: WorkspaceState) -> str:
    return f"{int(state.ids.now())}.{state.ids.secret(8)}"


def _use_trigger_id(state: WorkspaceState, call: ApiCall) -> TriggerId:
    trigger = state.tickets.use_trigger(call.text("trigger_id"))
    if isinstance(trigger, str):
        raise ApiError(trigger)
    return trigger


def _format_reply(state: WorkspaceState, view: View) -> Json:
    return {"view": json_shapes.view_json(view, state.workspace, state.app, block_kit.build_state(view.blocks))}


def open_modal(state: WorkspaceState, call: ApiCall) -> Json:
    """Open a modal for the person of the trigger id."""
    body = validate_view(state, call.json("view", "invalid_arguments"), ("modal",))
    user = _use_trigger_id(state, call).user
    view = create_view(state, user, body)
    state.show_modals(user, (view,))
    return _format_reply(state, view)


def push_modal(state: WorkspaceState, call: ApiCall) -> Json:
    """Open a modal on top of the one where the trigger id was created."""
    body = validate_view(state, call.json("view", "invalid_arguments"), ("modal",))
    trigger = _use_trigger_id(state, call)
    stack = state.workspace.modals.get(trigger.user, ())
    if trigger.view is None or not stack:
        raise ApiError("not_found")
    if len(stack) >= MAX_STACKED_VIEWS:
        raise ApiError("push_limit_reached")
    view = create_view(state, trigger.user, body, stack[-1])
    state.show_modals(trigger.user, (*stack, view))
    return _format_reply(state, view)


def update_view(state: WorkspaceState, call: ApiCall) -> Json:
    """Replace the body of an open modal or a Home tab, selected by view_id or external_id."""
    view_id = call.text("view_id")
    external_id = call.text("external_id")
    open_modals = (view for stack in state.workspace.modals.values() for view in stack)
    all_views = (*open_modals, *state.workspace.homes.values())
    old_view = next(
        (
            view
            for view in all_views
            if view.id == view_id or (external_id and view.body.get("external_id") == external_id)
        ),
        None,
    )
    if old_view is None:
        raise ApiError("not_found")
    expected_hash = call.text("hash")
    if expected_hash and expected_hash != old_view.hash:
        raise ApiError("hash_conflict")
    view = replace_body(
        state, old_view, validate_view(state, call.json("view", "invalid_arguments"), (old_view.body["type"],))
    )
    show_view(state, view)
    return _format_reply(state, view)


def show_view(state: WorkspaceState, view: View) -> None:
    """Show a changed view."""
    if view.body["type"] == "home":
        state.publish(view)
        return
    stack = tuple(view if modal.id == view.id else modal for modal in state.workspace.modals.get(view.user, ()))
    state.show_modals(view.user, stack)


def publish_home(state: WorkspaceState, call: ApiCall) -> Json:
    """Publish a person's Home tab."""
    user = call.text("user_id")
    if not state.manifest.home_tab:
        raise ApiError("not_enabled")
    if user not in state.workspace.people:
        raise ApiError("invalid_arguments", response_metadata={"messages": ["[ERROR] invalid `user_id`"]})
    body = validate_view(state, call.json("view", "invalid_arguments"), ("home",))
    old_view = state.workspace.homes.get(user)
    expected_hash = call.text("hash")
    if expected_hash and old_view is not None and expected_hash != old_view.hash:
        raise ApiError("hash_conflict")
    if old_view is not None:
        view = replace_body(state, old_view, body)
    else:
        view = create_view(state, user, body)
    state.publish(view)
    return _format_reply(state, view)


METHODS = (
    ApiMethod("views.open", open_modal, "t4"),
    ApiMethod("views.push", push_modal, "t4"),
    ApiMethod("views.update", update_view, "t4"),
    ApiMethod("views.publish", publish_home, "t4"),
)
