"""Sweeps and diagnoses after a finding is marked as expected, or silenced on its own."""

import pytest

from bot.core.errors import RequestError
from bot.core.faults.silence import SilenceRequest
from bot.core.report.report import Status
from bot.engine.faults.silences import SilenceService
from tests.fakes.approval import ALICE, slack
from tests.fakes.fleet import Fleet, full

PORT_80 = SilenceRequest("node-1", "queue-full port=80", None, "a load generator")


@pytest.fixture
def fleet() -> Fleet:
    return Fleet()


@pytest.fixture
def desk(fleet: Fleet) -> SilenceService:
    return SilenceService(fleet.history, fleet.journal, fleet.policy, fleet.clock, fleet.inventory, fleet.playbooks)


async def sweep(fleet: Fleet, *ports: int) -> list[str]:
    """The updates of one sweep, a day after the last one, so that a reminder would be due."""
    fleet.eyes.hosts = {"node-1": full(*ports)}
    digest = (await fleet.sweep(after=86_400)).digest
    assert digest is not None
    return [*(str(item.news) for item in digest.items), *(held.why for held in digest.held)]


@pytest.mark.parametrize("first", [(), (80,)], ids=["gone at first", "still there"])
async def test_an_expected_finding_makes_no_more_messages_until_it_is_removed(
    fleet: Fleet, desk: SilenceService, first: tuple[int, ...]
) -> None:
    assert await sweep(fleet, 80) == ["new"]
    made = await desk.add(PORT_80, slack(ALICE))
    assert [await sweep(fleet, *ports) for ports in (first, (80,), (80,), (), (80,), (), (80,))] == [[]] * 7
    await desk.end(made.id, slack(ALICE))
    assert await sweep(fleet, 80) == ["new"]


async def test_another_subject_on_the_same_host_is_still_reported(fleet: Fleet, desk: SilenceService) -> None:
    await desk.add(PORT_80, slack(ALICE))
    assert [await sweep(fleet, 80), await sweep(fleet, 80, 8080), await sweep(fleet, 80)] == [[], ["new"], ["resolved"]]


async def test_a_diagnosis_is_ok_and_names_it_only_on_that_host(fleet: Fleet, desk: SilenceService) -> None:
    await sweep(fleet, 80)
    await desk.add(PORT_80, slack(ALICE))
    fleet.eyes.hosts["node-2"] = full(80, host="node-2")
    report = await fleet.ask("node-1,node-2")
    assert [(host.status, [one.why for one in host.expected]) for host in report.hosts] == [
        (Status.OK, ["a load generator"]),
        (Status.WARNING, []),
    ]
    assert report.still_open == ()


async def test_a_specific_silence_holds_back_only_its_subject(fleet: Fleet, desk: SilenceService) -> None:
    await desk.add(SilenceRequest("node-1", "port=80", 7 * 86_400, "a load test"), slack(ALICE))
    assert await sweep(fleet, 80, 8080) == ["new", f"silenced by slack:{ALICE}: a load test"]


async def test_it_needs_the_permission_of_a_silence(fleet: Fleet, desk: SilenceService) -> None:
    with pytest.raises(RequestError, match="may not manage silences"):
        await desk.add(PORT_80, slack("T0TEAM:U0MALLORY"))
    assert fleet.journal.events[-1].kind == "SilenceRefused"
