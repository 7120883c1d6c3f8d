"""Builds the parts of the Slack front end, runs them together and stops them."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import structlog
from slack_bolt.app.async_app import AsyncApp
from slack_bolt.authorization import AuthorizeResult

from bot.adapters.slack.command_spec import JobKind
from bot.adapters.slack.errors import CALL_ERRORS, error_code
from bot.adapters.slack.inbound.askers import STRANGER_TEXT, AskerCheck
from bot.adapters.slack.inbound.change_commands import ChangeCommands
from bot.adapters.slack.inbound.clicks import ClickHandler
from bot.adapters.slack.inbound.diagnose import DiagnosisCommands
from bot.adapters.slack.inbound.diff import ReadDiff
from bot.adapters.slack.inbound.inbox import RUN_KINDS, Inbox, Job, JobHandler
from bot.adapters.slack.inbound.listeners import SlackListeners
from bot.adapters.slack.inbound.notice_clicks import NoticeClicks
from bot.adapters.slack.inbound.queries import QueryCommands, ReadFaults, ReadHostStates, ReadStatus
from bot.adapters.slack.inbound.replies import Replies
from bot.adapters.slack.inbound.sweep_commands import SlackSweepCommands
from bot.adapters.slack.inbound.timeline import ReadTimeline, TimelineCommand
from bot.adapters.slack.inbound.waiting import report_queued_jobs
from bot.adapters.slack.inbound.wishes import WishCommands
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.approver_notices import ApproverNotices
from bot.adapters.slack.outbound.audit_anchor import AuditAnchor, ReadHead
from bot.adapters.slack.outbound.call_queue import CallQueue
from bot.adapters.slack.outbound.card_places import CardPlaces, RankChannels
from bot.adapters.slack.outbound.change_cards import ChangeCards
from bot.adapters.slack.outbound.halt_messages import HaltMessages
from bot.adapters.slack.outbound.history_picture import DrawPicture, HistoryPictures
from bot.adapters.slack.outbound.silent_channels import SilentChannels
from bot.adapters.slack.outbound.sweep_messages import SlackSweepMessages
from bot.adapters.slack.outbound.turns import Turns
from bot.adapters.slack.outbound.users import SlackDirectory
from bot.adapters.slack.session import CallObserver, clean_environment
from bot.adapters.slack.socket_mode import SocketConnection
from bot.adapters.slack.views import answers
from bot.core.audit import ChainHead
from bot.engine.audit_activity import read_activity
from bot.engine.change.notices import NoticeService
from bot.engine.comeback import Comeback, Pauses
from bot.engine.lease import RENEWAL
from bot.engine.ports.clock import Clock
from bot.engine.ports.desks import Desk, SilenceDesk, SweepDesk
from bot.engine.ports.store import FleetHistory, Journal, JournalDown

log = structlog.get_logger()
SLOW_KINDS = frozenset({"run", "watch", "interrupted", "wish", "targets"})
"""Kinds of jobs in the slow lane of the inbox, so that clicks never wait behind them."""
OTHER_CONNECTIONS = (
    "Slack counted {} connections at the last reconnect. The others are stale or belong to another process, and Slack"
    " may send requests to them"
)


async def _no_head() -> ChainHead | None:
    return None


async def _no_status() -> Sequence[tuple[str, str]]:
    return ()


@dataclass(frozen=True, slots=True)
class SlackTuning:
    """Settings that operators rarely change."""

    name: str = "/netdiag"
    audit_channel: str = ""
    """The channel for audit log checkpoints. If empty, they are not posted."""
    pages: str = ""
    """Base URL of the documentation pages about findings. Empty: findings have no links."""
    runs_at_once: int = 4
    clicks_at_once: int = 8
    drain: float = 10.0
    """Seconds that running work gets to finish when the bot stops."""
    pauses: Pauses = field(default_factory=Pauses)


@dataclass(frozen=True, slots=True)
class SlackParts:
    """The optional services behind the front end. A command reports an error if its service is missing."""

    silences: SilenceDesk | None = None
    picture: DrawPicture | None = None
    states: ReadHostStates | None = None
    by_hand: ReadFaults | None = None
    timeline: ReadTimeline | None = None
    channels: RankChannels | None = None
    silent: SilentChannels | None = None
    diff: ReadDiff | None = None
    history: FleetHistory | None = None


class SlackFront:
    """The Slack front end. Create one, then `await front.run(stop)`.

    `head` returns the audit log's signed checkpoint, and `status` the application's lines for `/netdiag status`.
    Without `notices`, approvers are not notified. `bot` must be unique on the store and stable across restarts.
    """

    def __init__(
        self,
        api: SlackApi,
        *,
        desk: Desk,
        journal: Journal,
        clock: Clock,
        catalog: answers.Catalog,
        directory: SlackDirectory,
        head: ReadHead = _no_head,
        status: ReadStatus = _no_status,
        tuning: SlackTuning | None = None,
        notices: NoticeService | None = None,
        bot: str = "bot",
        parts: SlackParts | None = None,
    ) -> None:
        self._api, self._tuning, self._status = api, tuning or SlackTuning(), status
        name, parts = self._tuning.name, parts or SlackParts()
        self._anchor = AuditAnchor(
            api,
            head,
            self._tuning.audit_channel,
            activity=lambda after, last: read_activity(journal, after, last, clock.now()),
        )
        find_user = notices.find_slack_id if notices else lambda _person: ""
        places = CardPlaces(api, journal, self._tuning.audit_channel, find_user, parts.channels)
        turns = Turns(journal, bot, lambda: self._inbox.list_peers())  # noqa: PLW0108 - the inbox is created last
        self._cards = ChangeCards(api, journal, clock, mutated=self._anchor.want, card_places=places, turns=turns)
        self._cards.verdicts.history = parts.history
        self._notices: ApproverNotices | None = None
        if notices:
            self._notices = ApproverNotices(api, journal, clock, notices, self._cards.refresh, turns=turns)
            self._notices.complete_context = self._cards.complete_context
        self._cards.context = self._notices  # the two call each other
        self._runs = DiagnosisCommands(api, desk, journal, self._cards, name=name, pages=self._tuning.pages)
        self._clicks = ClickHandler(api, desk, journal, directory, self._cards, clock)
        self._halts = HaltMessages(api, journal, desk, turns)
        self._sweep_commands = SlackSweepCommands(
            directory,
            clock,
            silences=parts.silences,
            changes=desk,
            name=name,
            halted=self._halts.look,
            read_inventory=lambda: catalog.inventory,
        )
        self._queries = QueryCommands(
            journal,
            clock,
            catalog,
            head,
            self._status_lines,
            self._sweep_commands,
            name,
            parts.states,
            self._notices,
            parts.by_hand,
            parts.history,
        )
        self._history_pictures = HistoryPictures(api, journal, parts.picture)
        self._timelines = TimelineCommand(api, journal, parts.timeline)
        self.herald = SlackSweepMessages(api, journal, self._cards, self._tuning.pages, silent_channels=parts.silent)
        changes = ChangeCommands(api, desk, journal, directory, self._cards, catalog, clock)
        wishes = WishCommands(api, desk, journal, directory, self._cards, catalog)
        replies = Replies(
            api,
            self._queries,
            changes,
            self._sweep_commands,
            self._timelines,
            self._history_pictures,
            parts.diff,
            self._runs,
            wishes,
            self._tuning.pages,
        )
        handlers: dict[str, JobHandler] = {
            **{kind.value: replies.dispatch for kind in JobKind},
            "targets": wishes.list_targets,
            "interrupted": self._runs.interrupted,
            "say": replies.send_text,
            "home": replies.publish_home,
            "click": self._clicks.press,
        }
        if notices and self._notices:
            handlers["notice"] = NoticeClicks(api, journal, directory, notices, self._notices).press
        self._inbox = Inbox(journal, handlers, SLOW_KINDS, clock=clock, bot=bot)
        self._listener = SlackListeners(
            api, self._inbox, catalog, journal, name, self._runs.active, self._tuning.pages, parts.history
        )
        self._socket: SocketConnection | None = None
        self._comeback = Comeback("slack", self._tuning.pauses)

    def attach(
        self,
        *,
        sweeps: SweepDesk | None = None,
        silences: SilenceDesk | None = None,
        picture: DrawPicture | None = None,
        states: ReadHostStates | None = None,
        by_hand: ReadFaults | None = None,
        timeline: ReadTimeline | None = None,
        channels: RankChannels | None = None,
    ) -> None:
        """Add `sweeps`, which needs `herald` first. The other arguments replace fields of `SlackParts`."""
        self._sweep_commands.sweeps = sweeps or self._sweep_commands.sweeps
        self._sweep_commands.silences = silences or self._sweep_commands.silences
        self._history_pictures.picture = picture or self._history_pictures.picture
        self._queries.states = states or self._queries.states
        self._queries.by_hand = by_hand or self._queries.by_hand
        self._timelines.read = timeline or self._timelines.read
        self._cards.places.rank = channels or self._cards.places.rank

    async def run(self, stop: asyncio.Event, ready: asyncio.Event | None = None) -> None:
        """Serve until `stop` is set, retrying while Slack is unavailable. `ready` is set at Slack's first hello."""
        with clean_environment(self._api.base_url):
            try:
                if await self._reach_slack(stop):
                    await self._run_tasks(stop, ready)
            finally:
                await self._api.close()

    async def _reach_slack(self, stop: asyncio.Event) -> bool:
        there = asyncio.Event()

        async def reach() -> None:
            await self._comeback.wait_for(self._api.open_web_api)  # from here on, sweeps and alerts can be posted
            await self._comeback.wait_for(self._api.check_app_token)
            there.set()

        async with asyncio.TaskGroup() as tasks:
            reaching = tasks.create_task(reach())
            await _wait_for_any(there, stop)
            reaching.cancel()
        return there.is_set()

    async def connected(self) -> bool:
        """Whether Slack can reach the bot right now. Meant for liveness checks."""
        return self._socket is not None and await self._socket.connected()

    async def find_trouble(self) -> str:
        """The reason why the bot cannot receive or answer requests, or ""."""
        if await self.connected():
            return await self._api.find_trouble()
        if self._comeback.trouble or not self._api.is_open:
            return self._comeback.trouble or "not connected to Slack"
        return await self._api.find_app_trouble() or "not connected to Slack"

    async def find_token_trouble(self) -> str:
        """Like `find_trouble`, but only if Slack is rejecting a token."""
        trouble = await self.find_trouble()
        return trouble if self._api.is_token_refused(connected=await self.connected()) else ""

    async def send_directly(self, user: str, title: str, lines: Sequence[str]) -> bool:
        try:
            await self._api.post_directly(user, answers.short_answer(title, *lines))
        except CALL_ERRORS as error:
            log.warning("slack.direct.untold", user=user, fault=error_code(error))
            return False
        return True

    @property
    def waiting(self) -> int:
        return self._inbox.waiting

    @property
    def unsent(self) -> int:
        return self._api.queue.waiting

    async def _run_tasks(self, stop: asyncio.Event, ready: asyncio.Event | None) -> None:
        app = AsyncApp(
            name="netdiag",
            client=self._api.anonymous(),
            authorize=make_authorizer(self._api),
            user_facing_authorize_error_message=STRANGER_TEXT,
        )
        app.use(AskerCheck(self._api).admit)
        self._listener.attach(app)
        socket = self._socket = SocketConnection(app, self._api.app_token, self._store_app_id)
        try:
            async with asyncio.TaskGroup() as tasks:
                loops = [tasks.create_task(socket.run())]
                await _wait_for_any(socket.ready, stop)
                if ready is not None and socket.ready.is_set():
                    ready.set()
                loops.append(tasks.create_task(self._work()))
                await stop.wait()
                await socket.close()
                await self._wait_for_jobs()
                self._api.queue.closing = True
                for loop in loops:
                    loop.cancel()
        finally:
            await socket.close()
            with suppress(JournalDown):  # another bot takes over after a minute anyway
                await self._inbox.leave()

    def _store_app_id(self, app_id: str) -> None:
        self._clicks.app = app_id

    async def _work(self) -> None:
        """Once the store is available, process jobs and keep messages up to date until cancelled."""
        while True:
            try:
                await self._resume_jobs()
                break
            except JournalDown:  # requests get an error, and `/readyz` reports the cause
                await asyncio.sleep(self._tuning.pauses.first)
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._keep_resuming())
            for work in (self._cards, self._halts, self._notices, self._anchor if self._anchor.channel else None):
                if work is not None:
                    tasks.create_task(work.run())
            for slow, many in ((True, self._tuning.runs_at_once), (False, self._tuning.clicks_at_once)):
                for _ in range(many):
                    tasks.create_task(self._inbox.work(slow=slow))
            tasks.create_task(self._inbox.work_on_watches())
            tasks.create_task(report_queued_jobs(self._api, self._inbox))

    async def _keep_resuming(self) -> None:
        while True:
            await asyncio.sleep(RENEWAL)
            with suppress(JournalDown):
                await self._resume_jobs()

    async def _resume_jobs(self) -> None:
        """Resume orphaned jobs. A diagnosis is reported as interrupted instead of being rerun. Raises JournalDown."""
        for job in await self._inbox.recover():
            log.info("slack.recovered", kind=job.kind, key=job.key)
            self._inbox.go(Job("interrupted", job.key, job.body) if job.kind in RUN_KINDS else job)

    async def _wait_for_jobs(self) -> None:
        for _ in range(int(self._tuning.drain * 10)):
            if not self._inbox.waiting:
                return
            await asyncio.sleep(0.1)

    async def _status_lines(self) -> Sequence[tuple[str, str]]:
        trouble = await self.find_trouble()
        sockets = self._socket.connections if self._socket is not None else 0
        shared = f"; {OTHER_CONNECTIONS.format(sockets)}" if sockets > 1 else ""
        waiting = self._inbox.waiting - 1  # not counting this request
        own = (
            ("Slack", trouble or f"connected to {self._api.me.url or self._api.me.team}{shared}"),
            ("Requests", f"{waiting} in progress" if waiting > 0 else "none in progress"),
        )
        return (*own, *await self._status())


