"""Handles the *Expected* button and its form. Permissions are checked when the submitted command runs."""

from collections.abc import Sequence
from dataclasses import dataclass

import structlog
from slack_bolt.app.async_app import AsyncApp

from bot.adapters.slack.command import Command
from bot.adapters.slack.command_table import BY_NAME, inbox_kind
from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.inbound.clicks import read_click
from bot.adapters.slack.inbound.inbox import STORE_DOWN_TEXT, Ack, Body
from bot.adapters.slack.inbound.modals import FormHandlers, submitting_user
from bot.adapters.slack.outbound.reply_to import to_body
from bot.adapters.slack.receipts import ParentMessage, recall_evidence
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.evidence import EvidenceOrigin, read_evidence_origin
from bot.adapters.slack.views.expected import EXPECTED_ACTION
from bot.adapters.slack.views.forms import expected as form
from bot.adapters.slack.views.forms.fields import read_state
from bot.adapters.slack.views.outcome import read_verdict
from bot.core.faults.expected import Candidate, list_candidates
from bot.core.timestamps import parse_timestamp
from bot.engine.faults.history import REOPEN_WITHIN
from bot.engine.ports.store import FleetHistory, JournalDown

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class ExpectedForms:
    """Offers the findings of the message's own run, so that an old button never accepts something that came later."""

    forms: FormHandlers
    history: FleetHistory | None

    def attach(self, app: AsyncApp) -> None:
        app.action(EXPECTED_ACTION)(self.open)
        app.action(form.WHAT)(self.chosen)
        app.view(form.CALLBACK)(self.submitted)

    async def open(self, ack: Ack, body: Body) -> None:
        await ack()
        click = read_click(body)
        if click.user_team != self.forms.api.me.team:
            return  # a user of another organisation in a shared channel
        origin = EvidenceOrigin(click.token, click.channel, click.thread or click.ts)
        problem = "This message has no stored finding that can be marked as expected."
        try:
            if offered := await self._list_offered(origin):
                view = form.build_expected_form(offered, offered[0], origin)
                if await self.forms.open_view(str(body.get("trigger_id", "")), view):
                    return
                problem = "The form could not be opened."
        except JournalDown:
            log.exception("slack.expected.unread")
            problem = "The store cannot be read."
        usage = f"Diagnose the host again, or type: {self.forms.name} {BY_NAME['expect'].usage}"
        await click.reply(self.forms.api, short_answer(problem, usage))

    async def chosen(self, ack: Ack, body: Body) -> None:
        """Show what the newly selected finding covers."""
        await ack()
        view = body.get("view") or {}
        origin = read_evidence_origin(str(view.get("private_metadata", "")))
        try:
            offered = await self._list_offered(origin)
            if origin and (chosen := form.find_chosen(read_state(view), offered)):
                shown = form.build_expected_form(offered, chosen, origin)
                await self.forms.api.client.views_update(view=shown, view_id=view.get("id"), hash=view.get("hash"))
        except JournalDown:
            log.exception("slack.expected.unread")  # submitting the form reports it
        except CALL_ERRORS as error:
            log.info("slack.form.stale", fault=error_code(error))

    async def submitted(self, ack: Ack, body: Body) -> None:
        view = body.get("view") or {}
        origin = read_evidence_origin(str(view.get("private_metadata", "")))
        try:
            read = form.read_expected_form(read_state(view), await self._list_offered(origin))
        except JournalDown:
            read = {form.WHY: STORE_DOWN_TEXT}
        if not isinstance(read, Command):
            await ack(response_action="errors", errors=dict(read))
            return
        assert origin is not None, "nothing is offered without an origin"
        where = submitting_user(body, origin.channel, origin.thread)
        await self.forms.store_submission(ack, view, inbox_kind(read), to_body(where, read), form.WHY)

    async def _list_offered(self, origin: EvidenceOrigin | None) -> Sequence[Candidate]:
        """The message's own findings come first, in its order. Raises JournalDown."""
        journal = self.forms.journal
        parent = await ParentMessage.of(journal, origin.run) if origin else None
        if origin is None or parent is None or parent.channel != origin.channel:
            return ()
        report = await recall_evidence(journal, origin.run)
        if report is None:
            return ()
        places = {place: number for number, place in enumerate(read_verdict(parent).places)}
        hosts, since = sorted({host for host, _ in places}), parse_timestamp(report.started) - REOPEN_WITHIN
        faults = await self.history.faults(hosts=hosts, since=since) if self.history and hosts else ()
        offered = list_candidates(report.hosts, [one for one in faults if (one.host, one.fingerprint) in places])
        return sorted(offered, key=lambda one: places.get((one.host, one.fingerprint), len(places)))
