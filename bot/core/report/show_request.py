"""A request to see one topic of a host's state, and the command that makes it."""

import shlex
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.core.errors import RequestError
from bot.core.report.counts import NETNS_PARAM

NEGATIONS = ("not", "except")


@dataclass(frozen=True, slots=True)
class ShowRequest:
    """`match` is the filter, such as "port=5432 not established". `netns` names a pod, container or namespace.

    The topics "tail" and "config" are private reads, whose `match` begins with the service.
    """

    target: str
    topic: str
    match: str = ""
    netns: str = ""

    def to_text(self) -> str:
        """The command, which is the same in Slack and after `netdiag` in a terminal."""
        netns = f"{NETNS_PARAM}={self.netns}" if self.netns else ""
        command = ("tail", self.target) if self.topic == "tail" else ("show", self.target, self.topic)
        words = (*command, *split_filter(self.match), netns)
        return " ".join(map(_quote, filter(None, words)))


def _quote(word: str) -> str:
    """No shell expands the `!` of `!=`, so it needs no quotes."""
    unnegated = word.replace("!=", "=")
    return word if shlex.quote(unnegated) == unnegated else shlex.quote(word)


def split_filter(match: str) -> list[str]:
    """The words of a filter. A backslash is an ordinary character, as in the name of a unit."""
    lexer = shlex.shlex(match, posix=True)
    lexer.whitespace_split = True
    lexer.commenters = lexer.escape = ""
    try:
        return list(lexer)
    except ValueError:  # an apostrophe in a name
        return match.split()


def join_filter(words: Iterable[str]) -> str:
    """The inverse of `split_filter`."""
    return " ".join(word if split_filter(word) == [word] and "'" not in word else shlex.quote(word) for word in words)


def split_arguments(words: Sequence[str]) -> tuple[str, str]:
    """The filter and the namespace in the words after a topic. Raises RequestError."""
    filters, namespaces = [], []
    for previous, word in zip(("", *words), words, strict=False):
        if word.startswith(f"{NETNS_PARAM}=") and previous.lower() not in NEGATIONS:
            namespaces.append(word.partition("=")[2])
        elif word:
            filters.append(word)
    if len(namespaces) > 1 or "" in namespaces:
        raise RequestError(f"give at most one {NETNS_PARAM}=NAME")
    return join_filter(filters), "".join(namespaces)
