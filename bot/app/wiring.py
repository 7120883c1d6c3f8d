"""Builds the application from the settings, for all front ends."""

from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from importlib.util import find_spec
from typing import Any

import structlog

from bot import actions, probes
from bot.adapters.files.alerts import FileAlerts
from bot.adapters.files.fleet import FileInventory, FilePlaybooks
from bot.adapters.files.inventory import locate_inventory
from bot.adapters.files.on_call import FileOnCall
from bot.adapters.files.playbooks.load import load_playbooks, load_valid_playbooks
from bot.adapters.files.policy import FilePolicy
from bot.adapters.files.source import NO_FILE, FileSource
from bot.adapters.files.sweeps import FileSweepConfig
from bot.adapters.files.watch import FileWatcher
from bot.adapters.kubernetes import KubernetesClient
from bot.adapters.ssh import HostShell
from bot.adapters.store import Store
from bot.adapters.workers.leader import Workers
from bot.app.audit_log import AuditLog, log_read
from bot.app.early_visits import EarlyVisits
from bot.app.existing_store import refuse_leftover
from bot.app.hosts import add_hosts_of_target, load_hosts, load_valid_hosts
from bot.app.this_machine import Accounts, SystemClock
from bot.core.change.action import Action
from bot.core.change.approval import ChangeState
from bot.core.errors import RequestError, Unavailable
from bot.core.hosts.host import Inventory
from bot.core.hosts.selector import select_hosts
from bot.core.live_mapping import LazyMapping
from bot.core.people import Actor
from bot.core.timeline.timeline import parse_moment
from bot.core.trends.config_changes import ConfigDiff
from bot.core.visit.probe import Probe
from bot.engine.assistant.service import AssistantService
from bot.engine.change.service import ChangeService
from bot.engine.comeback import Comeback
from bot.engine.desk import DeskService
from bot.engine.diagnosis.observe import Observer
from bot.engine.faults.history import FaultHistory
from bot.engine.faults.silences import SilenceService
from bot.engine.kubernetes import Kubernetes
from bot.engine.metrics.counting_shell import CountingShell
from bot.engine.metrics.port import Meter, NoMeter
from bot.engine.path.service import PathService
from bot.engine.ports.chat import Painter, SweepMessages
from bot.engine.ports.readers import NO_READERS, Readers
from bot.engine.ports.store import JournalDown
from bot.engine.sweep.claimed_run import SweepContext
from bot.engine.sweep.sweeper import Sweeper
from bot.engine.timeline import TimelineReader
from bot.engine.trends.config_history import ConfigHistory
from bot.settings import Settings

