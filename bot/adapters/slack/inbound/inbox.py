"""Stores clicks and commands until they are done, so that a crash neither loses nor repeats them.

Each job is stored before it is acknowledged, unless the store is busy (`accept.py`). Every bot has its own list of
unfinished jobs, which it resumes after a restart. If it stays down, another bot takes the list over for good.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from math import ceil
from typing import Any, Self

import structlog
from pydantic import BaseModel, ConfigDict, Field

from bot.core.durations import MINUTE
from bot.core.timestamps import format_timestamp
from bot.engine.lease import GONE, WorkLost, confirm_work, is_doubtful, is_gone, work_while
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import Journal, JournalDown, Place, Values
from bot.engine.right_of_way import go_first

log = structlog.get_logger()

OPEN: Place = (value_kinds.SLACK_INBOX_OPEN, "bots")
OPEN_BEFORE: Place = (value_kinds.SLACK_INBOX_OPEN, "keys")
"""The single list that netdiag 0.1 shared between all bots."""
Body = Mapping[str, Any]
Ack = Callable[..., Awaitable[Any]]
"""Acknowledges a request to Slack, optionally with an answer for the user."""
BUSY_TEXT = "Too many requests are waiting. Try again in a minute."
STORE_DOWN_TEXT = "The store cannot be written, so requests are rejected. Try again later, or contact the operator."


@dataclass(frozen=True, slots=True)
class Job:
    """One request of a user. `kind` selects the handler, `key` is unique, `body` is JSON."""

    kind: str
    key: str
    body: Body


JobHandler = Callable[[Job], Awaitable[None]]


WATCH = "watch"
RUN_KINDS = frozenset({"run", WATCH})
RUNS_PER_MINUTE = 20
"""Per user, so that nobody can fill the queue or flood the hosts with logins."""


class InboxFull(Exception):
    """Too many jobs are waiting, so new ones are refused."""


class BotJobs(BaseModel):
    """A bot's unfinished jobs, oldest first, and its last heartbeat."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    seen: str = GONE
    keys: tuple[str, ...] = ()


