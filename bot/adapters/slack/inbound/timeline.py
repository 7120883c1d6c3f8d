"""Answers `/netdiag timeline` privately. A long timeline is also shared as a file, which the whole channel sees."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from bot.adapters.slack.language import Command
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.reply_to import RequestOrigin, send_answer, share_file
from bot.adapters.slack.views.answers import add_unlogged_note, short_answer
from bot.adapters.slack.views.timeline import build_timeline_file, build_timeline_message
from bot.core.errors import NetdiagError
from bot.core.people import Actor
from bot.core.timeline.timeline import Timeline
from bot.engine.ports.store import StorePort, StoreUnavailable

ReadTimeline = Callable[[str, str, Actor], Awaitable[Timeline]]
"""Reads a target's events since a time, and logs the access."""
DEFAULT_SINCE = "12h"


@dataclass
class TimelineCommand:
    """Answers the command. `read` is None if the bot keeps no history."""

    api: SlackApi
    store: StorePort
    read: ReadTimeline | None = None

    async def show(self, origin: RequestOrigin, command: Command, key: str) -> None:
        if self.read is None:
            message = short_answer("Cannot show the timeline.", "This bot keeps no history of the hosts.")
            await send_answer(self.api, origin, message, key=f"ask:{key}")
            return
        try:
            timeline = await self.read(command.target, command.rest or DEFAULT_SINCE, origin.actor)
        except (NetdiagError, StoreUnavailable) as error:
            await send_answer(self.api, origin, short_answer("Cannot show the timeline.", str(error)), key=f"ask:{key}")
            return
        message = add_unlogged_note(build_timeline_message(timeline), timeline.unlogged)
        await send_answer(self.api, origin, message, key=f"ask:{key}")
        file = build_timeline_file(timeline)
        if file is None:
            return
        if reason := await share_file(self.api, self.store, origin, file, f"timeline:{key}"):
            title = "The full timeline cannot be shared here."
            await send_answer(self.api, origin, short_answer(title, reason), key=f"nofile:{key}")
