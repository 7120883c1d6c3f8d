"""Builds the form that marks a finding as expected, and turns its values into a command. No I/O."""

from collections.abc import Mapping, Sequence
from typing import Any

from bot.adapters.slack.language import Command, CommandWord
from bot.adapters.slack.views.blocks import bold_line, context_block, modal_view, rich_text_block, text_line, text_run
from bot.adapters.slack.views.evidence import EvidenceOrigin
from bot.adapters.slack.views.expected import list_selectors
from bot.adapters.slack.views.forms.fields import (
    build_input,
    build_menu,
    build_option,
    build_text_input,
    read_reason,
    read_selected_value,
)
from bot.core.faults.expected import Candidate
from bot.core.faults.silence import MAX_REASON_LENGTH

CALLBACK = "expected.form"
FINDING = "expected.what"
REASON = "expected.why"


def build_expected_form(offered: Sequence[Candidate], chosen: Candidate, origin: EvidenceOrigin) -> dict[str, Any]:
    """The form spells out what `chosen` covers, because a menu truncates its labels."""
    options = [build_option(f"{candidate.host}: {candidate.impact}", candidate.fingerprint) for candidate in offered]
    blocks = [
        build_input(FINDING, "Finding", build_menu(FINDING, options, chosen.fingerprint), dispatch_action=True),
        rich_text_block(
            bold_line("Accepts only this on ", text_run(chosen.host, code=True), ":"),
            list_selectors(chosen.selectors),
            text_line(
                "It is no longer posted, and does not affect the host's status. Anything else is still reported."
            ),
        ),
        build_input(REASON, "Reason", build_text_input(REASON, max_length=MAX_REASON_LENGTH)),
        context_block("This lasts until someone removes it. Your name and reason are logged."),
    ]
    return modal_view("Mark as expected", blocks, close="Cancel", submit="Accept", callback=CALLBACK, origin=origin)


def find_chosen(state: Mapping[str, Any], offered: Sequence[Candidate]) -> Candidate | None:
    return next(
        (candidate for candidate in offered if candidate.fingerprint == read_selected_value(state, FINDING)), None
    )


def read_expected_form(state: Mapping[str, Any], offered: Sequence[Candidate]) -> Command | Mapping[str, str]:
    """The command, or the errors by field."""
    chosen = find_chosen(state, offered)
    reason = read_reason(state, REASON)
    if chosen is None:
        return {FINDING: "Choose a finding. If it is no longer listed, open the form again."}
    if not reason:
        return {REASON: "A reason is required."}
    return Command(CommandWord.EXPECT, rest=f"{chosen.host} {chosen.findings} because {reason}")
