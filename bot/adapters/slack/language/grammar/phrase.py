"""Matches the words of a request against a phrase.

A pattern is a sequence of terms:

- `set|raise` is one of these words. A hyphen joins consecutive words: `turn-on` also matches "turn on".
- `<key>` is a value, and `<via:address>` is a value whose name differs from its type. `slots` defines the types.
- `value=1` sets a value without reading a word.
- A term that ends with `?` is optional.
- `…` is a place for an aside, which is skipped: "raise [the value of] somaxconn". So is the place before each part.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from types import MappingProxyType

from bot.adapters.slack.language.grammar.slots import SLOTS
from bot.adapters.slack.language.typed_names import TypedNames

PARAMETER = "param"
"""The name of a `NAME=VALUE` word. It is the only value that a request may have more than once."""
MAX_TERM_WORDS = 6
MAX_ASIDES = 2

Values = tuple[tuple[str, str], ...]
_Choice = tuple[int, str, str]
"""One way to read a term: the number of words, and the name and value that they give, if any."""


@dataclass(frozen=True)
class Phrase:
    """A request starts with the pattern `start`. Any of the `parts` may follow, in any order."""

    start: str
    parts: Sequence[str] = ()

    @cached_property
    def keywords(self) -> Sequence[Sequence[str]]:
        """For each required term of `start`, the words that it can begin with."""
        terms = (term for term in self.start.split() if not re.search(r"[<=?…]", term))
        return [re.split(r"(?<=\w)-[^|]*\|?|\|", term) for term in terms]


@dataclass(frozen=True, slots=True)
class Reading:
    """The values of the words before the position `end`. The words of `asides` were skipped."""

    end: int
    values: Values = ()
    asides: tuple[range, ...] = ()


class PhraseMatcher:
    """Matches phrases against one request. It reads each term once per position, because a glob scans the inventory.

    `asides` has, by their first position, the runs of words that may interrupt a phrase.
    """

    def __init__(
        self, words: Sequence[str], names: TypedNames, asides: Mapping[int, Sequence[range]] = MappingProxyType({})
    ) -> None:
        self._words = words
        self._vocabulary = {part for word in map(str.lower, words) for part in (word, word.partition("-")[0])} - {""}
        self._names = names
        self._asides = asides
        self._choices: dict[tuple[str, int], Sequence[_Choice]] = {}
        self.words_read = 0
        """The furthest position that the last match reached without skipping a word."""

    def has_keywords(self, phrase: Phrase) -> bool:
        """Whether the request has a word for each keyword that the phrase requires. This is faster than `match`."""
        return not any(map(self._vocabulary.isdisjoint, phrase.keywords))

    def match(self, phrase: Phrase, start: int = 0) -> list[Reading]:
        """Every way to read the phrase from the position `start`, whether or not it reaches the last word."""
        self.words_read = start
        readings = list(dict.fromkeys(self._match_terms(phrase.start.split(), Reading(start))))
        seen = set(readings)
        for reading in readings:  # the list grows while it is read
            for new_reading in self._add_part(phrase.parts, reading):
                if new_reading not in seen:
                    seen.add(new_reading)
                    readings.append(new_reading)
        return readings

    def _add_part(self, parts: Sequence[str], reading: Reading) -> Iterator[Reading]:
        for terms in map(str.split, parts):
            yield from self._match_terms(terms, reading)
            for resumed in self._skip_aside(reading):
                # A lone name or number after other words may be theirs, as in "restart nginx to unblock web-2".
                new_readings = self._match_terms(terms, resumed)
                yield from (new for new in new_readings if new.values != reading.values and new.end > resumed.end + 1)

    def _skip_aside(self, reading: Reading) -> Iterator[Reading]:
        if len(reading.asides) < MAX_ASIDES:
            for aside in self._asides.get(reading.end, ()):
                yield Reading(aside.stop, reading.values, (*reading.asides, aside))

    def _match_terms(self, terms: Sequence[str], reading: Reading) -> Iterator[Reading]:
        position = reading.end
        if not reading.asides:
            self.words_read = max(self.words_read, position)
        if not terms:
            yield reading
            return
        term = terms[0]
        if term == "…":
            for next_reading in (reading, *self._skip_aside(reading)):
                yield from self._match_terms(terms[1:], next_reading)
            return
        if (term, position) not in self._choices:
            self._choices[term, position] = list(self._read_term(term, self._words[position:][:MAX_TERM_WORDS]))
        for count, name, value in self._choices[term, position]:
            if not name or name not in single_values(reading.values):
                values = (*reading.values, (name, value)) if name else reading.values
                yield from self._match_terms(terms[1:], Reading(position + count, values, reading.asides))

    def _read_term(self, term: str, words: Sequence[str]) -> Iterator[_Choice]:
        prefixes = {"-".join(words[:count]).lower(): count for count in range(1, len(words) + 1)}
        for choice in term.removesuffix("?").split("|"):
            if "=" in choice:
                name, _, value = choice.partition("=")
                yield 0, name, value
            elif choice.startswith("<") and words:
                name, _, kind = choice.strip("<>").partition(":")
                yield from ((count, name, value) for count, value in SLOTS[kind or name](words, self._names))
            elif choice in prefixes:
                yield prefixes[choice], "", ""
        if term.endswith("?"):
            yield 0, "", ""


def single_values(values: Values) -> Mapping[str, str]:
    return {name: value for name, value in values if name != PARAMETER}


def list_distinct(readings: Sequence[Reading]) -> list[Values]:
    """The values of the readings, without those that differ only in their order."""
    return list({frozenset(reading.values): reading.values for reading in readings}.values())
