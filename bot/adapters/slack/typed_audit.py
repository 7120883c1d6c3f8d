"""Parses the filters of `audit`: `audit node-3 by alice since 2d csv`."""

import re
from collections.abc import Sequence

from bot.adapters.slack.typed_names import TypedNames, clean_word
from bot.core.errors import RequestError
from bot.core.text import sanitize_text

_FILTERS = {"by": "by", "person": "by", "since": "since", "last": "since", "until": "until", "format": "format"}
_RELATIVE_TIMES = frozenset({"a", "an", "day", "hour", "last", "night", "the", "this", "week", "yesterday"})
"""They are read as part of a sentence."""
_TIME_OF_DAY_OR_UNIT = re.compile(r"\d\d?:\d\d|(?:min(?:ute)?|hour|day|week)s?", re.IGNORECASE)


def _guess_filter(word: str, *, is_time: bool) -> str:
    if word.lower() == "csv":
        return "format"
    return "since" if is_time else "by"


def read_audit_filters(words: Sequence[str], names: TypedNames, usage: str) -> tuple[str, dict[str, str]]:
    """The target, and the filters by name. Raises RequestError.

    A word without a label is a time if it starts with a digit, a host if it contains one, and otherwise a person. The
    log also has hosts that are no longer in the inventory.
    """
    hosts: list[str] = []
    filters: dict[str, str] = {}
    pending_filter = last_filter = ""
    for word in map(clean_word, words):
        name, _, value = word.partition("=")
        if name.lower() in _FILTERS and not pending_filter and not names.find_target(word):
            pending_filter, word = _FILTERS[name.lower()], value  # noqa: PLW2901 - `by=alice` is the same as `by alice`
        if not word or (not pending_filter and (names.is_filler(word) or word.lower() == "log")):
            continue
        if not pending_filter and last_filter in ("since", "until") and _TIME_OF_DAY_OR_UNIT.fullmatch(word):
            filters[last_filter] += f" {word}"
        elif not pending_filter and (names.find_target(word) or re.fullmatch(r"[^\d@].*[\d=].*", word)):
            hosts.append(names.find_target(word) or word)
        elif not pending_filter and word.lower() not in ("csv", "me", "today") and names.is_keyword(word):
            raise RequestError(f'unexpected "{sanitize_text(word, 60)}": {usage}')
        else:
            is_time = word[0].isdigit() or word.lower() == "today"
            last_filter = pending_filter or _guess_filter(word, is_time=is_time)
            is_prose = last_filter != "by" and not is_time and word.lower() in _RELATIVE_TIMES
            if last_filter in filters or is_prose or (last_filter == "format" and word.lower() != "csv"):
                raise RequestError(f'unexpected "{sanitize_text(word, 60)}": {usage}')
            filters[last_filter] = word.removeprefix("@")
            pending_filter = ""
    if pending_filter:
        raise RequestError(f'"{pending_filter}" needs a value: {usage}')
    return ",".join(hosts) or names.thread.target, filters
