"""Splits a request into words and clauses. Each word keeps its position, so that a reason can be quoted as typed."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from bot.adapters.slack.language.grammar.reason import is_predicate
from bot.adapters.slack.language.grammar.slots import find_typed_target, is_endpoint, is_meant_as_host
from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.typed_changes import count_sysctl_values, find_sysctl_key
from bot.adapters.slack.language.typed_names import TypedNames, clean_word
from bot.adapters.slack.language.typed_text import split_words
from bot.core.errors import RequestError
from bot.core.hosts.selector import ALL_HOSTS

CONJUNCTION = r"because|b/?c|cuz|coz|cause|since|as(?! (?:soon|well|long)\b)|so|due(?= to\b)|reason(?=:| is\b)|--reason"
"""The words that separate a request from its reason."""

_ARROW = r"[-=]>|→"
_SLASHED_NUMBER = r"\d+/(?=\d+/\d+(?![\w/]))|(?<=\d/)\d+/"
"""The first two numbers of "900/120/300"."""
_UNSPACED_DASH = r"(?<=\d)—(?=[A-Za-z]{2})"
_TAGS = re.compile(r"(?:\[(?![\da-fA-F]*:[\da-fA-F]*:)[^\[\]]*\])+[:,.]?(?!\S)")
"""Such as "[prod][OPS-12]", but not an IPv6 address."""
_TOKEN = re.compile(
    rf"""{_ARROW}|{_UNSPACED_DASH}|{_SLASHED_NUMBER}|{_TAGS.pattern}|"""
    rf"""(?:"[^"]*"|(?<!\w)'[^']*'(?!\w)|\s*=(?!>)\s*|(?!{_ARROW}|{_UNSPACED_DASH})\S)+"""
)
_SEPARATOR = re.compile(r"[-—\N{EN DASH}|/#$•]+")
_CLAUSE_START = re.compile(rf"[(:]|(?:{CONJUNCTION})(?![\w-])", re.IGNORECASE)
_AFTER_LIST = re.compile(
    r"(?:and|&|to|for|on|from|in|with|per|too|right|please|pls|thanks|asap|set|restart|reload)\W*|.+=.*|[\d\[][\da-f.:/\]]*",
    re.IGNORECASE,
)
_LIST_CONJUNCTIONS = ("and", "&", "+")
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
    """The words of a sentence. A list of hosts is one word, so that no phrase can match only a part of it."""
    words = _locate_exact_words(text, names)
    start = 0
    while start < len(words):
        items = _find_host_list(text, words, start, names)
        first, last = words[start], words[items[-1]]
        hosts = ",".join(words[index].text for index in items)
        words[start : items[-1] + 1] = [replace(last, text=hosts, start=first.start, starts_clause=first.starts_clause)]
        start += 1
    return words


def _find_host_list(text: str, words: Sequence[Word], start: int, names: TypedNames) -> list[int]:
    """The positions of the items of "web-1, web-2 and web-3". Without a list, it is only `start`."""
    items = [start]
    last_comma = 0
    while find_typed_target(words[start].text, names) and (position := items[-1] + 1) < len(words):
        previous = words[position - 1]
        has_conjunction = words[position].text.lower() in _LIST_CONJUNCTIONS
        has_comma = text[previous.end - 1] == ","
        is_continued = has_comma or (has_conjunction and not words[position].starts_clause)
        position += has_conjunction
        if not is_continued or position == len(words):
            break
        if not _can_be_listed([words[index].text for index in (*items, position)], names):
            break
        if has_comma:
            last_comma = len(items)
        items.append(position)
    if not last_comma or can_end_list(words, items[-1] + 1):
        return items
    # In "on web-1, lb-1 marks it unhealthy", the hosts after the comma start a sentence.
    is_pair = items == [start, start + 1] and "," not in words[start].text
    return items[:last_comma] if is_pair or is_predicate(words[items[-1] + 1].text) else items


def _can_be_listed(items: Sequence[str], names: TypedNames) -> bool:
    """Only one item can be a group, because "web and prod" may mean the hosts that are in both."""
    terms = ",".join(items).split(",")
    others = [term for term in terms if not is_meant_as_host(names.find_name(term) or term, names)]
    return len(others) <= 1 and all(find_typed_target(term, names) not in ("", ALL_HOSTS) for term in others)


def can_end_list(words: Sequence[Word], position: int) -> bool:
    """Whether the word at this position shows that the hosts before it are not the subject of a sentence."""
    return position == len(words) or words[position].starts_clause or bool(_AFTER_LIST.fullmatch(words[position].text))


def _locate_exact_words(text: str, names: TypedNames) -> list[Word]:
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
    return [word.text + "?" * word.has_question_mark for word in _locate_exact_words(text, names)]


def find_clause_end(words: Sequence[Word], position: int) -> int:
    """The first position from this one at which a clause starts or the text ends."""
    return next((index for index in range(position, len(words)) if words[index].starts_clause), len(words))


def _list_tokens(text: str) -> Iterator[Word]:
    ends_clause = True
    previous_end = 0
    for token in _TOKEN.finditer(text):
        typed = token[0]
        if _SEPARATOR.fullmatch(typed) or not typed.strip(".;:!…()"):
            ends_clause = True
            continue
        is_on_new_line = "\n" in text[previous_end : token.start()]
        is_tag = bool(_TAGS.fullmatch(typed))
        starts_clause = ends_clause or is_tag or is_on_new_line or bool(_CLAUSE_START.match(text, token.start()))
        has_question_mark = "?" in typed[len(typed.rstrip("?!.,;)`")) :]
        yield Word(_unquote(typed), token.start(), token.end(), starts_clause, has_question_mark)
        ends_clause = is_tag or typed.endswith((*",;:.!?…)",))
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
    is_last_item = next_word is None or can_end_list([next_word], 0)
    continues_list = (is_last_item or len(words) <= MAX_LIST_POSITION) and _are_alike(previous, typed, names)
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
