"""Builds the form for requesting a change, with the host's current values, and reads it. No I/O."""

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.typed_names import quote_word
from bot.adapters.slack.views.answers import BUTTON_VALUE_MAX, OPEN_CHANGE_FORM, Catalog
from bot.adapters.slack.views.blocks import (
    Block,
    Element,
    Message,
    actions_block,
    bold_line,
    build_button,
    context_block,
    fallback_text,
    modal_view,
    plain_text,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.forms.fields import (
    OPTION_VALUE_MAX,
    OPTIONS_MAX,
    build_channel_menu,
    build_input,
    build_menu,
    build_option,
    build_options,
    build_text_input,
    read_selected_value,
    read_typed_text,
)
from bot.adapters.slack.views.forms.run import CHANNEL, RunFormOrigin
from bot.core.change.action_help import ActionHelp, ParameterHelp
from bot.core.change.change_request import MAX_REASON_LENGTH
from bot.core.change.guide import Target

CALLBACK = "wish.form"
HOST = "wish.host"
ACTION = "wish.action"
TARGET = "wish.what"
REASON = "wish.why"
PARAMETER = "wish.param."
ARGUMENTS = "wish.arguments"
PLANNING_TEXT = "Checking the host and planning the change. This takes a few seconds."


def build_change_request_form(
    catalog: Catalog, origin: RunFormOrigin, filled: Command, targets: Sequence[Target] | None = None, notice: str = ""
) -> dict[str, Any]:
    """Build the form. `targets` is None until the host has been checked. `notice` is an error or a progress note."""
    action_name = "".join(filled.playbooks)
    if sysctl_key := next((name for name in filled.params if "." in name), ""):  # typed as `net.core.somaxconn=4096`
        filled = replace(filled, params={**filled.params, "key": sysctl_key, "value": filled.params[sysctl_key]})
    blocks: list[Block] = [rich_text_block(text_line(text_run(notice, bold=True, max_length=1_000)))] if notice else []
    blocks.append(build_input(HOST, "Host", _host_select(catalog, filled.target), dispatch_action=True))
    action_options = [
        build_option(f"{action_help.title} ({name})", name) for name, action_help in catalog.actions.items()
    ]
    blocks.append(build_input(ACTION, "Action", _build_menu(ACTION, action_options, action_name), dispatch_action=True))
    if action_name in catalog.actions:
        blocks += _list_fields(catalog.actions[action_name], filled, targets)
    reason_input = build_text_input(
        REASON, filled.rest, "INC-42: the accept queue overflows at peak", MAX_REASON_LENGTH
    )
    blocks.append(build_input(REASON, "Reason", reason_input))
    if not origin.channel:
        blocks.append(build_input(CHANNEL, "Channel", build_channel_menu(CHANNEL)))
    return modal_view("Request a change", blocks, close="Close", submit="Request", callback=CALLBACK, origin=origin)


def build_notice_view(notice: str, origin: RunFormOrigin) -> dict[str, Any]:
    blocks = [rich_text_block(text_line(notice))]
    return modal_view("Request a change", blocks, close="Close", callback=CALLBACK, origin=origin)


def refusal_message(notice: str, command: Command) -> Message:
    typed_text = command.to_text("").strip()
    offer: Element = build_button(OPEN_CHANGE_FORM, "Edit the request…", typed_text)
    lines = rich_text_block(bold_line("No change was requested."), text_line(text_run(notice, max_length=1_000)))
    buttons = [actions_block(offer)] if len(typed_text) <= BUTTON_VALUE_MAX else []
    return Message(fallback_text(f"No change was requested. {notice}"), (lines, *buttons))


def missing_fields_message(command: Command) -> Message:
    """Answer an incomplete request with a button, because a mention cannot open a form."""
    parts = {
        "the host": command.target,
        "the action": command.playbooks,
        "the values": command.params,
        "a reason (because …)": command.rest,
    }
    missing_fields = [name for name, value in parts.items() if not value]
    return refusal_message(f"Still missing: {', '.join(missing_fields)}.", command)


def read_change_request_form(state: Mapping[str, Any]) -> Command:
    target = read_selected_value(state, TARGET)
    params = dict(word.split("=", 1) for word in shlex.split(target) if "=" in word)
    for word in re.sub(r"\s*=\s*", "=", read_typed_text(state, ARGUMENTS)).replace(",", " ").split():
        name, _, value = word.partition("=")
        params.setdefault(name, value)  # a word without a value is refused by name, and not dropped
    for block_id in state:
        if block_id.startswith(PARAMETER):
            value = read_selected_value(state, block_id) or read_typed_text(state, block_id).strip()
            if value:
                params[block_id.removeprefix(PARAMETER)] = value
    action = read_selected_value(state, ACTION)
    reason = " ".join(read_typed_text(state, REASON).split())
    return Command(CommandWord.PROPOSE, read_selected_value(state, HOST), (action,) if action else (), params, reason)


def find_field(name: str, state: Mapping[str, Any]) -> str:
    return next((block for block in (f"{PARAMETER}{name}", TARGET) if block in state), ACTION)


def match_hosts(catalog: Catalog, typed_text: str) -> Sequence[Element]:
    query = typed_text.strip().lower()
    return build_options(name for name in catalog.hosts if query in name.lower())


def _list_fields(action: ActionHelp, filled: Command, targets: Sequence[Target] | None) -> Iterator[Block]:
    all_options = [_target_option(target) for target in targets or ()]
    options = [option for option in all_options if len(option["value"]) <= OPTION_VALUE_MAX]
    covered_params = {name for target in targets or () for name in target.params}
    if options and len(options) == len(all_options) < OPTIONS_MAX:
        preselected = _find_preselected([option["value"] for option in options], filled.params)
        yield build_input(TARGET, "Target and current value", _build_menu(TARGET, options, preselected))
    else:
        covered_params = set()
        if targets is not None:
            yield context_block("The host has no options to list, or too many for a menu. Type the values.")
    for parameter in action.parameters:
        if parameter.name not in {*covered_params, "netns"} and not parameter.found:
            yield _parameter_field(parameter, filled.params.get(parameter.name, ""))
    if action.takes_any_key:
        declared_params = {parameter.name for parameter in action.parameters}
        typed_text = " ".join(f"{name}={value}" for name, value in filled.params.items() if name not in declared_params)
        yield build_input(ARGUMENTS, "Arguments", build_text_input(ARGUMENTS, typed_text, "name=value"), optional=True)


def _find_preselected(options: Sequence[str], params: Mapping[str, str]) -> str:
    assignments = {f"{name}={value}{suffix}" for name, value in params.items() for suffix in ("", "/tcp", ".service")}
    exact_matches = [option for option in options if set(shlex.split(option)) <= assignments]
    if exact_matches:
        return max(exact_matches, key=len)
    # A partial request selects the only option that agrees with it.
    partial_matches = [option for option in options if _matches_params(option, params)]
    return partial_matches[0] if len(partial_matches) == 1 else ""


def _matches_params(option: str, params: Mapping[str, str]) -> bool:
    """Whether an option has each given value that it names. An address may be given without its port."""
    values = dict(word.split("=", 1) for word in shlex.split(option) if "=" in word)
    return all(f"{values[name]}:".startswith(f"{params[name]}:") for name in values.keys() & params.keys())


def _parameter_field(parameter: ParameterHelp, value: str) -> Block:
    block_id = f"{PARAMETER}{parameter.name}"
    choices = parameter.choices
    if not choices and parameter.takes == "true or false":
        choices = ("true", "false")
    if choices:
        element = _build_menu(block_id, build_options(choices), value)
    else:
        element = build_text_input(block_id, value, parameter.example)
    label = parameter.name.replace("_", " ").capitalize()
    field = build_input(block_id, label, element, optional=not parameter.required)
    return field | {"hint": plain_text(f"{parameter.about} Allowed: {parameter.takes}.", 2_000)}


def _target_option(target: Target) -> Element:
    names = " in ".join(reversed([value for name, value in target.params.items() if name != "netns"]))
    value = " ".join(quote_word(f"{name}={value}") for name, value in target.params.items())
    return build_option(f"{names}: {target.now}" if names else target.now, value)


def _host_select(catalog: Catalog, chosen: str) -> Element:
    custom_targets = [chosen] if chosen not in catalog.hosts else []  # several hosts, or a group
    if 0 < len(catalog.hosts) < OPTIONS_MAX:
        host_options = build_options([*custom_targets, *catalog.hosts])
    else:
        host_options = None
    return build_menu(HOST, host_options, chosen, "One host")


def _build_menu(action: str, options: Sequence[Element], chosen: str) -> Element:
    """Slack rejects an empty menu, so a text field stands in for it."""
    if options:
        return build_menu(action, options, chosen)
    return build_text_input(action, chosen)
