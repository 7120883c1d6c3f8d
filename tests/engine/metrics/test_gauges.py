"""Tests that gauges are read from the store, and that only log entries since the start are counted."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bot.adapters.http import Metrics
from bot.core.audit import AuditEvent, ChainHead
from bot.core.change.approval import ChangeState, Transitioned
from bot.core.faults.fault import Fault, FaultStage
from bot.core.hosts.host import FailureCause, Host, HostFailure
from bot.core.report.report import Severity, Status
from bot.core.sweep.digest import Digest
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.timestamps import format_timestamp
from bot.engine.metrics.counting_shell import CountingShell
from bot.engine.metrics.gauges import GaugeUpdater
from bot.engine.ports.hosts import ProgramOutput
from tests.fakes.approval import build_change, make_pending_record
from tests.fakes.clock import START, FakeClock
from tests.fakes.history import MemoryHistory
from tests.fakes.store import MemoryStore

HOST = Host(name="node-3", address="192.0.2.13")


class GaugeHarness:
    def __init__(self) -> None:
        self.clock = FakeClock()
        self.store = MemoryStore(self.clock)
        self.history = MemoryHistory()
        self.metrics = Metrics()
        self.health_error = ""
        self.gauges = GaugeUpdater(
            self.metrics,
            self.store,
            self.clock,
            checkpoint=self.head,
            size=lambda: 4096,
            queues={"slack": lambda: 3},
            checks={"slack": self.check},
            history=self.history,
            sweeps=lambda: ("nightly", "new"),
        )

    async def head(self) -> ChainHead | None:
        return ChainHead("e", len(self.store.log), "", "") if self.store.log else None

    async def check(self) -> str:
        return self.health_error

    def value(self, name: str, **labels: str) -> float | None:
        return self.metrics.registry.get_sample_value(f"netdiag_{name}", labels)

    async def log(self, kind: str) -> None:
        await self.store.append([AuditEvent(kind, "system:test", format_timestamp(self.clock.now()))])


@pytest.fixture
def world() -> GaugeHarness:
    return GaugeHarness()


async def test_audit_entries_since_startup_are_counted_once(world: GaugeHarness) -> None:
    await world.log("HostsRead")
    await world.gauges.start()
    await world.log("ChangeProposed")  # before the first request for metrics
    for kind in ("HostsRead", "ApprovalRefused", "ProposalRefused", "ChangeProposed", "HostsRead"):
        await world.log(kind)
        await world.gauges.refresh()
    assert world.value("audit_seq") == 7
    assert world.value("audit_entries_total", event="HostsRead") == 2
    assert world.value("refusals_total", what="approval") == 1
    assert world.value("refusals_total", what="proposal") == 1
    assert world.value("proposals_total") == 2


async def test_change_gauge_tracks_state_transitions(world: GaugeHarness) -> None:
    for number in range(3):
        record = make_pending_record(build_change(id=f"c0ffee0{number}"))
        await world.store.create(record, [AuditEvent("ChangeProposed", "x", format_timestamp(START))])
    await world.gauges.refresh()
    assert world.value("changes", state="pending") == 3
    denied_record: Any = record.model_copy(update={"state": ChangeState.DENIED})
    await world.store.transact(
        record.change.id,
        lambda _: Transitioned(denied_record, (AuditEvent("ChangeDenied", "x", format_timestamp(START)),)),
    )
    await world.gauges.refresh()
    assert (world.value("changes", state="pending"), world.value("changes", state="denied")) == (2, 1)


def make_fault(ident: str, host: str, stage: FaultStage, severity: Severity = Severity.WARNING) -> Fault:
    times = {"first": START, "since": START, "last": START}
    return Fault(
        host=host, fingerprint=f"{ident}@{host}", id=ident, playbook="p", severity=severity, stage=stage, **times
    )


def make_digest(hosts: Mapping[Status, int]) -> Digest:
    return Digest(sweep="nightly", due=START, run="r1", begun=START, seconds=12.5, hosts=hosts)


async def test_fault_and_sweep_metrics_contain_no_host_names(world: GaugeHarness) -> None:
    await world.history.put_faults(
        [
            make_fault("rp-filter-drops", "node-1", FaultStage.OPEN),
            make_fault("rp-filter-drops", "node-2", FaultStage.RESOLVING),
            make_fault("rp-filter-drops", "node-3", FaultStage.UNCONFIRMED),
            make_fault("listen-drops", "node-3", FaultStage.RESOLVED),
        ]
    )
    posted_run = SweepRun("nightly", START, RunPhase.POSTED, digest=make_digest({Status.OK: 2, Status.UNKNOWN: 1}))
    world.history.runs["nightly", START] = posted_run
    yesterday = START - timedelta(days=1)
    world.history.runs["nightly", yesterday] = replace(
        posted_run, due=yesterday, digest=make_digest({Status.CRITICAL: 3})
    )
    missed_at = START - timedelta(hours=1)
    world.history.runs["nightly", missed_at] = SweepRun("nightly", missed_at, RunPhase.MISSED)
    await world.gauges.refresh()
    assert world.value("findings_open", finding="rp-filter-drops", severity="warning") == 2
    assert world.value("findings_open", finding="listen-drops", severity="warning") is None
    assert world.value("hosts", sweep="nightly", status="ok") == 2
    assert world.value("hosts", sweep="nightly", status="critical") is None
    assert world.value("sweep_last_run_timestamp_seconds", sweep="nightly") == START.timestamp()
    assert (world.value("sweep_last_seconds", sweep="nightly"), world.value("sweep_missed", sweep="nightly")) == (
        12.5,
        1,
    )
    assert "node-" not in str(list(world.metrics.registry.collect()))


async def test_queue_store_size_and_readiness_gauges_are_refreshed(world: GaugeHarness) -> None:
    await world.gauges.refresh()
    assert (world.value("queue", where="slack"), world.value("store_bytes")) == (3, 4096)
    assert world.value("ready", check="slack") == 1
    world.health_error = "not connected"
    await world.gauges.refresh()
    assert world.value("ready", check="slack") == 0


OUTPUTS_BY_OUTCOME: dict[str, ProgramOutput | HostFailure] = {
    "ok": ProgramOutput(b"", 0, root=True, root_reason="", host_key="", round_trips=1),
    "lost": ProgramOutput(b"", None, root=True, root_reason="", host_key=""),
    "timeout": ProgramOutput(b"", None, root=True, root_reason="", host_key="", timed_out=True),
    "truncated": ProgramOutput(b"", 0, root=True, root_reason="", host_key="", truncated=True),
    "unreachable": HostFailure(cause=FailureCause.UNREACHABLE, reason="no route", remedy=""),
}


class StubShell:
    def __init__(self, output: ProgramOutput | HostFailure) -> None:
        self.output = output
        self.closed = False

    async def run(self, *_: Any, **__: Any) -> ProgramOutput | HostFailure:
        return self.output

    async def close(self) -> None:
        self.closed = True


@pytest.mark.parametrize("outcome", OUTPUTS_BY_OUTCOME)
async def test_counting_shell_passes_results_through_and_records_metrics(world: GaugeHarness, outcome: str) -> None:
    inner_shell = StubShell(OUTPUTS_BY_OUTCOME[outcome])
    shell = CountingShell(inner_shell, world.metrics, "visit")
    assert await shell.run(HOST, "true", deadline=1, max_bytes=1) is OUTPUTS_BY_OUTCOME[outcome]
    await shell.close()
    assert inner_shell.closed
    assert world.value("visits_total", kind="visit", outcome=outcome) == 1
    assert world.value("visit_seconds_count", kind="visit") == 1
    assert world.value("ssh_trips_total") == (0 if outcome == "unreachable" else 1)