QUEUE_LIBRARY = "procrastinate"
"""What workers need beside netdiag."""

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class App:
    """The wired application, as front ends use it."""

    settings: Settings
    inventory: Inventory
    desk: DeskService
    remedy: ChangeService
    journal: Store
    directory: Accounts
    shell: HostShell
    clock: SystemClock
    meter: Meter
    policy: FilePolicy
    plans: FileSweepConfig
    annals: FaultHistory
    on_call: FileOnCall
    alerts: FileAlerts
    files: FileWatcher
    """All files that may change while the bot runs."""

    @property
    def readers(self) -> Readers:
        store = self.settings.store
        if store is None or not uses_server(self.settings) or find_spec(QUEUE_LIBRARY) is None:
            return NO_READERS
        return Workers(store, self.inventory, self.desk.observer.probes, self.settings.concurrency)

    def sweeping(self, herald: SweepMessages, painter: Painter | None = None) -> SweepContext:
        """What running sweeps needs. `herald` posts their digests, `painter` draws the pictures in them."""
        runs = Sweeper(
            inventory=self.inventory,
            playbooks=self.desk.playbooks,
            observer=self.desk.observer,
            journal=self.journal,
            clock=self.clock,
            annals=self.annals,
            remedy=self.remedy,
            herald=herald,
            painter=painter,
            concurrency=self.settings.concurrency,
            readers=self.readers,
        )
        return SweepContext(
            plans=self.plans,
            history=self.journal.history,
            runs=runs,
            journal=self.journal,
            policy=self.policy,
            clock=self.clock,
            owner=self.remedy.owner,
            herald=herald,
        )

    def silences(self) -> SilenceService:
        return SilenceService(
            self.journal.history, self.journal, self.policy, self.clock, self.inventory, self.desk.playbooks
        )

    def assistants(self) -> AssistantService:
        return AssistantService(self.desk, self.journal.history, self.policy, self.plans)

    def timelines(self) -> TimelineReader:
        return TimelineReader(
            self.journal, self.journal.history, self.policy, self.plans, self.clock, self.settings.retention
        )

    async def read_diff(self, target: str, since: str, actor: Actor) -> ConfigDiff:
        """Read one host, and return its configuration changes. Raises RequestError, JournalDown."""
        host, *others = select_hosts(self.inventory, target)
        if others:
            raise RequestError(
                f"diff takes one host, and this target has {len(others) + 1}; use `timeline` for several"
            )
        configs = ConfigHistory(self.desk.observer, self.journal.history, self.journal)
        return await configs.diff(host, parse_moment(since, self.clock.now()), actor)

    async def log_read(self, actor: Actor, what: str) -> str:
        """Record in the audit log that somebody reads it. Returns why that failed, or ""."""
        return await log_read(self.journal, self.clock, actor, what)

    async def export_audit(self, first: int) -> str:
        return await AuditLog(self.journal, self.policy, self.clock).export(first)

    async def status(self) -> Sequence[tuple[str, str]]:
        waiting = len(await self.journal.list(states=[ChangeState.PENDING]))
        stopped = "; ".join(filter(None, (self.journal.unsigned, self.remedy.trouble)))
        workers = await self.readers.list_names()
        return (
            ("Hosts", f"{len(self.inventory.hosts)} in the inventory, {len(self.desk.playbooks)} playbooks"),
            ("Changes", f"{waiting} waiting for approval" + (f"; {stopped}" if stopped else "")),
            ("Sweeps", f"{len(self.plans.plan().sweeps)} configured"),
            *([("Workers", ", ".join(workers))] if workers else []),
            ("Files", describe_files(self.files.sources)),
            *((f"Refused: {source.name}", source.trouble) for source in self.files.sources if source.trouble),
        )


def describe_files(sources: Sequence[FileSource[Any]]) -> str:
    read: dict[str, list[str]] = {}
    for source in sources:
        if source.since is not None and source.version() != NO_FILE:
            read.setdefault(f"{source.since:%b %d %H:%M} UTC", []).append(f"{source.name} {source.version()[:8]}")
    return "; ".join(f"{', '.join(versions)} since {when}" for when, versions in read.items())


async def _open_store(settings: Settings, clock: SystemClock, *, patient: bool, create: bool = True) -> Store:
    """Open the store. One that is away is returned all the same if the caller is `patient`; `keep_store` opens it."""
    where: dict[str, Any] = {"url": settings.store, "retention": settings.retention}
    try:
        return await Store.open(settings.state, clock, create=create, **where)
    except (Unavailable, JournalDown) as error:
        if not patient:
            raise
        return Store.expect(settings.state, clock, str(error), **where)


async def keep_store(app: App, comeback: Comeback) -> None:
    """Retry a store that was unavailable or read-only at startup. Raises ConfigError if it is incompatible."""

    async def open_again() -> None:
        found = await _open_store(app.settings, app.clock, patient=True)
        hindrance = found.hindrance
        if app.journal.is_open and hindrance:
            await found.close()
        else:
            await app.journal.replace_with(found)
        if hindrance:
            raise Unavailable(hindrance)

    if app.journal.hindrance:
        await comeback.wait_for(open_again)


def create_meter(settings: Settings) -> Meter:
    if settings.http_listen is None:
        return NoMeter()
    from bot.adapters.http import Metrics  # noqa: PLC0415 - load the HTTP server's libraries only if there is a server

    return Metrics()


def uses_server(settings: Settings) -> bool:
    return (settings.store or "").startswith("postgres")


