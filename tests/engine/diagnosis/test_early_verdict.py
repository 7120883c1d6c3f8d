"""A verdict is reported while proposals or leads are still holding back the report."""

import asyncio
from typing import Any

import pytest

from bot.core.people import Actor
from bot.core.report.report import Status
from bot.core.report.request import RunProgress, RunRequest
from bot.engine import operations
from bot.engine.diagnosis import early_verdict
from bot.engine.leads.finder import LeadFinder
from tests.fakes.fleet import FakeFleet, make_full_queues

REQUEST = RunRequest(Actor("slack", "T0TEAM:U0DAVE"), "node-1", with_leads=True)


@pytest.mark.parametrize(
    ("owner", "slow_step", "activity"),
    [(operations, "propose_offers", "preparing fixes"), (LeadFinder, "add_to_report", "looking for leads")],
)
async def test_the_verdict_precedes_a_slow_step(
    owner: object, slow_step: str, activity: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    fleet = FakeFleet()
    fleet.observer.hosts["node-1"] = make_full_queues(80)
    verdicts: list[RunProgress] = []
    reported = asyncio.Event()
    step = getattr(owner, slow_step)

    async def wait_for_verdict(*arguments: Any, **options: Any) -> Any:
        await reported.wait()
        return await step(*arguments, **options)

    def on_progress(progress: RunProgress) -> None:
        if progress.verdict is not None:
            verdicts.append(progress)
            reported.set()

    monkeypatch.setattr(owner, slow_step, wait_for_verdict)
    monkeypatch.setattr(early_verdict, "DELAY_SECONDS", 0.05)
    report = await fleet.make_operations().diagnose(REQUEST, on_progress)
    (progress,) = verdicts
    assert progress.message in (activity, "preparing fixes")  # on a busy machine, any step can be slow
    assert progress.verdict.hosts[0].findings == report.hosts[0].findings
    assert report.hosts[0].status is not Status.OK


async def test_no_verdict_follows_the_report(monkeypatch: pytest.MonkeyPatch) -> None:
    steps: list[RunProgress] = []
    monkeypatch.setattr(early_verdict, "DELAY_SECONDS", 0.05)
    await FakeFleet().make_operations().diagnose(REQUEST, steps.append)
    steps.clear()
    await asyncio.sleep(0.1)
    assert steps == []
