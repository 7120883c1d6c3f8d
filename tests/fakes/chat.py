"""A fake chat that records its messages: the part of `Notifier` that alerts use."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from bot.core.alert.text import has_critical_host
from bot.core.report.report import Report
from bot.engine.ports.chat import ClaimMessage, MessageLocation, claim_no_message


@dataclass
class FakeChat:
    """`down` rejects everything. `messages` holds the current text of each message, in posting order."""

    down: bool = False
    messages: dict[str, tuple[str, tuple[str, ...]]] = field(default_factory=dict)
    posts: list[str] = field(default_factory=list)
    edits: list[str] = field(default_factory=list)
    threads: dict[str, list[str]] = field(default_factory=dict)
    """Runs posted in the thread of a message, by its ts."""
    reports: dict[str, Report] = field(default_factory=dict)
    """The last posted report of each run."""
    adopted: dict[str, list[str]] = field(default_factory=dict)
    """Runs that have nothing to report, and whose cards go into the thread of a message, by its ts."""
    impact_posts: list[str] = field(default_factory=list)
    """Runs whose impact has a message of its own."""

    async def post_message(
        self, channel: str, key: str, title: str, lines: Sequence[str], ended_heading: str = ""
    ) -> MessageLocation | None:
        if self.down:
            return None
        (self.edits if key in self.messages else self.posts).append(key)
        self.messages[key] = title, tuple(lines)
        return MessageLocation(channel, f"ts-{key}")

    async def adopt_thread(self, location: MessageLocation, run: str) -> bool:
        if not self.down:
            self.adopted.setdefault(location.ts, []).append(run)
        return not self.down

    async def post_diagnosis(
        self, location: MessageLocation, report: Report, claim: ClaimMessage = claim_no_message
    ) -> bool:
        if self.down:
            return False
        if has_critical_host(report) and report.run not in self.impact_posts and await claim():
            self.impact_posts.append(report.run)
        if not location.ts:
            return True
        self.reports[report.run] = report
        runs = self.threads.setdefault(location.ts, [])
        if report.run not in runs:  # once, as the port promises
            runs.append(report.run)
        return True
