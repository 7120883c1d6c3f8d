"""Notifies approvers of a pending change: users by DM, user groups on the card, and otherwise in the thread.

The engine decides who is notified; this module delivers. Each DM is claimed in the store before it is sent, and is not
resent after a lost reply, because the bot cannot search DMs. A DM shows the change's card, and is edited with it.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import Any

import aiohttp
import structlog

from bot.adapters.slack.errors import CALL_ERRORS, error_code, may_have_succeeded
from bot.adapters.slack.outbound.api import PostedMessage, SlackApi
from bot.adapters.slack.outbound.polling import poll
from bot.adapters.slack.outbound.posts import message_fingerprint
from bot.adapters.slack.outbound.turns import Turns
from bot.adapters.slack.outbound.verdicts import PERMANENT_ERRORS
from bot.adapters.slack.receipts import CardCopy, CardReceipt
from bot.adapters.slack.views.approver_notice import NoticeScene, build_direct_notice, build_thread_notice, link_to_card
from bot.adapters.slack.views.blocks import Message
from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.change_card import build_change_card
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.approvers import Approver
from bot.core.change.notices import Notice, NoticeState, NoticeStep, is_taken, is_waiting, list_alike, list_asked
from bot.core.status.change import ACTIVE
from bot.engine.change.kill_switch import read_halt
from bot.engine.change.notices import REFUSED, NoticeService
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import Journal, JournalDown
from bot.engine.right_of_way import LONGEST
from bot.engine.status import read_change_status

log = structlog.get_logger()

POLL_INTERVAL = 3.0
"""Seconds between polls while any request is open."""
MAX_TRIES = 10
NO_MESSAGES = "messages_tab_disabled"
UNREACHABLE = frozenset(
    {NO_MESSAGES, "channel_not_found", "user_not_found", "cannot_dm_bot", "is_inactive", "restricted_action"}
)
"""Error codes that mean a user cannot receive DMs. They are mentioned in the thread instead."""
CompleteContext = Callable[[ChangeRecord, CardContext], Awaitable[CardContext]]


async def _keep_context(_record: ChangeRecord, around: CardContext) -> CardContext:
    return around


@dataclass
class ApproverNotices:
    """Delivers the notices that `service` decides on.

    `refresh` is called with a change whose card is out of date. `complete_context` adds a change's outcome to its card.
    """

    api: SlackApi
    journal: Journal
    clock: Clock
    service: NoticeService
    refresh: Callable[[str], None] = lambda _change: None
    wake: asyncio.Event = field(default_factory=asyncio.Event)
    turns: Turns = field(default_factory=Turns)
    _open: set[str] = field(default_factory=set)
    _redrawn: set[str] = field(default_factory=set)
    """Changes whose card was drawn during the current poll, which may have read an older status."""
    _states: dict[str, NoticeState] = field(default_factory=dict)
    _left: dict[str, frozenset[str]] = field(default_factory=dict)
    """For each decided change, the similar changes that were pending at that time. Later ones notify separately."""
    complete_context: CompleteContext = _keep_context

    async def __call__(self, record: ChangeRecord) -> CardContext:
        """The context of a change's card. On the first post, this also decides who is mentioned on it."""
        change = record.change.id
        waits = is_waiting(record, self.clock.now())
        # a rollback or a late outcome reopens messages that were final
        self._redrawn.add(change)
        if change not in self._open and (waits or await self.journal.recall(value_kinds.NOTICES, change)):
            await self._follow(self._open | {change})
        self.wake.set()  # the copies in DMs follow the card
        if not waits:
            return await self._build_context(record, NoticeState())
        card = await CardReceipt.of(self.journal, change)
        state = await self.service.advance(record, on_card=card is None or not card.ts)
        return await self._build_context(record, state)

    async def _build_context(self, record: ChangeRecord, state: NoticeState) -> CardContext:
        now = self.clock.now()
        halt = await read_halt(self.journal)
        if not is_waiting(record, now):
            return CardContext(now, halted=halt.reason, switch=halt.switch)
        asked = tuple(Approver(one.name, _pick_mention(one)) for one in list_asked(record, state))
        taken = state.taken_by if is_taken(record, state) else ""
        asked = asked or self.service.list_approvers(record)
        return CardContext(now, asked, halt.reason, taken, taken_name=self.service.name(taken), switch=halt.switch)

    async def find_link(self, change: str) -> str:
        card = await CardReceipt.of(self.journal, change)
        return link_to_card(self.api.me.url, card) if card is not None else ""

    async def run(self) -> None:
        kept = await self.journal.recall(value_kinds.SLACK_FOLLOWED, "notices") or {}
        self._open |= set(map(str, kept.get("open", ())))
        await poll(
            "notices",
            self.look,
            lambda: POLL_INTERVAL if self._open else None,
            failed="slack.notices.failed",
            wake=self.wake,
            defer=LONGEST,
        )

    async def look(self) -> None:
        self._redrawn.clear()
        over, waiting = set(), await self.journal.list(states=[ChangeState.PENDING], limit=500) if self._open else ()
        for change in sorted(self._open):
            record, card = await self.journal.get(change), await CardReceipt.of(self.journal, change)
            try:
                async with self.turns.take(f"notices:{change}"):
                    if record is None or await self._show_notices(record, card, waiting):
                        over.add(change)
            except JournalDown:
                raise
            except Exception:
                log.exception("slack.notices.failed", change=change)  # the other changes are still processed
        if over := over - self._redrawn:
            self._states = {change: state for change, state in self._states.items() if change not in over}
            self._left = {change: left for change, left in self._left.items() if change not in over}
            await self._follow(self._open - over)

    async def _show_notices(
        self, record: ChangeRecord, card: CardReceipt | None, waiting: Sequence[ChangeRecord]
    ) -> bool:
        """Bring all notices about a change up to date. Returns whether they are final."""
        waits = is_waiting(record, self.clock.now())
        if card is None or not card.ts:
            return not waits  # the notices link to the card, which is not posted yet
        state = await self.service.advance(record)
        if state != self._states.get(record.change.id):
            self._states[record.change.id] = state
            self.refresh(record.change.id)
        alike = frozenset(other.change.id for other in list_alike(record, waiting, self.clock.now()))
        if not waits:
            alike &= self._left.setdefault(record.change.id, alike)
        status = await read_change_status(self.journal, record, self.clock.now())
        around = await self.complete_context(record, await self._build_context(record, state))
        notice = NoticeScene(
            record,
            state,
            self.clock.now(),
            link=link_to_card(self.api.me.url, card),
            token=card.token,
            halted=(await read_halt(self.journal)).brief,
            asked_by=self.service.name(record.asker),
            taken_by=self.service.name(state.taken_by),
            alike=len(alike),
            status="" if status.phase in ACTIVE else status.label,
            card=build_change_card(record, card.token, replace(around, named_above=False)),
        )
        settled = True
        calls = [one for one in state.notices if not one.quiet and one.slack]
        newest = {one.name: one for one in calls}
        for _, told in groupby(reversed(calls), lambda one: (one.step, one.at)):
            settled &= await self._show_step(notice, card, list(told)[::-1], newest)
        return settled and not notice.alike and status.phase not in ACTIVE

    async def _show_step(
        self, notice: NoticeScene, card: CardReceipt, told: Sequence[Notice], newest: Mapping[str, Notice]
    ) -> bool:
        settled, left, change = True, [], notice.record.change.id
        for one in told:
            if one.step is NoticeStep.ASK and one.name == notice.asked_by:
                continue  # the requester already sees the card
            if _is_group(one):
                left += [] if one.on_card else [one]
                continue
            key, message = _name_message(change, one), build_direct_notice(notice, one)
            if newest[one.name] is not one and await self._remove(key, _name_message(change, newest[one.name])):
                continue
            kept = await self._put(key, one.slack, "", message)
            settled &= _is_settled(kept)
            if kept.get("ts") and not await CardCopy.at(self.journal, kept["channel"], kept["ts"]):
                await CardCopy(change, one.slack).keep(self.journal, kept["channel"], kept["ts"])
            if kept.get("refused"):
                left.append(one)
        if left:
            key, message = _name_message(change, left[0], thread=True), build_thread_notice(notice, left)
            kept = await self._put(key, card.channel, card.thread or card.ts, message)
            settled &= _is_settled(kept)
        return settled

    async def _remove(self, key: str, newer: str) -> bool:
        """Delete a DM that a newer one replaces. Returns whether it is gone."""
        kept = await self.journal.recall(value_kinds.SLACK_NOTICE, key)
        after = await self.journal.recall(value_kinds.SLACK_NOTICE, newer)
        if not kept:
            return True  # it was never sent, and is now obsolete
        if not kept.get("ts") or not after or not after.get("ts"):
            return False
        try:
            await self.api.client.chat_delete(channel=kept["channel"], ts=kept["ts"])
        except CALL_ERRORS as error:
            log.warning("slack.notice.undeleted", notice=key, fault=error_code(error))
            return False
        await self.journal.replace(value_kinds.SLACK_NOTICE, key, {})
        return True

    async def _put(self, key: str, channel: str, thread: str, message: Message) -> Mapping[str, Any]:
        kept = await self.journal.recall(value_kinds.SLACK_NOTICE, key)
        if kept is None and not await self.journal.remember(value_kinds.SLACK_NOTICE, key, {}):
            return {}
        if kept is None or "tries" in kept:
            kept = await self._post(key, channel, thread, message, int((kept or {}).get("tries", 0)) + 1)
        elif kept.get("ts") and kept["shown"] != message_fingerprint(message):
            kept = await self._edit(key, kept, message)
        else:
            return kept
        await self.journal.replace(value_kinds.SLACK_NOTICE, key, kept)
        return kept

    async def _post(self, key: str, channel: str, thread: str, message: Message, tries: int) -> Mapping[str, Any]:
        try:
            if thread:
                posted = await self.api.post(channel, message, key=f"notice:{key}", thread=thread)
            else:
                posted = await self.api.post_directly(channel, message)
        except CALL_ERRORS as error:
            fault = error_code(error)
            log.warning("slack.notice.unsent", notice=key, fault=fault, tries=tries)
            if fault == NO_MESSAGES:
                await self.journal.replace(*REFUSED, {"fault": fault})
            if fault in UNREACHABLE:
                return {"refused": fault}
            lost = may_have_succeeded(error) and not isinstance(error, aiohttp.ClientConnectorError)
            return {} if lost or tries == MAX_TRIES else {"tries": tries}
        if not thread and await self.journal.recall(*REFUSED):
            await self.journal.replace(*REFUSED, {})
        return {"channel": posted.channel, "ts": posted.ts, "shown": message_fingerprint(message)}

    async def _edit(self, key: str, kept: Mapping[str, Any], message: Message) -> Mapping[str, Any]:
        tries = int(kept.get("edits", 0)) + 1
        done = {name: kept[name] for name in ("channel", "ts")} | {"shown": message_fingerprint(message)}
        try:
            await self.api.update(PostedMessage(kept["channel"], kept["ts"]), message)
        except CALL_ERRORS as error:
            log.warning("slack.notice.unedited", notice=key, fault=error_code(error), tries=tries)
            return done if error_code(error) in PERMANENT_ERRORS or tries == MAX_TRIES else {**kept, "edits": tries}
        return done

    async def _follow(self, changes: Collection[str]) -> None:
        """Store the changes whose notices are not final, so that they survive a restart."""
        self._open = set(changes)  # first, so that a concurrent call builds on it
        self.wake.set()
        await self.journal.replace(value_kinds.SLACK_FOLLOWED, "notices", {"open": sorted(changes)})


def _name_message(change: str, notice: Notice, *, thread: bool = False) -> str:
    return f"{change} {notice.step} {notice.at}{'' if thread else f' {notice.name}'}"


def _is_group(notice: Notice) -> bool:
    return notice.slack.startswith("S")


def _pick_mention(notice: Notice) -> str:
    """The id to mention on the card. A user who gets a DM is only named there, to avoid a second notification."""
    return notice.slack if _is_group(notice) and not notice.quiet else ""


def _is_settled(kept: Mapping[str, Any]) -> bool:
    return "tries" not in kept and "edits" not in kept
