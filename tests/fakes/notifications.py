"""Extracts a message's push notification, and checks that it makes sense on its own."""

import re
from collections.abc import Iterator
from html import unescape
from typing import Any

from bot.adapters.slack.views.blocks import Message

MAX_LENGTH = 100
_CLOCK_TIME = re.compile(r"(?<!\S)\d{1,2}:\d{2}(?::\d{2})?(?![\w:/-])")
"""Matches `15:04`, but not the port of an address."""


def notification_problems(message: Message) -> list[str]:
    """Why the `text` of a message is unsuitable as a notification: it is long, empty, or has markup or clock times."""
    text = unescape(message.text)
    problems = [f"{len(text)} characters"] if len(text) > MAX_LENGTH else []
    if not text.strip():
        problems.append("empty")
    if re.search(r"[<>]", message.text):
        problems.append("markup")
    return problems + ([f"a clock time: {text}"] if _CLOCK_TIME.search(text) else [])


def message_text(message: Any) -> str:
    """Every text of a message, as displayed: the spans of one line are joined."""

    def texts(part: Any) -> Iterator[str]:
        if isinstance(part, dict):
            if part.get("type") == "user":
                yield f"@{part['user_id']}"
            if isinstance(part.get("text"), str):
                yield part["text"]
            for key, inner in part.items():
                if key != "text" or not isinstance(inner, str):
                    yield from texts(inner)
            if part.get("type", "text") not in ("text", "user", "plain_text"):
                yield " "
        elif isinstance(part, list | tuple):
            for inner in part:
                yield from texts(inner)

    return " ".join("".join(texts(list(message.blocks))).split())
