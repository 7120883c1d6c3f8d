"""Finds the interactive elements of Block Kit blocks and builds the values they send. Pure functions.

Slack adds defaults (block_id, action_id, emoji, verbatim) to the blocks it stores. The same is done here, so that
payloads look like real ones.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from netdiag_demo.slack.model import Json

INTERACTIVE_TYPES = frozenset(
    {
        "button",
        "overflow",
        "static_select",
        "external_select",
        "users_select",
        "conversations_select",
        "channels_select",
        "multi_static_select",
        "multi_external_select",
        "multi_users_select",
        "multi_conversations_select",
        "multi_channels_select",
        "checkboxes",
        "radio_buttons",
        "datepicker",
        "timepicker",
        "datetimepicker",
        "plain_text_input",
        "number_input",
        "email_text_input",
        "url_text_input",
        "workflow_button",
        "feedback_buttons",
        "icon_button",
    }
)

STATE_KEYS: Mapping[str, tuple[str, str]] = {
    # element type: (key of its state entry, key of its initial value)
    "plain_text_input": ("value", "initial_value"),
    "number_input": ("value", "initial_value"),
    "email_text_input": ("value", "initial_value"),
    "url_text_input": ("value", "initial_value"),
    "static_select": ("selected_option", "initial_option"),
    "external_select": ("selected_option", "initial_option"),
    "radio_buttons": ("selected_option", "initial_option"),
    "checkboxes": ("selected_options", "initial_options"),
    "multi_static_select": ("selected_options", "initial_options"),
    "multi_external_select": ("selected_options", "initial_options"),
    "users_select": ("selected_user", "initial_user"),
    "multi_users_select": ("selected_users", "initial_users"),
    "conversations_select": ("selected_conversation", "initial_conversation"),
    "multi_conversations_select": ("selected_conversations", "initial_conversations"),
    "channels_select": ("selected_channel", "initial_channel"),
    "multi_channels_select": ("selected_channels", "initial_channels"),
    "datepicker": ("selected_date", "initial_date"),
    "timepicker": ("selected_time", "initial_time"),
    "datetimepicker": ("selected_date_time", "initial_date_time"),
}


class InteractiveElement(NamedTuple):
    """An interactive element and the block that contains it."""

    block: Json
    element: Json


def find_elements(blocks: Sequence[Json]) -> Iterator[InteractiveElement]:
    """Yield every interactive element of the blocks, in order."""
    for block in blocks:
        parts = [block.get("accessory"), block.get("element"), *block.get("elements", ()), *block.get("actions", ())]
        for part in parts:
            if isinstance(part, dict) and part.get("type") in INTERACTIVE_TYPES:
                yield InteractiveElement(block, part)


def find_element(blocks: Sequence[Json], action_id: str, block_id: str | None = None) -> InteractiveElement | None:
    """Return the first element with this action_id, in the given block if `block_id` is set."""
    for control in find_elements(blocks):
        if control.element.get("action_id") == action_id and block_id in (None, control.block.get("block_id")):
            return control
    return None


def normalize_blocks(blocks: Sequence[Json], new_id: Callable[[], str]) -> tuple[Json, ...]:
    """Return the blocks as Slack stores them: with missing ids generated and defaults of text objects added."""
    return tuple(_normalize_block(block, new_id) for block in blocks)


def _normalize_block(block: Json, new_id: Callable[[], str]) -> Json:
    normalized = {key: _normalize_value(value, new_id) for key, value in block.items()}
    normalized.setdefault("block_id", new_id())
    if normalized["type"] == "input":
        normalized = {"optional": False, "dispatch_action": False, **normalized}
    return normalized


def _normalize_value(value: Any, new_id: Callable[[], str]) -> Any:
    if isinstance(value, list | tuple):
        return [_normalize_value(item, new_id) for item in value]
    if not isinstance(value, dict):
        return value
    normalized = {key: _normalize_value(item, new_id) for key, item in value.items()}
    kind = normalized.get("type")
    if kind == "plain_text":
        normalized.setdefault("emoji", True)
    elif kind == "mrkdwn":
        normalized.setdefault("verbatim", False)
    elif kind in INTERACTIVE_TYPES:
        normalized.setdefault("action_id", new_id())
    return normalized


def build_state(blocks: Sequence[Json], inputs: Mapping[str, Mapping[str, Json]] | None = None) -> Json:
    """Return `state.values` of a surface: the value of each stateful element, from `inputs` or its initial value."""
    values: dict[str, Json] = {}
    for block, element in find_elements(blocks):
        state_keys = STATE_KEYS.get(element["type"])
        if state_keys is None:
            continue
        key, initial_key = state_keys
        # A plural key, such as `selected_options`, holds a list.
        empty: Any = [] if key.endswith("s") else None
        entry = {"type": element["type"], key: element.get(initial_key, empty)}
        user_input = (inputs or {}).get(block["block_id"], {}).get(element["action_id"])
        if user_input is not None:
            entry = {"type": element["type"], key: _parse_state_value(element, key, user_input)}
        values.setdefault(block["block_id"], {})[element["action_id"]] = entry
    return values


def _parse_state_value(element: Json, key: str, user_input: Any) -> Any:
    """Return the value of a state entry, given the entry itself or a plain value (a text, or an option's value)."""
    value = user_input[key] if isinstance(user_input, dict) and key in user_input else user_input
    if key == "selected_option" and isinstance(value, str):
        return find_option(element, value)
    if key == "selected_options" and isinstance(value, list | tuple):
        return [find_option(element, item) if isinstance(item, str) else item for item in value]
    return value


def list_options(element: Json) -> list[Json]:
    """Return the options of an element, including those in groups. An external select has none."""
    groups = element.get("option_groups") or ()
    return [*element.get("options", ()), *(item for group in groups for item in group.get("options", ()))]


def find_option(element: Json, value: str) -> Json:
    """Return the option with this value. For an external select, build one with the value as its text."""
    for item in list_options(element):
        if item.get("value") == value:
            return item
    if "external" in element["type"]:
        return {"text": {"type": "plain_text", "text": value, "emoji": True}, "value": value}
    known_values = ", ".join(str(item.get("value")) for item in list_options(element))
    raise LookupError(f"{element['type']} {element.get('action_id')!r} has no option {value!r}; it has: {known_values}")


def find_input_errors(blocks: Sequence[Json], values: Mapping[str, Mapping[str, Json]]) -> dict[str, str]:
    """Return Slack's error text by block_id, for each input that the Slack client would reject."""
    errors: dict[str, str] = {}
    for block, element in find_elements(blocks):
        if block["type"] != "input":
            continue
        key, _ = STATE_KEYS.get(element["type"], ("value", ""))
        value = values.get(block["block_id"], {}).get(element["action_id"], {}).get(key)
        if value in (None, "", []):
            if not block.get("optional"):
                errors[block["block_id"]] = "Please complete this required field."
        elif element["type"] == "plain_text_input":
            min_length = element.get("min_length", 0)
            max_length = element.get("max_length", 3000)
            if len(value) < min_length:
                errors[block["block_id"]] = f"Must be at least {min_length} characters."
            elif len(value) > max_length:
                errors[block["block_id"]] = f"Must be less than {max_length + 1} characters."
    return errors


def build_action(control: InteractiveElement, chosen: Json, ts: str) -> Json:
    """Return the entry in `actions` of a block_actions payload for one use of a control.

    `chosen` is the selected value, in the format of a state entry (`selected_option`, `value`, …).
    """
    block, element = control
    kind = element["type"]
    action: Json = {"action_id": element["action_id"], "block_id": block["block_id"]}
    for key in ("text", "value", "style", "confirm", "placeholder"):
        if key in element and (key != "value" or kind == "button"):
            action[key] = element[key]
    state_key, _ = STATE_KEYS.get(kind, ("selected_option", ""))
    if kind == "overflow" or kind in STATE_KEYS:
        selection = chosen.get(state_key, chosen.get("value"))
        if selection is None and kind == "overflow" and len(element["options"]) == 1:
            selection = element["options"][0]  # a menu sends an option or nothing at all
        action[state_key] = _parse_state_value(element, state_key, selection)
    return {**action, "type": kind, "action_ts": ts}
