"""Posts the chart for `/netdiag history`. Slack has no private uploads, but sweeps have reported the same data."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

import structlog

from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.reply_to import RequestOrigin, send_answer, share_file
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.blocks import File
from bot.engine.ports.chat import Picture
from bot.engine.ports.store import StorePort, StoreUnavailable

log = structlog.get_logger()
DrawPicture = Callable[[str], Awaitable[Picture | None]]


@dataclass
class HistoryPictures:
    """Posts history pictures. `picture` draws one; it is None if the bot keeps no history."""

    api: SlackApi
    store: StorePort
    picture: DrawPicture | None = None

    async def show(self, origin: RequestOrigin, host: str, key: str) -> None:
        if self.picture is None:
            return
        try:
            chart = await self.picture(host)
            if not chart:
                return
            file = File(chart.name, chart.title, png=chart.png, alt=chart.alt)
            reason = await share_file(self.api, self.store, origin, file, f"history:{key}")
        except StoreUnavailable as error:
            log.exception("slack.history.unread", host=host)
            reason = str(error)
        if reason:
            message = short_answer(f"The chart for {host} cannot be shared here.", reason)
            await send_answer(self.api, origin, message, key=f"nopicture:{key}")
