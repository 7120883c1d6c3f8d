"""The request and the answer of a private read. An answer is shown only to its requester, and is never stored."""

import re
from dataclasses import dataclass
from enum import StrEnum

from pydantic import Field

from bot.core.errors import RequestError
from bot.core.frozen_model import FrozenModel
from bot.core.report.show_request import ShowRequest
from bot.core.text import format_count

LIMITS_LINE = "allow private-reads"
MASKING_NOTE = "Secrets are shown as ***, but masking is best effort."
ALL_PROXIES = "proxy-variables"
"""The name for the proxy variables of every process that has any."""
_SERVICE_NAME = re.compile(r"[A-Za-z0-9_][\w:.@\\-]{0,200}(?:/[a-z0-9][a-z0-9.-]{0,252})?", re.ASCII)


class PrivateKind(StrEnum):
    """What is read. The values are those of the commands."""

    TAIL = "tail"
    CONFIG = "config"


@dataclass(frozen=True, slots=True)
class PrivateRequest:
    """`match` has the words to search for. Raises RequestError."""

    kind: PrivateKind
    target: str
    service: str
    match: str = ""

    def __post_init__(self) -> None:
        if not _SERVICE_NAME.fullmatch(self.service):
            example = ShowRequest(self.target, self.kind, "nginx").to_text()
            raise RequestError(f"name a unit, container, pod, process or port, but no path. For example: {example}")

    def to_text(self) -> str:
        return ShowRequest(self.target, self.kind, f"{self.service} {self.match}").to_text()


class Excerpt(FrozenModel):
    """Lines of one log or file, with their secrets masked."""

    name: str
    lines: tuple[str, ...] = Field(repr=False)


class PrivateAnswer(FrozenModel):
    """What a private read found on one host."""

    host: str
    kind: PrivateKind
    service: str
    match: str = ""
    excerpts: tuple[Excerpt, ...] = ()
    notes: tuple[str, ...] = ()
    unread: tuple[str, ...] = ()
    """What could not be read, and why."""

    def summarize(self) -> str:
        noun = "log" if self.kind is PrivateKind.TAIL else "configuration"
        service = f"the server on port {self.service}" if self.service.isdecimal() else self.service
        if not self.excerpts and self.unread:
            return f"{self.host}: the {noun} of {service} could not be read"
        line_count = sum(len(excerpt.lines) for excerpt in self.excerpts)
        if self.match:
            summary = f'{format_count(line_count, "line")} matching "{self.match}" in the {noun} of {service}'
        elif self.excerpts:
            summary = f"the {noun} of {service}"
        else:
            summary = f"found no {noun} lines of {service}"
        return f"{self.host}: {summary}" + (" (incomplete)" if self.unread else "")
