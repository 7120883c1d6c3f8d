"""Keeps names that an earlier release offered and netdiag no longer uses. `moved.tsv` points to them.

netdiag itself never imports this module. A retired optimisation is replaced by its plain equivalent.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, TypeVar, TypeVarTuple

from pydantic import BaseModel

from bot.actions import _sysctl_words
from bot.core.visit.probe import Facts, Reading, Unknown

T = TypeVar("T")
Ts = TypeVarTuple("Ts")


# Caches of parsers


def remember(parse: Callable[[str, *Ts], T], *, most: int, longest: int = 4_000) -> Callable[[str, *Ts], T]:
    """Return `parse` itself, without a cache."""
    del most, longest
    return parse


class LookedFurther(BaseException):
    """Never raised: a parser may read all of its arguments."""


class AllKnown(dict[str, Facts | Unknown]):
    """The facts of other probes, of which none is unknown: an empty mapping."""


class PrintedText(Reading):
    """A reading that consists of its text."""

    __slots__ = ()

    def __init__(self, text: str) -> None:
        super().__init__(text)


def to_plain_facts(facts: BaseModel) -> dict[str, Any]:
    """Return `facts.model_dump(mode="json")`."""
    return facts.model_dump(mode="json")


# Descriptions of sysctls


@dataclass(frozen=True, slots=True)
class Limit:
    """A sysctl with one number: its key pattern, its name in a title, and its effect."""

    key: str
    what: str
    does: str


@dataclass(frozen=True, slots=True)
class Choice:
    """One value of a sysctl that has only a few."""

    title: str
    does: str
    impact: str = "no traffic is interrupted"


def _list_choices(key: str, values: Mapping[str, _sysctl_words.Value]) -> dict[str, Choice]:
    name = key.rpartition(".")[2]
    return {
        value: Choice(f"set {name} to {value}", *(text.format(interface="{card}") for text in (one.does, one.impact)))
        for value, one in values.items()
    }


LIMITS = tuple(Limit(key, key.rpartition(".")[2], does) for key, does in _sysctl_words.NUMBER_EFFECTS.items())
CHOICES = tuple((key, _list_choices(key, values)) for key, values in _sysctl_words.VALUES.items())


def find_choices(key: str) -> dict[str, Choice]:
    """The values that a sysctl can have, if they are few."""
    return _list_choices(key, _sysctl_words.find_values(key))
