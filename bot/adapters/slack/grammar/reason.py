"""Checks the reason of a request. It is free text, so it must not hide a question, an exception or a condition."""

import re

from bot.adapters.slack.grammar.slots import DURATION, find_typed_target
from bot.adapters.slack.phrasing import vocabulary
from bot.adapters.slack.typed_names import TypedNames, UsageError, clean_word
from bot.core.text import sanitize_text

_QUOTATION = re.compile(r'"[^"]*"|`[^`]*`')
_QUALIFIER = re.compile(
    r"""
    [^\s?]*\?+[!)]*(?!\S)
    | \b(?: except | exclud(?:ed|ing) | unless | apart\ from | other\ than | (?<!see\ )(?<!check\ )if | hypothetically
          | only\ (?:on|when|after|once) | never\ ?mind | just\ kidding | scratch\ that | dry[\ -]run
          | nvm | jk | pending\ (?:\S+\ )?(?:ok|approval|review|sign-?off|confirmation)
          | (?:same|also)\ (?:on|for) | (?<![\w-]-)only(?=[.!)]*$) )\b
    | (?: (?<=[,;.(—-])\ ? | \bbut\ )
      (?: don't | do\ not | only | (?:no,?\ )?wait | hold | actually | maybe | after | when | once | skip | leave
        | later | cancel | first | then | until | before | from | for\ \d+ | ignore | (?:at|in)\ \d+ | no(?=,)
        | not\ (?:on|for|now|yet|before|until|today) )\b
    | \bbut\ not\b | \b(?:netns|persist)=\S+
    """,
    re.IGNORECASE | re.VERBOSE,
)
_TIMING = re.compile(
    r"""
    \b(?: (?:start(?:s|ing)? | begin(?:s|ning)? | effective | as\ of)
          \ (?:at | on | in | from | next | \d[\w:]* | \w+day)
        | tomorrow | tonight | later\ today | next\ (?:week|\w+day) | this\ (?:evening|weekend)
        | wait\ (?:for|until|till) | not\ (?:before|until) | in\ (?:an?|\d+)\ ?(?:h|m|mins?|minutes?|hours?)
        | temporarily | (?:just|only)\ for | (?:revert|undo|roll\ back)(?:\ it)?\ (?:after|in|at)
        | one[\ -](?:by[\ -]one | (?:\w+\ )?at[\ -]a[\ -]time) | sequentially | serially | in\ parallel | all\ at\ once
        | gradually | staggered | in\ batches )\b
    """,
    re.IGNORECASE | re.VERBOSE,
)
"""When, for how long or in what order. netdiag acts at once and in its own order, whatever the reason says."""
_TIME_OF_DAY = re.compile(r"\d\d?(?::\d\d)?[ap]m|\d\d?:\d\d")
_MOMENT = re.compile(
    rf"(?<!since )(?<![\w.:/-])(?:{_TIME_OF_DAY.pattern}|\d{{4}}-\d\d-\d\d|midnight|noon|weekend"
    r"|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?![\w:'])",
    re.IGNORECASE,
)
_EXCLUDED_NAME = re.compile(r"\b(?:not|skip|without)(?: on)? (\S+)", re.IGNORECASE)


def check_reason(reason: str, names: TypedNames) -> None:
    """Raise UsageError if the text after "because" seems to limit or cancel the request."""
    text = _QUOTATION.sub("", reason)
    exclusions = (match for match in _EXCLUDED_NAME.finditer(text) if find_typed_target(match[1], names))
    if qualifier := _QUALIFIER.search(text) or _TIMING.search(text) or next(exclusions, None):
        raise UsageError(
            f'"{sanitize_text(qualifier[0].strip(), 60)}" reads like a question, exception or condition, but a reason '
            "does not limit a request. Reword the request, or put the reason in quotation marks"
        )


def check_reason_has_no_start(reason: str) -> None:
    """Raise UsageError if the reason of a silence or pause names a day or time, which may be meant as its start."""
    if moment := _MOMENT.search(_QUOTATION.sub("", reason)):
        raise UsageError(
            f'this would start now, but the reason says "{moment[0]}". Send it when it should start, or put the reason '
            "in quotation marks"
        )


def find_doubtful_word(reason: str, names: TypedNames) -> str:
    """The first word that suggests that text without "because" is part of the request and not its reason, or ""."""
    for typed in _QUOTATION.sub("", reason).split():
        word = clean_word(typed).lower()
        is_markup = typed.startswith(("-", "~")) and len(typed) > 1
        is_argument = (
            find_typed_target(typed.removesuffix("'s"), names)
            or DURATION.fullmatch(word)
            or _TIME_OF_DAY.fullmatch(word)
        )
        if is_markup or is_argument or typed.endswith("?") or word in vocabulary.QUALIFIERS:
            return typed
    return ""
