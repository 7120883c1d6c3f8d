"""Measures the CPU time of whole sweeps with and without stored changes, all of which are in effect."""

import asyncio
import sys
import tempfile
from contextlib import AsyncExitStack
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import structlog

from benchmarks import Effort, ProgressPrinter
from benchmarks._figures import Result, Table, format_spread
from benchmarks._replayed import SWEEP, Meter, ReaddressingShell, write_inventory
from bot.app import App, open_app
from bot.core.audit import AuditEvent
from bot.core.change.approval import ChangeRecord, ChangeState, Effect
from bot.core.change.change import Change, HostCheck, Plan
from bot.core.hosts.host import Host, HostFailure, Inventory, Transport
from bot.core.report.report import Risk
from bot.core.timestamps import format_timestamp
from bot.core.visit.snapshot import Snapshot
from bot.engine.ports.hosts import ProgramOutput
from bot.engine.sweep.claimed_run import claim_manual_run
from bot.engine.sweep.no_chat import NullNotifier
from bot.engine.sweep.sweeper import Sweeper
from bot.probes.sysctl_net import SysctlFacts
from bot.settings import CHECKED_OUT_PLAYBOOKS, load_settings

TITLE = "CPU time of a sweep that watches applied changes"
HOSTS = 1_000
CHANGES_PER_HOST = 10
ROUNDS = 3


@dataclass(frozen=True)
class _ReplayingShell(ReaddressingShell):
    """netdiag compares no changes with a recording, so only this shell knows that the hosts are replayed."""

    async def run(self, host: Host, program: str, **limits: Any) -> ProgramOutput | HostFailure:
        return await super().run(host.model_copy(update={"transport": Transport.REPLAY}), program, **limits)


def missing() -> str | None:
    """This benchmark runs everywhere."""
    return None


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """The two stores take turns, after one sweep each that is not counted."""
    structlog.configure(logger_factory=structlog.PrintLoggerFactory(sys.stderr))
    host_count = 10 if effort.quick else HOSTS
    with tempfile.TemporaryDirectory(prefix="netdiag-applied-") as directory:
        seconds = asyncio.run(_measure(Path(directory), host_count, effort.rounds(ROUNDS), on_progress))
    rows = tuple((changes, format_spread(values)) for changes, values in seconds.items())
    return Result((Table("", ("Stored changes", f"CPU time for {host_count:,} hosts (s)"), rows),), seconds)


async def _measure(
    directory: Path, host_count: int, rounds: int, on_progress: ProgressPrinter
) -> dict[str, list[float]]:
    write_inventory(directory / "inventory", host_count, "healthy")
    async with AsyncExitStack() as stack:
        apps = {}
        for count in (0, CHANGES_PER_HOST):
            paths = {
                "inventory": directory / "inventory",
                "state": directory / str(count),
                "playbooks": CHECKED_OUT_PLAYBOOKS,
            }
            app = await stack.enter_async_context(open_app(load_settings(paths, {})))
            await _store_changes(app, count)
            await _sweep(app)
            apps[f"{count * host_count:,}"] = app
        seconds: dict[str, list[float]] = {label: [] for label in apps}
        for _ in range(rounds):
            for label, app in apps.items():
                seconds[label].append(await _sweep(app))
                on_progress(f"{label} changes: {seconds[label][-1]:.1f} s")
        for label, app in apps.items():
            assert f"{len(await app.operations.read_persistence()):,}" == label, "every change is still watched"
    return seconds


async def _store_changes(app: App, count: int) -> None:
    visit = await app.operations.observer.visit(next(iter(app.inventory.hosts.values())), ["sysctl_net"])
    facts = visit.facts("sysctl_net") if isinstance(visit, Snapshot) else None
    assert isinstance(facts, SysctlFacts)
    settings = list(next(iter(facts.namespaces.values())).items())[:count]
    now = format_timestamp(app.clock.now())
    for host in app.inventory.hosts:
        for key, value in settings:
            record = _make_record(f"c{app.clock.token()[:12]}", host, key, value, now)
            await app.store.create(record, [AuditEvent("ChangeSettled", "system:benchmark", now, record.change.id)])


def _make_record(change_id: str, host: str, key: str, value: str, now: str) -> ChangeRecord:
    checks = (HostCheck(about=key, argv=("sysctl", "-n", key), expect=value, namespace="host"),)
    step = ("sysctl", "-w", f"{key}={value}")
    plan = Plan(steps=(step,), precondition=checks, verify=checks, risk=Risk.LOW, summary=step[-1], impact="none")
    unused = (
        "nonce",
        "host_key",
        "finding",
        "fingerprint",
        "playbook",
        "playbook_revision",
        "policy_version",
        "requester",
    )
    fields = {"id": change_id, "host": host, "action": "sysctl.set", "with": {"key": key, "value": value}, "plan": plan}
    change = Change.model_validate({**dict.fromkeys(unused, ""), **fields, "created": now, "expires": now})
    return ChangeRecord(
        change=change,
        digest=change.digest,
        state=ChangeState.DONE,
        settled_at=now,
        effect=Effect.NOT_MEASURED,
        effect_note="applied",
    )


async def _sweep(app: App) -> float:
    meter = Meter()
    context = app.create_sweep_context(NullNotifier())
    assert isinstance(context.runner, Sweeper)
    hosts = {name: host.model_copy(update={"transport": Transport.SSH}) for name, host in app.inventory.hosts.items()}
    observer = replace(context.runner.observer, shell=_ReplayingShell(app.shell, meter))
    sweeper = replace(context.runner, inventory=Inventory(hosts=hosts), observer=observer)
    sweep_run = await claim_manual_run(context, SWEEP)
    meter.begin("sweep")
    finished_run = await sweeper.run(SWEEP, sweep_run)
    meter.begin("")
    assert finished_run.digest is not None
    assert not any(group.whole for group in finished_run.digest.blind), finished_run.digest.blind
    return meter.costs["sweep"]["cpu"]
