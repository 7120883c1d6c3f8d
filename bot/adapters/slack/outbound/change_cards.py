"""Keeps each card in sync with its change and the kill switch, and announces the outcome once in the thread."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import InitVar, dataclass, field, replace

import aiohttp
import structlog
from pydantic import ValidationError
from slack_sdk.errors import SlackApiError

from bot.adapters.slack.errors import CALL_ERRORS, CANNOT_POST, error_code
from bot.adapters.slack.outbound.api import PostedMessage, SlackApi
from bot.adapters.slack.outbound.call_queue import Urgency
from bot.adapters.slack.outbound.card_places import CardPlaces, is_asked_elsewhere
from bot.adapters.slack.outbound.polling import poll
from bot.adapters.slack.outbound.posts import KeyedMessages, edit_if_changed, message_fingerprint, post_or_find
from bot.adapters.slack.outbound.turns import Turns
from bot.adapters.slack.outbound.verdicts import PERMANENT_ERRORS, VerdictMessages
from bot.adapters.slack.receipts import CardCopy, CardReceipt, RunThread
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.approver_notice import link_to_card
from bot.adapters.slack.views.blocks import (
    Element,
    Message,
    actor_mention,
    end_sentence,
    notification_text,
    rich_text_block,
    text_line,
    text_run,
)
from bot.adapters.slack.views.card_context import CardContext
from bot.adapters.slack.views.card_progress import Hearer, Wording, describe_moment, list_hearers
from bot.adapters.slack.views.change_card import build_change_card
from bot.adapters.slack.views.next_step import Deciders
from bot.adapters.slack.views.script_output import build_output_message
from bot.core.change.approval import ChangeRecord, ChangeState, Effect
from bot.core.change.approval.admission import MAX_LATER_RUNS
from bot.core.report.report import Finding
from bot.core.status.change import ACTIVE, Phase, is_expired
from bot.engine.change.kill_switch import read_halt
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import Journal, JournalDown
from bot.engine.right_of_way import LONGEST, go_first
from bot.engine.status import read_related

log = structlog.get_logger()

POLL_INTERVAL = 1.5
"""Seconds between two checks of the store when nothing wakes the loop."""
UNSUCCESSFUL_STATES = frozenset(
    {
        ChangeState.FAILED,
        ChangeState.STALE,
        ChangeState.UNKNOWN,
        ChangeState.DENIED,
        ChangeState.EXPIRED,
        ChangeState.REVERTED,
    }
)
WAITING_STATES = ("pending", "approved")
"""The change has not started, so its card may still expire or be put on hold."""
NEEDS_PEOPLE = frozenset({ChangeState.PENDING, ChangeState.UNKNOWN})
"""The states in which a later step of the same approval gets its own card."""
MAX_TRIES = 20
ReadContext = Callable[[ChangeRecord], Awaitable[CardContext]]


@dataclass
class ChangeCards:
    """`mutated` is called when a change has finished. Without `context`, cards name groups instead of approvers."""

    api: SlackApi
    journal: Journal
    clock: Clock
    mutated: Callable[[], None] = lambda: None
    context: ReadContext | None = None
    wake: asyncio.Event = field(default_factory=asyncio.Event)
    verdicts: VerdictMessages = field(init=False)
    places: CardPlaces = field(init=False)
    _held: set[str] = field(default_factory=set)
    _again: dict[str, int] = field(default_factory=dict)
    _waiting: dict[str, ChangeRecord] = field(default_factory=dict)
    _serial: int = 0
    _halted: str = ""
    _posts: KeyedMessages = field(init=False)
    card_places: InitVar[CardPlaces | None] = None
    turns: Turns = field(default_factory=Turns)

    def __post_init__(self, card_places: CardPlaces | None) -> None:
        self.verdicts = VerdictMessages(self.api, self.journal, self.clock, self._find_deciders, self.turns)
        self.verdicts.refresh_card = self.refresh
        self._posts = KeyedMessages(self.api, self.journal, self.turns)
        self.places = card_places or CardPlaces(self.api, self.journal)

    def hold(self, run_id: str) -> None:
        """Delay the cards of this run until :meth:`release`, so that its findings are posted first."""
        self._held.add(run_id)

    def drop(self, run_id: str) -> None:
        """Stop delaying the cards of a run that has no thread. Its changes are decided elsewhere, or expire."""
        self._held.discard(run_id)

    async def _find_deciders(self, record: ChangeRecord) -> Deciders:
        if self.context is None:
            return Deciders()
        around, card = await self.context(record), await CardReceipt.of(self.journal, record.change.id)
        return Deciders([one.name for one in around.asked], around.taken_name, card.token if card and card.ts else "")

    def refresh(self, change: str) -> None:
        self._again.setdefault(change, 0)
        self.wake.set()

    async def read_context(self, record: ChangeRecord) -> CardContext:
        if self.context is not None:
            around = await self.context(record)
        else:
            halt = await read_halt(self.journal)
            around = CardContext(self.clock.now(), halted=halt.reason, switch=halt.switch)
        return await self.complete_context(record, around)

    async def complete_context(self, record: ChangeRecord, around: CardContext) -> CardContext:
        """Add what the store knows about the change's outcome and about related changes."""
        around = replace(around, related=await read_related(self.journal, [record]))
        if record.replaced_by:
            newer = await CardReceipt.of(self.journal, record.replaced_by)
            return replace(around, newer=link_to_card(self.api.me.url, newer) if newer else "")
        if record.state is not ChangeState.DONE:
            return around
        named = record.effect is Effect.RESOLVED and await self.verdicts.names_change(record)
        return replace(around, finding=await self._read_finding(record), named_above=named)

    async def release(self, run_id: str) -> None:
        """Post the cards of this run now, in the order in which the changes were proposed."""
        self._held.discard(run_id)
        records = await self.journal.list(limit=500)
        own = [record for record in records if run_id in {record.run, *record.later_runs}]
        ids = {record.change.id for record in own}
        replaced = [record for record in records if record.replaced_by in ids]  # they link to the new cards
        for record in (*reversed(own), *replaced):
            await self.show(record)

    async def run(self) -> None:
        kept = await self.journal.recall(value_kinds.SLACK_FOLLOWED, "serial") or {}
        self._serial = int(kept.get("serial", 0))
        self._again = dict.fromkeys(kept.get("again", ()), 0)
        self._halted = str(kept.get("halted", ""))
        self._waiting = {
            record.change.id: record for record in await self.journal.list(states=WAITING_STATES, limit=500)
        }
        await poll(
            "cards", self._update, lambda: POLL_INTERVAL, failed="slack.follow.failed", wake=self.wake, defer=LONGEST
        )

    async def _update(self) -> None:
        await self.turns.tidy()
        with go_first():
            await self.look()
        await self.verdicts.follow_faults()
        await self.verdicts.retire()

    async def look(self) -> None:
        before = (self._serial, tuple(self._again), self._halted)
        changed = await self.journal.changed_since(self._serial)
        for _, record in changed:
            self._waiting.pop(record.change.id, None)
            if record.state in WAITING_STATES:
                self._waiting[record.change.id] = record
        over = [key for key, record in self._waiting.items() if is_expired(record, self.clock.now())]
        for key in over:
            del self._waiting[key]
        newest = {record.change.id: record for _, record in changed}
        halted = await self.journal.halted()
        if halted != self._halted:
            newest = {**self._waiting, **newest}
        for key in [*self._again, *over]:
            found = newest.get(key) or await self.journal.get(key)
            if found is not None:
                newest[key] = found
        for record in sorted(newest.values(), key=lambda record: bool(record.replaced_by)):  # after what they link to
            if record.run not in self._held:
                await self.show(record)
        self._serial, self._halted = max([self._serial, *(serial for serial, _ in changed)]), halted
        if (self._serial, tuple(self._again), halted) != before:
            kept = {"serial": self._serial, "again": list(self._again), "halted": halted}
            await self.journal.replace(value_kinds.SLACK_FOLLOWED, "serial", kept)

    async def find_card(self, change: str) -> CardReceipt | None:
        """The card of a change. A click can arrive before the card's location is stored, so this waits for it."""
        card = await CardReceipt.of(self.journal, change)
        if card is None or card.ts:
            return card
        async with self.turns.take(f"card:{change}"):
            return await CardReceipt.of(self.journal, change)

    async def find_copy(self, change: str, channel: str, ts: str) -> CardCopy | None:
        """The copy of a card at this location. Like :meth:`find_card`, this waits for a DM that is being sent."""
        if copy := await CardCopy.at(self.journal, channel, ts):
            return copy
        async with self.turns.take(f"notices:{change}"):
            return await CardCopy.at(self.journal, channel, ts)

    async def answer_click(self, record: ChangeRecord, card: CardReceipt) -> None:
        """Show a stored decision on the card immediately. The next poll completes it, or retries if this fails."""
        change, message = record.change.id, build_change_card(record, card.token, CardContext(self.clock.now()))
        is_busy = self.turns.is_taken(f"card:{change}")
        try:
            async with self.turns.take(f"card:{change}"):
                if not is_busy or await self.journal.get(change) == record:  # otherwise the card may be newer already
                    await self.api.update(PostedMessage(card.channel, card.ts), message, urgency=Urgency.ANSWER)
                    await replace(card, shown=message_fingerprint(message)).keep(self.journal, change)
        except (*CALL_ERRORS, JournalDown) as error:
            log.warning("slack.card.later", change=change, fault=error_code(error))
        self.refresh(change)  # the change may have advanced in the meantime

    async def show(self, record: ChangeRecord, urgency: Urgency = Urgency.RESULT) -> None:
        """Update the card of one change now. A failure affects only this card and is retried."""
        key = record.change.id
        tries = self._again.pop(key, 0) + 1  # first, so that a refresh that is requested meanwhile is not lost
        try:
            async with self.turns.take(f"card:{key}"):
                # Read again under the lock: while waiting, a newer record may have reached the card.
                record = await self.journal.get(key) or record
                shown = await self._update_card(record, urgency)
            await self._post_output(record)
            if shown is not None:  # outside the lock, so that the next click waits only for the card
                await self._notify_others(record, *shown)
        except SlackApiError as error:
            fault = error_code(error)
            if fault in PERMANENT_ERRORS or fault in CANNOT_POST:
                log.warning("slack.card.gone", change=key, fault=fault)
                await self._notify_requester(record, fault)
                return
            self._retry_later(key, fault, tries)
        except (*CALL_ERRORS, aiohttp.ClientError) as error:
            self._retry_later(key, error_code(error), tries)
        except (JournalDown, asyncio.CancelledError):
            self._again.setdefault(key, 0)
            raise

    def _retry_later(self, key: str, fault: str, tries: int) -> None:
        log.warning("slack.card.later", change=key, fault=fault, tries=tries)
        if tries < MAX_TRIES:
            self._again[key] = tries

    async def _update_card(self, record: ChangeRecord, urgency: Urgency) -> tuple[CardReceipt, CardContext] | None:
        """Post or edit the card. Returns its receipt and context, or None if the change has no card."""
        receipt = await CardReceipt.of(self.journal, record.change.id)
        if first := await self.journal.get(record.change.follows) if record.change.follows else None:
            self.refresh(first.change.id)  # its card covers this step or host, too
            if receipt is None and first.change.host == record.change.host and record.state not in NEEDS_PEOPLE:
                return None
        if receipt is None and record.denied_by == record.change.requester:
            return None  # it was withdrawn before anyone saw it
        if receipt is None or not receipt.ts:
            place = await self.places.find(record, self.clock.now(), self._held)
            if place is None:
                return None
            if place.bot and place.bot in await self.turns.list_peers():
                self._again[record.change.id] = 0  # in case that bot dies before it posts the card
                return None
            if await self.turns.claim(f"card:{record.change.id}"):
                return await self._update_card(await self.journal.get(record.change.id) or record, urgency)
            receipt = await self._post_card(record, place, receipt)
        around = await self.read_context(record)
        if around.halted or not _is_tried_again(record):
            message = build_change_card(record, receipt.token, around)
            await edit_if_changed(self.api, self.journal, record.change.id, receipt, message, urgency)
        return receipt, around

    async def _post_output(self, record: ChangeRecord) -> None:
        """Post a script's output in the thread of its card. A later step of one approval has no card of its own."""
        for change in filter(None, (record.change.id, record.change.follows)) if record.output else ():
            if (card := await CardReceipt.of(self.journal, change)) and card.ts:
                key, message = f"output:{record.change.id}", build_output_message(record)
                await self._posts.put(card.channel, key, message, thread=card.thread or card.ts)
                return

    async def _notify_others(self, record: ChangeRecord, receipt: CardReceipt, around: CardContext) -> None:
        await self._post_final_state(record, receipt, around)
        await self.verdicts.follow(record)
        if record.effect is Effect.RESOLVED:
            await self._refresh_earlier_steps(record)

    async def _refresh_earlier_steps(self, record: ChangeRecord) -> None:
        later = {record.change.id}
        for one in await self.journal.list(states=("done",), limit=500):  # newest first
            if one.follow_up in later:
                later.add(one.change.id)
                self.refresh(one.change.id)

    async def _post_card(self, record: ChangeRecord, place: RunThread, begun: CardReceipt | None) -> CardReceipt:
        """Post the card. Its token is stored first, so that after a crash the card is found and not posted twice."""
        change = record.change.id
        receipt = begun or CardReceipt(self.clock.token())
        message = build_change_card(record, receipt.token, await self.read_context(record))
        if begun is None:
            await self.journal.replace(value_kinds.SLACK_TOKEN, receipt.token, {"change": change})
            await receipt.keep(self.journal, change)
        posted = await post_or_find(
            self.api, place.channel, f"card:{change}", message, thread=place.ts, retry=begun is not None
        )
        receipt = CardReceipt(receipt.token, posted.channel, posted.ts, place.ts, posted.shown)
        await receipt.keep(self.journal, change)
        await self.places.settle(record, place, receipt)
        return receipt

    async def _read_finding(self, record: ChangeRecord) -> Finding | None:
        try:
            return Finding.model_validate(await self.journal.recall(value_kinds.FINDING, record.change.id))
        except ValidationError:
            return None

    async def _post_final_state(self, record: ChangeRecord, receipt: CardReceipt, around: CardContext) -> None:
        """Announce an outcome once, because Slack does not notify anyone of an edit, and correct earlier notes."""
        phase = around.status(record).phase
        if record.state is ChangeState.DONE or record.state in UNSUCCESSFUL_STATES:
            self.mutated()
        if phase is Phase.PENDING:
            return
        told, key = describe_moment(record, around), f"{record.change.id}:{record.state}:{record.effect}"
        ended = phase not in ACTIVE
        calls = await self._list_calls(record, receipt, told.wording) if ended else []
        names = _name_notes(key)
        if calls and await self.journal.recall(value_kinds.SLACK_NOTE, key) is None:
            for name, (thread, hearers) in zip(names, calls, strict=False):
                message = final_state_message(record, "", told.head, told.next_step, hearers, told.lines_of_call())
                loud = record.state is ChangeState.UNKNOWN and name == names[0]
                await self._posts.put(thread.channel, name, message, thread=thread.ts, broadcast=loud)
            await self.journal.remember(value_kinds.SLACK_NOTE, key, {})
        earlier = (f"{ChangeState.UNKNOWN}:{Effect.NOT_CHECKED}", f"{ChangeState.DONE}:{record.effect}")
        for posted in {key, *(f"{record.change.id}:{state}" for state in earlier)} if record.intent_at else ():
            for number, name in enumerate(_name_notes(posted)):
                hearers = calls[number][1] if posted == key and number < len(calls) else ()
                lines = told.lines_of_call() if posted == key else ()
                if not await self._posts.correct(
                    name, final_state_message(record, "", told.head, told.next_step, hearers, lines)
                ):
                    break

    async def _list_calls(
        self, record: ChangeRecord, receipt: CardReceipt, wording: Wording
    ) -> list[tuple[RunThread, tuple[str, ...]]]:
        """The threads to announce an outcome in, each with the users to mention. Later requesters are included."""
        here = await RunThread.of(self.journal, record.run)
        hearers = list_hearers(record, wording, self._name_user(here))
        calls = [(RunThread(receipt.channel, receipt.thread or receipt.ts), hearers)]
        calls = calls if hearers or record.state is ChangeState.UNKNOWN else []
        for run in record.later_runs if Hearer.ASKER in wording.tells else ():
            thread = await RunThread.of(self.journal, run)
            key = self._name_user(thread)
            if thread and key and not any(key in called for _, called in calls):
                calls.append((thread, (key,)))
        return calls

    def _name_user(self, thread: RunThread | None) -> str:
        return f"slack:{self.api.me.team}:{thread.user}" if thread and thread.user else ""

    async def _notify_requester(self, record: ChangeRecord, fault: str) -> None:
        thread = await RunThread.of(self.journal, record.run)
        if thread is not None and thread.respond:
            remedy = CANNOT_POST.get(fault, "Try again in a channel where I can post.")
            title = f"Change {record.change.id} could not be shown ({fault})"
            await self.api.respond(thread.respond, short_answer(title, remedy))
        elif is_asked_elsewhere(record):
            await self.places.warn_requester(record)


def _is_tried_again(record: ChangeRecord) -> bool:
    """Whether an attempt to apply the change is being retried. The card keeps showing the reason until it runs."""
    return record.state is ChangeState.CLAIMED and record.fence > 1


def _name_notes(key: str) -> list[str]:
    return [f"note:{key}", *(f"note:{key}:{number + 1}" for number in range(MAX_LATER_RUNS))]


def final_state_message(  # noqa: PLR0917 - the parts of one message
    record: ChangeRecord,
    shape: str,
    words: str,
    next_step: str = "",
    hearers: Iterable[str] = (),
    lines: Iterable[Element] = (),
) -> Message:
    """The reply that announces an outcome and mentions `hearers`. `shape` is an optional symbol before `words`."""
    head = f"{shape} {words}".strip() or record.change.host
    called = [part for key in hearers for part in (actor_mention(key), text_run(" "))]
    first = text_line(*called, text_run(end_sentence(head), bold=True), text_run(f" {next_step}"))
    if not (more := list(lines)) and record.effect is Effect.RESOLVED:  # the messages above it have the details
        first = text_line(*called, text_run(f"the change on {record.change.host} worked."))
    return Message(notification_text(end_sentence(head), next_step), (rich_text_block(first, *more),))
