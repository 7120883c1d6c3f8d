"""A fake chat that records every message by its key, and how often it was posted or edited."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field

from bot.core.report.report import Report
from bot.core.report.request import RunProgress
from bot.core.sweep.digest import Digest
from bot.core.sweep.sweep import Sweep
from bot.engine.ports.chat import ClaimMessage, MessageLocation, Picture, claim_no_message


@dataclass
class Message:
    channel: str
    started: bool = False
    digests: list[Digest] = field(default_factory=list)
    """All versions of the message; the last one is visible."""
    reports: list[Report | None] = field(default_factory=list)
    pictures: list[Sequence[Picture]] = field(default_factory=list)
    lines: tuple[str, ...] = ()
    title: str = ""


class FakeNotifier:
    """`Notifier` in memory. With `down` set, the chat accepts no messages, and channels in `closed` never do."""

    def __init__(self) -> None:
        self.down = False
        self.closed: Collection[str] = ()
        self.messages: dict[str, Message] = {}
        """Messages by key, in the order in which they were first posted."""
        self.progress_updates: list[RunProgress] = []
        self.adopted: list[str] = []
        self.after_digest = lambda: None
        """Called after a digest is posted, before the caller learns of it."""

    async def post_start(self, sweep: Sweep, run: str, key: str, progress: RunProgress) -> MessageLocation | None:
        if self.down:
            return None
        self.messages.setdefault(key, Message(sweep.channel)).started = True
        return MessageLocation(sweep.channel, key)

    async def update_progress(self, sweep: Sweep, location: MessageLocation, progress: RunProgress) -> None:
        self.progress_updates.append(progress)

    async def post_digest(
        self, sweep: Sweep, key: str, digest: Digest, *, report: Report | None, pictures: Sequence[Picture]
    ) -> bool:
        if self.down:
            return False
        message = self.messages.setdefault(key, Message(sweep.channel))
        message.digests.append(Digest.model_validate_json(digest.document()))
        message.reports.append(report)
        message.pictures.append(pictures)
        self.after_digest()
        return True

    async def post_message(
        self, channel: str, key: str, title: str, lines: Sequence[str], ended_heading: str = ""
    ) -> MessageLocation | None:
        if self.down or channel in self.closed:
            return None
        message = self.messages.setdefault(key, Message(channel))
        message.title, message.lines = title, tuple(lines)
        return MessageLocation(channel, key)

    async def adopt_thread(self, location: MessageLocation, run: str) -> bool:
        self.adopted.append(run)
        return True

    async def post_diagnosis(
        self, location: MessageLocation, report: Report, _claim: ClaimMessage = claim_no_message
    ) -> bool:
        if self.down:
            return False
        self.messages[location.ts].reports.append(report)
        return True

    def visible_digests(self, channel: str | None = None) -> list[Digest]:
        """The visible digests, in the order in which their messages were posted."""
        return [
            message.digests[-1]
            for message in self.messages.values()
            if message.digests and channel in (None, message.channel)
        ]

    def list_updates(self, channel: str | None = None) -> list[tuple[str, str, str]]:
        """(kind of update, finding, host) for every affected host in the visible digests."""
        return [
            (item.news.value, item.id, affected.host)
            for digest in self.visible_digests(channel)
            for item in digest.items
            for affected in item.places
        ]
