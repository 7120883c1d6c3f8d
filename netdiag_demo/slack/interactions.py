"""Simulates how people use interactive elements, modals, shortcuts and the Home tab."""

from dataclasses import replace

from netdiag_demo.slack import blocks as block_kit
from netdiag_demo.slack import model, payloads
from netdiag_demo.slack.api import views
from netdiag_demo.slack.api.call import ApiError
from netdiag_demo.slack.model import Json, Person, StoredMessage, View
from netdiag_demo.slack.outcome import InputValues, Outcome, explain_no_answer
from netdiag_demo.slack.socket_mode import NotAcknowledged
from netdiag_demo.slack.state import WorkspaceState


async def click_element(
    desk: WorkspaceState,
    who: Person,
    surface: StoredMessage | View,
    action_id: str,
    *,
    block_id: str | None = None,
    chosen: Json | None = None,
    values: InputValues | None = None,
) -> Outcome:
    """Use a control of a message or view: press a button or pick an option. Raises LookupError if it does not exist."""
    kept = _collect_blocks(surface)
    control = block_kit.find_element(kept, action_id, block_id)
    if control is None:
        known = ", ".join(one.element["action_id"] for one in block_kit.find_elements(kept)) or "none"
        raise LookupError(f"no control with action_id {action_id!r}; known: {known}")
    actions = [block_kit.build_action(control, chosen or {}, desk.mint.ts())]
    given: Json = {block: dict(entries) for block, entries in (values or {}).items()}
    if control.element["type"] in block_kit.STATE_KEYS:
        given.setdefault(control.block["block_id"], {})[action_id] = actions[0]
    state = block_kit.build_state(kept, given)
    if isinstance(surface, View):
        trigger = desk.trigger(who.id, surface.id)
        payload = payloads.view_action(desk.scene(who), surface, actions, state, trigger=trigger)
    else:
        hook = desk.hook("actions", who.id, surface.channel, surface)
        trigger = desk.trigger(who.id)
        payload = payloads.message_action(desk.scene(who), surface, actions, state, hook=hook, trigger=trigger)
    try:
        await desk.link.ask("interactive", payload)
    except NotAcknowledged as error:
        return Outcome(False, explain_no_answer(desk, error))
    return Outcome()


def _collect_blocks(surface: StoredMessage | View) -> list[Json]:
    nested = [] if isinstance(surface, View) else [b for one in surface.attachments for b in one.get("blocks", ())]
    return [*surface.blocks, *nested]


async def request_options(
    desk: WorkspaceState, who: Person, surface: StoredMessage | View, *, block_id: str, action_id: str, typed: str
) -> list[Json]:
    """Return the options that the app offers for an external select, or none if it does not answer."""
    payload = payloads.block_suggestion(desk.scene(who), surface, block_id, action_id, typed)
    try:
        answer = await desk.link.ask("interactive", payload)
    except NotAcknowledged:
        return []
    groups = answer.get("option_groups") or ()
    return [*answer.get("options", ()), *(one for group in groups for one in group["options"])][:100]


async def submit_modal(desk: WorkspaceState, who: Person, view: View, values: InputValues | None = None) -> Outcome:
    """Submit a modal. The app's answer decides what is shown next."""
    state = block_kit.build_state(view.blocks, values)
    if faults := block_kit.find_input_errors(view.blocks, state):
        return Outcome(False, errors=faults)
    urls = _create_response_urls(desk, who, view, state)
    payload = payloads.view_submission(
        desk.scene(who), view, state, trigger=desk.trigger(who.id, view.id), response_urls=urls
    )
    try:
        answer = await desk.link.ask("interactive", payload)
        return _apply_response(desk, view, answer)
    except NotAcknowledged:
        return Outcome(False, "We had some trouble connecting. Try again?")
    except ApiError as error:
        why = "; ".join(error.extra.get("response_metadata", {}).get("messages", ())) or error.error
        return Outcome(False, f"We had some trouble connecting. Try again? ({why})")


def _create_response_urls(workspace_state: WorkspaceState, who: Person, view: View, state: Json) -> list[Json]:
    """Create a response URL for each conversation that was chosen in a menu with `response_url_enabled`."""
    urls = []
    for block in view.blocks:
        element = block.get("element") or {}
        chosen = state.get(block["block_id"], {}).get(element.get("action_id", ""), {}).get("selected_conversation")
        if element.get("response_url_enabled") and chosen:
            where = {"block_id": block["block_id"], "action_id": element["action_id"], "channel_id": chosen}
            urls.append(where | {"response_url": workspace_state.hook("actions", who.id, chosen)})
    return urls


def _apply_response(state: WorkspaceState, view: View, answer: Json) -> Outcome:
    """Apply a response_action: errors, update, push or clear. Without one, the modal closes."""
    stack = state.world.modals.get(view.user, ())
    match answer.get("response_action"):
        case "errors":
            known = {block["block_id"] for block in view.blocks}
            errors = {str(key): str(value) for key, value in (answer.get("errors") or {}).items() if key in known}
            return Outcome(False, "" if errors else "We had some trouble connecting. Try again?", errors)
        case "update":
            views.show_view(
                state, views.replace_body(state, view, views.validate_view(state, answer.get("view"), ("modal",)))
            )
        case "push":
            if len(stack) >= model.VIEWS_IN_STACK:
                raise ApiError("push_limit_reached")
            body = views.validate_view(state, answer.get("view"), ("modal",))
            state.show(view.user, (*stack, views.create_view(state, view.user, body, view)))
        case "clear":
            state.show(view.user, ())
        case _:
            state.show(view.user, tuple(one for one in stack if one.id != view.id))
    return Outcome()


async def close_modal(desk: WorkspaceState, who: Person, view: View, *, everything: bool = False) -> Outcome:
    """Close a modal (Cancel) or the whole stack (the X button)."""
    stack = desk.world.modals.get(who.id, ())
    gone = stack if everything or view.body.get("clear_on_close") else (view,)
    desk.show(who.id, tuple(one for one in stack if one not in gone))
    for one in gone:
        if one.body.get("notify_on_close"):
            payload = payloads.view_closed(desk.scene(who), one, cleared=everything)
            desk.keeper.later(_send_without_answer(desk, payload))
    return Outcome()


async def _send_without_answer(state: WorkspaceState, payload: Json) -> None:
    """Send the app a payload whose answer is not needed."""
    try:
        await state.link.ask("interactive", payload)
    except NotAcknowledged:
        return


def open_home(desk: WorkspaceState, who: Person, tab: str = "home") -> Outcome:
    """Open the app's Home or Messages tab."""
    conversation = desk.im(who.id)
    desk.emit("app_home_opened", payloads.home_opened_event(desk.scene(who), conversation.id, tab, desk.mint.ts()))
    return Outcome()


async def run_shortcut(
    desk: WorkspaceState, who: Person, callback_id: str, message: StoredMessage | None = None
) -> Outcome:
    """Run a global shortcut, or a message shortcut if a message is given."""
    ts, trigger = desk.mint.ts(), desk.trigger(who.id)
    if message is None:
        payload = payloads.global_shortcut(desk.scene(who), callback_id, trigger=trigger, ts=ts)
    else:
        hook = desk.hook("actions", who.id, message.channel, replace(message, recipient=None))
        payload = payloads.message_shortcut(desk.scene(who), message, callback_id, hook=hook, trigger=trigger, ts=ts)
    try:
        await desk.link.ask("interactive", payload)
    except NotAcknowledged as error:
        return Outcome(False, explain_no_answer(desk, error))
    return Outcome()
