"""Parses a change request such as `restart nginx on node-3 because it leaks`. The host can be anywhere in it."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.adapters.slack.phrasing.vocabulary import PLACEHOLDERS, SYSCTL_NAMES
from bot.adapters.slack.typed_names import TypedNames, ask_for_name, clean_word, quote_word
from bot.core.errors import RequestError
from bot.core.text import sanitize_text
from bot.probes.sysctl_net import KEYS


@dataclass(frozen=True, slots=True)
class WishVerb:
    """A verb that starts a request: its action, and the parameters that can be given by position."""

    action: str
    places: tuple[str, ...]
    usage: str


@dataclass(frozen=True, slots=True)
class TypedWish:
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
    known = [key for key in KEYS if key.endswith(f".{name.replace('-', '_')}") and name != "forwarding"]
    return known[0] if len(known) == 1 else SYSCTL_NAMES.get(name, "")


def read_typed_wish(known: WishVerb, text: str, names: TypedNames, split: Callable[[str], Sequence[str]]) -> TypedWish:
    """Parse the text after the verb. Raises RequestError, or Misread for a misspelled host."""
    before, *reason = _BECAUSE.split(text, maxsplit=1)
    typed = names.join_numbers(split(re.sub(r"\s*=\s*", "=", before)))
    words = [word for word in typed if not names.is_filler(word)]
    hosts, rest = _take_hosts(words, names, len(known.places))
    params: dict[str, str] = {}
    plain = []
    for word in rest:
        name, equals, value = word.partition("=")
        if not equals:
            plain.append(clean_word(word))
        elif not name or name in params or find_sysctl_key(name) in params:
            fault = "given twice" if name else "missing a name"
            raise RequestError(f'"{sanitize_text(word, 60)}" is {fault}: {known.usage}')
        elif known.action == "sysctl.set":
            params[find_sysctl_key(name) or name] = value
        else:
            params[name] = value
    places = [name for name in known.places if name not in params]
    if placeholder := next((word for word in plain if word.lower() in PLACEHOLDERS), ""):
        raise RequestError(f'unexpected "{placeholder}": {known.usage}')
    if len(plain) > len(places):
        if not hosts:
            raise _ask_for_host(known, plain[0], text, names)
        raise RequestError(f'unexpected "{sanitize_text(plain[len(places)], 60)}": {known.usage}')
    located = {clean_word(word) for before, word in pairwise(typed) if before.lower() in ("on", "from")}
    place = next((word for word in plain if word in located and names.find_name(word)), "")
    if place and located.isdisjoint(hosts):  # in "prune web-1 from lb-1", the host to change is lb-1
        raise RequestError(f'unexpected "{sanitize_text(place, 60)}": {known.usage}')
    params = {**dict(zip(places, plain, strict=False)), **params}
    action, why = known.action or params.pop("action", ""), " ".join("".join(reason).split())
    return TypedWish(",".join(hosts) or names.thread.host, action, tuple(params.items()), why)


def _take_hosts(words: Sequence[str], names: TypedNames, places: int) -> tuple[list[str], list[str]]:
    """Split off the consecutive host names. A service may have the same name as its host."""
    first = next((number for number, word in enumerate(words) if names.find_target(word)), None)
    if first is None:
        return [], list(words)
    last = first + 1
    left = sum("=" not in word for word in words) - 1
    while last < len(words) and left > places and names.find_target(words[last]):
        last, left = last + 1, left - 1
    return [names.find_target(word) for word in words[first:last]], [*words[:first], *words[last:]]


def _ask_for_host(known: WishVerb, typed: str, text: str, names: TypedNames) -> RequestError:
    _, close = names.find_close(typed)
    hosts = [name for name in close if name in names.targets]
    if not hosts:
        return RequestError(f'there is no host "{sanitize_text(typed, 60)}": {known.usage}')
    verb = known.usage.split()[0]
    return ask_for_name("host", typed, hosts, [f"{verb} {text.replace(typed, name, 1)}" for name in hosts])


def write_wish(wish: TypedWish) -> str:
    words = [wish.target, wish.action, *(f"{name}={value}" for name, value in wish.params)]
    because = f" because {wish.reason}" if wish.reason else ""
    return " ".join(["propose", *(quote_word(word) for word in words if word)]) + because
