"""Parses a filter into terms: `VALUE`, `FIELD=VALUE,VALUE`, `FIELD!=VALUE`, and `not` before any of them."""

import re
from collections.abc import Collection
from dataclasses import dataclass

from bot.core.errors import RequestError, suggest_name
from bot.core.hosts.endpoint import parse_service
from bot.core.report.show_request import NEGATIONS, split_filter
from bot.core.show.fields import Fields, Kind, normalize_state
from bot.core.text import sanitize_text

_COMPARISON = re.compile(r"([a-z][a-z_-]*)(!?)==?(.*)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Term:
    """Selects the rows that have any of the values, which are in lower case. `field` is empty if none was named."""

    field: str
    values: tuple[str, ...]
    is_negated: bool = False


def parse_filter(match: str, fields: Fields) -> list[Term]:
    """Raises RequestError."""
    if parse_service(match):  # such as "TCP 10.0.0.1:80" and "mark 8"
        return [Term("", (match.lower(),))]
    words = split_filter(match.lower())
    terms = []
    is_negated = False
    while words:
        word = words.pop(0)
        if word in NEGATIONS:
            is_negated = not is_negated
            continue
        if word.startswith("!") and word != "!":
            word, is_negated = word[1:], not is_negated
        if word in fields and words and words[0] not in NEGATIONS and "=" not in words[0]:
            word = f"{word}={words.pop(0)}"  # "port 22"
        terms.append(_parse_term(word, fields, is_negated=is_negated))
        is_negated = False
    if is_negated:
        raise RequestError('"not" needs a value after it, as in: not established')
    return terms


def _parse_term(word: str, fields: Fields, *, is_negated: bool) -> Term:
    comparison = _COMPARISON.fullmatch(word)
    name, negation, text = comparison.groups() if comparison else ("", "", word)
    name = name.replace("-", "_")
    if name and name not in fields:
        advice = _advise(name, fields)
        raise RequestError(f'this topic has no field "{sanitize_text(name, 40)}"{advice}')
    values = tuple(filter(None, text.split(",")))
    if not values:
        raise RequestError(f'"{sanitize_text(word, 40)}" needs a value')
    for value in values if name else ():
        _check_value(name, value, fields)
    return Term(name, values, is_negated != bool(negation))


def _check_value(name: str, value: str, fields: Fields) -> None:
    """A misspelled value would select nothing, which reads as "there is none"."""
    field = fields[name]
    if field.kind is Kind.NUMBER and not (value.isascii() and value.isdecimal()):
        raise RequestError(f'{name} takes a number, not "{sanitize_text(value, 40)}"')
    if field.kind is Kind.STATE and "*" not in value and normalize_state(value) not in field.states:
        advice = _advise(normalize_state(value), field.states)
        raise RequestError(f'this topic has no {name} "{sanitize_text(value, 40)}"{advice}')


def _advise(name: str, valid_names: Collection[str]) -> str:
    return suggest_name(name, valid_names) or f"; known: {', '.join(sorted(valid_names))}"
