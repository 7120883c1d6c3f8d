"""Sweep runs and visit results to store."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from bot.core.faults.fault import Fault
from bot.core.report.report import HostReport, Status
from bot.core.sweep.digest import Digest
from bot.core.sweep.run import RunPhase, SweepRun
from bot.engine.ports.store import VisitResults
from tests.fakes.clock import START

LEASE_SECONDS = 60.0


def make_sweep_run(due: datetime = START, *, owner: str = "one", beat: datetime = START, **fields: Any) -> SweepRun:
    values: dict[str, Any] = {"sweep": "fleet", "phase": RunPhase.RUNNING, "run": "r1", "begun": beat}
    return SweepRun(due=due, owner=owner, beat=beat, **(values | fields))


def make_digest(**fields: Any) -> Digest:
    values: dict[str, Any] = {"sweep": "fleet", "due": START, "run": "r1", "begun": START, "seconds": 1.5}
    return Digest(**(values | {"hosts": {Status.OK: 2}} | fields))


def make_visit_results(
    *hosts: HostReport, at: datetime = START, faults: Sequence[Fault] = (), **fields: Any
) -> VisitResults:
    return VisitResults(at=at, run=fields.get("run", "r1"), hosts=hosts, faults=faults, sweep=fields.get("sweep", ""))
