"""Finds where the card of a change belongs: in the thread of its run, or in a channel if it was not asked for in Slack.

A change that somebody asked for at a terminal, or through an assistant, would otherwise wait unseen.
"""

from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

import structlog
from slack_sdk.errors import SlackApiError

from bot.adapters.slack.errors import CALL_ERRORS, error_code, may_have_succeeded
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.users import find_sharing_problem
from bot.adapters.slack.receipts import CardReceipt, RunThread
from bot.adapters.slack.views.answers import short_answer
from bot.core.change.approval import ChangeRecord
from bot.core.change.change import Change
from bot.core.change.notices import is_waiting
from bot.engine.ports import value_kinds
from bot.engine.ports.store import Journal

log = structlog.get_logger()
RankChannels = Callable[[Change], Awaitable[Sequence[str]]]
"""Returns the channels for a change, the one where people expect it first."""
ELSEWHERE = frozenset({"terminal", "assistant"})
"""Kinds of actors that ask outside of Slack."""


@dataclass
class CardPlaces:
    """The places of cards. `find_user` returns the Slack id of a person of the policy, or ""."""

    api: SlackApi
    journal: Journal
    last_resort: str = ""
    """The channel for changes that belong to no other."""
    find_user: Callable[[str], str] = lambda _person: ""
    rank: RankChannels | None = None

    async def find(self, record: ChangeRecord, now: datetime, held: Collection[str] = ()) -> RunThread | None:
        """The place of a card that is not posted yet. None if it has none, or none while its run is `held`.

        Raises what the calls of Slack raise when it cannot be reached, and JournalDown.
        """
        for run in (record.run, *record.later_runs):
            thread = await RunThread.of(self.journal, run)
            if thread is not None and run not in held:
                return thread
        if self.rank is None or not is_waiting(record, now) or not is_asked_elsewhere(record):
            return None
        for channel in dict.fromkeys((*await self.rank(record.change), self.last_resort)):
            if channel and await self._takes_cards(channel):
                thread = RunThread(channel, "", self.find_user(record.change.requester))
                await thread.keep(self.journal, record.run)  # a restart does not choose another one
                return thread
        await self.warn_requester(record)
        return None

    async def settle(self, record: ChangeRecord, place: RunThread, card: CardReceipt) -> None:
        """The card was posted. If it is no reply, what follows from it belongs below."""
        if not place.ts:
            await replace(place, channel=card.channel, ts=card.ts).keep(self.journal, record.run)

    async def warn_requester(self, record: ChangeRecord) -> None:
        """Tell whoever asked for a change that nobody sees it, once."""
        change = record.change
        log.error("slack.card.nowhere", change=change.id, host=change.host)
        user = self.find_user(change.requester)
        if not user or not await self.journal.remember(value_kinds.SLACK_NOTE, f"{change.id}:nowhere", {}):
            return
        title = f"Nobody was asked to approve {change.id}: no channel takes the changes of {change.host}."
        remedy = "Set a channel for a sweep that reads it, invite me there, and ask again."
        try:
            await self.api.post_directly(user, short_answer(title, remedy))
        except CALL_ERRORS as error:
            log.error("slack.requester.untold", change=change.id, fault=error_code(error))  # noqa: TRY400 - expected

    async def _takes_cards(self, channel: str) -> bool:
        """Whether the bot may post in a channel that others read, too."""
        if channel.startswith("D"):
            return False
        try:
            answer = await self.api.client.conversations_info(channel=channel)
        except SlackApiError as error:
            if may_have_succeeded(error):
                raise
            return False
        found = answer.get("channel") or {}
        return bool(found.get("is_member")) and not found.get("is_archived") and not find_sharing_problem(found)


def is_asked_elsewhere(record: ChangeRecord) -> bool:
    """Whether somebody asked for this very change outside of Slack.

    A diagnosis at a terminal proposes changes, too. Whoever asked for it sees them there.
    """
    wanted = record.change.reason or record.change.reverts
    return bool(wanted) and record.asker.partition(":")[0] in ELSEWHERE
