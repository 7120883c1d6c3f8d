"""Runs netdiag on a fleet as its user interfaces do: diagnose, approve as another person, check the result."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

from bot.app import App, open_app
from bot.core.change.approval import ChangeRecord
from bot.core.people import Actor, Standing
from bot.core.report.report import Finding, HostReport, Proposal, Risk, Status
from bot.core.report.request import RunRequest
from bot.settings import Settings
from netdiag_demo import Fleet
from tests.lab.books import PLAYBOOKS

ALICE, BOB, CAROL = (Actor("terminal", name) for name in ("alice", "bob", "carol"))


class Everybody:
    """Return fixed identities, so that alice and bob need no accounts on the machine that runs the tests."""

    async def standing(self, key: str) -> Standing:
        kind, _, name = key.partition(":")
        assert kind == "terminal"
        return Standing(Actor("terminal", name))


@dataclass(frozen=True, slots=True)
class Doctor:
    app: App

    async def look(self, host: str, *playbooks: str, **params: str) -> HostReport:
        """Diagnose a host as alice. Repeats the run if something is unknown, which happens on busy machines."""
        for _ in range(4):
            report = await self.app.desk.diagnose(RunRequest(ALICE, host, playbooks, params), lambda _: None)
            if report.hosts[0].status is not Status.UNKNOWN:
                break
        return report.hosts[0]

    async def cure(self, report: HostReport, finding: str) -> ChangeRecord:
        """Approve the proposal for a finding as bob, and as carol if its risk is high, and apply it."""
        proposed = proposal(report, finding)
        change = proposed.change
        await self.app.desk.approve(change, Standing(BOB))
        if proposed.risk is Risk.HIGH:
            await self.app.desk.approve(change, Standing(CAROL))
        return await self.app.remedy.finish(change)


def proposal(report: HostReport, finding: str) -> Proposal:
    """Return the proposal for a finding. It must be possible to approve it."""
    found = next(one for one in report.proposals if one.for_ == finding)
    assert found.refused is None, found.refused
    return found


def found(report: HostReport, name: str) -> Finding:
    """Return the only finding with this id."""
    one, *more = [finding for finding in report.findings if finding.id == name]
    assert not more
    return one


@asynccontextmanager
async def doctor(fleet: Fleet, state: Path) -> AsyncIterator[Doctor]:
    """Start netdiag on a fleet with an empty store."""
    settings = Settings(state=state, inventory=Path(fleet.inventory_dir), playbooks=PLAYBOOKS)
    async with open_app(settings) as app:
        app.directory.others["terminal"] = Everybody()
        app.remedy.confirm_within = 80  # a login to a guest takes seconds, and longer on a busy machine
        yield Doctor(app)
