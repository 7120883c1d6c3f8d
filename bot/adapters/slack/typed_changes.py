"""Parses a change request such as `restart nginx on node-3 because it leaks`. The host can be anywhere in it."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.adapters.slack.phrasing.vocabulary import PLACEHOLDERS, SYSCTL_NAMES
from bot.adapters.slack.typed_names import TypedNames, clean_word, quote_word, unknown_name_error
from bot.core.errors import RequestError
from bot.core.text import sanitize_text
from bot.probes.sysctl_net import KEYS


@dataclass(frozen=True, slots=True)
class ChangeVerb:
    """A verb that starts a request: its action, and the parameters that can be given by position."""

    action: str
    positional: tuple[str, ...]
    usage: str


@dataclass(frozen=True, slots=True)
class TypedChange:
    """A parsed request. Missing parts are empty, and a form asks for them."""

    target: str = ""
    action: str = ""
    params: tuple[tuple[str, str], ...] = ()
    reason: str = ""

    @property
    def is_plain(self) -> bool:
        """Whether it is clearly a request, because it names both a host and a value."""
        return bool(self.target and self.params)


_SYSCTL_KEY = re.compile(r"(?:net|fs|vm|kernel)\.[\w.*/-]+")
_BECAUSE = re.compile(r"(?:^|[\s,;]+)because(?:\s+|$)", re.IGNORECASE)


def find_sysctl_key(typed: str) -> str:
    """The key for a full key, or for a short name that only one known key has, such as `somaxconn`. Otherwise ""."""
    if _SYSCTL_KEY.fullmatch(typed):
        return typed
    name = typed.lower()
    matches = [key for key in KEYS if key.endswith(f".{name.replace('-', '_')}") and name != "forwarding"]
    return matches[0] if len(matches) == 1 else SYSCTL_NAMES.get(name, "")


def parse_typed_change(
    syntax: ChangeVerb, text: str, names: TypedNames, split: Callable[[str], Sequence[str]]
) -> TypedChange:
    """Parse the text after the verb. Raises RequestError, or AmbiguousCommand for a misspelled host."""
    before, *reason_parts = _BECAUSE.split(text, maxsplit=1)
    typed_words = names.join_numbers(split(re.sub(r"\s*=\s*", "=", before)))
    words = [word for word in typed_words if not names.is_filler(word)]
    hosts, rest = _take_hosts(words, names, len(syntax.positional))
    params: dict[str, str] = {}
    positional_values = []
    for word in rest:
        name, equals, value = word.partition("=")
        if not equals:
            positional_values.append(clean_word(word))
        elif not name or name in params or find_sysctl_key(name) in params:
            problem = "given twice" if name else "missing a name"
            raise RequestError(f'"{sanitize_text(word, 60)}" is {problem}: {syntax.usage}')
        elif syntax.action == "sysctl.set":
            params[find_sysctl_key(name) or name] = value
        else:
            params[name] = value
    unfilled_names = [name for name in syntax.positional if name not in params]
    if placeholder := next((word for word in positional_values if word.lower() in PLACEHOLDERS), ""):
        raise RequestError(f'unexpected "{placeholder}": {syntax.usage}')
    if len(positional_values) > len(unfilled_names):
        if not hosts:
            raise _unknown_host_error(syntax, positional_values[0], text, names)
        raise RequestError(f'unexpected "{sanitize_text(positional_values[len(unfilled_names)], 60)}": {syntax.usage}')
    location_words = {clean_word(word) for before, word in pairwise(typed_words) if before.lower() in ("on", "from")}
    misplaced_host = next((word for word in positional_values if word in location_words and names.find_name(word)), "")
    if misplaced_host and location_words.isdisjoint(hosts):  # in "prune web-1 from lb-1", the host to change is lb-1
        raise RequestError(f'unexpected "{sanitize_text(misplaced_host, 60)}": {syntax.usage}')
    params = {**dict(zip(unfilled_names, positional_values, strict=False)), **params}
    action = syntax.action or params.pop("action", "")
    reason_text = " ".join("".join(reason_parts).split())
    return TypedChange(",".join(hosts) or names.thread.host, action, tuple(params.items()), reason_text)


def _take_hosts(words: Sequence[str], names: TypedNames, positional_count: int) -> tuple[list[str], list[str]]:
    """Split off the consecutive host names. A service may have the same name as its host."""
    start_index = next((number for number, word in enumerate(words) if names.find_target(word)), None)
    if start_index is None:
        return [], list(words)
    end_index = start_index + 1
    remaining_count = sum("=" not in word for word in words) - 1
    while end_index < len(words) and remaining_count > positional_count and names.find_target(words[end_index]):
        end_index += 1
        remaining_count -= 1
    return [names.find_target(word) for word in words[start_index:end_index]], [
        *words[:start_index],
        *words[end_index:],
    ]


def _unknown_host_error(syntax: ChangeVerb, typed: str, text: str, names: TypedNames) -> RequestError:
    _, close_names = names.find_close(typed)
    hosts = [name for name in close_names if name in names.targets]
    if not hosts:
        return RequestError(f'there is no host "{sanitize_text(typed, 60)}": {syntax.usage}')
    verb = syntax.usage.split()[0]
    return unknown_name_error("host", typed, hosts, [f"{verb} {text.replace(typed, name, 1)}" for name in hosts])


def format_typed_change(request: TypedChange) -> str:
    words = [request.target, request.action, *(f"{name}={value}" for name, value in request.params)]
    reason_suffix = f" because {request.reason}" if request.reason else ""
    return " ".join(["propose", *(quote_word(word) for word in words if word)]) + reason_suffix
