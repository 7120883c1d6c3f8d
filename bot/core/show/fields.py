"""Defines the fields that a filter can name."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from enum import Enum, auto

from bot.core.report.counts import Row

Source = str | Callable[[Row], Iterable[str]]
"""The key of a row, or a function that derives values from a row."""


class Kind(Enum):
    """How a field is compared with a value."""

    NAME = auto()
    """The whole name, or a glob."""
    NUMBER = auto()
    STATE = auto()
    TEXT = auto()
    """Contains addresses, ports or words, each of which is compared by its meaning."""


@dataclass(frozen=True, slots=True)
class Field:
    """A field matches if any of its sources does."""

    kind: Kind
    sources: tuple[Source, ...]
    is_default: bool = True
    """Whether a value without a field name is compared with it. Not for a counter: 80 is a port, not 80 packets."""
    states: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The states that each word selects, all as `normalize_state` spells them."""

    def read(self, row: Row) -> list[str]:
        """The row's values, in lower case."""
        values: list[str] = []
        for source in self.sources:
            if not isinstance(source, str):
                values += map(str.lower, source(row))
            elif (value := row.get(source)) is not None:
                values.append(str(value).lower())
        return values


Fields = Mapping[str, Field]


def name_field(*sources: Source, is_default: bool = True) -> Field:
    return Field(Kind.NAME, sources, is_default)


def number_field(*sources: Source, is_default: bool = False) -> Field:
    return Field(Kind.NUMBER, sources, is_default)


def text_field(*sources: Source, is_default: bool = True) -> Field:
    return Field(Kind.TEXT, sources, is_default)


def state_field(*sources: Source, names: str, **groups: str) -> Field:
    """`names` lists the states. Each group is another word, and lists the states that it selects."""
    selected_by_word = {name: name for name in names.split()} | groups
    states = {
        normalize_state(word): tuple(map(normalize_state, selected.split()))
        for word, selected in selected_by_word.items()
    }
    return Field(Kind.STATE, sources, states=states)


def normalize_state(state: str) -> str:
    """ss writes FIN-WAIT-2, and the kernel FIN_WAIT2."""
    return state.lower().replace("-", "").replace("_", "")


def find_in(key: str, pattern: str) -> Source:
    """The source whose values are what the pattern's group matches in another value of the row."""
    expression = re.compile(pattern)
    return lambda row: expression.findall(str(row.get(key) or ""))


TEXT_FIELDS: Fields = {"text": text_field("section", "text")}
"""For a topic whose rows are only lines of text."""
