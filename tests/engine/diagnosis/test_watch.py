"""A watch reports what any of its visits saw. Its visits are real diagnoses, in simulated time."""

from collections.abc import Sequence
from datetime import timedelta

import pytest

from bot.core.errors import RequestError
from bot.core.people import Actor
from bot.core.report.report import Report, Status
from bot.core.report.request import RunProgress, RunRequest
from bot.core.report.verdict import build_verdict
from bot.core.status.finding import FindingState, finding_status
from bot.core.timestamps import parse_timestamp
from bot.core.visit.snapshot import VisitResult
from bot.engine.diagnosis.watch import watch_hosts
from tests.fakes.fleet import UNREADABLE, Fleet, full

ALICE = Actor("slack", "T0TEAM:U0ALICE")


async def watch(fleet: Fleet, visits: Sequence[VisitResult], told: list[RunProgress]) -> Report:
    """Watch for 30 s. Each visit takes 3 s."""
    results = iter(visits)

    def visit() -> VisitResult:
        fleet.clock.tick(3)
        return next(results)

    async def sleep(seconds: float) -> None:
        fleet.clock.tick(seconds)

    fleet.eyes.hosts = {"node-1": visit}
    ask = RunRequest(ALICE, "node-1", channel="C1", run="r1", watch=30)
    return await watch_hosts(fleet.desk().diagnose, ask, told.append, lambda: fleet.clock.now().timestamp(), sleep)


async def test_a_fault_that_is_over_by_the_last_visit_is_reported_with_its_count_and_times() -> None:
    fleet, told = Fleet(), list[RunProgress]()
    begun = fleet.clock.now()
    report = await watch(fleet, [full(), full(80), full(80), full()], told)
    assert report.watch is not None
    assert (report.watch.visits, report.watch.period.end) == (4, begun + timedelta(seconds=33))
    (seen,) = report.watch.sightings
    assert (seen.visits, (seen.period.start - begun).seconds, (seen.period.end - begun).seconds) == (2, 10, 23)
    (host,) = report.hosts
    assert (host.status, [finding.period for finding in host.findings]) == (Status.WARNING, [seen.period])
    (fault,) = await fleet.history.faults(since=begun)
    status = finding_status(fault, (), found=parse_timestamp(build_verdict(report).started))
    assert status.state is FindingState.OPEN, "the last visit alone does not show that it is resolved"
    assert [cause.news for cause in build_verdict(report).causes] == ["Not seen in the last visit"]
    assert "queue-full" not in host.healthy
    assert (told[-1].done, told[-1].total, told[-1].say) == (30, 30, "3 visits, 1 problem so far")


async def test_a_failed_visit_keeps_a_watch_from_being_healthy() -> None:
    report = await watch(Fleet(), [full(), UNREADABLE, full(), full()], [])
    assert report.hosts[0].status is Status.UNKNOWN
    assert [one.reason for one in build_verdict(report).unknown] == ["1 of 4 visits failed: connection refused"]


async def test_its_visits_alone_do_not_keep_a_sweep_from_reporting_a_fault() -> None:
    fleet = Fleet()
    await watch(fleet, [full(80)] * 4, [])
    fleet.eyes.hosts = {"node-1": full(80)}
    await fleet.sweep()
    assert fleet.herald.news() == [("new", "queue-full", "node-1")]


async def test_a_large_target_is_refused_before_any_visit() -> None:
    fleet = Fleet(hosts=21)
    with pytest.raises(RequestError, match="limited to 20 hosts"):
        await fleet.desk().diagnose(RunRequest(ALICE, "all", watch=30), lambda _: None)
    assert fleet.eyes.reads == 0
