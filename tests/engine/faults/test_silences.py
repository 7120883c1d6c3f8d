"""Tests the silence commands: permissions, log entries, and which silences are active."""

import re
from collections.abc import Callable
from datetime import timedelta

import pytest

from bot.core.errors import RequestError
from bot.core.faults.silence import SilenceRequest
from bot.engine.faults.silences import SilenceService
from bot.engine.ports.store import StoreUnavailable
from tests import phrases
from tests.fakes.approval import ALICE, BOB, make_slack_account
from tests.fakes.fleet import FakeFleet

SILENCE_REQUEST = SilenceRequest("node-1,node-2", "queue-*", 7_200, "a load test")


@pytest.fixture
def fleet() -> FakeFleet:
    return FakeFleet()


@pytest.fixture
def silences(fleet: FakeFleet) -> SilenceService:
    return SilenceService(fleet.history, fleet.store, fleet.policy, fleet.clock, fleet.inventory, fleet.playbooks)


def list_audit_events(fleet: FakeFleet) -> list[tuple[str, str]]:
    return [(event.kind, event.actor) for event in fleet.store.events if event.kind != "PolicyChanged"]


async def test_silence_is_logged_listed_and_can_be_ended_by_another_user(
    fleet: FakeFleet, silences: SilenceService
) -> None:
    silence = await silences.add(SILENCE_REQUEST, make_slack_account(ALICE))
    shorter = await silences.add(SilenceRequest("all", "*", 600, "x"), make_slack_account(ALICE))
    assert list(await silences.list()) == [shorter, silence]
    ended = await silences.end(silence.id, make_slack_account(BOB))
    assert ended.ended == fleet.clock.now()
    assert list(await silences.list()) == [shorter]
    assert list_audit_events(fleet) == [
        ("SilenceAdded", f"slack:{ALICE}"), ("SilenceAdded", f"slack:{ALICE}"), ("SilenceEnded", f"slack:{BOB}"),
    ]  # fmt: skip
    fleet.clock.time += timedelta(hours=1)
    assert list(await silences.list()) == []


@pytest.mark.parametrize(
    ("ask", "fault"),
    [
        (
            lambda silences: silences.add(SILENCE_REQUEST, make_slack_account("T0TEAM:U0MALLORY")),
            phrases.may_not_silence("alice"),
        ),
        (
            lambda silences: silences.add(SilenceRequest("node-9", "*", 600, "x"), make_slack_account(ALICE)),
            phrases.unknown_target("node-9", "node-3"),
        ),
        (
            lambda silences: silences.add(SilenceRequest("all", "queue-ful", 600, "x"), make_slack_account(ALICE)),
            'did you mean "queue-full"',
        ),
        (
            lambda silences: silences.add(SilenceRequest("all", "*", 31 * 86_400, "x"), make_slack_account(ALICE)),
            "30 days",
        ),
    ],
)
async def test_refused_silence_gives_a_reason_and_is_logged(
    fleet: FakeFleet, silences: SilenceService, ask: Callable[..., object], fault: str
) -> None:
    with pytest.raises(RequestError, match=re.escape(fault)):
        await ask(silences)  # type: ignore[misc]
    assert [kind for kind, _ in list_audit_events(fleet)] == ["SilenceRefused"]
    assert list(await silences.list()) == []


async def test_ending_an_unknown_silence_suggests_the_nearest_id(silences: SilenceService) -> None:
    silence = await silences.add(SILENCE_REQUEST, make_slack_account(ALICE))
    with pytest.raises(RequestError, match=f'did you mean "{silence.id}"'):
        await silences.end(f"{silence.id}0", make_slack_account(ALICE))


async def test_silence_is_not_added_if_it_cannot_be_logged(fleet: FakeFleet, silences: SilenceService) -> None:
    await silences.list()
    fleet.store.down = "disk full"
    with pytest.raises(StoreUnavailable):
        await silences.add(SILENCE_REQUEST, make_slack_account(ALICE))
    assert not fleet.history.stored_silences


@pytest.mark.parametrize("finding", ["limit-forecast", "outlier", "setting-differs", "setting-changed", "host-unread"])
async def test_finding_that_is_not_from_a_playbook_can_be_silenced(silences: SilenceService, finding: str) -> None:
    silence = await silences.add(SilenceRequest("node-1", finding, 600, "an experiment"), make_slack_account(ALICE))
    assert silence.findings == finding
