"""Finds playbook strings that are accidentally cut short by a "#", which starts a YAML comment."""

import re
from collections.abc import Iterator

from bot.adapters.files.strict_yaml import Document, get_at
from bot.core.playbook.lint_errors import PlaybookError

_COMMENT = re.compile(r"\s#(?=[^\s#])")


def find_truncated_strings(text: str, document: Document) -> Iterator[PlaybookError]:
    lines = text.splitlines()
    for path, mark in document.values.items():
        if not mark.style and mark.line <= len(lines):
            source = lines[mark.line - 1][mark.column - 1 :]
        else:
            source = ""
        comment = _COMMENT.search(source)
        if comment and source[: comment.start()].rstrip() == get_at(document.value, path):
            message = 'the text ends before "#", which starts a comment: quote the whole value if that is not intended'
            yield PlaybookError(path, message)
