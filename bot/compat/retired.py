"""Keeps names that an earlier release offered and netdiag no longer uses. `moved.tsv` points to them.

netdiag itself never imports this module. A retired optimisation is replaced by its plain equivalent.
"""

from collections.abc import Callable
from typing import Any, TypeVar, TypeVarTuple

from pydantic import BaseModel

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
