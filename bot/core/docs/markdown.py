"""Escapes untrusted text for Markdown, so that it renders literally. Code spans in backticks are preserved."""

import re
from collections.abc import Iterable, Sequence

from bot.core.text import escape_lines, sanitize_text

MAX_TEXT_LENGTH = 20_000
_CODE_SPAN = re.compile(r"(?<!`)(`+)(?!`)(.*?[^`])\1(?!`)")
_MARKUP = re.compile(
    r"""\\(?=[!-/:-@\[-`{-~])       # an escape
    | `                             # an unclosed code span
    | \](?=[(\[:])                  # the end of a link's text
    | <(?=[A-Za-z/!?])              # HTML, or a link in angle brackets
    | &(?=\#|\w+;)                  # an entity
    | \* | (?<!\w)_(?=\S) | (?<=\S)_(?!\w) | ~~  # emphasis
    | ^(?:[\#>+=|-]|\d+(?=[.)](?:\s|$)))  # a heading, quotation, list, rule or table""",
    re.VERBOSE,
)
_AUTOLINK = re.compile(r"\b(https?|ftp)(?=://)|\bwww(?=\.)|(?<=\w)@(?=\w)")


def format_prose(text: str, *, links: bool = False) -> str:
    """Escape text as one line of Markdown. URLs become links only if `links` is set."""
    line = _make_line(text)
    segments = []
    offset = 0
    for code_span in _CODE_SPAN.finditer(line):
        segments += [_escape(line[offset : code_span.start()], links=links), code_span[0]]
        offset = code_span.end()
    return "".join([*segments, _escape(line[offset:], links=links)])


def _make_line(text: str) -> str:
    return sanitize_text(re.sub(r"[ \t\r\n]+", " ", text).strip(" "), MAX_TEXT_LENGTH)


def _escape(text: str, *, links: bool) -> str:
    has_single_asterisk = text.count("*") == 1  # emphasis needs two
    escaped = _MARKUP.sub(
        lambda match: "*" if has_single_asterisk and match[0] == "*" else _escape_markup(match[0]), text
    )
    if links:
        return escaped
    # An empty comment inside an address keeps it from being turned into a link.
    return _AUTOLINK.sub(lambda match: f"{match[0]}<!-- -->", escaped)


def _escape_markup(mark: str) -> str:
    if mark.isdecimal():
        return f"{mark}\\"  # escapes the "." or ")" after a list number
    return "".join(f"\\{char}" for char in mark)


def format_code(text: str) -> str:
    line = _make_line(text)
    fence = "`" * (_longest_fence(line) + 1)
    pad = " " if line.startswith("`") or line.endswith("`") else ""
    return f"{fence}{pad}{line}{pad}{fence}"


def format_code_list(texts: Iterable[str]) -> str:
    return ", ".join(map(format_code, texts))


def format_code_block(lines: Sequence[str]) -> Sequence[str]:
    fence = "`" * max(3, _longest_fence("\n".join(lines)) + 1)
    return (fence, *map(escape_lines, lines), fence)


def format_link(text: str, page: str) -> str:
    return f"[{format_prose(text)}]({page})"


def format_table(headings: Sequence[str], rows: Iterable[Iterable[str]]) -> Sequence[str]:
    """A table of cells that are already Markdown."""
    body = (" | ".join(cell.replace("|", "\\|") for cell in row) for row in rows)
    return (f"| {' | '.join(headings)} |", f"|{'---|' * len(headings)}", *(f"| {row} |" for row in body))


def _longest_fence(text: str) -> int:
    return max((len(run) for run in re.findall("`+", text)), default=0)
