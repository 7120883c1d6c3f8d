"""Helpers for tests of sweep digests."""

from typing import Any

from bot.adapters.slack.views.blocks import Message
from tests.fakes.hostile_text import join_runs

KEY = "sweep:nightly:2030-05-13T09:00:00Z"


def message_text(message: Message) -> str:
    """Every text of a message, in order."""

    def texts(value: Any) -> str:
        if isinstance(value, dict):
            direct_text = value.get("text") if isinstance(value.get("text"), str) else ""
            child_texts = [texts(part) for key, part in value.items() if key != "text" or not isinstance(part, str)]
            return " ".join([direct_text or "", *child_texts])
        return " ".join(texts(part) for part in value) if isinstance(value, list | tuple) else ""

    return " ".join(texts(join_runs(message.blocks)).split())
