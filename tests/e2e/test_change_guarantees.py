"""Approval guarantees on real hosts: no stale writes, a single execution, and approval by a second person."""

import asyncio

import pytest

from bot.core.change.approval import ChangeState, Declined, Transitioned
from tests.e2e.deployment import Deployment

pytestmark = [pytest.mark.needs("fleet"), pytest.mark.asyncio(loop_scope="module")]


async def test_manual_change_after_the_proposal_makes_it_stale(deployment: Deployment) -> None:
    proposal = await deployment.proposal()
    await deployment.fleet.exec_in_container("node-3", "nginx", ["sysctl", "-w", "net.core.somaxconn=256"])
    assert isinstance(await deployment.approve(proposal.change, "daemon"), Transitioned)
    record = await deployment.app.change_service.wait_until_settled(proposal.change)
    assert record.state is ChangeState.STALE, record.reason
    assert await deployment.read_somaxconn() == 256


async def test_concurrent_approvals_execute_once(deployment: Deployment) -> None:
    proposal = await deployment.proposal()
    decisions = await asyncio.gather(
        deployment.approve(proposal.change, "daemon"), deployment.approve(proposal.change, "nobody")
    )
    assert sorted(type(decision).__name__ for decision in decisions) == ["Declined", "Transitioned"]
    first, second = await asyncio.gather(
        deployment.app.change_service.wait_until_settled(proposal.change),
        deployment.app.change_service.wait_until_settled(proposal.change),
    )
    assert first.state is second.state is ChangeState.DONE
    assert (await deployment.events(proposal.change)).count("IntentWritten") == 1
    assert await deployment.read_somaxconn() == 4096


async def test_requester_cannot_approve_their_own_change(deployment: Deployment) -> None:
    proposal = await deployment.proposal()
    decision = await deployment.approve(proposal.change, "root")
    assert isinstance(decision, Declined)
    assert "someone else" in decision.reason
    assert (await deployment.record(proposal.change)).state is ChangeState.PENDING
    assert await deployment.read_somaxconn() == 128