def open_fleet_files(
    settings: Settings,
    catalog: Mapping[str, Probe[Any]],
    deeds: Mapping[str, Action[Any]],
    *,
    service: bool,
    typed: str = "",
) -> tuple[FileInventory, FilePlaybooks]:
    def read_hosts() -> Inventory:
        found = load_hosts(settings, typed)
        if service and found.notes:
            log.warning("inventory.left_out", lines=len(found.notes), first=found.notes[:5])
        return found

    hosts = FileInventory(
        locate_inventory(settings.inventory),
        read_hosts,
        (lambda error: load_valid_hosts(settings, error)) if service else None,
    )
    books = FilePlaybooks(
        settings.playbooks,
        lambda: load_playbooks(settings.playbooks, catalog, deeds),
        (lambda _error: load_valid_playbooks(settings.playbooks, catalog, deeds)) if service else None,
    )
    return hosts, books


@asynccontextmanager
async def open_app(
    settings: Settings,
    *,
    service: bool = False,
    typed: str = "",
    create: bool = True,
    looks: bool = False,
    early: EarlyVisits | None = None,
) -> AsyncIterator[App]:
    """Open the application. Closes connections and the store at the end. Raises ConfigError.

    `typed` is the target of a command at the terminal, which may name hosts outside the inventory. They can be read,
    and not changed. It also works while the store is away: the network may be why.

    A `service` does not run the commands that an inventory names to connect with: others may have written it. It also
    opens with errors in files, and while the store is away: these stop only what depends on them.

    Without `create`, it raises NoStore if there is no store yet: who looks into an empty one learns nothing.

    For a command that only `looks`, an error in policy.yaml is no obstacle: that file decides about changes.

    Errors in playbooks are raised when they are first used: many commands need none.
    """
    clock = SystemClock()
    if not create:
        refuse_leftover(settings)
    catalog, action_catalog = LazyMapping(probes.catalog), LazyMapping(actions.catalog)
    hosts, books = open_fleet_files(settings, catalog, action_catalog, service=service, typed=typed)
    policy = FilePolicy(settings.own_files)
    if service:
        hosts.begin()
    listed, playbooks = early.listed if early else hosts.live(), books.live()
    inventory = add_hosts_of_target(listed, settings, typed) if typed else listed
    if not (service or looks):
        policy.policy()  # reports an error in policy.yaml now, and not when somebody first approves a change
    journal = await _open_store(settings, clock, patient=service or bool(typed), create=create)
    shell = early.shell if early else HostShell(inventory, settings.ssh_config, trusts_inventory=not service)
    meter = create_meter(settings)
    directory = Accounts()
    visits = CountingShell(shell, meter, "visit")
    clusters = Kubernetes(inventory, KubernetesClient(runs_commands=not service), clock)
    observer = Observer(
        visits,
        clock,
        catalog,
        settings.window,
        inventory.expect,
        inventory.expect_at,
        kubernetes=clusters,
        test_connections=settings.test_connections,
        started=early.visits if early else {},
    )
    remedy = ChangeService(
        journal=journal,
        policy=policy,
        directory=directory,
        shell=CountingShell(shell, meter, "change"),
        clock=clock,
        inventory=listed,
        actions=action_catalog,
        playbooks=playbooks,
        observer=observer,
        kubernetes=clusters,
        history=journal.history,
        paths=PathService(listed, playbooks, observer, clock, settings.concurrency),
    )
    plans = FileSweepConfig(settings.own_files, inventory, playbooks, policy.policy)
    fault_history = FaultHistory(journal.history, clock, plans)
    desk = DeskService(inventory, playbooks, observer, journal, remedy, clock, settings.concurrency, fault_history)
    alerts, on_call = FileAlerts(settings.own_files), FileOnCall(settings.own_files, policy.policy)
    try:
        yield App(
            settings,
            inventory,
            desk,
            remedy,
            journal,
            directory,
            shell,
            clock,
            meter,
            policy,
            plans,
            fault_history,
            on_call,
            alerts,
            FileWatcher([hosts, books, policy, plans, alerts, on_call]),
        )
    finally:
        await shell.close()
        await journal.close()
