"""Searches the lines of a private read. A word is plain text, as for `grep -iF`."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.core.errors import RequestError
from bot.core.report.counts import Row
from bot.core.report.show_request import split_filter
from bot.core.show.fields import Fields, name_field, text_field
from bot.core.show.row_filter import filter_rows

_FIELDS: Fields = {"file": name_field("file", is_default=False), "text": text_field("text")}
_OPERATOR = re.compile(r"(?<!\S)(?:(?:not|except) |!|(?:file|text)!?=)|\w,\w|\*|[\d:]/\d")
_SENTENCE = re.compile(
    r"\b(?:could|can|do|does|did|is|was|will) not |\bnot (?:a|enough|found|ready|valid|\w+(?:ed|able))\b"
)


@dataclass(frozen=True, slots=True)
class SearchResult:
    """`used_operators` says that no line has the plain text, so that it was read as a filter of `show`."""

    rows: Sequence[Row]
    used_operators: bool = False


def search_lines(rows: Sequence[Row], match: str) -> SearchResult:
    """The rows whose `text` has every word. Filters such as `not 200` and `oom,memory` still work as in 0.5.0."""
    match = match.casefold()
    # As a word of its own, "not" would also find "notice".
    phrases = "\n".join(split_filter(match)).replace("not\n", "not ").split("\n")
    found = [row for row in rows if all(phrase in str(row["text"]).casefold() for phrase in phrases)]
    if found or not _OPERATOR.search(match) or _SENTENCE.search(match):
        return SearchResult(found)
    try:
        found = filter_rows(rows, match, _FIELDS)
    except RequestError:  # it is only text after all
        return SearchResult([])
    return SearchResult(found, used_operators=bool(found))
