"""Matches keyword patterns against a sentence.

A pattern is a list of terms that must all occur, in any order: `set|raise <key>`. A term lists alternatives: words,
token types such as `<host>`, and the conditions in `_CONDITIONS`.
A term that starts with `!` must not occur.
"""

from collections.abc import Callable, Iterable, Mapping
from functools import cache

from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.phrasing.sentence import Kind, Sentence, Token
from bot.core.hosts.url import is_url

FIRST_WORD_BONUS = 1.5
"""A request usually starts with what it is about, so that word outweighs one other keyword."""
COMMAND_BONUS = 2.0
"""An order outweighs the symptom before it: "nginx is stuck, restart it"."""


def list_endpoints(sentence: Sentence) -> list[Token]:
    """The tokens that can be an end of a connection."""
    endpoints = sentence.find(Kind.HOST, Kind.ENDPOINT, Kind.ADDRESS, Kind.NAME)
    return [token for token in endpoints if token.kind is not Kind.NAME or "." in token.text or "/" in token.text]


def _has_two_endpoints(sentence: Sentence) -> bool:
    endpoints = list_endpoints(sentence)
    starts_in_thread = sentence.names.thread.host and any(
        endpoint.value != sentence.names.thread.host for endpoint in endpoints
    )
    return len(endpoints) > 1 or bool(starts_in_thread)


_CONDITIONS: Mapping[str, Callable[[Sentence], bool]] = {
    "<thread>": lambda sentence: bool(sentence.names.thread.target),
    "<question>": lambda sentence: sentence.is_question,
    "<two-ends>": _has_two_endpoints,
    "<other-host>": lambda sentence: bool({*sentence.values(Kind.HOST, Kind.ALL)} - {sentence.names.thread.target}),
    "<known-endpoint>": lambda sentence: any(
        sentence.names.find_name(token.text.partition(":")[0])
        for token in sentence.find(Kind.ENDPOINT)
        if not is_url(token.value)
    ),
    "<exact-playbook>": lambda sentence: any(
        sentence.names.find_playbook(token.value)
        for token in sentence.tokens
        if "-" in token.value and not token.is_joined
    ),
}
"""Properties of the whole sentence. They add nothing to the score."""


@cache
def _split_terms(pattern: str) -> tuple[tuple[bool, frozenset[str]], ...]:
    return tuple((term.startswith("!"), frozenset(term.removeprefix("!").split("|"))) for term in pattern.split())


def list_keywords(patterns: Iterable[str]) -> frozenset[str]:
    terms = (term for pattern in patterns for must_be_absent, term in _split_terms(pattern) if not must_be_absent)
    return frozenset(word for term in terms for word in term if not word.startswith("<"))


def list_verbs(patterns: Iterable[str]) -> frozenset[str]:
    return list_keywords(pattern.split()[0] for pattern in patterns)


def is_topic(token: Token, sentence: Sentence) -> bool:
    return any(word in vocabulary.PLAYBOOKS_BY_TOPIC or sentence.names.find_playbook(word) for word in token.keywords)


def _matches(token: Token, term: frozenset[str], sentence: Sentence) -> bool:
    if token.negated:
        return False
    if f"<{token.kind}>" in term or token.keywords & term:
        return True
    return "<topic>" in term and is_topic(token, sentence)


def _is_imperative(token: Token, term: frozenset[str]) -> bool:
    """Whether a token asks for the verb to be done. "restarts" and "the restart" only describe something."""
    return token.imperative and (token.word in term or token.corrected or token.kind is not Kind.WORD)


def score_pattern(pattern: str, sentence: Sentence, *, imperative: bool = False) -> float:
    """One point for each term, plus a bonus for the leading word. 0 if the pattern does not match.

    With `imperative`, the first term is a verb that must be used as an order.
    """
    matched_tokens: list[Token] = []
    for must_be_absent, term in _split_terms(pattern):
        if condition := next((_CONDITIONS[name] for name in term if name in _CONDITIONS), None):
            if condition(sentence) is must_be_absent:
                return 0
            continue
        candidates = [token for token in sentence.tokens if _matches(token, term, sentence)]
        if must_be_absent:
            if candidates:
                return 0
            continue
        candidates = [token for token in candidates if not any(token is other for other in matched_tokens)]
        if imperative and not matched_tokens:
            candidates = [token for token in candidates if _is_imperative(token, term)]
        if not candidates:
            return 0
        matched_tokens.append(max(candidates, key=lambda token: token.leads))
    if (
        imperative and matched_tokens[0].leads and len(matched_tokens[0].keywords) == 1
    ):  # not a typo with several corrections
        return len(matched_tokens) + COMMAND_BONUS
    lead_token = next((token for token in sentence.tokens if token.leads), None)
    if any(token is lead_token for token in matched_tokens):
        return len(matched_tokens) + FIRST_WORD_BONUS
    return len(matched_tokens)
