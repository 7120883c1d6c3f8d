"""Lets standard output and standard error accept characters that their encoding lacks."""

import codecs
import sys
import unicodedata
from io import TextIOWrapper

from bot.core.text import format_escape

PLAIN_CHARACTERS = dict(zip("✖▲✔◇◆↩…·—→└│▁▂▃▄▅▆▇█", "x!+<>~~-->`|_.-:=+*#", strict=True))
"""ASCII replacements for netdiag's symbols, for terminals such as a serial console."""
PLAIN = "netdiag.plain"


def _write_plain(error: UnicodeError) -> tuple[str, int]:
    """Replace what an encoding lacks: netdiag's marks by similar ones, other characters by their code."""
    if not isinstance(error, UnicodeEncodeError):
        raise error
    missing = error.object[error.start : error.end]
    plain = (PLAIN_CHARACTERS.get(c) or ("*" if unicodedata.category(c) == "So" else format_escape(c)) for c in missing)
    return "".join(plain), error.end


codecs.register_error(PLAIN, _write_plain)


def enable_encoding_fallback() -> None:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors=PLAIN)
