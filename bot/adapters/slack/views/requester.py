"""Builds the last line of an answer, which says who requested it and with which command. No I/O."""

from dataclasses import replace

from bot.adapters.slack.views.blocks import Block, Element, Message, actor_mention, rich_text_block, text_line, text_run
from bot.blockkit import MAX_MESSAGE_BLOCKS


def build_requester_line(requester: str, command: str = "", note: str = "") -> Block:
    parts: list[Element | str] = ["Requested by ", actor_mention(requester)]
    if command:
        parts += [" · ", text_run(command, code=True, max_length=300)]
    if note:
        parts.append(f" · {note}")
    return rich_text_block(text_line(*parts))


def add_requester_line(message: Message, requester: str, command: str) -> Message:
    """Slack does not show a slash command, so without this line consecutive answers run together."""
    if len(message.blocks) >= MAX_MESSAGE_BLOCKS:
        return message
    return replace(message, blocks=(*message.blocks, build_requester_line(requester, command)))
