"""Builds the form that starts a diagnosis, and reads its values. No I/O."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from typing import Any

from bot.adapters.slack.language import Command, CommandWord, TypedNames, parse_diagnosis, strip_formatting
from bot.adapters.slack.views.answers import Catalog
from bot.adapters.slack.views.blocks import Element, context_block, modal_view, plain_text, read_metadata
from bot.adapters.slack.views.forms.fields import (
    OPTIONS_MAX,
    build_channel_menu,
    build_input,
    build_menu,
    build_option,
    build_options,
    build_text_input,
    read_field,
    read_option_value,
    read_selected_value,
    read_typed_text,
)
from bot.core.errors import RequestError

CALLBACK = "form.run"
TARGET = "form.target"
PLAYBOOKS = "form.playbooks"
PARAMS = "form.params"
CHANNEL = "form.channel"
"""Shown only if the form was not opened in a channel, because approvers must be able to see the result."""


@dataclass(frozen=True, slots=True)
class RunFormOrigin:
    """The channel and thread where the form was opened and the result is posted."""

    channel: str
    thread: str = ""


@dataclass(frozen=True, slots=True)
class RunFormResult:
    """The submitted form: a command, or an error message by field."""

    command: Command | None
    errors: Mapping[str, str]
    channel: str = ""


def build_run_form(
    catalog: Catalog, origin: RunFormOrigin, filled: Command | None = None, *, name: str = "/netdiag"
) -> dict[str, Any]:
    """Build the form. `filled` has the values so far, which the form also shows as the equivalent command."""
    command = filled or Command(CommandWord.FORM)
    target_options = build_options(catalog.targets) if len(catalog.targets) <= OPTIONS_MAX else None
    target_menu = build_menu(TARGET, target_options, command.target, "A host or a group")
    blocks = [build_input(TARGET, "Target", target_menu, optional=False, dispatch_action=True)]
    playbook_options = [*_pods_option(catalog), *build_options(sorted(catalog.playbooks))][:OPTIONS_MAX]
    element: Element = {
        "type": "multi_static_select",
        "action_id": PLAYBOOKS,
        "placeholder": plain_text("All playbooks", 150),
        "options": playbook_options,
    }
    selected_names = (CommandWord.PODS.value,) if command.word is CommandWord.PODS else command.playbooks
    selected_options = [option for option in playbook_options if option["value"] in selected_names]
    if selected_options:
        element["initial_options"] = selected_options
    blocks.append(build_input(PLAYBOOKS, "Playbooks", element, optional=True, dispatch_action=True))
    params_text = " ".join(f"{key}={value}" for key, value in command.params.items())
    params_input = build_text_input(PARAMS, params_text, "port=443")
    blocks.append(build_input(PARAMS, "Parameters", params_input, optional=True, dispatch_action=True))
    if not origin.channel:
        channel_menu = build_channel_menu(CHANNEL)
        blocks.append(build_input(CHANNEL, "Post the result in", channel_menu, optional=False, dispatch_action=False))
    if command.word in (CommandWord.RUN, CommandWord.PODS):
        blocks.append(context_block(f"Equivalent command: {command.to_text(name)}"))
    return modal_view("Diagnose hosts", blocks, close="Cancel", submit="Run", callback=CALLBACK, origin=origin)


def match_targets(catalog: Catalog, typed: str) -> Sequence[Element]:
    query = typed.strip().lower()
    matching_names = [name for name in catalog.targets if query in name.lower()]
    close_names = get_close_matches(query, catalog.targets, n=10, cutoff=0.5) if query else []
    return build_options(list(dict.fromkeys([*matching_names, *close_names])))


def read_run_form(state: Mapping[str, Any], catalog: Catalog) -> RunFormResult:
    """Read the form's values (`view.state.values`). Missing values give errors in the result, never an exception."""
    target = read_selected_value(state, TARGET)
    playbooks = tuple(
        read_option_value(option) for option in read_field(state, PLAYBOOKS).get("selected_options") or ()
    )
    params_text = read_typed_text(state, PARAMS)
    channel = str(read_field(state, CHANNEL).get("selected_conversation") or "")
    if not target:
        return RunFormResult(None, {TARGET: "Choose a target."})
    try:
        # "x" stands in for the target, so that the parameters are parsed as in a typed command.
        parsed_command = parse_diagnosis(
            CommandWord.RUN, f"x {strip_formatting(params_text, bool)}", TypedNames(("x",), catalog.playbooks)
        )
    except RequestError as error:
        return RunFormResult(None, {PARAMS: str(error)[:150]})
    if parsed_command.playbooks or parsed_command.is_watch:
        return RunFormResult(None, {PARAMS: "Use the form name=value."})
    if CommandWord.PODS.value in playbooks and CommandWord.PODS.value not in catalog.playbooks:
        return replace(
            _check_pods_choice(Command(CommandWord.PODS, target), playbooks, parsed_command.params), channel=channel
        )
    return RunFormResult(Command(CommandWord.RUN, target, playbooks, parsed_command.params), {}, channel)


def _check_pods_choice(command: Command, playbooks: Sequence[str], params: Mapping[str, str]) -> RunFormResult:
    if len(playbooks) > 1:
        error = f'"{CommandWord.PODS}" cannot be combined with playbooks: remove them, or run it separately.'
        return RunFormResult(None, {PLAYBOOKS: error})
    if params:
        return RunFormResult(None, {PARAMS: f'"{CommandWord.PODS}" takes no parameters.'})
    return RunFormResult(command, {})


def read_form_origin(private_metadata: str) -> RunFormOrigin | None:
    return read_metadata(RunFormOrigin, private_metadata)


def _pods_option(catalog: Catalog) -> list[Element]:
    if CommandWord.PODS.value in catalog.playbooks:
        return []
    return [build_option(f"{CommandWord.PODS}: a table of namespaces and pods", CommandWord.PODS.value)]
