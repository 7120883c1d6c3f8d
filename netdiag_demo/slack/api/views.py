"""Web API methods with which the bot opens and updates modals and publishes Home tabs."""

from typing import Any

from netdiag_demo.slack import blocks as block_kit
from netdiag_demo.slack import json_shapes
from netdiag_demo.slack.api.call import ApiCall, ApiError, ApiMethod, raise_violations
from netdiag_demo.slack.model import VIEWS_IN_STACK, Json, View
from netdiag_demo.slack.state import WorkspaceState
from netdiag_demo.slack.tickets import TriggerId
from netdiag_demo.slack.validation import check_view


def validate_view(desk: WorkspaceState, view: Any, kinds: tuple[str, ...]) -> Json:
    """Return the view with defaults added. Raises Refused if it is invalid."""
    if not isinstance(view, dict):
        raise ApiError("invalid_arguments", response_metadata={"messages": ["[ERROR] missing required field: view"]})
    if view.get("type") not in kinds:
        said = f"[ERROR] must be one of: {', '.join(kinds)} [json-pointer:/view/type]"
        raise ApiError("invalid_arguments", response_metadata={"messages": [said]})
    raise_violations(check_view(view), "invalid_arguments")
    return {**view, "blocks": list(block_kit.normalize_blocks(view["blocks"], desk.mint.short))}


def create_view(desk: WorkspaceState, user: str, body: Json, under: View | None = None) -> View:
    """Create a view for a person, on top of the view `under` if it is given."""
    id_ = desk.mint.id("V")
    root, previous = (under.root_id, under.id) if under is not None else (id_, None)
    return View(id_, user, body, _create_hash(desk), root, previous)


def replace_body(desk: WorkspaceState, old: View, body: Json) -> View:
    """Return the same view with a new body."""
    return View(old.id, old.user, body, _create_hash(desk), old.root_id, old.previous_id)


def _create_hash(state: WorkspaceState) -> str:
    return f"{int(state.mint.now())}.{state.mint.secret(8)}"


def _use_trigger_id(state: WorkspaceState, call: ApiCall) -> TriggerId:
    found = state.passes.exchange(call.text("trigger_id"))
    if isinstance(found, str):
        raise ApiError(found)
    return found


def _format_reply(state: WorkspaceState, view: View) -> Json:
    return {"view": json_shapes.view_json(view, state.world, state.app, block_kit.build_state(view.blocks))}


def open_modal(desk: WorkspaceState, call: ApiCall) -> Json:
    """Open a modal for the person of the trigger id."""
    body = validate_view(desk, call.json("view", "invalid_arguments"), ("modal",))
    user = _use_trigger_id(desk, call).user
    view = create_view(desk, user, body)
    desk.show(user, (view,))
    return _format_reply(desk, view)


def push_modal(desk: WorkspaceState, call: ApiCall) -> Json:
    """Open a modal on top of the one where the trigger id was created."""
    body = validate_view(desk, call.json("view", "invalid_arguments"), ("modal",))
    trigger = _use_trigger_id(desk, call)
    stack = desk.world.modals.get(trigger.user, ())
    if trigger.view is None or not stack:
        raise ApiError("not_found")
    if len(stack) >= VIEWS_IN_STACK:
        raise ApiError("push_limit_reached")
    view = create_view(desk, trigger.user, body, stack[-1])
    desk.show(trigger.user, (*stack, view))
    return _format_reply(desk, view)


def update_view(desk: WorkspaceState, call: ApiCall) -> Json:
    """Replace the body of an open modal or a Home tab, selected by view_id or external_id."""
    view_id, external = call.text("view_id"), call.text("external_id")
    open_ = (one for stack in desk.world.modals.values() for one in stack)
    everything = (*open_, *desk.world.homes.values())
    old = next(
        (one for one in everything if one.id == view_id or (external and one.body.get("external_id") == external)), None
    )
    if old is None:
        raise ApiError("not_found")
    if (given := call.text("hash")) and given != old.hash:
        raise ApiError("hash_conflict")
    view = replace_body(desk, old, validate_view(desk, call.json("view", "invalid_arguments"), (old.body["type"],)))
    show_view(desk, view)
    return _format_reply(desk, view)


def show_view(desk: WorkspaceState, view: View) -> None:
    """Show a changed view."""
    if view.body["type"] == "home":
        desk.publish(view)
        return
    stack = tuple(view if one.id == view.id else one for one in desk.world.modals.get(view.user, ()))
    desk.show(view.user, stack)


def publish_home(desk: WorkspaceState, call: ApiCall) -> Json:
    """Publish a person's Home tab."""
    user = call.text("user_id")
    if not desk.manifest.home_tab:
        raise ApiError("not_enabled")
    if user not in desk.world.people:
        raise ApiError("invalid_arguments", response_metadata={"messages": ["[ERROR] invalid `user_id`"]})
    body = validate_view(desk, call.json("view", "invalid_arguments"), ("home",))
    old = desk.world.homes.get(user)
    if (given := call.text("hash")) and old is not None and given != old.hash:
        raise ApiError("hash_conflict")
    view = replace_body(desk, old, body) if old is not None else create_view(desk, user, body)
    desk.publish(view)
    return _format_reply(desk, view)


METHODS = (
    ApiMethod("views.open", open_modal, "t4"),
    ApiMethod("views.push", push_modal, "t4"),
    ApiMethod("views.update", update_view, "t4"),
    ApiMethod("views.publish", publish_home, "t4"),
)
