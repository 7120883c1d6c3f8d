"""Handles manual change requests: proposes the change, and posts its card where it was requested."""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import structlog

from bot.adapters.slack.command import Command, is_whole_wish
from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.inbound.inbox import Job
from bot.adapters.slack.inbound.waiting import HOST_DELAY, report_wait
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.change_cards import ChangeCards
from bot.adapters.slack.outbound.reply_to import (
    RequestOrigin,
    excuse_delay,
    explain_channel_problem,
    from_body,
    send_answer,
)
from bot.adapters.slack.outbound.users import check_channel
from bot.adapters.slack.receipts import CardReceipt, RunThread
from bot.adapters.slack.views.answers import Catalog
from bot.adapters.slack.views.approver_notice import link_to_card
from bot.adapters.slack.views.blocks import Message, rich_text_block, text_line, text_link, text_run
from bot.adapters.slack.views.forms import wish as form
from bot.adapters.slack.views.forms.run import RunFormOrigin
from bot.core.change.approval import ChangeRecord
from bot.core.change.wish import ChangeWish
from bot.core.errors import NetdiagError
from bot.core.report.request import RunProgress
from bot.engine.ports.chat import PeopleDirectory
from bot.engine.ports.desks import Desk
from bot.engine.ports.store import Journal, JournalDown

log = structlog.get_logger()
MAX_LOOKS = 20
BROKEN = "Internal error. See the bot's log."


@dataclass(frozen=True, slots=True)
class WishCommands:
    """Proposes requested changes, and fetches the current values for the form."""

    api: SlackApi
    desk: Desk
    journal: Journal
    directory: PeopleDirectory
    cards: ChangeCards
    catalog: Catalog

    async def ask(self, job: Job) -> None:
        """Propose a change. Only the requester sees a refusal. Repeating this after a restart creates no duplicate."""
        where, command = from_body(job.body)
        if not is_whole_wish(command):
            await send_answer(self.api, where, form.ask_for_rest(command), key=f"wish:{job.key}")
            return
        if problem := await excuse_delay(self.api, where, check_channel(self.api, where.channel)):
            await self._refuse(job, where, command, explain_channel_problem(problem.text, problem.code).text)
            return
        run = ""

        def tell(progress: RunProgress) -> None:
            nonlocal run
            run = progress.run
            self.cards.hold(run)  # until the place for its card is stored

        try:
            wish = ChangeWish(command.target, "".join(command.playbooks), command.params, command.rest)
            planning = self.desk.ask_for_change(wish, await self.directory.standing(where.actor.key), tell)
            waiting_for = f"{command.target} to answer over SSH, to plan the change"
            record = await report_wait(
                self.api, where, planning, after=HOST_DELAY, waiting_for=waiting_for, key=job.key
            )
            before = await CardReceipt.of(self.journal, record.change.id)
            if before is None:
                await RunThread(where.channel, where.thread, where.user, where.respond).keep(self.journal, record.run)
                await self.cards.release(record.run)
        except NetdiagError as error:
            await self._refuse(job, where, command, str(error))
        except JournalDown as error:
            await self._refuse(job, where, command, f"The store cannot be read or written: {error}")
        except Exception:
            log.exception("slack.wish.failed", user=where.user)
            await self._refuse(job, where, command, BROKEN)
        else:
            await self._announce_card(job, where, record, asked_before=before is not None)
        finally:
            self.cards.drop(run)

    async def list_targets(self, job: Job) -> None:
        where, command = from_body(job.body)
        said = ""
        try:
            targets = await self.desk.list_targets(command.target, "".join(command.playbooks))
        except NetdiagError as error:
            targets, said = (), str(error)
        origin = RunFormOrigin(where.channel, where.thread)
        view = form.build_wish_form(self.catalog, origin, command, targets, said)
        await self._update(job.body, view)  # Slack rejects this if the user has changed the form since

    async def _announce_card(self, job: Job, where: RequestOrigin, record: ChangeRecord, *, asked_before: bool) -> None:
        """Link to the card, unless it was just posted in the same channel."""
        card = await CardReceipt.of(self.journal, record.change.id)
        said = "This change was already requested." if asked_before else "The change is waiting for approval."
        link = link_to_card(self.api.me.url, card) if card else ""
        opens = [text_run(" "), text_link(link, "View request")] if link else []
        line = rich_text_block(text_line(text_run(said), *opens))
        if job.body.get("view"):
            view = form.build_notice_view(said, _read_origin(job.body)) | {"blocks": [line]}
            if await self._update(job.body, view):
                return
        if asked_before:
            await send_answer(self.api, where, Message(said, (line,)), key=f"wish:{job.key}")

    async def _refuse(self, job: Job, where: RequestOrigin, command: Command, said: str) -> None:
        if job.body.get("view"):
            try:
                targets = await self.desk.list_targets(command.target, "".join(command.playbooks))
            except NetdiagError:
                targets = ()
            view = form.build_wish_form(self.catalog, _read_origin(job.body), command, targets, said)
            if await self._update(job.body, view):
                return
        await send_answer(self.api, where, form.refusal_message(said, command), key=f"wish:{job.key}")

    async def _update(self, body: Mapping[str, Any], view: Mapping[str, Any]) -> bool:
        """Update the open form. Returns False if it was closed."""
        if body.get("submitted"):
            await self._let_answer_arrive(str(body["view"]), str(body["submitted"]), _read_origin(body))
        known = {"hash": body["hash"]} if body.get("hash") else {}
        try:
            await self.api.client.views_update(view=dict(view), view_id=str(body["view"]), **known)
        except CALL_ERRORS as error:
            log.info("slack.form.closed", fault=error_code(error))
            return False
        return True

    async def _let_answer_arrive(self, view: str, known: str, origin: RunFormOrigin) -> None:
        """Wait until Slack has applied the response to the submission, which would overwrite any earlier update.

        Once it has, Slack rejects an update with the old hash. That is usually the case at the first attempt.
        """
        notice = form.build_notice_view(form.READING, origin)
        for _ in range(MAX_LOOKS):
            try:
                answer = await self.api.client.views_update(view=notice, view_id=view, hash=known)
            except CALL_ERRORS:
                return
            known = str((answer.get("view") or {}).get("hash", ""))
            await asyncio.sleep(0.1)


def _read_origin(body: Mapping[str, Any]) -> RunFormOrigin:
    return RunFormOrigin(*map(str, body.get("origin") or ("",)))
