"""Carries out the commands about stored changes: `audit`, `rollback` and `approve`."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

import structlog

from bot.adapters.slack.command import Command
from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.inbound.dispatch import answer_directly
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.change_cards import ChangeCards
from bot.adapters.slack.outbound.reply_to import RequestOrigin
from bot.adapters.slack.outbound.users import find_channel_problem
from bot.adapters.slack.receipts import CardReceipt, RunThread
from bot.adapters.slack.views.answers import Catalog, short_answer
from bot.adapters.slack.views.approver_notice import link_to_card
from bot.adapters.slack.views.blocks import File, Message
from bot.adapters.slack.views.change_card import available_buttons
from bot.adapters.slack.views.change_lists import build_change_list
from bot.core.audit import AuditEvent
from bot.core.change.audit_rows import AuditRow, build_audit_row, list_participants, write_csv
from bot.core.change.notices import is_waiting
from bot.core.errors import RequestError
from bot.core.hosts.selector import select_hosts
from bot.core.status.change import ChangeStatus, change_status
from bot.core.text import format_count
from bot.core.timeline.timeline import parse_moment
from bot.core.timestamps import format_timestamp, format_utc, parse_timestamp
from bot.engine.ports.chat import PeopleDirectory
from bot.engine.ports.clock import Clock
from bot.engine.ports.desks import Desk
from bot.engine.ports.store import Journal, JournalDown

log = structlog.get_logger()
MAX_SEARCHED, MAX_RECENT = 5_000, 500
"""How many of the newest changes `audit` searches, and how many `rollback` and `approve` search."""
MAX_LINES, MAX_OFFERS = 10, 3


@dataclass(frozen=True, slots=True)
class ChangeCommands:
    """Answers from the store. A change is approved only on its card, which shows what will run."""

    api: SlackApi
    desk: Desk
    journal: Journal
    directory: PeopleDirectory
    cards: ChangeCards
    catalog: Catalog
    clock: Clock

    async def answer(self, where: RequestOrigin, command: Command) -> Message:
        return await answer_directly(command, where, changes=self)

    async def roll_back(self, where: RequestOrigin, command: Command) -> Message:
        """Offer the changes that can be rolled back. Their buttons put a change's id into `rest`."""
        if command.rest:
            return await self._request_rollback(where, command.rest)
        return await self._offer_undo(command.target)

    async def show_audit_log(self, where: RequestOrigin, command: Command) -> Message:
        now, person = self.clock.now(), command.params.get("by", "")
        since, until = (_parse_time(command.params.get(name, ""), now) for name in ("since", "until"))
        changes, complete = await self._find_changes(command.target, MAX_SEARCHED)
        wanted = (where.actor.key if person == "me" else person).lower()
        found = [_build_row(one) for one in changes if not person or wanted in list_participants(one.record)]
        rows = [row for row in found if (since or _at(row)) <= _at(row) <= (until or _at(row))]
        rows.sort(key=_at, reverse=True)
        filters = {"on": command.target, "by": person}
        filters |= {name: format_utc(at, now) for name, at in (("since", since), ("until", until)) if at}
        scope = "".join(f" {name} {value}" for name, value in filters.items() if value)
        event = AuditEvent("LogRead", where.actor.key, format_timestamp(now), None, {"what": f"the changes{scope}"})
        with suppress(JournalDown):  # a full disk must stop changes but not reading
            await self.journal.append([event])
        title = f"Audit log: {format_count(len(rows), 'change')}{scope}"
        notes = [] if complete else [f"Only the newest {MAX_SEARCHED:,} changes were searched."]
        if len(rows) > MAX_LINES or (rows and "format" in command.params):
            notes.append(await self._send_csv(where, title, rows))
        notes += [] if scope else ["To filter: audit web-1 by alice since 2d"]
        return build_change_list(title, rows[:MAX_LINES], now, note=" ".join(notes))

    async def _send_csv(self, where: RequestOrigin, title: str, rows: Sequence[AuditRow]) -> str:
        """Send the file as a DM, because guests could read it in the channel. Returns a note for the user."""
        file = File(f"netdiag-audit-{self.clock.now():%Y%m%dT%H%M%S}.csv", title, data=write_csv(rows))
        try:
            posted = await self.api.post_directly(where.user, short_answer(title))
            await self.api.upload(posted.channel, "", file)
        except CALL_ERRORS as error:
            log.warning("slack.audit.unsent", fault=error_code(error))
            return f"Slack refused the CSV file ({error_code(error)}). Narrow the filter, or run netdiag audit export."
        shown = f"These are the newest {MAX_LINES}. " if len(rows) > MAX_LINES else ""
        return f"{shown}I sent you the full list as a CSV file in a direct message."

    async def link_pending(self, target: str) -> Message:
        pending = [one for one in (await self._find_changes(target))[0] if is_waiting(one.record, self.clock.now())]
        if not pending:
            return short_answer(f"No change is waiting for approval{_on(target)}.")
        more = f"{len(pending) - MAX_LINES} more are in the Home tab." if pending[MAX_LINES:] else ""
        return await self._list("Approve or deny on the card, which shows what will run.", pending[:MAX_LINES], more)

    async def _offer_undo(self, target: str) -> Message:
        changes, now = (await self._find_changes(target))[0], self.clock.now()
        if pending := [one for one in changes if one.record.change.reverts and is_waiting(one.record, now)]:
            return await self._list("A rollback is already waiting for approval.", pending[:MAX_OFFERS])
        fixes = (one for one in changes if not one.record.change.reverts)
        applied = [one for one in fixes if available_buttons(one.record, now).revert][:MAX_OFFERS]
        if not applied:
            return await self._list(f"There is nothing to roll back{_on(target)}.", changes[:1])
        title = "Roll back this change?" if len(applied) == 1 else "Roll back one of these changes?"
        return await self._list(title, applied, "A rollback needs approval, like any other change.", undoable=True)

    async def _request_rollback(self, where: RequestOrigin, change: str) -> Message:
        if problem := await find_channel_problem(self.api, where.channel):
            raise RequestError(problem)
        proposed = await self.desk.revert(change, await self.directory.standing(where.actor.key))
        if proposed.run and await RunThread.of(self.journal, proposed.run) is None:
            await RunThread(where.channel, where.thread, where.user, where.respond).keep(self.journal, proposed.run)
        await self.cards.show(proposed)
        return await self._list("Rollback requested.", [change_status(proposed, {}, self.clock.now())])

    async def _find_changes(self, target: str, limit: int = MAX_RECENT) -> tuple[list[ChangeStatus], bool]:
        """The changes of a target, or the one with this id, newest first, and whether all were searched.

        Steps that share an approval count as one change. Raises RequestError for a target that was never known.
        """
        records = {record.change.id: record for record in await self.journal.list(limit=limit)}
        hosts = {ident: record.change.host for ident, record in records.items()}
        wanted = {*hosts.values()} if not target else {target} & {*hosts, *hosts.values()}
        wanted = wanted or {host.name for host in select_hosts(self.catalog.inventory, target or "all")}
        found = [one for ident, one in records.items() if {ident, hosts[ident]} & wanted]
        now, halted = self.clock.now(), await self.journal.halted()
        firsts = (one for one in found if hosts.get(one.change.follows) != one.change.host)
        return [change_status(one, records, now, halted) for one in firsts], len(records) < limit

    async def _list(
        self, title: str, changes: Sequence[ChangeStatus], note: str = "", *, undoable: bool = False
    ) -> Message:
        rows = [*map(_build_row, changes)]
        cards = {row.id: await CardReceipt.of(self.journal, row.id) for row in rows}
        links = {ident: link_to_card(self.api.me.url, card) for ident, card in cards.items() if card}
        return build_change_list(title, rows, self.clock.now(), note=note, links=links, undoable=undoable)


def _build_row(status: ChangeStatus) -> AuditRow:
    return build_audit_row(status.record, status.label)


def _parse_time(text: str, now: datetime) -> datetime | None:
    return parse_moment(text, now) if text else None


def _at(row: AuditRow) -> datetime:
    return parse_timestamp(row.time)


def _on(target: str) -> str:
    return f" on {target}" if target else ""
