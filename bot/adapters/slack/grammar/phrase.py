"""Matches a whole request against a phrase.

A pattern is a sequence of terms:

- `set|raise` is one of these words. A hyphen joins consecutive words: `turn-on` also matches "turn on".
- `<key>` is a value, and `<via:address>` is a value whose name differs from its type. `slots` defines the types.
- `value=1` sets a value without reading a word.
- A term that ends with `?` is optional.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.adapters.slack.grammar.slots import SLOTS
from bot.adapters.slack.typed_names import TypedNames

PARAMETER = "param"
"""The name of a `NAME=VALUE` word. It is the only value that a request may have more than once."""

Values = tuple[tuple[str, str], ...]
_State = tuple[int, Values]
"""The number of words that have been read, and their values."""
_Choice = tuple[int, str, str]
"""One way to read a term: the number of words, and the name and value that they give, if any."""


@dataclass(frozen=True, slots=True)
class Phrase:
    """A request starts with the pattern `start`. Any of the `parts` may follow, in any order."""

    start: str
    parts: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Match:
    """The distinct readings that use every word, and the most words that any attempt has read."""

    readings: Sequence[Values]
    words_read: int


class PhraseMatcher:
    """Matches phrases against one request. It reads each term once per position, because a glob scans the inventory."""

    def __init__(self, words: Sequence[str], names: TypedNames) -> None:
        self._words = words
        self._names = names
        self._words_read = 0
        self._choices: dict[tuple[str, int], Sequence[_Choice]] = {}

    def match(self, phrase: Phrase) -> Match:
        self._words_read = 0
        states = list(dict.fromkeys(self._match_terms(phrase.start.split(), 0, ())))
        for state in states:  # the list grows while it is read
            for part in phrase.parts:
                states += [new for new in dict.fromkeys(self._match_terms(part.split(), *state)) if new not in states]
        readings = {frozenset(values): values for position, values in states if position == len(self._words)}
        return Match(list(readings.values()), self._words_read)

    def _match_terms(self, terms: Sequence[str], position: int, values: Values) -> Iterator[_State]:
        self._words_read = max(self._words_read, position)
        if not terms:
            yield position, values
            return
        term = terms[0]
        if (term, position) not in self._choices:
            self._choices[term, position] = list(self._read_term(term, self._words[position:]))
        for count, name, value in self._choices[term, position]:
            if not name:
                yield from self._match_terms(terms[1:], position + count, values)
            elif name not in single_values(values):
                yield from self._match_terms(terms[1:], position + count, (*values, (name, value)))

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


def single_values(reading: Values) -> Mapping[str, str]:
    return {name: value for name, value in reading if name != PARAMETER}