class OpenJobs(BaseModel):
    """The unfinished jobs of each bot, by its name."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    bots: Mapping[str, BotJobs] = Field(default_factory=dict)

    @classmethod
    def read(cls, values: Values) -> Self:
        found, before = cls.model_validate(values.get(OPEN, {})), values.get(OPEN_BEFORE, {}).get("keys")
        return found.model_copy(update={"bots": {**found.bots, "": BotJobs(keys=before)}}) if before else found

    def update(self, bot: str, now: datetime, *, add: Collection[str] = (), drop: Collection[str] = ()) -> Self:
        """Record a heartbeat of this bot, and the jobs that it has accepted or finished."""
        kept = [key for key in self.bots.get(bot, BotJobs()).keys if key not in drop]
        mine = BotJobs(seen=format_timestamp(now), keys=tuple(dict.fromkeys((*kept, *add))))
        return self.model_copy(update={"bots": {**self.bots, bot: mine}})

    def take_over(self, bot: str, now: datetime) -> Self:
        gone = {name: jobs for name, jobs in self.bots.items() if name != bot and is_gone(jobs.seen, now)}
        left = {name: jobs for name, jobs in self.bots.items() if name not in gone}
        found = [key for jobs in gone.values() for key in jobs.keys]
        return self.model_copy(update={"bots": left}).update(bot, now, add=found)

    def leave(self, bot: str) -> Self:
        """Mark this bot as gone, so that others can take over its jobs immediately."""
        left = {name: jobs for name, jobs in self.bots.items() if name != bot}
        if keys := self.bots.get(bot, BotJobs()).keys:
            left[bot] = BotJobs(keys=keys)
        return self.model_copy(update={"bots": left})


class Inbox:
    """Queues jobs in two lanes, so that clicks never wait behind the `slow` kinds. `bot` is unique on the store.

    A watch takes minutes, so it occupies no worker of either lane.
    """

    def __init__(
        self,
        journal: Journal,
        handlers: Mapping[str, JobHandler],
        slow: frozenset[str],
        room: int = 100,
        *,
        clock: Clock,
        bot: str = "bot",
    ) -> None:
        self._journal, self._clock = journal, clock
        self._handlers = handlers
        self._slow = slow
        self._capacity = room
        self._bot = bot
        self._held = {False: 0, True: 0}
        self._lanes: dict[bool, asyncio.Queue[Job]] = {on: asyncio.Queue() for on in (False, True)}
        self._watches: asyncio.Queue[Job] = asyncio.Queue()
        self._mine: dict[str, datetime | None] = {}
        """The jobs of this process, each with the last time it was seen on the stored list, or None once done."""
        self._begun = False
        self.queued: dict[str, Job] = {}
        """The jobs that no worker has started yet, by key."""

    @property
    def waiting(self) -> int:
        return len(self._mine)

    async def limit(self, job: Job) -> Job:
        """The job itself, or a refusal with the same key that does not wait behind diagnoses. Raises JournalDown."""
        if job.kind not in RUN_KINDS:
            return job
        place, now = (value_kinds.SLACK_RUNS, job.body["where"]["user"]), self._clock.now().timestamp()
        times: list[float] = []

        def admit(values: Values) -> Values:
            recent = {key: at for key, at in values.get(place, {}).items() if now - at < MINUTE}
            times[:] = [at for key, at in recent.items() if key != job.key]  # a redelivered job counts once
            return {place: {job.key: now} | recent} if len(times) < RUNS_PER_MINUTE else {}

        # Checking and counting share one transaction, so the limit holds across bots.
        if await self._journal.amend([place], admit):
            return job
        title = f"Not started: the limit is {RUNS_PER_MINUTE} diagnoses per person per minute."
        wait = ceil(min(times) + MINUTE - now)
        remedy = f"Try again in {wait} s. One command can check many hosts: name a group, or all."
        return Job("say", job.key, {**job.body, "title": title, "lines": [remedy]})

    async def take(self, job: Job) -> bool:
        """Store the job. Returns False if it was stored before. Acknowledge only after this, then call :meth:`go`.

        Raises InboxFull, or JournalDown when the store cannot be written. Do not acknowledge in either case.
        """
        lane, place = job.kind in self._slow, (value_kinds.SLACK_INBOX, job.key)

        def add(values: Values) -> Values:
            if place in values:
                return {}
            lists = OpenJobs.read(values).update(self._bot, self._clock.now(), add=[job.key])
            return {place: {"kind": job.kind, "body": dict(job.body)}, OPEN: lists.model_dump()}

        if job.key in self._mine:
            return False
        if self._held[lane] >= self._capacity:
            raise InboxFull
        self._held[lane] += 1  # reserve the place before storing, so that an acknowledged job always has one
        self._mine[job.key], taken = self._clock.now(), False
        try:
            taken = bool(await self._journal.amend([place, OPEN], add))
        finally:
            if not taken:
                self._held[lane] -= 1
                del self._mine[job.key]
        return taken

    def go(self, job: Job) -> None:
        queue = self._watches if job.kind == WATCH else self._lanes[job.kind in self._slow]
        self.queued[job.key] = job
        queue.put_nowait(job)

    async def recover(self) -> list[Job]:
        """Record a heartbeat, and return the orphaned jobs to pass to :meth:`go`, oldest first. Raises JournalDown."""
        places = [OPEN] if self._begun else [OPEN, OPEN_BEFORE]
        done, asked = self._list_done(), self._clock.now()

        def renew(values: Values) -> Values:
            now = self._clock.now()
            lists = OpenJobs.read(values).update(self._bot, now, drop=done).take_over(self._bot, now)
            return {OPEN: lists.model_dump()} | ({OPEN_BEFORE: {"keys": []}} if OPEN_BEFORE in values else {})

        stored = await self._journal.amend(places, renew)
        self._begun = True
        for key in done:
            self._mine.pop(key, None)
        keys = OpenJobs.read(stored).bots[self._bot].keys
        left = [key for key in keys if key not in self._mine]
        # before the next await, because other jobs may finish while these are loaded
        self._mine |= dict.fromkeys((key for key in keys if self._mine.get(key, asked) is not None), asked)
        try:
            found = {key: await self._journal.recall(value_kinds.SLACK_INBOX, key) for key in left}
        except JournalDown:
            for key in left:
                del self._mine[key]
            raise
        jobs = [Job(str(value["kind"]), key, value["body"]) for key, value in found.items() if value is not None]
        jobs = [job for job in jobs if job.kind in self._handlers]
        for key in set(left) - {job.key for job in jobs}:
            await self.finish(key)  # it has expired, so nobody waits for it any more
        for job in jobs:
            self._held[job.kind in self._slow] += 1
        return jobs

    async def leave(self) -> None:
        """Hand the unfinished jobs over to the next bot. Raises JournalDown."""
        done = self._list_done()

        def end(values: Values) -> Values:
            lists = OpenJobs.read(values).update(self._bot, self._clock.now(), drop=done)
            return {OPEN: lists.leave(self._bot).model_dump()}

        await self._journal.amend([OPEN], end)

    async def list_peers(self) -> Collection[str]:
        """The names of the other bots on this store that are alive. Raises JournalDown."""
        bots = OpenJobs.read({OPEN: await self._journal.recall(*OPEN) or {}}).bots
        return [name for name, jobs in bots.items() if name != self._bot and not is_gone(jobs.seen, self._clock.now())]

    def _list_done(self) -> list[str]:
        return [key for key, known in self._mine.items() if known is None]

    async def _is_mine(self, key: str) -> bool:
        """Whether this bot still owns the job. The store is checked only after a gap in the heartbeats."""
        known = self._mine.get(key)
        if known is None or not is_doubtful(known, self._clock.now()):
            return True
        lists = OpenJobs.read({OPEN: await self._journal.recall(*OPEN) or {}})
        return key in lists.bots.get(self._bot, BotJobs()).keys

    async def work(self, *, slow: bool) -> None:
        while True:
            await self._complete(await self._lanes[slow].get(), slow=slow)

    async def work_on_watches(self) -> None:
        """Start each watch at once. Its handler limits their number."""
        async with asyncio.TaskGroup() as tasks:
            while True:
                tasks.create_task(self._complete(await self._watches.get(), slow=WATCH in self._slow))

    async def _complete(self, job: Job, *, slow: bool) -> None:
        self._held[slow] -= 1
        self.queued.pop(job.key, None)
        async with (
            asyncio.TaskGroup() as tasks
        ):  # a job that fails while being cancelled must not hide the cancellation
            tasks.create_task(self._carry_out(job, watched=not slow))
        if job.key in self._mine:
            await self.finish(job.key)

    async def _carry_out(self, job: Job, *, watched: bool) -> None:
        try:
            # a diagnosis mostly waits for hosts, so it does not need the priority of a click
            with go_first(watched=watched), work_while(partial(self._is_mine, job.key)):
                await confirm_work()
                await self._handlers[job.kind](job)
        except* WorkLost:
            log.warning("slack.job.lost", kind=job.kind, key=job.key)
            self._mine.pop(job.key, None)  # not marked as done, so it is resumed if the other bot dies
        except* Exception:
            log.exception("slack.job.failed", kind=job.kind, key=job.key)
        else:
            self._mine[job.key] = None  # immediately, in case the bot stops before `finish`

    async def finish(self, key: str) -> None:
        """Mark the job as done, so that nobody resumes it."""
        self._mine[key] = None

        def drop(values: Values) -> Values:
            return {OPEN: OpenJobs.read(values).update(self._bot, self._clock.now(), drop=[key]).model_dump()}

        try:
            await self._journal.amend([OPEN], drop)
            self._mine.pop(key, None)
        except Exception:
            log.exception("slack.inbox.unmarked", key=key)  # the next heartbeat retries
