"""Carries out the commands about stored changes: `audit`, `rollback` and `approve`."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

import structlog

from bot.adapters.slack.command import Command
from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.grammar.slots import CHANGE_ID
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.change_cards import ChangeCards
from bot.adapters.slack.outbound.reply_to import RequestOrigin
from bot.adapters.slack.outbound.users import explain_unusable_channel
from bot.adapters.slack.receipts import CardReceipt, RunThread
from bot.adapters.slack.views.answers import Catalog, add_unlogged_note, short_answer
from bot.adapters.slack.views.approver_notice import link_to_card
from bot.adapters.slack.views.blocks import File, Message
from bot.adapters.slack.views.change_card import list_revertible_hosts
from bot.adapters.slack.views.change_lists import build_change_list
from bot.core.audit import AuditEvent
from bot.core.audit.filters import check_person
from bot.core.change.audit_rows import AuditRow, build_audit_row, list_participants, write_csv
from bot.core.change.notices import is_waiting
from bot.core.change.wording import describe_change_hosts
from bot.core.errors import RequestError
from bot.core.hosts.selector import select_logged_hosts
from bot.core.status.change import ChangeStatus, change_status
from bot.core.text import format_count
from bot.core.timeline.period import check_start, parse_period
from bot.core.timestamps import format_timestamp, format_utc, parse_timestamp
from bot.engine.ports.chat import PeopleDirectory
from bot.engine.ports.clock import Clock
from bot.engine.ports.operations import Operations
from bot.engine.ports.store import StorePort
from bot.engine.read_log import try_append
from bot.engine.status import read_change_status

log = structlog.get_logger()

# How many of the newest changes `audit` searches, and how many `rollback` and `approve` search.
MAX_AUDIT_CHANGES = 5_000
MAX_RECENT_CHANGES = 500

MAX_LINES = 10
MAX_ROLLBACK_OFFERS = 3


@dataclass(frozen=True, slots=True)
class ChangeCommands:
    """Answers from the store. A change is approved only on its card, which shows what will run."""

    api: SlackApi
    operations: Operations
    store: StorePort
    directory: PeopleDirectory
    cards: ChangeCards
    catalog: Catalog
    clock: Clock

    async def roll_back(self, origin: RequestOrigin, command: Command) -> Message:
        """Offer the changes that can be rolled back. Their buttons put a change's id and a target into `rest`."""
        if command.rest:
            return await self._request_rollback(origin, command.rest)
        return await self._offer_rollback(command.target, command.params)

    async def show_audit_log(self, origin: RequestOrigin, command: Command) -> Message:
        now = self.clock.now()
        person = command.params.get("by", "")
        since, until = parse_period(command.params.get("since", ""), command.params.get("until", ""), now)
        check_start(since, now)
        changes, searched_all = await self._find_changes(command.target, MAX_AUDIT_CHANGES)
        if person not in ("", "me"):
            await self._check_person(person)
        participant = (origin.actor.key if person == "me" else person).lower()
        rows = [
            _build_row(change) for change in changes if not person or participant in list_participants(change.record)
        ]
        if since:
            rows = [row for row in rows if _row_time(row) >= since]
        if until:
            rows = [row for row in rows if _row_time(row) <= until]
        rows.sort(key=_row_time, reverse=True)
        filters = {"on": command.target, "by": person}
        filters |= {name: format_utc(at, now) for name, at in (("since", since), ("until", until)) if at}
        filter_suffix = "".join(f" {name} {value}" for name, value in filters.items() if value)
        event = AuditEvent(
            "LogRead", origin.actor.key, format_timestamp(now), None, {"what": f"the changes{filter_suffix}"}
        )
        unlogged = await try_append(self.store, [event])
        title = f"Audit log: {format_count(len(rows), 'change')}{filter_suffix}"
        notes = [] if searched_all else [f"Only the newest {MAX_AUDIT_CHANGES:,} changes were searched."]
        if len(rows) > MAX_LINES or (rows and "format" in command.params):
            notes.append(await self._send_csv(origin, title, rows))
        if not filter_suffix:
            notes.append("To filter: audit web-1 by alice since 2d")
        return add_unlogged_note(build_change_list(title, rows[:MAX_LINES], now, note=" ".join(notes)), unlogged)

    async def _check_person(self, person: str) -> None:
        records = await self.store.list(limit=MAX_AUDIT_CHANGES)
        check_person(person, set(self.catalog.people()).union(*map(list_participants, records)))

    async def _send_csv(self, origin: RequestOrigin, title: str, rows: Sequence[AuditRow]) -> str:
        """Send the file as a DM, because guests could read it in the channel. Returns a note for the user."""
        file = File(f"netdiag-audit-{self.clock.now():%Y%m%dT%H%M%S}.csv", title, data=write_csv(rows))
        try:
            posted = await self.api.post_dm(origin.user, short_answer(title))
            await self.api.upload(posted.channel, "", file)
        except CALL_ERRORS as error:
            log.warning("slack.audit.unsent", fault=error_code(error))
            return f"Slack refused the CSV file ({error_code(error)}). Narrow the filter, or run netdiag audit export."
        truncation_note = f"These are the newest {MAX_LINES}. " if len(rows) > MAX_LINES else ""
        return f"{truncation_note}I sent you the full list as a CSV file in a direct message."

    async def link_pending(self, target: str) -> Message:
        changes, _ = await self._find_changes(target)
        pending_changes = [status for status in changes if is_waiting(status.record, self.clock.now())]
        if not pending_changes:
            return short_answer(f"No change is waiting for approval{_target_suffix(target)}.")
        if len(pending_changes) > MAX_LINES:
            omitted_note = f"{len(pending_changes) - MAX_LINES} more are in the Home tab."
        else:
            omitted_note = ""
        return await self.render_list(
            "Approve or deny on the card, which shows what will run.", pending_changes[:MAX_LINES], omitted_note
        )

    async def _offer_rollback(self, target: str, filters: Mapping[str, str]) -> Message:
        changes, _ = await self._find_changes(target)
        named_hosts = {change.record.change.host for change in changes}
        is_id = bool(target) and all(change.record.change.id.startswith(target) for change in changes)
        if not is_id:
            changes = await self._merge_rollouts(changes)
        if subject := filters.get("about"):
            changes = [change for change in changes if subject.lower() in _build_row(change).change.lower()]
            if not changes:
                return short_answer(f'No change{_target_suffix(target)} has "{subject}" in its title.')
        if "last" in filters:
            changes = [change for change in changes if change.record.intent_at][:1]
        now = self.clock.now()
        pending_rollbacks = [
            change for change in changes if change.record.change.reverts and is_waiting(change.record, now)
        ]
        if pending_rollbacks:
            return await self.render_list(
                "A rollback is already waiting for approval.", pending_rollbacks[:MAX_ROLLBACK_OFFERS]
            )
        offers = []
        partial_ids = set()
        for status in changes:
            hosts = set(list_revertible_hosts(status, now))
            selected_hosts = hosts if is_id else hosts & named_hosts
            if selected_hosts and not status.record.change.reverts:
                offers.append(status)
            if selected_hosts != hosts:
                partial_ids.add(status.record.change.id)
        if not offers:
            return await self.render_list(f"There is nothing to roll back{_target_suffix(target)}.", changes[:1])
        rows = [*map(_build_rollout_row, offers[:MAX_ROLLBACK_OFFERS])]
        return build_change_list(
            "Roll back this change?" if len(rows) == 1 else "Roll back one of these changes?",
            rows,
            now,
            note="A rollback needs approval, like any other change.",
            links=await self._find_links(rows),
            undoable=True,
            partial_target=target,
            partial_ids=partial_ids,
        )

    async def _merge_rollouts(self, changes: Sequence[ChangeStatus]) -> list[ChangeStatus]:
        """Replace the hosts of each rollout with the rollout as a whole."""
        merged: dict[str, ChangeStatus] = {}
        for status in changes:
            change = status.record.change
            if not change.follows or is_waiting(status.record, self.clock.now()):
                merged[change.id] = status
            elif change.follows not in merged and (canary := await self.store.get(change.follows)):
                merged[change.follows] = await read_change_status(self.store, canary, self.clock.now())
        return list(merged.values())

    async def _request_rollback(self, origin: RequestOrigin, button_value: str) -> Message:
        change, _, target = button_value.partition(" ")
        if problem := await explain_unusable_channel(self.api, origin.channel):
            raise RequestError(problem)
        rollback = await self.operations.revert(change, await self.directory.get_account(origin.actor.key), target)
        if rollback.run and await RunThread.read(self.store, rollback.run) is None:
            await RunThread(origin.channel, origin.thread, origin.user, origin.respond).save(self.store, rollback.run)
        await self.cards.show(rollback)
        return await self.render_list("Rollback requested.", [change_status(rollback, {}, self.clock.now())])

    async def _find_changes(self, target: str, limit: int = MAX_RECENT_CHANGES) -> tuple[list[ChangeStatus], bool]:
        """The changes of a target, or the one with this ID or its prefix, newest first, and whether all were searched.

        Steps that share an approval count as one change. Raises RequestError for a target that was never known.
        """
        records = {record.change.id: record for record in await self.store.list(limit=limit)}
        host_by_change = {ident: record.change.host for ident, record in records.items()}
        hosts_or_ids = _select_hosts_or_id(self.catalog, target, host_by_change)
        matching_records = [
            record for ident, record in records.items() if {ident, host_by_change[ident]} & hosts_or_ids
        ]
        now = self.clock.now()
        halt_reason = await self.store.read_halt_reason()
        first_steps = (
            record for record in matching_records if host_by_change.get(record.change.follows) != record.change.host
        )
        return [change_status(step, records, now, halt_reason) for step in first_steps], len(records) < limit

    async def render_list(self, title: str, changes: Sequence[ChangeStatus], note: str = "") -> Message:
        rows = [*map(_build_rollout_row, changes)]
        return build_change_list(title, rows, self.clock.now(), note=note, links=await self._find_links(rows))

    async def _find_links(self, rows: Sequence[AuditRow]) -> Mapping[str, str]:
        cards = {row.id: await CardReceipt.read(self.store, row.id) for row in rows}
        return {ident: link_to_card(self.api.me.url, card) for ident, card in cards.items() if card}


def _select_hosts_or_id(catalog: Catalog, target: str, host_by_change: Mapping[str, str]) -> frozenset[str]:
    if not target:
        return frozenset(host_by_change.values())
    try:
        return select_logged_hosts(catalog.inventory, target, host_by_change.values())
    except RequestError:
        ids = [target] if target in host_by_change else [ident for ident in host_by_change if ident.startswith(target)]
        if len(ids) > 1:
            raise RequestError(f'{len(ids)} changes start with "{target}": give more of the ID') from None
        if not ids and CHANGE_ID.fullmatch(target):
            raise RequestError(f'no recent change has the ID "{target}"') from None
        if not ids:
            raise
        return frozenset(ids)


def _build_row(status: ChangeStatus) -> AuditRow:
    return build_audit_row(status.record, status.label)


def _build_rollout_row(status: ChangeStatus) -> AuditRow:
    """A row that names every host of the change. In the audit log, each host has a row of its own."""
    return _build_row(status)._replace(host=describe_change_hosts(status.record.change))


def _row_time(row: AuditRow) -> datetime:
    return parse_timestamp(row.time)


def _target_suffix(target: str) -> str:
    return f" on {target}" if target else ""
