"""Errors that a user can fix. Expected failures of hosts and probes are values instead, never exceptions."""

from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Self

from bot.core.url_credentials import hide_credentials


class NetdiagError(Exception):
    """An error that the user can fix. The message gives the location, problem and advice, and hides credentials."""

    parts: tuple[str, str] | None = None
    """The problem and the advice, for output that shows them separately."""

    @property
    def lines(self) -> tuple[str, ...]:
        """The individual errors, one per argument: a file can have several."""
        return tuple(hide_credentials(str(line)) for line in self.args)

    def __str__(self) -> str:
        return "\n".join(self.lines)

    @classmethod
    def with_advice(cls, problem: str, advice: str, separator: str = "; ") -> Self:
        error = cls(f"{problem}{separator}{advice}")
        error.parts = hide_credentials(problem), hide_credentials(advice)
        return error


class RequestError(NetdiagError):
    """The request cannot be planned: unknown target, playbook or parameter."""

    message_without_host_text = ""
    """The message to use where host text must be kept separate. Empty if the message contains no host text."""


class ConfigError(NetdiagError):
    """A file or setting is invalid. Format: `file:line: problem, closest valid name, advice`."""


class NoStore(ConfigError):
    """No store exists at the expected location. The message names any other store on this machine."""

    first_run = False
    """Whether nothing points to a store elsewhere, so netdiag may simply never have run."""


@dataclass(frozen=True, slots=True)
class Location:
    """A position in a file, written `file:line` (lines count from 1)."""

    file: str
    line: int

    def __str__(self) -> str:
        return f"{self.file}:{self.line}"


class Unavailable(ConfigError):
    """A server, disk or address is temporarily unavailable. A running bot waits for it."""


def suggest_name(name: str, valid: Iterable[str]) -> str:
    """A hint for a misspelt name: `; did you mean "x"?`, or the valid names if they are few, or nothing."""
    names = sorted(set(valid))
    suggestion = closest_name(name, names)
    return f'; did you mean "{suggestion}"?' if suggestion else format_valid_names(names)


def closest_name(name: str, valid: Iterable[str]) -> str:
    close_names = get_close_matches(name, list(valid), n=1, cutoff=0.6)
    return close_names[0] if close_names else ""


def format_valid_names(valid: Iterable[str]) -> str:
    """The valid names if there are few. Unlike `suggest_name` it guesses nothing, which suits approver groups."""
    names = sorted(set(valid))
    return f"; known: {', '.join(names)}" if 0 < len(names) <= 12 else ""  # noqa: PLR2004 - a longer list is no help
