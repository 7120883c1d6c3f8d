"""Looks up findings by ID or by the usual term for them, such as `oom` for `processes-killed`."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from bot.core.errors import RequestError, closest_name
from bot.core.text import sanitize_text

MAX_CANDIDATES = 12


@dataclass(frozen=True, slots=True)
class FindingName:
    """The names that a finding can be looked up by."""

    id: str
    title: str
    keywords: tuple[str, ...] = ()
    playbook: str = ""
    path_only: bool = False
    """Whether only a trace reports it. It has no history and no notifications, so a keyword only suggests it."""


@dataclass(frozen=True, slots=True)
class FindingMatches:
    """The findings that a term may mean, best first. `certain` is the ID if the term names exactly one."""

    term: str
    candidates: tuple[FindingName, ...]
    certain: str | None = None

    @property
    def ids(self) -> frozenset[str]:
        return frozenset(one.id for one in self.candidates)

    def describe_choice(self, advice: str, most: int | None = MAX_CANDIDATES) -> list[str]:
        """The lines that ask the user to choose a candidate."""
        term = sanitize_text(self.term, 80)
        count = len(self.candidates)
        head = f'"{term}" matches {count} findings' if count > 1 else f'"{term}" is not a finding ID or keyword'
        lines = [f"{head}; {advice}:"]
        lines += [f"{one.id}: {one.title}" for one in self.candidates[:most]]
        if most is not None and count > most:
            lines.append(f"and {count - most} more")
        return lines


@dataclass(frozen=True, slots=True)
class FindingIndex:
    """All findings, by ID."""

    names: Mapping[str, FindingName]

    @staticmethod
    def of(names: Iterable[FindingName]) -> "FindingIndex":
        return FindingIndex({one.id: one for one in names})

    def search(self, term: str) -> FindingMatches:
        """Match an ID, a keyword, or words of IDs, titles and keywords.

        Only the first two can be certain: "all" occurs in one title, but nobody who types it means that finding.
        """
        words = _split_words(term)
        if not words:
            return FindingMatches(term, ())
        by_id = [one for one in self.names.values() if one.id == term.lower().replace("_", "-")]
        by_keyword = [one for one in self.names.values() if words in map(_split_words, one.keywords)]
        named = by_id or [one for one in by_keyword if not one.path_only]
        if len(named) == 1:
            return FindingMatches(term, tuple(named), named[0].id)
        related = [one for one in self.names.values() if one not in named and _mentions(one, words)]
        return FindingMatches(term, (*named, *related))

    def require(self, term: str) -> FindingMatches:
        """Like `search`, but raises RequestError if nothing matches."""
        matches = self.search(term)
        if not matches.candidates:
            raise RequestError(f'unknown finding "{sanitize_text(term, 80)}"{self.suggest(term)}')
        return matches

    def suggest(self, term: str) -> str:
        """A hint for a misspelt ID or keyword, or nothing."""
        close = closest_name(term, (name for one in self.names.values() for name in (one.id, *one.keywords)))
        return f'; did you mean "{close}"?' if close else ""


def _mentions(finding: FindingName, words: tuple[str, ...]) -> bool:
    return set(words) <= set(_split_words(" ".join((finding.id, finding.title, *finding.keywords))))


def _split_words(text: str) -> tuple[str, ...]:
    """The words without case, punctuation and plural endings, so that `CLOSE_WAIT` equals `close-wait`."""
    return tuple(re.sub(r"(?<=\w\w)s$", "", word) for word in re.findall(r"[^\W_]+", text.lower()))
