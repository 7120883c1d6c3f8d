"""Parses the filters of `audit`: `audit node-3 by alice since 2d csv`."""

import re
from collections.abc import Sequence

from bot.adapters.slack.language.phrasing.vocabulary import DAEMONS, PLAYBOOKS_BY_TOPIC, TIME_UNIT
from bot.adapters.slack.language.typed_names import TypedNames, clean_word
from bot.core.errors import RequestError
from bot.core.text import sanitize_text

_FILTERS = {
    "by": "by",
    "person": "by",
    "since": "since",
    "last": "since",
    "until": "until",
    "to": "until",
    "format": "format",
    "text": "text",
    "ticket": "text",
    "matching": "text",
}
_DAY = re.compile(r"today|yesterday|\d{4}-\d\d-\d\d", re.IGNORECASE)
_UNIT = re.compile(r"hour|day|week", re.IGNORECASE)
_REST_OF_TIME = re.compile(rf"\d\d?:\d\d|{TIME_UNIT}|ago", re.IGNORECASE)
_TEXT = re.compile(r"[A-Z]{2,}-?\d+|#\d+|\D.* .+|(?:net|fs)\..+")
"""A ticket, a quoted phrase or a sysctl."""
_WHOLE_DAY = "on"


def _guess_filter(word: str) -> str:
    if word.lower() == "csv":
        return "format"
    if _DAY.fullmatch(word):
        return _WHOLE_DAY
    return "since" if word[0].isdigit() else "by"


def read_audit_filters(words: Sequence[str], names: TypedNames, usage: str) -> tuple[str, dict[str, str]]:
    """The target, and the filters by name. Raises RequestError.

    A word without a label is a time if it starts with a digit, a host if it contains one, and otherwise a person. The
    log also has hosts that are no longer in the inventory. A day without a label stands for all of that day.
    """
    hosts: list[str] = []
    filters: dict[str, str] = {}
    pending_filter = last_filter = ""
    for word in map(clean_word, words):
        name, _, value = word.partition("=")
        is_label = name.lower() in _FILTERS and not names.find_target(word)
        if is_label and pending_filter in ("", _FILTERS[name.lower()]):
            pending_filter, word = _FILTERS[name.lower()], value  # noqa: PLW2901 - `by=alice` is the same as `by alice`
        if (
            not word
            or word.lower() == "the"
            or (not pending_filter and (names.is_filler(word) or word.lower() == "log"))
        ):
            continue
        if not pending_filter and last_filter in ("since", "until") and _REST_OF_TIME.fullmatch(word):
            filters[last_filter] += f" {word}"
        elif not (pending_filter or "text" in filters or names.find_target(word)) and _TEXT.fullmatch(word):
            last_filter = "text"
            filters["text"] = word
        elif not pending_filter and (names.find_target(word) or re.fullmatch(r"[^\d@].*[\d=].*", word)):
            hosts.append(names.find_target(word) or word)
        else:
            last_filter = pending_filter or _guess_filter(word)
            is_prose = not pending_filter and last_filter == "by" and word != "me" and names.is_keyword(word)
            if is_prose and word.lower() in (*DAEMONS, *PLAYBOOKS_BY_TOPIC, "restart", "drain"):
                last_filter, is_prose = "text", False
            if last_filter in filters or is_prose or (last_filter == "format" and word.lower() != "csv"):
                raise RequestError(f'unexpected "{sanitize_text(word, 60)}": {usage}')
            is_one_unit = last_filter == "since" and _UNIT.fullmatch(word)  # "last hour"
            filters[last_filter] = f"1{word[0]}" if is_one_unit else word.removeprefix("@")
            pending_filter = ""
    if pending_filter:
        raise RequestError(f'"{pending_filter}" needs a value: {usage}')
    return ",".join(hosts) or names.thread.target, _expand_day(filters, usage)


def _expand_day(filters: dict[str, str], usage: str) -> dict[str, str]:
    day = filters.pop(_WHOLE_DAY, "")
    if day and "since" in filters:
        raise RequestError(f'"{sanitize_text(day, 60)}" needs "since" or "until" before it: {usage}')
    return {**filters, "since": day, "until": filters.get("until", day)} if day else filters
