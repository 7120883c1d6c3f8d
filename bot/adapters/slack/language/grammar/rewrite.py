"""Rewrites a paraphrase as the exact command."""

import re
from contextlib import suppress
from dataclasses import dataclass

from bot.adapters.slack.language.grammar.change_syntax import list_parameters
from bot.adapters.slack.language.grammar.loose_request import LooseRequest, NearMiss, find_request
from bot.adapters.slack.language.grammar.phrase import PARAMETER, single_values
from bot.adapters.slack.language.typed_changes import expand_sysctl_value
from bot.adapters.slack.language.typed_names import TypedNames, quote_word
from bot.adapters.slack.language.typed_text import quote_reason, unquote_reason
from bot.core.errors import RequestError

NO_REASON = '"no reason given"'
DEFAULT_DURATION = "2h"
"""A button shows these if the request has none."""

_PERIOD = re.compile(r"\b(?:until|till|through|(?:minute|hour|day|night|week|weekend|month)s?|\d+[mhdw])\b", re.I)


@dataclass(frozen=True, slots=True)
class Rewrite:
    """The exact command."""

    text: str
    has_defaults: bool = False
    ignored: str = ""
    """The reason, if the command takes none."""


def rewrite_request(text: str, names: TypedNames) -> Rewrite | NearMiss | None:
    """None if the text has nothing like a paraphrase."""
    with suppress(RequestError):  # the exact syntax or the sentence explains the problem
        request = find_request(text, names)
        return _write(request, names) if isinstance(request, LooseRequest) else request
    return None


def _write(request: LooseRequest, names: TypedNames) -> Rewrite | None:
    """None if the hosts or the duration of the request are in doubt."""
    values = dict(single_values(request.values))
    target = values.pop("target", "")
    if excluded := values.pop("excluded", ""):
        if not target or "!" in excluded:
            return None
        target += "".join(f",!{term}" for term in excluded.split(","))
    reason = " ".join(f"{values.pop('remark', '')} {request.reason}".split())
    values.pop("previous", "")  # the form shows the actual one
    if re.fullmatch(r"[A-Z][a-z]+", values.get("unit", "")):
        values["unit"] = values["unit"].lower()  # phones capitalize the first word of a sentence
    template = request.paraphrase.command
    is_sysctl = request.paraphrase.name == "set"
    typed_params = [(name, value) for name, value in request.values if name == PARAMETER]
    params = list_parameters((*(values.items() if "{values}" in template else ()), *typed_params), is_sysctl=is_sysctl)
    if is_sysctl:
        params = {name: expand_sysctl_value(name, value) if "." in name else value for name, value in params.items()}
    arguments = " ".join(quote_word(f"{name}={value}") for name, value in params.items())
    fields = {"action": "", "finding": "", "last": "", "about": "", "duration": DEFAULT_DURATION} | values
    fields |= {"target": target or names.thread.host, "values": arguments, "params": arguments}
    fields["reason"] = reason or NO_REASON
    fields["because"] = f"because {quote_reason(unquote_reason(reason))}" if reason else ""
    if not fields["target"] and "{finding}" in template:
        return None  # the finding would be read as the target
    lacks_duration = "{duration}" in template and "duration" not in values
    if lacks_duration and _PERIOD.search(reason):
        return None  # the reason says how long, so the default would be wrong
    has_defaults = lacks_duration or ("{reason}" in template and not reason)
    takes_reason = "{reason}" in template or "{because}" in template
    return Rewrite(" ".join(template.format(**fields).split()), has_defaults, "" if takes_reason else reason)
