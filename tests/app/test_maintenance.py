"""Tests how the bot detects maintenance tasks from its files and its store."""

from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bot.app import open_app
from bot.app.maintenance import create_maintenance, describe_maintenance
from bot.core.maintenance import GRACE_PERIODS, MaintenanceKind
from bot.settings import load_settings

POLICY = """
people: {alice: {slack: U0ALICE}}
groups: {ops: [alice]}
rules: [{hosts: all, risk: [low], approve: {people: 1, from: [ops], ttl: 1h}}]
"""


class FakeFrontEnd:
    """A minimal fake front end. `token_problem` is why Slack refuses a token."""

    def __init__(self) -> None:
        self.token_problem = ""
        self.sent = list[tuple[str, str]]()
        self.notifier = SimpleNamespace(unwritable=SimpleNamespace(check=self.poll))

    async def poll(self, _channel: str) -> tuple[str, str]:
        return "", ""

    async def connected(self) -> bool:
        return True

    async def find_token_problem(self) -> str:
        return self.token_problem

    async def send_dm(self, user: str, _title: str, lines: list[str]) -> bool:
        self.sent += [(user, line) for line in lines]
        return True


async def test_users_are_notified_of_a_file_error_even_if_it_is_in_the_policy(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "hosts.yaml").write_text("hosts: {node-3: {address: 192.0.2.13}}\n")
    (tmp_path / "policy.yaml").write_text(POLICY)
    grace_periods: Any = GRACE_PERIODS
    for kind in MaintenanceKind:
        monkeypatch.setitem(grace_periods, kind, timedelta())
    chat: Any = FakeFrontEnd()
    settings = load_settings(environ={"NETDIAG_STATE": str(tmp_path / "state"), "NETDIAG_INVENTORY": str(tmp_path)})
    async with open_app(settings) as app:
        maintenance = create_maintenance(app, chat)
        assert await describe_maintenance(maintenance) == []
        (tmp_path / "policy.yaml").write_text(f"{POLICY}\nhalts: {{people: 2}}\n")
        for source in app.file_watcher.sources:
            source.current()
        chat.token_problem = "Slack refused the bot token (xoxb-...): token_revoked"
        assert [text.partition(":")[0] for _, text in await describe_maintenance(maintenance)] == [
            "Error in the policy configuration",
            "Slack refused the bot token (xoxb-...)",
        ]
        await maintenance.remind(await maintenance.poll())
    assert [(user, "halts" in line) for user, line in chat.sent] == [("U0ALICE", True), ("U0ALICE", False)]
