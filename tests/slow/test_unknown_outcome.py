"""Slack's messages follow a change whose response was lost."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.status.team import IMPACT, Team, message_text, open_team
from tests.support.waiting import async_wait_until


@pytest.fixture
async def team(tmp_path: Path) -> AsyncIterator[Team]:
    async with open_team(tmp_path) as running_team:
        yield running_team


async def test_an_unknown_outcome_is_replaced_in_every_message_once_it_is_known(team: Team) -> None:
    await team.type("node-3")
    record = await team.pending()
    shell = team.hosts.harnesses["node-3"].shell
    shell.cut["apply"] = "before"
    await team.press("bob", record, "change.approve")
    await team.wait_for_message(IMPACT, "Outcome unknown")
    shell.cut.clear()

    async def has_failed() -> bool:
        await team.pass_time(120)
        return bool(await team.changes("failed"))

    await async_wait_until(has_failed)
    await team.wait_for_message(IMPACT, "Not fixed")
    await team.slack.wait_until(
        lambda: not any("unknown" in message_text(message).lower() for message in team.messages())
    )
