"""Defines the port for the bot's own metrics. Only the adapter behind it depends on Prometheus."""

from collections.abc import Mapping
from typing import Protocol


class Meter(Protocol):
    """Records metrics, and never raises. Labels must have low cardinality: no host names, run ids or free text."""

    def count(self, name: str, /, amount: float = 1, **labels: str) -> None:
        """Add to a counter."""

    def observe(self, name: str, value: float, /, **labels: str) -> None:
        """Add a value in seconds to a histogram."""

    def set(self, name: str, value: float, /, **labels: str) -> None:
        """Set a gauge."""

    def replace(self, name: str, values: Mapping[tuple[str, ...], float], /) -> None:
        """Replace all values of a gauge, by label values in order. Label values that are not given are removed."""


class NoMeter:
    """A `Meter` that discards everything, for processes without a metrics endpoint."""

    def count(self, name: str, /, amount: float = 1, **labels: str) -> None:
        """Do nothing."""

    def observe(self, name: str, value: float, /, **labels: str) -> None:
        """Do nothing."""

    def set(self, name: str, value: float, /, **labels: str) -> None:
        """Do nothing."""

    def replace(self, name: str, values: Mapping[tuple[str, ...], float], /) -> None:
        """Do nothing."""