def create_slack_clients(
    bot_token: str,
    app_token: str,
    base_url: str,
    usergroups: Callable[[], Iterable[str]] = tuple,
    called: CallObserver | None = None,
    *,
    queue: CallQueue | None = None,
) -> tuple[SlackApi, SlackDirectory]:
    """Create the client and the user directory without connecting, because the engine needs the directory first.

    `usergroups` returns the Slack user groups in the approval policy, and is called at each lookup. `called` receives
    the method and outcome of each Web API call. `queue` overrides the default rate limits.
    """
    api = SlackApi(bot_token, app_token, base_url, called, queue)
    return api, SlackDirectory(api, usergroups)


def make_authorizer(api: SlackApi) -> Callable[..., Awaitable[Any]]:
    """Bolt's authorize function. It rejects other workspaces, and uses the startup check instead of calling Slack."""

    async def authorize(team_id: str | None = None, enterprise_id: str | None = None) -> AuthorizeResult | None:
        me = api.me
        if team_id not in (None, me.team) and not (me.organisation and me.organisation in (team_id, enterprise_id)):
            log.warning("slack.stranger", team=team_id, organisation=enterprise_id)
            return None
        return AuthorizeResult.from_auth_test_response(auth_test_response=api.me.answer, bot_token=api.client.token)

    return authorize


async def _wait_for_any(*events: asyncio.Event) -> None:
    async with asyncio.TaskGroup() as tasks:
        waiting = [tasks.create_task(event.wait()) for event in events]
        await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
        for task in waiting:
            task.cancel()
