"""Diagnoses the demo's node-3, approves its fix, and prints the seconds until it is fixed.

It runs with the source tree of each release, so it uses only what they all have.
"""

import asyncio
import tempfile
import time
from pathlib import Path

from bot.app import open_app
from bot.core.change.approval import Effect
from bot.core.people import AccountStatus, Actor
from bot.core.report.request import RunRequest
from bot.settings import CHECKED_OUT_PLAYBOOKS, Settings
from netdiag_demo import Fleet
from netdiag_demo.fleet import inventory_files

REQUESTER, *APPROVERS = (Actor("terminal", name) for name in ("alice", "bob", "carol"))


class _Accounts:
    """The demo's users have no accounts on this machine."""

    async def get_account(self, key: str) -> AccountStatus:
        return AccountStatus(Actor("terminal", key.removeprefix("terminal:")))


async def _time_fix(directory: Path) -> float:
    people = {actor.id: {"terminal": actor.id} for actor in (REQUESTER, *APPROVERS)}
    async with Fleet.up(directory / "fleet", people=people) as fleet:
        if hasattr(inventory_files, "declare_http_check"):  # as `netdiag demo` does since 0.7.0
            inventory_files.declare_http_check(fleet.inventory_dir)
        settings = Settings(state=directory / "state", inventory=fleet.inventory_dir, playbooks=CHECKED_OUT_PLAYBOOKS)
        async with open_app(settings) as app:
            app.directory.directories["terminal"] = _Accounts()
            report = await app.operations.diagnose(RunRequest(REQUESTER, "node-3"), lambda _: None)
            (proposal,) = report.hosts[0].proposals
            for approver in APPROVERS:
                await app.operations.approve(proposal.change, AccountStatus(approver))
            approved = time.monotonic()
            record = await app.change_service.wait_until_settled(proposal.change)
            if record.effect is not Effect.RESOLVED:
                raise RuntimeError(f"not fixed: {record.effect_note or record.reason}")
            return time.monotonic() - approved


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="netdiag-approval-") as name:
        print(asyncio.run(_time_fix(Path(name))))
