r"""Makes untrusted text from hosts, files and users safe to display.

Such text is never markup. Terminal control, bidirectional and invisible characters are shown as escapes, such as
`\x1b` or `\u202e`.

- `sanitize_text` returns one line of limited length, without the credentials of URLs. Apply it wherever text enters a
  displayed value. `escape_line` keeps the credentials, for a command that must be shown exactly as it will run.
- `escape_lines` keeps the full text and its line breaks, and `escape_json` preserves a JSON document's meaning.
- `escape_false_breaks` is applied to what a host prints, before a parser sees it.

Front ends still escape their own markup.
"""

import json
import re
import unicodedata
from collections.abc import Sequence

from bot.core.url_credentials import MAX_CREDENTIAL_LENGTH, hide_credentials

_UNSAFE_UNICODE_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Co", "Cn", "Zl", "Zp"})
_OTHER_THAN_ASCII_AND_BREAKS = re.compile(r"[^\x20-\x7e\n]")
_FALSE_BREAKS = re.compile("\r(?!\n)|[\x0b\x0c\x1c-\x1f\x85\xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]")
"""Characters that Python treats as line breaks or whitespace, but the tools on a host do not."""

_ASCII_BREAKS = "\r\x0b\x0c\x1c\x1d\x1e\x1f"
"""The ASCII subset. These are rare, and searching for each is faster than the regex."""


def sanitize_text(text: str, limit: int = 200) -> str:
    """Hide the credentials of URLs, and then apply `escape_line`, which could cut a URL in the middle of them."""
    search_length = limit * 4 + 2 * MAX_CREDENTIAL_LENGTH
    return escape_line(hide_credentials(text[:search_length]), limit)


def escape_line(text: str, limit: int) -> str:
    """Reduce text to one safe line. Control, bidi, zero-width and unassigned characters become `\\xNN` or `\\uNNNN`.

    Line breaks and tabs become spaces. Text longer than `limit` characters ends in `…`.
    """
    if len(text) <= limit and text.isascii() and text.isprintable():
        return text
    pieces: list[str] = []
    size = 0
    for char in text[: limit * 4]:
        piece = " " if char in "\n\r\t" else _escape_character(char)
        size += len(piece)
        if size > limit:
            return "".join(pieces)[: limit - 1] + "…"
        pieces.append(piece)
    if len(text) > limit * 4:
        pieces.append("…")
    return "".join(pieces)


def escape_lines(text: str) -> str:
    """Escape dangerous characters but keep line breaks. Tabs become spaces."""
    return _OTHER_THAN_ASCII_AND_BREAKS.sub(
        lambda match: " " if match[0] == "\t" else _escape_character(match[0]), text.replace("\r\n", "\n")
    )


def escape_json(document: str, *, ascii_only: bool = False) -> str:
    """JSON-escape every dangerous character in a document or, with `ascii_only`, every non-ASCII character."""

    def escape(match: re.Match[str]) -> str:
        char = match[0]
        if ascii_only or _is_dangerous(char):
            return json.dumps(char)[1:-1]  # without the quotes
        return char

    return _OTHER_THAN_ASCII_AND_BREAKS.sub(escape, document)


def escape_false_breaks(text: str) -> str:
    r"""Escape false line breaks and spaces (`\u2028`), so that names stay intact.

    A process or file name may contain such a character, and Python would split the line or word there.
    """
    if text.isascii() and not any(map(text.__contains__, _ASCII_BREAKS)):
        return text
    return _FALSE_BREAKS.sub(lambda match: format_escape(match[0]), text)


def format_escape(char: str) -> str:
    code_point = ord(char)
    if code_point <= 0xFF:  # noqa: PLR2004 - one byte
        return f"\\x{code_point:02x}"
    if code_point <= 0xFFFF:  # noqa: PLR2004 - two bytes
        return f"\\u{code_point:04x}"
    return f"\\U{code_point:08x}"


def _escape_character(char: str) -> str:
    return format_escape(char) if _is_dangerous(char) else char


def _is_dangerous(char: str) -> bool:
    return unicodedata.category(char) in _UNSAFE_UNICODE_CATEGORIES


def format_first_names(names: Sequence[str], limit: int = 6) -> str:
    joined_text = ", ".join(names[:limit])
    return joined_text if len(names) <= limit else f"{joined_text} and {len(names) - limit} more"


def format_first_reasons(reasons: Sequence[str], limit: int) -> str:
    joined_text = "; ".join(reasons[:limit])
    if len(reasons) <= limit:
        return joined_text
    return f"{joined_text}; and {len(reasons) - limit} more"


def format_count(number: int, word: str) -> str:
    suffix = "" if number == 1 else "s"
    return f"{number} {word}{suffix}"
