"""Reads hosts on behalf of a run led by another process."""

import asyncio
import hashlib
import json
from collections.abc import Callable, Coroutine, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

import structlog

from bot import __version__
from bot.core.diagnosis.checks import collect_unseen
from bot.core.diagnosis.kept_visit import probes_to_keep
from bot.core.hosts.host import Host, Inventory, Transport
from bot.core.path.expected import locate_ends
from bot.core.people import Actor
from bot.core.playbook.playbook import Playbook, list_visit_probes
from bot.core.report.report import HostReport
from bot.core.report.request import RunRequest
from bot.core.visit.snapshot import Snapshot
from bot.engine.diagnosis.compare import ComparingReader
from bot.engine.diagnosis.observe import LATE_VISIT, Observer, diagnose_host
from bot.engine.diagnosis.run import PlannedRun
from bot.engine.path.expected import ExpectedPaths
from bot.engine.path.service import PathService
from bot.engine.pinned import pin_files
from bot.engine.ports.store import FleetHistory, Journal
from bot.engine.slots import Slots

log = structlog.get_logger()

OnAnswer = Callable[[str, tuple[Snapshot, HostReport] | None], Coroutine[Any, Any, None]]
"""Called with each host's name and result, or None if this worker cannot read the host as the run specifies. It returns
once the result is stored; until then the host occupies a slot."""


@dataclass(frozen=True, slots=True)
class Batch:
    """A set of hosts for a worker, which resolves the names against its own configuration.

    Write access to batches can therefore trigger reads, but cannot redirect a login or choose a command.
    """

    run: str
    hosts: Mapping[str, str]
    """Host name to the hash of its inventory entry (`mark_hosts`)."""
    playbooks: Mapping[str, str]
    """Playbook name to its hash (`mark_playbook`)."""
    params: Mapping[str, Any]
    sweep: str = ""
    """The sweep whose previous visits the hosts are compared with."""


def is_elsewhere(host: Host) -> bool:
    """Whether a worker on another machine can read the host. A local address would mean a different host there."""
    near = host.address == "localhost" or host.address.startswith(("127.", "::1"))
    return host.transport is not Transport.LOCAL and not (near and host.jump is None)


def mark_hosts(hosts: Iterable[Host], inventory: Inventory) -> Mapping[str, str]:
    """Hash everything that each host's report depends on. Login settings are excluded: they may vary by worker."""
    common = json.dumps((dict(inventory.expect), locate_ends(inventory)), default=str)
    said = {
        host.name: (host.transport, host.address, host.port, dict(host.labels), host.groups, dict(host.expect), common)
        for host in hosts
    }
    return {name: _shorten(json.dumps(one, default=str)) for name, one in said.items()}


def mark_playbook(playbook: Playbook) -> str:
    return _shorten(f"{__version__} {playbook.revision} {dict(playbook.tuned)}")


def _shorten(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]


@dataclass
class BatchReader:
    """Reads batches, `concurrency` hosts at a time."""

    inventory: Inventory
    playbooks: Mapping[str, Playbook]
    observer: Observer
    journal: Journal
    history: FleetHistory
    concurrency: int = 64
    _judging: asyncio.Lock = field(default_factory=asyncio.Lock)
    _visits: tuple[str, Mapping[str, Host], ExpectedPaths] | None = None
    """The last run's id, the inventory's hosts at that time, and the run's host reader."""

    def __post_init__(self) -> None:
        self._slots = Slots(self.concurrency, LATE_VISIT)

    def mark_playbooks(self) -> Mapping[str, str]:
        return {name: mark_playbook(playbook) for name, playbook in self.playbooks.items()}

    async def begin(self, batch: Batch, tasks: asyncio.TaskGroup, answer: OnAnswer) -> None:
        """Start a task for each host as slots become free. Returns once the last one has started."""
        files = pin_files(self)
        books = [files.playbooks[name] for name in batch.playbooks if name in files.playbooks]
        same = {playbook.name: mark_playbook(playbook) for playbook in books} == batch.playbooks
        visits = ComparingReader(self._find_visits(batch.run, files.inventory, books), self.history, batch.sweep)
        known = {name: host for name in batch.hosts if (host := files.inventory.hosts.get(name))}
        marks = mark_hosts(known.values(), files.inventory)
        for name, mark in batch.hosts.items():
            if not same or marks.get(name) != mark:
                tasks.create_task(answer(name, None))
                continue
            begun = asyncio.Event()
            tasks.create_task(self._read(visits, known[name], books, batch.params, begun, answer))
            await begun.wait()

    def _find_visits(self, run: str, inventory: Inventory, books: Iterable[Playbook]) -> ExpectedPaths:
        """The run's host reader. All batches of a run share it, because it limits the number of path tests."""
        if self._visits is None or self._visits[0] != run or self._visits[1] is not inventory.hosts:
            service = PathService(inventory, self.playbooks, self.observer, self.observer.clock, self.concurrency)
            asked = RunRequest(Actor("schedule", ""), "")
            task = PlannedRun(run, asked, (), tuple(books), self.observer.clock.now())
            self._visits = run, inventory.hosts, ExpectedPaths.of(service, self.journal, self.history, task)
        return self._visits[2]

    async def _read(  # noqa: PLR0917
        self,
        visits: ComparingReader,
        host: Host,
        books: list[Playbook],
        params: Mapping[str, Any],
        begun: asyncio.Event,
        answer: OnAnswer,
    ) -> None:
        async with self._slots.take():
            begun.set()
            found = None
            try:
                seen = await visits.look(host, list_visit_probes(books))
                if isinstance(seen, Snapshot):  # otherwise the leader retries: this worker may lack a key or a route
                    async with self._judging:
                        await asyncio.sleep(0)
                        report = diagnose_host(host, seen, books, params)
                    found = leave_out_facts(seen, report, books), report
            except Exception:  # the leader retries the host and reports the error
                log.exception("worker.host.failed", host=host.name)
            await answer(host.name, found)


def leave_out_facts(seen: Snapshot, report: HostReport, books: Iterable[Playbook]) -> Snapshot:
    """Drop the facts that the leader does not need; see `bot.engine.ports.readers.OnVisit`."""
    if any(finding.offers for finding in report.findings):
        return seen
    needed = probes_to_keep(books) | collect_unseen(seen).keys()
    return replace(seen, outcomes={name: found for name, found in seen.outcomes.items() if name in needed})
