"""Lets standard output and standard error accept characters that their encoding lacks."""

import codecs
import sys
import unicodedata
from io import TextIOWrapper

from bot.core.text import format_escape

PLAIN_CHARACTERS = dict(zip("✖▲✔◇◆↩…·—→└│▁▂▃▄▅▆▇█", "x!+<>~~-->`|_.-:=+*#", strict=True))
"""ASCII replacements for netdiag's symbols, for terminals such as a serial console."""
ERROR_HANDLER_NAME = "netdiag.plain"


def _to_ascii(char: str) -> str:
    if char in PLAIN_CHARACTERS:
        return PLAIN_CHARACTERS[char]
    is_symbol = unicodedata.category(char) == "So"
    return "*" if is_symbol else format_escape(char)


def _replace_unencodable(error: UnicodeError) -> tuple[str, int]:
    """Replace unencodable characters: symbols with similar ASCII ones, and others with an escape sequence."""
    if not isinstance(error, UnicodeEncodeError):
        raise error
    unencodable_text = error.object[error.start : error.end]
    return "".join(map(_to_ascii, unencodable_text)), error.end


codecs.register_error(ERROR_HANDLER_NAME, _replace_unencodable)


def enable_encoding_fallback() -> None:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors=ERROR_HANDLER_NAME)
