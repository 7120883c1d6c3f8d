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
from bot.adapters.slack.outbound.message_locks import MessageLocks
from bot.adapters.slack.outbound.polling import poll
from bot.adapters.slack.outbound.posts import message_fingerprint
from bot.adapters.slack.outbound.verdicts import PERMANENT_ERRORS
from bot.adapters.slack.receipts import CardCopy, CardReceipt
from bot.adapters.slack.views.approver_notice import (
    NoticeContext,
    build_direct_notice,
    build_thread_notice,
    link_to_card,
)
from bot.adapters.slack.views.blocks import Message
from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.change_card import build_change_card
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.approvers import Approver
from bot.core.change.notices import (
    Notice,
    NoticeState,
    NoticeStep,
    is_acknowledged,
    is_waiting,
    list_notified,
    list_similar_pending,
)
from bot.core.status.change import ACTIVE
from bot.engine.change.kill_switch import read_halt
from bot.engine.change.notices import DM_REFUSED_KEY, NoticeService
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import StorePort, StoreUnavailable
from bot.engine.priority import MAX_PRIORITY_SECONDS
from bot.engine.status import read_change_status

log = structlog.get_logger()

POLL_INTERVAL = 3.0
"""Seconds between polls while any request is open."""
MAX_TRIES = 10
DMS_DISABLED = "messages_tab_disabled"
UNREACHABLE = frozenset(
    {DMS_DISABLED, "channel_not_found", "user_not_found", "cannot_dm_bot", "is_inactive", "restricted_action"}
)
"""Error codes that mean a user cannot receive DMs. They are mentioned in the thread instead."""
CompleteContext = Callable[[ChangeRecord, CardContext], Awaitable[CardContext]]


async def _keep_context(_record: ChangeRecord, context: CardContext) -> CardContext:
    return context


