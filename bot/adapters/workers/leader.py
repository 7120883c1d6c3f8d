"""Leads a run whose hosts are checked by workers."""

import asyncio
import hashlib
import json
import secrets
from collections.abc import Mapping, Sequence, Set
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from typing import TYPE_CHECKING, Any

import structlog

from bot.adapters.workers.answers import read_answer
from bot.adapters.workers.handout import Handout, Worker
from bot.core.errors import Unavailable
from bot.core.hosts.host import Host, Inventory
from bot.core.playbook.playbook import Playbook
from bot.core.visit.probe import Probe
from bot.engine.diagnosis.batch import Batch, is_elsewhere, mark_hosts, mark_playbook
from bot.engine.pinned import pin_inventory
from bot.engine.ports.readers import OnVisit
from bot.engine.right_of_way import give_way

if TYPE_CHECKING:
    from bot.adapters.workers.database import WorkerDatabase

LOOK_INTERVAL = 0.25
RETRY_PAUSE = 10.0
"""Seconds before retrying after a database outage. Workers need half of that to reconnect."""
MOST_VAIN = 2
"""Consecutive attempts without progress, after which the bot checks the remaining hosts itself."""

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class Workers:
    """`Readers` that share the PostgreSQL store at `url`. A run of at most `batch` hosts is not distributed."""

    url: str
    inventory: Inventory
    probes: Mapping[str, Probe[Any]]
    batch: int = 64

    async def read(
        self,
        run: str,
        hosts: Sequence[Host],
        playbooks: Sequence[Playbook],
        params: Mapping[str, Any],
        each: OnVisit,
        *,
        sweep: str = "",
    ) -> Sequence[Host]:
        others = {host.name: host for host in hosts if is_elsewhere(host)}
        if len(others) <= self.batch:
            return hosts
        try:
            import bot.adapters.workers.database  # noqa: F401, PLC0415 - loads procrastinate and psycopg
        except ImportError as error:  # psycopg also fails to import without libpq
            log.warning("workers.away", why=str(error))
            return hosts
        marks = {playbook.name: mark_playbook(playbook) for playbook in playbooks}
        key = hashlib.sha256(json.dumps([run, marks, dict(params)]).encode()).hexdigest()[:32]
        lead = _Lead(self, Batch(key, {}, marks, params, sweep), others, each)
        async with asyncio.TaskGroup() as tasks:
            await self._have_read(lead, tasks)
        left = [host for host in hosts if host.name not in lead.read]
        if left and lead.read:
            log.warning("workers.left", hosts=len(left), why="the bot is checking the remaining hosts itself")
        return left

    async def _have_read(self, lead: "_Lead", tasks: asyncio.TaskGroup) -> None:
        from bot.adapters.workers.database import open_database  # noqa: PLC0415

        failures = 0
        while True:
            before = lead.left
            try:
                async with open_database(self.url) as database:
                    if database is not None:
                        await lead.have_read(database, tasks)
            except Unavailable as error:
                log.warning("workers.away", why=str(error))
            else:
                return
            failures = 0 if lead.left < before else failures + 1
            if not lead.begun or lead.left <= self.batch or failures == MOST_VAIN:
                return
            await asyncio.sleep(RETRY_PAUSE)

    async def list_names(self) -> Sequence[str]:
        with suppress(Unavailable, ImportError):
            from bot.adapters.workers.database import open_database  # noqa: PLC0415

            async with open_database(self.url) as database:
                return [worker.name for worker in await database.list_workers()] if database else ()
        return ()


class _Lead:
    def __init__(self, workers: Workers, part: Batch, hosts: Mapping[str, Host], each: OnVisit) -> None:
        self._workers, self._part, self._hosts, self._each = workers, part, hosts, each
        self._inventory, self._size = pin_inventory(workers.inventory), workers.batch
        self._me = secrets.token_hex(8)
        self.read: set[str] = set()
        self.begun = False
        self._warned = False

    @property
    def left(self) -> int:
        return len(self._hosts) - len(self.read)

    async def have_read(self, database: "WorkerDatabase", tasks: asyncio.TaskGroup) -> None:
        """Distribute the hosts until all are done or no worker is left. Raises Unavailable if none reconnects.

        Results are handled in `tasks`, because the run may follow up on other hosts.
        """
        await database.clear()
        await self._take_answers(database, tasks)  # left by a previous leader of this run
        workers, hosts = await self._find_workers(database), self._hosts.keys() - self.read
        if not workers:
            if self.begun:
                raise Unavailable("no worker has reconnected yet")
            return
        self.begun = True
        log.info("workers.begin", workers=[worker.name for worker in workers], hosts=len(hosts))
        handout = Handout([host for host in self._hosts.values() if host.name in hosts], workers, self._size)
        while workers and not handout.done:
            busy = await database.list_busy()
            for worker in workers:
                if worker.token not in busy and (names := handout.take(worker)):
                    await database.hand_over(worker, self._write_batch(names))
            await asyncio.sleep(LOOK_INTERVAL)
            workers = await self._find_workers(database)  # first: a worker stores its results before it exits
            done = await self._take_answers(database, tasks)
            handout.finish(done, done - self.read)
            handout.keep(frozenset(workers))
            workers = [worker for worker in workers if handout.is_of_use(worker)]

    async def _take_answers(self, database: "WorkerDatabase", tasks: asyncio.TaskGroup) -> Set[str]:
        """Pass new results to the run. Returns the finished hosts, including failed ones."""
        done = set()
        async for name, answer in database.take_answers(self._part.run, self._me):
            done.add(name)
            if answer is not None and name in self._hosts and name not in self.read:
                await self._handle_answer(self._hosts[name], answer, tasks)
        return done

    async def _find_workers(self, database: "WorkerDatabase") -> Sequence[Worker]:
        found = await database.list_workers()
        fit = [worker for worker in found if self._part.playbooks.items() <= worker.playbooks.items()]
        if len(fit) < len(found) and not self._warned:
            others = [worker.name for worker in found if worker not in fit]
            log.warning(
                "workers.differ", workers=others, why="they have a different netdiag version or different playbooks"
            )
            self._warned = True
        return fit

    def _write_batch(self, names: Sequence[str]) -> str:
        hosts = mark_hosts([self._hosts[name] for name in names], self._inventory)
        return json.dumps(asdict(replace(self._part, hosts=hosts)))

    async def _handle_answer(self, host: Host, answer: bytes, tasks: asyncio.TaskGroup) -> None:
        await give_way()
        try:
            seen, report = read_answer(answer, host, self._inventory, self._workers.probes)
        except ValueError as error:
            log.warning("workers.answer.unread", host=host.name, why=str(error)[:300])
            return
        self.read.add(host.name)

        async def tell() -> None:
            await self._each(host, seen, report)

        tasks.create_task(tell())
