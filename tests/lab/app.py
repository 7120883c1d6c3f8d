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
from tests.lab.playbooks import PLAYBOOKS

PEOPLE = {"alice": {"terminal": "root"}, "bob": {"terminal": "daemon"}, "carol": {"terminal": "nobody"}}
REQUESTER = Actor("terminal", "root", "root")


@dataclass
class LabApp:
    """The application, as the terminal uses it."""

    fleet: Fleet
    app: App

    async def diagnose(self, host: str, *playbooks: str) -> HostReport:
        """Return the findings of `netdiag run HOST`."""
        report = await self.app.operations.diagnose(RunRequest(REQUESTER, host, playbooks), lambda _progress: None)
        return report.hosts[0]

    async def approve_and_apply(self, proposal: Proposal) -> ChangeRecord:
        """Approve a change as the two other people, as far as needed, and apply it."""
        return await self.finish(proposal.change)

    async def finish(self, change: str) -> ChangeRecord:
        """Do the same for a change by its id. Used for next steps that netdiag proposes itself."""
        for name in ("daemon", "nobody"):
            account = await self.app.directory.get_account(f"terminal:{name}")
            decision = await self.app.operations.approve(change, account)
            assert isinstance(decision, Transitioned) or name == "nobody", decision
        record = await self.app.change_service.wait_until_settled(change)
        assert record is not None
        return record


@contextlib.asynccontextmanager
async def open_lab_app(fleet: Fleet, state: Path, window: float = 2.0) -> AsyncIterator[LabApp]:
    """Start the application on a fleet."""
    settings = Settings(state=state, inventory=fleet.inventory_dir, playbooks=PLAYBOOKS, window=window, concurrency=8)
    async with open_app(settings) as app:
        yield LabApp(fleet, app)


def get_proposal(report: HostReport, finding: str, action: str) -> Proposal:
    """Return the proposal of an action for a finding. It must not be refused."""
    matches = [proposal for proposal in report.proposals if proposal.for_ == finding and proposal.action == action]
    assert len(matches) == 1, report.model_dump_json(include={"findings", "undecided", "proposals"})
    assert matches[0].refused is None, matches[0].refused
    return matches[0]
