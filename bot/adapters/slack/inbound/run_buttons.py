"""Handles *Evidence* on a run and *Details* on a card. Both read the store, so they survive a restart."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

import structlog
from slack_bolt.app.async_app import AsyncApp

from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.inbound.clicks import Click, read_click
from bot.adapters.slack.inbound.inbox import Ack, Body, Job
from bot.adapters.slack.language import build_path_command, inbox_kind
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.posts import KeyedMessages
from bot.adapters.slack.outbound.reply_to import to_body
from bot.adapters.slack.receipts import ParentMessage, find_record_by_token, read_evidence
from bot.adapters.slack.views import evidence as view
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.blocks import File
from bot.adapters.slack.views.change_card import DETAILS
from bot.adapters.slack.views.change_details import build_change_details
from bot.adapters.slack.views.change_summary import FULL_PROGRAM, build_change_summary
from bot.adapters.slack.views.report import SHOW_EVIDENCE
from bot.core.errors import RequestError
from bot.core.report.order import sort_worst_first
from bot.core.report.report import Report
from bot.core.text import sanitize_text
from bot.engine.ports.store import StorePort, StoreUnavailable

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class RunButtons:
    """`accept` stores a job and acknowledges the click. `docs_url`: see `SlackTuning`."""

    api: SlackApi
    store: StorePort
    accept: Callable[[Ack, Job], Awaitable[None]]
    docs_url: str = ""

    def attach(self, app: AsyncApp) -> None:
        app.action(SHOW_EVIDENCE)(self.show_evidence)
        app.action(view.FULL_REPORT)(self.share_report)
        app.action(view.CHECK_PATH_IN_MODAL)(self.check_path)

    async def show_evidence(self, ack: Ack, body: Body) -> None:
        """Open the modal directly instead of through the inbox, because Slack's trigger expires in three seconds."""
        await ack()
        click = read_click(body)
        if self._is_internal(click):
            report = await self._find_evidence(click.token, click.channel)
        else:
            report = None
        if report is None:
            expired_notice = short_answer(
                "The evidence of this run is no longer stored.", "Diagnose again for the current state."
            )
            await click.reply(self.api, expired_notice)
            return
        origin = view.EvidenceOrigin(click.token, click.channel, click.thread or click.ts)
        try:
            modal = view.evidence_view(report, origin, self.docs_url)
            await self.api.client.views_open(trigger_id=str(body.get("trigger_id", "")), view=modal)
        except CALL_ERRORS as error:
            log.warning("slack.evidence.unopened", fault=error_code(error))
            worst_host = sort_worst_first(report.hosts)[0]
            first_message = view.host_messages(worst_host, report, self.docs_url)[0]
            await click.reply(self.api, first_message)

    async def share_report(self, ack: Ack, body: Body) -> None:
        await ack()
        modal: Mapping[str, Any] = body.get("view") or {}
        origin = view.read_evidence_origin(str(modal.get("private_metadata", "")))
        report = await self._find_evidence(origin.run, origin.channel) if origin else None
        if origin is None or report is None:
            return
        name = f"netdiag-{sanitize_text(report.run, 40)}.txt"
        file = File(name, f"Full report for {sanitize_text(report.target, 100)}", view.full_report_text(report))
        notice = "The full report is in the thread."
        try:
            posts = KeyedMessages(self.api, self.store)
            await posts.share(origin.channel, origin.thread, f"report:{report.run}", file)
        except (*CALL_ERRORS, StoreUnavailable) as error:
            log.warning("slack.file.lost", run=report.run, fault=error_code(error))
            notice = f"The file could not be uploaded ({error_code(error)})."
        await self._answer_in_view(modal, view.evidence_view(report, origin, self.docs_url, notice))

    async def check_path(self, ack: Ack, body: Body) -> None:
        modal: Mapping[str, Any] = body.get("view") or {}
        origin = view.read_evidence_origin(str(modal.get("private_metadata", "")))
        click = read_click(body)
        source, _, destination = click.token.rpartition(" ")
        try:
            command = build_path_command(source, destination)
        except RequestError:
            command = None
        if origin is None or command is None or click.user_team != self.api.me.team:
            await ack()
            return
        requester = replace(click.where, channel=origin.channel, thread=origin.thread)
        key = f"view:{modal.get('id')}:{click.action_ts}:{click.user}"
        await self.accept(ack, Job(inbox_kind(command), key, to_body(requester, command)))
        report = await self._find_evidence(origin.run, origin.channel)
        if report is not None:
            notice = "Checking the path. The result will be posted in the thread."
            await self._answer_in_view(modal, view.evidence_view(report, origin, self.docs_url, notice))

    def _is_internal(self, click: Click) -> bool:
        return bool(click.channel) and click.user_team == self.api.me.team

    async def _find_evidence(self, run: str, channel: str) -> Report | None:
        """The run must belong to the channel of the click, or a button's value could reveal another channel's run."""
        try:
            parent = await ParentMessage.read(self.store, run)
            if parent and parent.channel == channel:
                return await read_evidence(self.store, run)
        except StoreUnavailable:
            log.exception("slack.evidence.unread")
        return None

    async def _answer_in_view(self, modal: Mapping[str, Any], new_view: Mapping[str, Any]) -> None:
        try:
            await self.api.client.views_update(view=dict(new_view), view_id=modal.get("id"), hash=modal.get("hash"))
        except CALL_ERRORS as error:
            log.info("slack.evidence.closed", fault=error_code(error))  # the result is in the thread anyway


@dataclass(frozen=True, slots=True)
class CardListeners:
    """Handles the card buttons that make no decision."""

    api: SlackApi
    store: StorePort

    def attach(self, app: AsyncApp) -> None:
        app.action(DETAILS)(self.show_details)
        app.action(FULL_PROGRAM)(self.show_details)

    async def show_details(self, ack: Ack, body: Body) -> None:
        """Open the modal directly instead of through the inbox, because Slack's trigger expires in three seconds."""
        await ack()
        click = read_click(body)
        notice = short_answer("This change is no longer stored.")
        try:
            if record := await find_record_by_token(self.store, click.token):
                notice = short_answer(
                    "Slack could not open the details.", f"Try again, or run: netdiag changes show {record.change.id}"
                )
                trigger = str(body.get("trigger_id", ""))
                if click.action == FULL_PROGRAM:
                    await self.api.client.views_push(trigger_id=trigger, view=build_change_details(record))
                else:
                    await self.api.client.views_open(trigger_id=trigger, view=build_change_summary(record, click.token))
                return
        except StoreUnavailable:
            log.exception("slack.details.unread")
            notice = short_answer("The store cannot be read.", "Try again later.")
        except CALL_ERRORS as error:
            log.warning("slack.details.unopened", fault=error_code(error))
        await click.reply(self.api, notice)
