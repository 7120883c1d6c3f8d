"""Calls the handler that the command table has for a command."""

from dataclasses import dataclass
from types import SimpleNamespace
from typing import TYPE_CHECKING, Self, cast

import structlog

from bot.adapters.slack.command import Command
from bot.adapters.slack.command_table import find_spec, inbox_kind
from bot.adapters.slack.inbound.inbox import Job
from bot.adapters.slack.outbound.reply_to import RequestOrigin, from_body, to_body
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.blocks import Message
from bot.core.errors import NetdiagError, RequestError
from bot.core.people import Actor
from bot.engine.ports.store import StoreUnavailable

if TYPE_CHECKING:
    from bot.adapters.slack.inbound.replies import Replies

log = structlog.get_logger()
MAX_ERROR_LINES = 15


@dataclass(frozen=True, slots=True)
class CommandRequest:
    """A stored command with its origin."""

    job: Job
    origin: RequestOrigin
    command: Command

    @classmethod
    def of(cls, job: Job) -> Self:
        return cls(job, *from_body(job.body))


async def call_handler(bot: "Replies", request: CommandRequest) -> Message | None:
    """The handler's answer, or the reason why it failed. The caller has checked the user's access."""
    try:
        return await find_spec(request.command).handler(bot, request)
    except NetdiagError as error:
        return short_answer("Not done.", *error.lines[:MAX_ERROR_LINES])
    except StoreUnavailable as error:
        log.exception("slack.order.undone", word=request.command.word)
        return short_answer("Not done: the store cannot be read or written.", str(error), "Try again later.")


async def answer_directly(command: Command, origin: RequestOrigin, **services: object) -> Message:
    """Answer without the inbox, for the released methods that do so. `services` are attributes of `Replies`."""
    request = CommandRequest(Job(inbox_kind(command), "", to_body(origin, command)), origin, command)
    message = await call_handler(cast("Replies", SimpleNamespace(**services)), request)
    if message is None:
        raise RequestError(f"{command.word} posts its own messages, so it needs the inbox")
    return message


def origin_of(actor: Actor, channel: str = "") -> RequestOrigin:
    team, _, user = actor.id.partition(":")
    return RequestOrigin(team, user, actor.display, channel)
