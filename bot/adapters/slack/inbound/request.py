"""Defines the request that a handler receives."""

from dataclasses import dataclass
from typing import Self

from bot.adapters.slack.inbound.inbox import Job
from bot.adapters.slack.language import Command
from bot.adapters.slack.outbound.reply_to import RequestOrigin, from_body


@dataclass(frozen=True, slots=True)
class CommandRequest:
    """A stored command with its origin."""

    job: Job
    origin: RequestOrigin
    command: Command

    @classmethod
    def of(cls, job: Job) -> Self:
        return cls(job, *from_body(job.body))
