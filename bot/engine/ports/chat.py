"""The chat ports: messages, pictures and user lookup."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from bot.core.people import AccountStatus
from bot.core.report.report import Report
from bot.core.report.request import RunProgress
from bot.core.sweep.digest import Digest
from bot.core.sweep.sweep import Sweep
from bot.core.trends.history import HostHistory


class PeopleDirectory(Protocol):
    """Looks up users, never from a cache: a deactivated approver must not count."""

    async def get_account(self, key: str) -> AccountStatus:
        """The account status of the actor with this `Actor.key`. If the lookup fails, it is ineligible."""


@dataclass(frozen=True, slots=True)
class MessageLocation:
    """The channel and timestamp of a posted message, needed to edit it."""

    channel: str
    ts: str


@dataclass(frozen=True, slots=True)
class Picture:
    """A PNG with a text description (`alt`) for people who cannot see it."""

    name: str
    title: str
    alt: str
    png: bytes = field(repr=False)


class ChartRenderer(Protocol):
    """Draws pictures in the IANA time zone `zone`. Never raises: a picture that fails is logged and omitted."""

    async def draw_digest(self, digest: Digest, *, title: str, zone: str) -> Sequence[Picture]:
        """Draw the heat map of the fleet (`Digest.grid`) and the measures that moved. Empty pictures are left out."""

    async def draw_history(self, history: HostHistory, *, zone: str) -> Picture | None:
        """Draw a host's measures over time, with its faults as bands. None if there is no history."""


ClaimMessage = Callable[[], Awaitable[bool]]
"""Counts a new message, idempotently. Returns False if the channel's rate limit is reached."""


async def claim_no_message() -> bool:
    return False


class Notifier(Protocol):
    """Posts messages by `key`: posting a key again edits its message. Chat errors return None or False."""

    async def post_start(self, sweep: Sweep, run: str, key: str, progress: RunProgress) -> MessageLocation | None:
        """Post the parent message of a run. Its thread becomes the run's thread and gets the cards of its changes."""

    async def update_progress(self, sweep: Sweep, location: MessageLocation, progress: RunProgress) -> None:
        """Update the parent message while hosts are read, at most every 2-3 seconds. Other updates are dropped."""

    async def post_digest(
        self, sweep: Sweep, key: str, digest: Digest, *, report: Report | None, pictures: Sequence[Picture]
    ) -> bool:
        """Post or edit the parent message, and add details and pictures to its thread once each. False: retry later."""

    async def post_message(
        self, channel: str, key: str, title: str, lines: Sequence[str], ended_heading: str = ""
    ) -> MessageLocation | None:
        """Post a short message, such as missed runs or an alert.

        `ended_heading` is the heading once an alert is over.
        """

    async def adopt_thread(self, location: MessageLocation, run: str) -> bool:
        """Use an existing message's thread for a run's approval cards. False: retry later."""

    async def post_diagnosis(
        self, location: MessageLocation, report: Report, claim: ClaimMessage = claim_no_message
    ) -> bool:
        """Post an alert's diagnosis in the alert's message. False if this failed: it will be retried.

        A critical impact that is new to the channel also gets its own notifying message, if `claim` allows it. If
        `location` has no `ts` yet, only that message is posted; the rest follows once the alert has a message. Details
        and the run's approval cards are posted below the diagnosis, once each.
        """
