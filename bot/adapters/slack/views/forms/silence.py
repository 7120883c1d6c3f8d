"""Builds the form that silences a finding of a digest, and turns its values into a command. No I/O."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bot.adapters.slack.language import Command, CommandWord
from bot.adapters.slack.views.blocks import context_block, modal_view, read_metadata
from bot.adapters.slack.views.forms.fields import (
    build_input,
    build_menu,
    build_option,
    build_text_input,
    read_reason,
    read_selected_value,
)

CALLBACK = "silence.form"
FINDING = "silence.what"
HOSTS = "silence.where"
DURATION = "silence.long"
REASON = "silence.why"
DURATIONS: Mapping[str, str] = {
    "1h": "1 hour",
    "4h": "4 hours",
    "12h": "12 hours",
    "1d": "1 day",
    "3d": "3 days",
    "1w": "1 week",
    "4w": "4 weeks",
}
AFFECTED = "these"
ALL = "all"
MAX_CHOICES = 100
REASON_MAX = 300


@dataclass(frozen=True, slots=True)
class SilenceChoice:
    """A finding of the digest and the hosts that have it."""

    finding: str
    title: str
    hosts: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class DigestOrigin:
    """The digest that the form was opened from: its key, channel and thread."""

    key: str
    channel: str
    thread: str


def read_silence_choices(stored: Mapping[str, Any]) -> tuple[SilenceChoice, ...]:
    return tuple(
        SilenceChoice(str(ident), str(title), tuple(hosts)) for ident, title, hosts in stored.get("choices", ())
    )


def build_silence_form(offered: Sequence[SilenceChoice], origin: DigestOrigin) -> dict[str, Any]:
    finding_options = [
        build_option(_choice_label(choice), str(number)) for number, choice in enumerate(offered[:MAX_CHOICES])
    ]
    host_options = [build_option("The affected hosts", AFFECTED), build_option("All hosts", ALL)]
    duration_options = [build_option(label, value) for value, label in DURATIONS.items()]
    blocks = [
        build_input(FINDING, "Finding", build_menu(FINDING, finding_options, "0")),
        build_input(HOSTS, "Hosts", build_menu(HOSTS, host_options, AFFECTED)),
        build_input(DURATION, "Duration", build_menu(DURATION, duration_options, "1h")),
        build_input(REASON, "Reason", build_text_input(REASON, max_length=REASON_MAX)),
        context_block("Sweeps keep checking, and report it when the silence expires. Your name and reason are logged."),
    ]
    return modal_view("Silence a finding", blocks, close="Cancel", submit="Silence", callback=CALLBACK, origin=origin)


def read_digest_origin(private_metadata: str) -> DigestOrigin | None:
    return read_metadata(DigestOrigin, private_metadata)


def read_silence_form(state: Mapping[str, Any], offered: Sequence[SilenceChoice]) -> Command | Mapping[str, str]:
    number = read_selected_value(state, FINDING)
    if not number.isdecimal() or int(number) >= len(offered):
        return {FINDING: "Choose a finding. If it is no longer listed, open the form again."}
    choice = offered[int(number)]
    duration = read_selected_value(state, DURATION)
    reason = read_reason(state, REASON)
    if duration not in DURATIONS:
        return {DURATION: "Choose a duration."}
    if not reason:
        return {REASON: "A reason is required."}
    hosts = "all" if read_selected_value(state, HOSTS) == ALL else ",".join(choice.hosts)
    return Command(CommandWord.SILENCE, rest=f"{hosts} {choice.finding} for {duration} because {reason}")


def _choice_label(choice: SilenceChoice) -> str:
    hosts = choice.hosts[0] if len(choice.hosts) == 1 else f"{len(choice.hosts)} hosts"
    return f"{choice.title} ({hosts})"
