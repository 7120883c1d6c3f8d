"""Rolls back a change on a demo host."""

from bot.core.change.approval import ChangeState
from bot.core.people import AccountStatus
from tests.lab.session import ALICE, BOB, LabSession


async def roll_back(netdiag: LabSession, change: str) -> bool:
    """Request a rollback, and approve it as another user."""
    rollback = await netdiag.app.operations.revert(change, AccountStatus(BOB))
    await netdiag.app.operations.approve(rollback.change.id, AccountStatus(ALICE))
    return (await netdiag.app.change_service.wait_until_settled(rollback.change.id)).state is ChangeState.DONE
