"""Runs the application on a fleet of the lab: diagnoses hosts and approves changes."""

import contextlib
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

from bot.app import App, open_app
from bot.core.change.approval import ChangeRecord, Transitioned
from bot.core.people import Actor
from bot.core.report.report import HostReport, Proposal
from bot.core.report.request import RunRequest
from bot.settings import Settings
from netdiag_demo import Fleet
from tests.lab.books import PLAYBOOKS

PEOPLE = {"alice": {"terminal": "root"}, "bob": {"terminal": "daemon"}, "carol": {"terminal": "nobody"}}
ASKER = Actor("terminal", "root", "root")


@dataclass
class Desk:
    """The application, as the terminal uses it."""

    fleet: Fleet
    app: App

    async def look(self, host: str, *playbooks: str) -> HostReport:
        """Return the findings of `netdiag run HOST`."""
        report = await self.app.desk.diagnose(RunRequest(ASKER, host, playbooks), lambda _told: None)
        return report.hosts[0]

    async def carry(self, proposal: Proposal) -> ChangeRecord:
        """Approve a change as the two other people, as far as needed, and apply it."""
        return await self.finish(proposal.change)

    async def finish(self, change: str) -> ChangeRecord:
        """Do the same for a change by its id. Used for next steps that netdiag proposes itself."""
        for name in ("daemon", "nobody"):
            standing = await self.app.directory.standing(f"terminal:{name}")
            decision = await self.app.desk.approve(change, standing)
            assert isinstance(decision, Transitioned) or name == "nobody", decision
        record = await self.app.remedy.finish(change)
        assert record is not None
        return record


@contextlib.asynccontextmanager
async def desk(fleet: Fleet, state: Path, window: float = 2.0) -> AsyncIterator[Desk]:
    """Start the application on a fleet."""
    settings = Settings(state=state, inventory=fleet.inventory_dir, playbooks=PLAYBOOKS, window=window, concurrency=8)
    async with open_app(settings) as app:
        yield Desk(fleet, app)


def offered(report: HostReport, finding: str, action: str) -> Proposal:
    """Return the proposal of an action for a finding. It must not be refused."""
    found = [one for one in report.proposals if one.for_ == finding and one.action == action]
    assert len(found) == 1, [(one.for_, one.action, one.refused) for one in report.proposals]
    assert found[0].refused is None, found[0].refused
    return found[0]
