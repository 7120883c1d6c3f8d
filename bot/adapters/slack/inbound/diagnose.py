"""Runs a diagnosis that was requested in Slack and posts its progress and report."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import asdict, replace

import structlog

from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.errors import CALL_ERRORS, TOKEN_REFUSED, error_code
from bot.adapters.slack.inbound.active_runs import ActiveRuns, RunCancelled
from bot.adapters.slack.inbound.inbox import Job
from bot.adapters.slack.outbound.api import PostedMessage, SlackApi
from bot.adapters.slack.outbound.call_queue import Urgency
from bot.adapters.slack.outbound.change_cards import ChangeCards
from bot.adapters.slack.outbound.posts import KeyedMessages
from bot.adapters.slack.outbound.reply_to import (
    RequestOrigin,
    cannot_post_answer,
    excuse_delay,
    explain_channel_problem,
    from_body,
    send_answer,
)
from bot.adapters.slack.outbound.throttle import EDIT_INTERVAL, Edit, EditThrottle, Sleep
from bot.adapters.slack.outbound.users import check_channel
from bot.adapters.slack.receipts import RunThread, keep_evidence
from bot.adapters.slack.views import pods as pods_table
from bot.adapters.slack.views import report as render
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.blocks import Block, File, Message
from bot.adapters.slack.views.counts import counts_message
from bot.adapters.slack.views.path import build_path_footer, list_path_files, path_message
from bot.adapters.slack.views.verdict import verdict_message
from bot.adapters.slack.views.watch import build_watch_summary
from bot.core.change.approval import ChangeState
from bot.core.errors import RequestError
from bot.core.path.answer import PathReport, locate_cause
from bot.core.path.question import parse_question
from bot.core.people import Standing
from bot.core.report.counts import MATCH, CountedThing, CountsReport
from bot.core.report.pods import PodsReport
from bot.core.report.report import Report, Severity
from bot.core.report.request import RunProgress, RunRequest
from bot.core.report.verdict import Verdict, VerdictCause, build_verdict
from bot.core.report.watch import parse_watch
from bot.engine.ports import value_kinds
from bot.engine.ports.desks import Desk
from bot.engine.ports.store import Journal, JournalDown

ASK_OPERATOR = "Ask netdiag's operator to run: netdiag doctor none"
log = structlog.get_logger()
LONG_RUN = 10.0
"""Seconds after which the result is posted as a new message, because Slack does not notify anyone of an edit."""
OVERDUE = 10.0
"""Seconds after which the progress message says what the run is waiting for."""
PATH_EDIT_INTERVAL = 1.0
"""Seconds between edits during a path trace, which is short and has only a few updates."""
MAX_WATCHES, MAX_WATCHES_PER_USER = 8, 2
"""Watches that may run at the same time."""
RunOutcome = Report | PodsReport | CountsReport | PathReport | Exception


class _ActiveRun:
    def __init__(self) -> None:
        self.begun = asyncio.Event()
        self.expected = 0.0
        """The duration of the last comparable run in seconds, or 0."""
        self.latest: RunProgress | None = None
        self.pace: EditThrottle | None = None
        self.is_overdue = False

    def tell(self, progress: RunProgress) -> None:
        self.latest = progress
        self.begun.set()
        if self.pace is not None:
            self.pace.tell(progress)

    def report_overdue(self) -> None:
        """Edit the progress message although no host has answered, which replaces its estimate."""
        self.is_overdue = True
        if self.latest is not None:
            self.tell(self.latest)


class DiagnosisCommands:
    """Carries out the commands that read hosts. `name` is the slash command."""

    def __init__(
        self,
        api: SlackApi,
        desk: Desk,
        journal: Journal,
        follower: ChangeCards,
        *,
        name: str = "/netdiag",
        pages: str = "",
        sleep: Sleep = asyncio.sleep,
    ) -> None:
        self._api, self._desk, self._journal, self._cards = api, desk, journal, follower
        self._name, self._pages, self._sleep = name, pages, sleep
        self.active: ActiveRuns[RunOutcome] = ActiveRuns()
        self._posts = KeyedMessages(api, journal)
        self._watchers: list[str] = []

    async def watch(self, job: Job) -> None:
        """Run a watch, or refuse it: waiting minutes for a turn would miss the fault."""
        where, _ = from_body(job.body)
        if len(self._watchers) >= MAX_WATCHES or self._watchers.count(where.user) >= MAX_WATCHES_PER_USER:
            limit = f"Not started: the limit is {MAX_WATCHES_PER_USER} watches per person, and {MAX_WATCHES} in total."
            await send_answer(self._api, where, short_answer(limit, "Wait for one to end."), key=f"no:{job.key}")
            return
        self._watchers.append(where.user)
        try:
            await self.ask(job)
        finally:
            self._watchers.remove(where.user)

    async def ask(self, job: Job) -> None:
        """Read the hosts and post the report. The requester always gets an answer, also after an error."""
        where, command = from_body(job.body)
        typed = command.typed(self._name)
        if problem := await excuse_delay(self._api, where, check_channel(self._api, where.channel)):
            if problem.code in TOKEN_REFUSED:
                message = short_answer("I cannot answer: Slack is rejecting my token.", ASK_OPERATOR)
            else:
                message = explain_channel_problem(problem.text, problem.code)
            await send_answer(self._api, where, message, key=f"no:{job.key}")
            return
        flight = _ActiveRun()
        async with asyncio.TaskGroup() as tasks:
            reading = self._read_hosts(where, command, flight)
            work = tasks.create_task(self.active.watch(where.user, flight, reading))
            first = tasks.create_task(flight.begun.wait())
            await asyncio.wait({work, first}, return_when=asyncio.FIRST_COMPLETED)
            first.cancel()
            if not flight.begun.is_set():  # planning failed: only the requester sees the error
                await send_answer(self._api, where, _error_answer(await work, typed), key=f"no:{job.key}")
                return
            posted = await self._post_parent(job, where, command, flight)
            if posted is None:
                work.cancel()
                return
            every = PATH_EDIT_INTERVAL if command.word is CommandWord.PATH else EDIT_INTERVAL
            flight.pace = EditThrottle(self._make_editor(posted, typed, where, flight), every=every, sleep=self._sleep)
            if flight.latest and flight.latest.hops:  # found while the message was being posted
                flight.pace.tell(flight.latest)
            pacing = tasks.create_task(flight.pace.run())
            while not (await asyncio.wait({work}, timeout=max(OVERDUE, 2 * flight.expected)))[0]:
                flight.report_overdue()
            outcome = await work
            await flight.pace.end()
            pacing.cancel()
        await self._post_result(where, command, posted, flight, outcome)

    async def interrupted(self, job: Job) -> None:
        """Show the result of a run that a restart interrupted, or report that there is none. It is not rerun."""
        where, command = from_body(job.body)
        typed = command.typed(self._name)
        reason = f"The bot restarted during this run. Try again: {typed}"
        parent = await self._journal.recall(value_kinds.SLACK_PARENT, job.key)
        if parent is None:
            await send_answer(self._api, where, short_answer("Interrupted.", reason), key=f"interrupted:{job.key}")
            return
        try:
            if not await self._posts.resend(f"run:{parent['run']}"):
                posted = PostedMessage(parent["channel"], parent["ts"])
                await self._api.update(posted, render.failure_message(typed, where.actor.key, reason))
        except CALL_ERRORS as error:
            log.warning("slack.run.untold", fault=error_code(error))
        await self._cards.release(parent["run"])  # changes that it had proposed can still be approved

    async def _read_hosts(self, where: RequestOrigin, command: Command, flight: _ActiveRun) -> RunOutcome:
        """Return the report, or the exception as a value: raising it would cancel the messages in progress."""
        ask = RunRequest(where.actor, command.target, command.playbooks, command.params, where.channel)
        try:
            if command.word is CommandWord.PATH:
                question = parse_question(command.target, command.rest)
                return await self._desk.trace_path(question, where.actor, flight.tell)
            if command.word.value in map(str, CountedThing):
                ask = replace(ask, params={MATCH: command.rest})
                return await self._desk.count(CountedThing(command.word.value), ask, flight.tell)
            if command.is_watch:
                ask = replace(ask, watch=parse_watch(command.rest))
            read = self._desk.pods if command.word is CommandWord.PODS else self._desk.diagnose
            return await read(ask, flight.tell)
        except RequestError as error:
            return error
        except Exception as error:
            log.exception("slack.run.failed", target=ask.target, user=where.user)
            return error

    async def _post_parent(
        self, job: Job, where: RequestOrigin, command: Command, flight: _ActiveRun
    ) -> PostedMessage | None:
        assert flight.latest is not None
        run_id = flight.latest.run
        self._cards.hold(run_id)
        flight.expected = await self._expected_seconds(flight.latest.total)
        message = render.run_progress_message(
            command.typed(self._name), where.actor.key, flight.latest, name=where.name, seconds=flight.expected
        )
        try:
            posting = self._api.post(where.channel, message, key=f"run:{run_id}", thread=where.thread)
            posted = await excuse_delay(self._api, where, posting)
        except CALL_ERRORS as error:
            self._cards.drop(run_id)
            await send_answer(self._api, where, cannot_post_answer(error_code(error)), key=f"no:{job.key}")
            return None
        thread = RunThread(where.channel, where.thread or posted.ts, where.user, where.respond, self._cards.turns.bot)
        thread = replace(thread, target=command.target, command=command.typed("").strip())
        await self._store_thread(job, run_id, posted, thread)
        return posted

    async def _store_thread(self, job: Job, run_id: str, posted: PostedMessage, thread: RunThread) -> None:
        try:
            await self._journal.replace(value_kinds.SLACK_PARENT, job.key, asdict(posted) | {"run": run_id})
            await thread.keep(self._journal, run_id)
        except Exception:
            log.exception("slack.run.unremembered", run=run_id)  # the run continues, but its changes will have no cards

    def _make_editor(self, posted: PostedMessage, typed: str, where: RequestOrigin, flight: _ActiveRun) -> Edit:
        async def edit(progress: RunProgress) -> bool:
            message = render.run_progress_message(
                typed, where.actor.key, progress, name=where.name, overdue=flight.is_overdue
            )
            return await self._api.show_progress(posted, message)

        return edit

    async def _expected_seconds(self, hosts: int) -> float:
        with suppress(JournalDown):  # the estimate is optional
            return float((await self._journal.recall(value_kinds.SLACK_PACE, str(hosts)) or {}).get("seconds", 0))
        return 0.0

    async def _post_result(
        self, where: RequestOrigin, command: Command, posted: PostedMessage, flight: _ActiveRun, outcome: RunOutcome
    ) -> None:
        assert flight.latest is not None
        run_id, typed = flight.latest.run, command.typed(self._name)
        try:
            match outcome:
                case Report():
                    await self._post_verdict(where, command, posted, outcome)
                case PathReport():
                    message = path_message(outcome)
                    told = await self._post_answer(where, posted, message, run_id, loud=outcome.seconds > LONG_RUN)
                    if told and (verdict := _path_verdict(outcome)):
                        await self._remember(run_id, told, message, verdict, build_path_footer(outcome), lasting=1)
                    root = where.thread or (told or posted).ts
                    await self._post_details(where.channel, root, run_id, (), list_path_files(outcome))
                case CountsReport():
                    loud = outcome.seconds > LONG_RUN
                    await self._post_answer(where, posted, counts_message(outcome), run_id, loud=loud)
                case PodsReport():
                    message, below = pods_table.pods_message(outcome), pods_table.build_pods_thread(outcome)
                    told = await self._post_answer(where, posted, message, run_id, loud=outcome.seconds > LONG_RUN)
                    root = where.thread or (told or posted).ts
                    await self._post_details(where.channel, root, run_id, below.messages, below.files)
                case _:
                    if isinstance(outcome, RunCancelled):
                        await self._withdraw(run_id, where)
                    known = isinstance(outcome, RequestError)
                    reason = str(outcome) if known else "Internal error. See the bot's log."
                    failed = render.failure_message(typed, where.actor.key, reason)
                    await self._post_answer(where, posted, failed, run_id, loud=False)
        finally:
            await self._cards.release(run_id)

    async def _withdraw(self, run_id: str, where: RequestOrigin) -> None:
        """Withdraw a cancelled run's proposals, unless another run is waiting for the same fix."""
        for record in await self._journal.list(states=[ChangeState.PENDING], limit=500):
            if record.run == run_id and not record.later_runs:
                await self._desk.deny(record.change.id, Standing(where.actor), "the diagnosis was cancelled")

    async def _post_verdict(
        self, where: RequestOrigin, command: Command, posted: PostedMessage, report: Report
    ) -> None:
        verdict = build_verdict(report)
        with suppress(JournalDown):  # nothing can be approved without the store anyway
            verdict = await self._cards.verdicts.locate_cards(verdict, report.run)
        again = command.typed("").strip()
        footer = (
            *build_watch_summary(report),
            *render.build_run_footer(verdict, report.run, again, watch=not command.is_watch),
        )
        message = verdict_message(verdict, footer)
        try:
            await keep_evidence(self._journal, report)
            if report.watch is None:
                await self._journal.replace(value_kinds.SLACK_PACE, str(len(report.hosts)), {"seconds": report.seconds})
        except Exception:
            log.exception("slack.evidence.unremembered", run=report.run)  # the Evidence button reports this
        urgent = any(cause.severity is Severity.CRITICAL for cause in verdict.causes)
        told = await self._post_answer(where, posted, message, report.run, loud=urgent or report.seconds > LONG_RUN)
        if told is not None:
            await self._remember(report.run, told, message, verdict, footer, replaceable=True)
            if not command.params:  # a run with parameters may check less than an older one did
                with suppress(JournalDown):
                    await self._cards.verdicts.compare(report, told, where.thread, replaces=True)
        await self._cards.release(report.run)  # the cards are more urgent than the manual steps
        below = render.build_report_thread(report, self._pages)
        root = where.thread or (told or posted).ts
        await self._post_details(where.channel, root, report.run, below.messages, below.files)

    async def _post_answer(
        self, where: RequestOrigin, posted: PostedMessage, message: Message, run_id: str, *, loud: bool
    ) -> PostedMessage | None:
        """Replace the progress with the result, as a new message if `loud`. Returns the message to edit later."""
        if loud:
            try:
                async with self._posts.sending(f"run:{run_id}", posted, message):
                    told = await self._api.post(where.channel, message, key=f"answer:{run_id}", thread=where.thread)
            except CALL_ERRORS as error:
                log.warning("slack.answer.unposted", run=run_id, fault=error_code(error))
            else:
                await self._move_thread(where, run_id, told)
                await self._remove_progress(posted)
                return told
        try:
            async with self._posts.sending(f"run:{run_id}", posted, message):
                await self._api.update(posted, message)
        except CALL_ERRORS as error:
            log.warning("slack.parent.lost", run=run_id, fault=error_code(error))
            await self._post_reply(posted.channel, where.thread or posted.ts, message, f"final:{run_id}")
            return None
        return posted

    async def _move_thread(self, where: RequestOrigin, run_id: str, told: PostedMessage) -> None:
        if not where.thread:
            thread = await RunThread.of(self._journal, run_id)
            if thread is not None:
                await replace(thread, ts=told.ts).keep(self._journal, run_id)

    async def _remove_progress(self, posted: PostedMessage) -> None:
        try:
            await self._api.client.chat_delete(channel=posted.channel, ts=posted.ts)
        except CALL_ERRORS as error:
            log.info("slack.progress.left", fault=error_code(error))
            with suppress(*CALL_ERRORS):
                await self._api.update(posted, short_answer("The result is below."))

    async def _remember(
        self,
        run_id: str,
        told: PostedMessage,
        message: Message,
        verdict: Verdict,
        footer: Sequence[Block],
        *,
        lasting: int = 0,
        replaceable: bool = False,
    ) -> None:
        """Store the posted result, so that it can be updated when its causes are resolved."""
        try:
            await self._cards.verdicts.keep(
                run_id, told, message, verdict, footer, lasting=lasting, replaceable=replaceable
            )
        except Exception:
            log.exception("slack.verdict.unremembered", run=run_id)  # the thread still reports each change

    async def _post_details(
        self, channel: str, root: str, run_id: str, messages: Sequence[Message], files: Sequence[File]
    ) -> None:
        for number, message in enumerate(messages):
            await self._post_reply(channel, root, message, f"run:{run_id}:{number}")
        for file in files:
            try:
                await self._api.upload(channel, root, file)
            except CALL_ERRORS as error:
                log.warning("slack.file.lost", run=run_id, fault=error_code(error))
                said = short_answer("The file could not be uploaded.", f"Slack error: {error_code(error)}.")
                await self._post_reply(channel, root, said, f"run:{run_id}:nofile")

    async def _post_reply(self, channel: str, root: str, message: Message, key: str) -> None:
        try:
            await self._api.post(channel, message, key=key, thread=root, urgency=Urgency.DETAIL)
        except CALL_ERRORS as error:
            log.warning("slack.detail.lost", key=key, fault=error_code(error))


def _path_verdict(report: PathReport) -> Verdict | None:
    """A path result as a verdict, so that the message can be updated later. None if there is no cause."""
    found = locate_cause(report)
    if found is None:
        return None
    hop, finding = found
    cause = VerdictCause(
        id=finding.id,
        severity=finding.severity,
        harm=f"{report.from_} cannot reach {report.to}",
        relief=f"{report.from_} can reach {report.to} again",
        short=finding.short or finding.summary,
        places=((hop.host, finding.fingerprint),),
    )
    return Verdict(asker=report.asker, heading=cause.harm, causes=(cause,), started=report.started)


def _error_answer(outcome: RunOutcome, typed: str) -> Message:
    if isinstance(outcome, RequestError):
        return short_answer(f"Cannot run {typed}.", *str(outcome).split("\n")[:5])
    return short_answer(f"{typed} failed.", "Internal error. See the bot's log.")
