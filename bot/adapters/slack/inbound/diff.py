"""Answers `/netdiag diff HOST` and `what changed HOST`."""

from collections.abc import Awaitable, Callable

from bot.adapters.slack.language import Command
from bot.adapters.slack.views.answers import MAX_ROWS, short_answer
from bot.adapters.slack.views.blocks import Message
from bot.core.errors import NetdiagError
from bot.core.people import Actor
from bot.core.text import sanitize_text
from bot.core.timestamps import format_utc
from bot.core.trends.config_changes import ConfigDiff
from bot.engine.ports.store import StoreUnavailable

ReadDiff = Callable[[str, str, Actor], Awaitable[ConfigDiff]]


async def answer_diff(read: ReadDiff | None, command: Command, actor: Actor) -> Message:
    if read is None:
        return short_answer("Cannot show the diff.", "This bot keeps no history of the hosts.")
    try:
        diff = await read(command.target, command.rest or "7d", actor)
    except (NetdiagError, StoreUnavailable) as error:
        return short_answer("Cannot show the diff.", str(error))
    lines = [f"{format_utc(change.at)}  {sanitize_text(change.text, 300)}" for change in diff.changes[-MAX_ROWS:]]
    if len(lines) < len(diff.changes):
        lines.insert(0, f"These are the latest {len(lines)}. To see all, run: netdiag diff {diff.host}")
    notes = (f"Note: {item}." for item in diff.missing)
    return short_answer(f"{diff.title} since {format_utc(diff.since)}", *lines, *notes)
