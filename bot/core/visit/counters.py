"""Defines how a probe's counters are compared between two visits.

A probe lists its totals, and can restate its facts for the time since an earlier visit. Playbooks then evaluate the
same expressions on those facts.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar, Self

from bot.core.visit.probe import Facts

Totals = Mapping[str, Mapping[str, int]]
"""Counters by item and name. An item is a namespace id, optionally followed by a space and a name (`make_item_key`)."""

HOST_WIDE = "-"
"""Takes the place of the namespace id for counters that only a reboot or their own removal resets."""

_WRAP_32 = 1 << 32
_WRAP_MARGIN = 1 << 28


def make_item_key(netns: str, *parts: object) -> str:
    return " ".join((netns, *map(str, parts)))


def get_namespace(item: str) -> str:
    return item.partition(" ")[0]


@dataclass(frozen=True, slots=True)
class Increase:
    """How much a probe's counters rose in `seconds`. Items and counters whose increase is unknown are left out."""

    seconds: float
    items: Totals

    def compute_rates(self, item: str) -> dict[str, float]:
        return {name: increase / self.seconds for name, increase in self.items[item].items()}


class CounterFacts(Facts):
    """Facts with counters that are also compared between visits."""

    fixed_counters: ClassVar[bool] = False
    """Whether an item always has the same counters. Those that are 0 then need not be stored."""

    def list_totals(self) -> Totals:
        """The totals at the end of the visit."""
        raise NotImplementedError

    def with_increase(self, increase: Increase) -> Self:
        """The same facts, with every increase and rate taken over the time since an earlier visit."""
        raise NotImplementedError


def subtract_counter(now: int, before: int) -> int | None:
    """The increase of a counter, allowing for a wrap at 32 bits. None if it fell for another reason."""
    increase = now - before
    if increase < 0 and _WRAP_32 - _WRAP_MARGIN <= before < _WRAP_32 and now < _WRAP_MARGIN:
        return increase + _WRAP_32
    return increase if increase >= 0 else None
