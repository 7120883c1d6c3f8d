"""Answers `tail` and `show HOST config`. Only the requester sees the answer, even to a mention or a click."""

from dataclasses import dataclass

from bot.adapters.slack.language import Command
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.reply_to import RequestOrigin, notify_if_slow, send_privately
from bot.adapters.slack.outbound.users import SlackDirectory
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.private import build_private_answer
from bot.adapters.slack.views.requester import add_requester_line
from bot.core.errors import NetdiagError
from bot.core.people import AccountStatus
from bot.core.report.counts import MATCH_PARAM
from bot.core.show.private import PrivateKind, PrivateRequest
from bot.engine.ports.operations import Operations


@dataclass(frozen=True, slots=True)
class PrivateReads:
    """`name` is the slash command."""

    api: SlackApi
    operations: Operations
    directory: SlackDirectory | None
    name: str

    async def answer(self, origin: RequestOrigin, command: Command) -> None:
        try:
            kind = PrivateKind(command.word.value)
            request = PrivateRequest(kind, command.target, command.rest, command.params.get(MATCH_PARAM, ""))
            reading = self.operations.read_private(request, await self._look_up(origin))
            message = build_private_answer(await notify_if_slow(self.api, origin, reading))
        except NetdiagError as error:
            message = short_answer("Not read:", *error.lines[:5])
        await send_privately(
            self.api, origin, add_requester_line(message, origin.actor.key, command.to_text(self.name))
        )

    async def _look_up(self, origin: RequestOrigin) -> AccountStatus:
        if self.directory is None:
            return AccountStatus(origin.actor, ineligible_reason="could not be looked up")
        return await self.directory.get_requester(origin.actor.key)
