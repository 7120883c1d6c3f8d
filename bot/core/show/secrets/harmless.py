"""Decides what may stay visible on a line that names a secret."""

import re
from collections.abc import Iterator

from bot.core.show.secrets.decoding import Line, Span

_SETTINGS = (
    r"host(?:addr|name)?|port|user(?:name)?|dbname|database|sslmode|application_name|\w*timeout|retry|ttl|max|maxconn|inter"
    r"|rise|fall|weight|algorithm|method|status|deny_status|return|route|loadfactor|realm|cluster|zone|rate|burst"
)
_SETTING = re.compile(rf"\"?(?:{_SETTINGS})\"?:?")
_CONSTANT = r"on|off|yes|no|true|false|none|null|\*{3}|"
_VARIABLE = r"\$[a-z]+(?:_[a-z]+)+|\$\{\w+\}|\{(?:env\.|\$)\w+\}"
_EMPTY_VALUE = re.compile(rf"""["']?(?:(?i:{_CONSTANT})|{_VARIABLE})["']?[;,)]*|[{{\[(|>\\]-?""")
_HARMLESS_WORD = re.compile(
    rf"""
      [-{{}}\[\]();,|&!=~\\]{{1,2}} | -[a-zA-Z] | --[a-z-]+ | [a-z_-]+:
    | (?:if|unless|or|and|str|found|check|ssl|verify|backup|always|default|ping|no-query|{_SETTINGS});?
    | (?:{_SETTINGS})=[\w.:/-]+["';,]*
    | (?:\d{{1,3}}(?:\.\d{{1,3}}){{3}}(?:[:/]\d+)? | \[[\da-f:]+\]:\d+ | https?://[\w.:/-]+)["';,]*
    """,
    re.VERBOSE,
)
_PLAIN_VALUE = re.compile(r"""["']?[\w.:/-]+["';,]*""")
_NEXT_WORD = re.compile(r"\S")


def is_empty_value(word: str) -> bool:
    """Whether it is a switch, a variable, or only opens a block."""
    return bool(_EMPTY_VALUE.fullmatch(word))


def find_unsafe_words(line: Line, start: int) -> Iterator[Span]:
    """The words from a position on that are not evidently harmless."""
    follows_setting = False
    is_first = bool(start)  # a password may well be "user" or "default"
    while character := _NEXT_WORD.search(line.text, start):
        start = line.find_value_end(character.start())
        word = line.text[character.start() : start]
        is_harmless = _HARMLESS_WORD.fullmatch(word) and not (is_first and word.rstrip(":;").isalpha())
        if not (is_harmless or is_empty_value(word) or (follows_setting and _PLAIN_VALUE.fullmatch(word))):
            yield character.start(), start
        follows_setting = bool(is_harmless and _SETTING.fullmatch(word))
        is_first = False