@dataclass
class ApproverNotices:
    """Delivers the notices that `service` decides on.

    `refresh` is called with a change whose card is out of date. `complete_context` adds a change's outcome to its card.
    """

    api: SlackApi
    store: StorePort
    clock: Clock
    service: NoticeService
    refresh: Callable[[str], None] = lambda _change: None
    wake: asyncio.Event = field(default_factory=asyncio.Event)
    locks: MessageLocks = field(default_factory=MessageLocks)
    _open: set[str] = field(default_factory=set)
    _redrawn: set[str] = field(default_factory=set)
    """Changes whose card was drawn during the current poll, which may have read an older status."""
    _states: dict[str, NoticeState] = field(default_factory=dict)
    _pending_similar: dict[str, frozenset[str]] = field(default_factory=dict)
    """For each decided change, the similar changes that were pending at that time. Later ones notify separately."""
    complete_context: CompleteContext = _keep_context

    async def __call__(self, record: ChangeRecord) -> CardContext:
        """The context of a change's card. On the first post, this also decides who is mentioned on it."""
        change = record.change.id
        is_pending = is_waiting(record, self.clock.now())
        # a rollback or a late outcome reopens messages that were final
        self._redrawn.add(change)
        if change not in self._open and (is_pending or await self.store.get_value(value_kinds.NOTICES, change)):
            await self._save_open(self._open | {change})
        self.wake.set()  # the copies in DMs follow the card
        if not is_pending:
            return await self._build_context(record, NoticeState())
        card = await CardReceipt.read(self.store, change)
        state = await self.service.advance(record, on_card=card is None or not card.ts)
        return await self._build_context(record, state)

    async def _build_context(self, record: ChangeRecord, state: NoticeState) -> CardContext:
        now = self.clock.now()
        halt = await read_halt(self.store)
        if not is_waiting(record, now):
            return CardContext(now, halted=halt.reason, switch=halt.switch)
        approvers = tuple(Approver(notice.name, _pick_mention(notice)) for notice in list_notified(record, state))
        claimed_by = state.taken_by if is_acknowledged(record, state) else ""
        approvers = approvers or self.service.list_approvers(record)
        return CardContext(
            now, approvers, halt.reason, claimed_by, claimed_by_name=self.service.name(claimed_by), switch=halt.switch
        )

    async def find_link(self, change: str) -> str:
        card = await CardReceipt.read(self.store, change)
        return link_to_card(self.api.me.url, card) if card is not None else ""

    async def run(self) -> None:
        cursor = await self.store.get_value(value_kinds.SLACK_CURSOR, "notices") or {}
        self._open |= set(map(str, cursor.get("open", ())))
        await poll(
            "notices",
            self.poll_once,
            lambda: POLL_INTERVAL if self._open else None,
            error_event="slack.notices.failed",
            wake=self.wake,
            defer=MAX_PRIORITY_SECONDS,
        )

    async def poll_once(self) -> None:
        self._redrawn.clear()
        finished = set()
        if self._open:
            waiting = await self.store.list(states=[ChangeState.PENDING], limit=500)
        else:
            waiting = ()
        for change in sorted(self._open):
            record = await self.store.get(change)
            card = await CardReceipt.read(self.store, change)
            try:
                async with self.locks.hold(f"notices:{change}"):
                    if record is None or await self._show_notices(record, card, waiting):
                        finished.add(change)
            except StoreUnavailable:
                raise
            except Exception:
                log.exception("slack.notices.failed", change=change)  # the other changes are still processed
        finished -= self._redrawn
        if finished:
            self._states = {change: state for change, state in self._states.items() if change not in finished}
            self._pending_similar = {
                change: remaining for change, remaining in self._pending_similar.items() if change not in finished
            }
            await self._save_open(self._open - finished)

    async def _show_notices(
        self, record: ChangeRecord, card: CardReceipt | None, waiting: Sequence[ChangeRecord]
    ) -> bool:
        """Bring all notices about a change up to date. Returns whether they are final."""
        is_pending = is_waiting(record, self.clock.now())
        if card is None or not card.ts:
            return not is_pending  # the notices link to the card, which is not posted yet
        state = await self.service.advance(record)
        if state != self._states.get(record.change.id):
            self._states[record.change.id] = state
            self.refresh(record.change.id)
        similar = frozenset(other.change.id for other in list_similar_pending(record, waiting, self.clock.now()))
        if not is_pending:
            similar &= self._pending_similar.setdefault(record.change.id, similar)
        status = await read_change_status(self.store, record, self.clock.now())
        context = await self.complete_context(record, await self._build_context(record, state))
        notice = NoticeContext(
            record,
            state,
            self.clock.now(),
            link=link_to_card(self.api.me.url, card),
            token=card.token,
            halted=(await read_halt(self.store)).short_reason,
            requester_name=self.service.name(record.asker),
            claimed_by=self.service.name(state.taken_by),
            similar=len(similar),
            status="" if status.phase in ACTIVE else status.label,
            card=build_change_card(record, card.token, replace(context, named_in_parent=False)),
        )
        settled = True
        deliverable = [notice for notice in state.notices if not notice.quiet and notice.slack]
        newest = {notice.name: notice for notice in deliverable}
        for _, batch in groupby(reversed(deliverable), lambda notice: (notice.step, notice.at)):
            settled &= await self._show_step(notice, card, list(batch)[::-1], newest)
        return settled and not notice.similar and status.phase not in ACTIVE

    async def _show_step(
        self, notice: NoticeContext, card: CardReceipt, batch: Sequence[Notice], newest: Mapping[str, Notice]
    ) -> bool:
        settled = True
        remaining = []
        change = notice.record.change.id
        for other in batch:
            if other.step is NoticeStep.INITIAL and other.name == notice.requester_name:
                continue  # the requester already sees the card
            if _is_group(other):
                if not other.on_card:
                    remaining.append(other)
                continue
            key = _message_key(change, other)
            message = build_direct_notice(notice, other)
            if newest[other.name] is not other and await self._remove(key, _message_key(change, newest[other.name])):
                continue
            receipt = await self._put(key, other.slack, "", message)
            settled &= _is_settled(receipt)
            if receipt.get("ts") and not await CardCopy.read(self.store, receipt["channel"], receipt["ts"]):
                await CardCopy(change, other.slack).save(self.store, receipt["channel"], receipt["ts"])
            if receipt.get("refused"):
                remaining.append(other)
        if remaining:
            key = _message_key(change, remaining[0], thread=True)
            message = build_thread_notice(notice, remaining)
            receipt = await self._put(key, card.channel, card.thread or card.ts, message)
            settled &= _is_settled(receipt)
        return settled

    async def _remove(self, key: str, newer: str) -> bool:
        """Delete a DM that a newer one replaces. Returns whether it is gone."""
        receipt = await self.store.get_value(value_kinds.SLACK_NOTICE, key)
        after = await self.store.get_value(value_kinds.SLACK_NOTICE, newer)
        if not receipt:
            return True  # it was never sent, and is now obsolete
        if not receipt.get("ts") or not after or not after.get("ts"):
            return False
        try:
            await self.api.client.chat_delete(channel=receipt["channel"], ts=receipt["ts"])
        except CALL_ERRORS as error:
            log.warning("slack.notice.undeleted", notice=key, fault=error_code(error))
            return False
        await self.store.put_value(value_kinds.SLACK_NOTICE, key, {})
        return True

    async def _put(self, key: str, channel: str, thread: str, message: Message) -> Mapping[str, Any]:
        receipt = await self.store.get_value(value_kinds.SLACK_NOTICE, key)
        if receipt is None and not await self.store.put_if_absent(value_kinds.SLACK_NOTICE, key, {}):
            return {}
        if receipt is None or "tries" in receipt:
            previous_tries = int(receipt["tries"]) if receipt else 0
            receipt = await self._post(key, channel, thread, message, previous_tries + 1)
        elif receipt.get("ts") and receipt["shown"] != message_fingerprint(message):
            receipt = await self._edit(key, receipt, message)
        else:
            return receipt
        await self.store.put_value(value_kinds.SLACK_NOTICE, key, receipt)
        return receipt

    async def _post(self, key: str, channel: str, thread: str, message: Message, tries: int) -> Mapping[str, Any]:
        try:
            if thread:
                posted = await self.api.post(channel, message, key=f"notice:{key}", thread=thread)
            else:
                posted = await self.api.post_dm(channel, message)
        except CALL_ERRORS as error:
            code = error_code(error)
            log.warning("slack.notice.unsent", notice=key, fault=code, tries=tries)
            if code == DMS_DISABLED:
                await self.store.put_value(*DM_REFUSED_KEY, {"fault": code})
            if code in UNREACHABLE:
                return {"refused": code}
            lost = may_have_succeeded(error) and not isinstance(error, aiohttp.ClientConnectorError)
            return {} if lost or tries == MAX_TRIES else {"tries": tries}
        if not thread and await self.store.get_value(*DM_REFUSED_KEY):
            await self.store.put_value(*DM_REFUSED_KEY, {})
        return {"channel": posted.channel, "ts": posted.ts, "shown": message_fingerprint(message)}

    async def _edit(self, key: str, receipt: Mapping[str, Any], message: Message) -> Mapping[str, Any]:
        tries = int(receipt.get("edits", 0)) + 1
        done = {"channel": receipt["channel"], "ts": receipt["ts"], "shown": message_fingerprint(message)}
        try:
            await self.api.update(PostedMessage(receipt["channel"], receipt["ts"]), message)
        except CALL_ERRORS as error:
            log.warning("slack.notice.unedited", notice=key, fault=error_code(error), tries=tries)
            if error_code(error) in PERMANENT_ERRORS or tries == MAX_TRIES:
                return done
            return {**receipt, "edits": tries}
        return done

    async def _save_open(self, changes: Collection[str]) -> None:
        """Store the changes whose notices are not final, so that they survive a restart."""
        self._open = set(changes)  # first, so that a concurrent call builds on it
        self.wake.set()
        await self.store.put_value(value_kinds.SLACK_CURSOR, "notices", {"open": sorted(changes)})


def _message_key(change: str, notice: Notice, *, thread: bool = False) -> str:
    key = f"{change} {notice.step} {notice.at}"
    return key if thread else f"{key} {notice.name}"


def _is_group(notice: Notice) -> bool:
    return notice.slack.startswith("S")


def _pick_mention(notice: Notice) -> str:
    """The id to mention on the card. A user who gets a DM is only named there, to avoid a second notification."""
    return notice.slack if _is_group(notice) and not notice.quiet else ""


def _is_settled(receipt: Mapping[str, Any]) -> bool:
    return "tries" not in receipt and "edits" not in receipt
