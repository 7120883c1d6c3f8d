"""Finds the places in a text where a command can start: "checkout is slow, can you | restart nginx on web-1?"."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.adapters.slack.language.grammar.paraphrases import PARAPHRASES
from bot.adapters.slack.language.grammar.slots import TICKET, find_typed_target
from bot.adapters.slack.language.grammar.words import Word
from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.typed_names import TypedNames

_OPENING = re.compile(
    r"""(?:(?:
        (?:hey|hi|hello|yo)(?:\ (?:team|all|folks|there|guys|netdiag|bot))? | (?:good\ )?morning
      | ok | okay | so | and | also | now | quick(?:ly)? | urgent(?:ly)? | just(?!\ (?:set|put)\b)
      | go(?:\ ahead(?:\ and)?)? | let'?s | let\ us | time\ to | need\ to | gotta | try\ (?:to|and)
      | (?:i|we)(?:\ (?:really|urgently))?\ (?:(?:need|want|have)(?:\ (?:you|someone))?\ to|should|must|gotta)
      | (?:i|we)(?:'d|\ would)\ like(?:\ you)?\ to | (?:i'm|we're)\ (?:going\ to|gonna) | requesting(?:\ to)?
      | i\ think | looks\ like | (?:i|we)'ll(?=\ need\b)
      | (?:when|if)\ you\ (?:can|could|(?:get|have)\ a\ \w+)
      | (?P<polite>
            please | pls | plz | kindly | (?:can|could|would|will)\ (?:you|u|we|someone|somebody|anyone)(?!\ not\b)
          | (?:can|could|may)\ i(?=\ (?:get|have)\b) | any\ chance\ (?:you|we|someone)\ (?:can|could)
          | (?:would\ it\ be|is\ it)\ possible\ to | (?:(?:do|would)\ you\ )?mind
        )
      | try
    )[\s,:!]+)*""",
    re.IGNORECASE | re.VERBOSE,
)
_NOT_BEFORE_IMPERATIVE = (
    vocabulary.NOUN_MARKERS
    | vocabulary.SUBJECTS
    | vocabulary.QUALIFIERS
    | vocabulary.QUESTION_WORDS
    | {"a", "also", "an", "because", "just", "of", "or", "probably", "ran", "to", "you"}
) - {"today"}
_COMMAND_NAMES = sorted({paraphrase.name for paraphrase in PARAPHRASES})
MIN_TYPO_LENGTH = 4


@dataclass(frozen=True, slots=True)
class Opening:
    """The words from the position `start` only lead up to the word at `verb`, which may start a command."""

    start: int
    verb: int
    is_polite: bool
    """Whether it has "please" or "can you", so that a question mark does not make the request a question."""
    is_separate: bool
    """Whether punctuation or a polite word separates it from the words before it."""


def list_openings(text: str, words: Sequence[Word], names: TypedNames) -> Iterator[Opening]:
    """Each clause can start a command. Within a clause, only "please" or a ticket can come before one."""
    verb = -1
    clause_start = 0
    for start, word in enumerate(words):
        if word.starts_clause:
            clause_start = start
        if start > verb:
            opening = _OPENING.match(text, word.start)
            assert opening is not None, "the pattern matches an empty text"
            verb = next((index for index in range(start, len(words)) if words[index].end > opening.end()), len(words))
            is_polite = bool(opening["polite"])
            earlier_words = [earlier.text for earlier in words[clause_start:start]]
            is_imperative = word.starts_clause or (
                not is_place(word.text, names) and _can_precede_imperative(earlier_words, is_polite=is_polite)
            )
            if is_imperative and verb < len(words):
                yield Opening(start, verb, is_polite, word.starts_clause or is_polite)


def _can_precede_imperative(words: Sequence[str], *, is_polite: bool) -> bool:
    """Any other words could be a verb that reverses or cancels what follows, as in "hold off on"."""
    if not words or words[-1].lower() in _NOT_BEFORE_IMPERATIVE:
        return False
    return is_polite or all(word.startswith("#") or TICKET.search(word) for word in words)


def is_place(word: str, names: TypedNames) -> bool:
    """Whether a word can be a part of "on web-1" before a verb."""
    return word.lower() == "on" or bool(find_typed_target(word, names))


def strip_opening(text: str, names: TypedNames) -> str:
    """The text without "please" or "can you", and without a typo in the name of a command."""
    word, space, rest = _OPENING.sub("", text, count=1).partition(" ")
    return correct_verb(word, "", names) + space + rest


def correct_verb(word: str, previous_word: str, names: TypedNames) -> str:
    """The imperative for a mistyped command, and for the "restarting" of "mind restarting"."""
    typed = word.lower()
    if previous_word.lower() in ("mind", "try") and typed.endswith("ing"):
        stem = typed.removesuffix("ing")
        return next((verb for verb in (f"{stem}e", stem, stem[:-1]) if names.is_keyword(verb)), stem)
    if len(word) < MIN_TYPO_LENGTH or names.is_keyword(word) or names.find_target(word):
        return word
    return next((verb for verb in _COMMAND_NAMES if _is_typo(typed, verb)), word)


def _is_typo(word: str, verb: str) -> bool:
    """Whether two letters are swapped or an inner one is missing. Other similar words differ in meaning."""
    swapped = (verb[:index] + verb[index + 1] + verb[index] + verb[index + 2 :] for index in range(1, len(verb) - 1))
    shortened = (verb[:index] + verb[index + 1 :] for index in range(1, len(verb) - 1))
    return word in (*swapped, *shortened)
