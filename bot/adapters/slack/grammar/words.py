"""Splits a request into words and clauses. Each word keeps its position, so that a reason can be quoted as typed."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from bot.adapters.slack.grammar.slots import find_typed_target, is_endpoint
from bot.adapters.slack.phrasing import vocabulary
from bot.adapters.slack.typed_changes import count_sysctl_values, find_sysctl_key
from bot.adapters.slack.typed_names import TypedNames, clean_word
from bot.adapters.slack.typed_text import split_words
from bot.core.errors import RequestError

CONJUNCTION = r"because|b/?c|cuz|coz|cause|since|as(?! (?:soon|well|long)\b)|so|due(?= to\b)|reason(?=:| is\b)|--reason"
"""The words that separate a request from its reason."""

_ARROW = r"[-=]>|→"
_SLASHED_NUMBER = r"\d+/(?=\d+/\d+(?![\w/]))|(?<=\d/)\d+/"
"""The first two numbers of "900/120/300"."""
_TOKEN = re.compile(rf"""{_ARROW}|{_SLASHED_NUMBER}|(?:"[^"]*"|(?<!\w)'[^']*'(?!\w)|\s*=(?!>)\s*|(?!{_ARROW})\S)+""")
_DASH = re.compile(r"[-—\N{EN DASH}|/]+")
_CLAUSE_START = re.compile(rf"[(:]|(?:{CONJUNCTION})(?![\w-])", re.IGNORECASE)
_AFTER_LIST = re.compile(r"(?:and|&|to|for|on|from|please|pls|thanks)\W*|.+=.*|[\d\[][\da-f.:/\]]*", re.IGNORECASE)
MAX_LIST_POSITION = 2
"""Any word can follow a list that is among the first words: "restart web-1, web-2 nginx"."""
_TIME_UNIT = re.compile(rf"{vocabulary.TIME_UNIT}|ms", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Word:
    """`text` has no punctuation or quotation marks. `start` and `end` enclose the word as it was typed."""

    text: str
    start: int
    end: int
    starts_clause: bool = False
    has_question_mark: bool = False


def locate_words(text: str, names: TypedNames) -> list[Word]:
    """A comma list, a number with its unit, and a sysctl with its values are one word each."""
    words: list[Word] = []
    tokens = list(_list_tokens(text))
    for word, next_word in zip_longest(tokens, tokens[1:]):
        if words and (joined_text := _join(words, word.text, next_word, names)):
            words[-1] = replace(words[-1], text=joined_text, end=word.end, has_question_mark=word.has_question_mark)
        else:
            words.append(word)
    return [replace(word, text=_strip_punctuation(word.text)) for word in words]


def split_request(text: str, names: TypedNames) -> list[str]:
    """The words of an exact command. A question mark stays, so that no phrase matches. Raises RequestError."""
    split_words(text)  # an exact command closes its quotation marks
    return [word.text + "?" * word.has_question_mark for word in locate_words(text, names)]


def find_clause_end(words: Sequence[Word], position: int) -> int:
    """The first position from this one at which a clause starts or the text ends."""
    return next((index for index in range(position, len(words)) if words[index].starts_clause), len(words))


def _list_tokens(text: str) -> Iterator[Word]:
    ends_clause = True
    previous_end = 0
    for token in _TOKEN.finditer(text):
        typed = token[0]
        if _DASH.fullmatch(typed) or not typed.strip(".;:!…()"):
            ends_clause = True
            continue
        is_on_new_line = "\n" in text[previous_end : token.start()]
        starts_clause = ends_clause or is_on_new_line or bool(_CLAUSE_START.match(text, token.start()))
        has_question_mark = "?" in typed[len(typed.rstrip("?!.,;)`")) :]
        yield Word(_unquote(typed), token.start(), token.end(), starts_clause, has_question_mark)
        ends_clause = typed.endswith((*",;:.!?…)",))
        previous_end = token.end()


def _unquote(typed: str) -> str:
    """An unclosed quotation mark stays, because it may be an apostrophe in a reason."""
    if re.fullmatch(r"\d+/", typed):
        return typed.removesuffix("/")
    try:
        return " ".join(split_words(re.sub(r"\s*=\s*", "=", typed)))
    except RequestError:
        return typed


def _join(words: Sequence[Word], typed: str, next_word: Word | None, names: TypedNames) -> str:
    """The last word with the typed one, if they belong together; otherwise ""."""
    previous = words[-1].text
    word = clean_word(typed)
    if word.isdigit() and (name := names.find_name(f"{previous}-{word}")):
        return name + typed.removeprefix(word)
    if word.isdigit() and _lacks_values(words):
        return f"{previous.removesuffix(',')} {typed}"
    if re.fullmatch(r"(?:.+=)?[\d.]*\d", previous) and _TIME_UNIT.fullmatch(word):
        return previous + word.lower()[: 2 if word.lower() == "ms" else 1]
    # In "on web-1, lb-1 marks it unhealthy", the second host starts a sentence.
    can_end_list = next_word is None or next_word.starts_clause or _AFTER_LIST.fullmatch(next_word.text)
    continues_list = (can_end_list or len(words) <= MAX_LIST_POSITION) and _are_alike(previous, typed, names)
    if continues_list or not word:  # a comma or question mark can be typed after a space
        return previous + typed
    return ""


def _lacks_values(words: Sequence[Word]) -> bool:
    """Whether the last word sets a sysctl that takes more numbers than it has so far."""
    name, _, value = words[-1].text.partition("=")
    if name == "value":
        name = next((word.text.removeprefix("key=") for word in words if word.text.startswith("key=")), "")
    key = find_sysctl_key(name)
    if not key or not re.fullmatch(r"\d[\d ]*,?", value):
        return False
    count = count_sysctl_values(key)
    return not value.endswith(",") if count is None else len(value.split()) < count


def _are_alike(first: str, second: str, names: TypedNames) -> bool:
    """Whether two words continue a list. A list of addresses fits no phrase, so it is not read as two arguments."""
    if not first.endswith(","):
        return False
    are_hosts = find_typed_target(first, names) and find_typed_target(second, names)
    return bool(are_hosts) or all(is_endpoint(clean_word(word)) for word in (first, second))


def _strip_punctuation(word: str) -> str:
    if "=" not in word:
        return re.sub(r"(?<!:):$", "", clean_word(word))
    word = word.rstrip(".,;?")
    return word.strip("()") if word.startswith("(") or "(" not in word else word
