"""Keeps quoted log lines apart from the rest of a visit's output, because they may contain secrets.

A host whose limits have `allow log-lines` sends each as `quoted-line LOG MESSAGE<tab>LINE`, where MESSAGE is what the
probe reported for that line. These records are removed from every reading, so no parser, fact or recording has them.
"""

import re
from dataclasses import dataclass

from bot.core.text import sanitize_text

QUOTED_LINE_KEYWORD = "quoted-line"
MAX_LOG_NAME_LENGTH = 120

_PREFIX = f"{QUOTED_LINE_KEYWORD} ".encode()
_RECORD = re.compile(rb"^%b.*\n?" % _PREFIX, re.MULTILINE)


@dataclass(frozen=True, slots=True)
class QuotedLine:
    """A line of a log, and the message that a probe reduced it to."""

    log: str
    message: str
    line: str


def remove_quotes(output: bytes) -> bytes:
    return _RECORD.sub(b"", output) if _PREFIX in output else output


def find_quotes(output: bytes) -> tuple[QuotedLine, ...]:
    quotes = []
    if _PREFIX in output:
        for record in _RECORD.findall(output):
            log, _, rest = record.removeprefix(_PREFIX).decode(errors="replace").partition(" ")
            message, _, line = rest.rstrip("\n").partition("\t")
            if message and line:
                quotes.append(
                    QuotedLine(
                        sanitize_text(log, MAX_LOG_NAME_LENGTH), sanitize_text(message), sanitize_text(line, 300)
                    )
                )
    return tuple(quotes)
