"""Loads the table of Slack's Web API methods, which is independent of both the bot and the simulator."""

from pathlib import Path

import yaml
from pydantic import BaseModel


class Limit(BaseModel, extra="forbid"):
    length: int
    """The most characters or items that an argument may have."""
    error: str


class SlackMethod(BaseModel, extra="forbid"):
    scopes: frozenset[str] = frozenset()
    """A bot token needs one of these."""
    calls_per_minute: int | None = None
    """None for a method outside the numbered rate limit tiers."""
    required: frozenset[str] = frozenset()
    optional: frozenset[str] = frozenset()
    limits: dict[str, Limit] = {}
    reply: frozenset[str] = frozenset()
    """The fields of every successful reply."""
    errors: frozenset[str] = frozenset()

    @property
    def arguments(self) -> frozenset[str]:
        return self.required | self.optional


_TABLE = yaml.load(Path(__file__).with_suffix(".yaml").read_text("utf-8"), yaml.CSafeLoader)
COMMON_ERRORS = frozenset(_TABLE["common_errors"])
SLACK_METHODS = {name: SlackMethod(**fields) for name, fields in _TABLE["methods"].items()}
