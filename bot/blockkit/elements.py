"""Holds the rules for buttons, menus, input fields, images and their texts in Slack's Block Kit."""

from collections.abc import Mapping

from bot.blockkit.rules import (
    Rule,
    Shape,
    anything,
    array,
    at_least_one,
    at_most_one,
    boolean,
    enum,
    integer,
    string,
    url,
    variant,
)

BLOCK_ID: dict[str, Rule] = {"block_id": string(255, 0)}
TYPE = {"type": anything}  # variant() has already checked it


def text_object(max_length: int, *kinds: str, min_length: int = 1) -> Rule:
    text_rule = string(max_length, min_length)
    shapes = {
        "plain_text": Shape(TYPE | {"text": text_rule}, {"emoji": boolean}),
        "mrkdwn": Shape(TYPE | {"text": text_rule}, {"verbatim": boolean}),
    }
    return variant({kind: shapes[kind] for kind in kinds or ("plain_text",)})


ANY_TEXT = ("plain_text", "mrkdwn")

_ACTION_ID: dict[str, Rule] = {"action_id": string(255)}
_PLACEHOLDER: dict[str, Rule] = {"placeholder": text_object(150)}
_CONFIRM: dict[str, Rule] = {
    "confirm": Shape(
        {
            "title": text_object(100),
            "text": text_object(300, *ANY_TEXT),
            "confirm": text_object(30),
            "deny": text_object(30),
        },
        {"style": enum("primary", "danger")},
    )
}
_OPTION = Shape(
    {"text": text_object(75, *ANY_TEXT), "value": string(150)},
    {"description": text_object(75, *ANY_TEXT), "url": url()},
)
_OPTIONS: dict[str, Rule] = {
    "options": array(_OPTION, 100),
    "option_groups": array(Shape({"label": text_object(75), "options": array(_OPTION, 100)}), 100),
}
_FOCUS: dict[str, Rule] = {"focus_on_load": boolean}
_SELECT_FIELDS = _ACTION_ID | _CONFIRM | _FOCUS | _PLACEHOLDER
_MULTI_SELECT_FIELDS: dict[str, Rule] = {"max_selected_items": integer(1, 100)}
_DISPATCH: dict[str, Rule] = {"dispatch_action_config": Shape({}, {"trigger_actions_on": array(string(), 2)})}
_ONE_OPTION_SOURCE = (at_least_one("options", "option_groups"), at_most_one("options", "option_groups"))

_INPUT_FIELDS = _ACTION_ID | _FOCUS | _PLACEHOLDER | _DISPATCH


def _picker_shapes(kind: str, initial: str) -> dict[str, Shape]:
    return {
        f"{kind}_select": Shape(TYPE, _SELECT_FIELDS | {f"initial_{initial}": string(), **_CONVERSATION_FIELDS}),
        f"multi_{kind}_select": Shape(
            TYPE,
            _SELECT_FIELDS
            | _MULTI_SELECT_FIELDS
            | {f"initial_{initial}s": array(string(), 100)}
            | _CONVERSATION_FIELDS,
        ),
    }


_CONVERSATION_FIELDS: dict[str, Rule] = {
    "response_url_enabled": boolean,
    "default_to_current_conversation": boolean,
    "filter": Shape({}, {}, allow_extra=True),
}

_BUTTON_FIELDS: dict[str, Rule] = {
    "value": string(2000, 0),
    "url": url(),
    "style": enum("primary", "danger"),
    "accessibility_label": string(75),
}
_CHOICE_FIELDS = _ACTION_ID | _CONFIRM | _FOCUS

INTERACTIVE: Mapping[str, Shape] = {
    "button": Shape(TYPE | {"text": text_object(75)}, _ACTION_ID | _CONFIRM | _BUTTON_FIELDS),
    "overflow": Shape(TYPE | {"options": array(_OPTION, 5)}, _ACTION_ID | _CONFIRM),
    "static_select": Shape(TYPE, _SELECT_FIELDS | _OPTIONS | {"initial_option": _OPTION}, _ONE_OPTION_SOURCE),
    "multi_static_select": Shape(
        TYPE,
        _SELECT_FIELDS | _OPTIONS | _MULTI_SELECT_FIELDS | {"initial_options": array(_OPTION, 100)},
        _ONE_OPTION_SOURCE,
    ),
    "external_select": Shape(TYPE, _SELECT_FIELDS | {"initial_option": _OPTION, "min_query_length": integer(0, 100)}),
    "multi_external_select": Shape(
        TYPE,
        _SELECT_FIELDS
        | _MULTI_SELECT_FIELDS
        | {"initial_options": array(_OPTION, 100), "min_query_length": integer(0, 100)},
    ),
    **_picker_shapes("users", "user"),
    **_picker_shapes("channels", "channel"),
    **_picker_shapes("conversations", "conversation"),
    "datepicker": Shape(TYPE, _SELECT_FIELDS | {"initial_date": string(10)}),
    "timepicker": Shape(TYPE, _SELECT_FIELDS | {"initial_time": string(5), "timezone": string()}),
    "datetimepicker": Shape(TYPE, _CHOICE_FIELDS | {"initial_date_time": integer(1_000_000_000, 9_999_999_999)}),
    "checkboxes": Shape(
        TYPE | {"options": array(_OPTION, 10)}, _CHOICE_FIELDS | {"initial_options": array(_OPTION, 10)}
    ),
    "radio_buttons": Shape(TYPE | {"options": array(_OPTION, 10)}, _CHOICE_FIELDS | {"initial_option": _OPTION}),
    "workflow_button": Shape(
        TYPE | {"text": text_object(75), "workflow": Shape(allow_extra=True)}, _ACTION_ID | _BUTTON_FIELDS
    ),
    "feedback_buttons": Shape(
        TYPE | {"positive_button": Shape(allow_extra=True), "negative_button": Shape(allow_extra=True)}, _ACTION_ID
    ),
    "icon_button": Shape(
        TYPE | {"icon": string(), "text": text_object(75)},
        _ACTION_ID
        | _CONFIRM
        | {"value": string(2000, 0), "accessibility_label": string(75), "visible_to_user_ids": anything},
    ),
}

INPUTS: Mapping[str, Shape] = {
    "plain_text_input": Shape(
        TYPE,
        _INPUT_FIELDS
        | {
            "initial_value": string(3000, 0),
            "multiline": boolean,
            "min_length": integer(0, 3000),
            "max_length": integer(1, 3000),
        },
    ),
    "number_input": Shape(
        TYPE | {"is_decimal_allowed": boolean},
        _INPUT_FIELDS | {"initial_value": string(), "min_value": string(), "max_value": string()},
    ),
    "email_text_input": Shape(TYPE, _INPUT_FIELDS | {"initial_value": string()}),
    "url_text_input": Shape(TYPE, _INPUT_FIELDS | {"initial_value": string()}),
    "rich_text_input": Shape(TYPE, _INPUT_FIELDS | {"initial_value": Shape(allow_extra=True)}),
    "file_input": Shape(TYPE, _ACTION_ID | {"filetypes": array(string(), None), "max_files": integer(1, 10)}),
}

FILE: dict[str, Rule] = {"image_url": url(), "slack_file": Shape({}, {"id": string(), "url": url()})}
IMAGE_SOURCE = (at_least_one("image_url", "slack_file"), at_most_one("image_url", "slack_file"))

IMAGE = Shape(TYPE | {"alt_text": string(2000, 0)}, FILE, IMAGE_SOURCE)
PICKERS = {name: shape for name, shape in INTERACTIVE.items() if name not in ("feedback_buttons", "icon_button")}
