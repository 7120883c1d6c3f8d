"""`diff` and `what changed` are one command, and its answer shows the latest changes."""

import json
from datetime import UTC, datetime

import pytest

from bot.adapters.slack.inbound.diff import answer_diff
from bot.adapters.slack.language.command import Command, CommandWord
from bot.adapters.slack.language.parser import parse_command
from bot.core.people import Actor
from bot.core.trends.config_changes import ConfigChange, ConfigDiff
from tests.fakes.hostile_text import join_runs


@pytest.mark.parametrize(
    ("typed", "since"),
    [
        ("diff web-1", ""),
        ("diff web-1 2h", "2h"),
        ("what changed web-1", ""),
        ("What's changed on web-1 since 2h?", "2h"),
    ],
)
def test_diff_can_be_phrased_as_a_question(typed: str, since: str) -> None:
    assert parse_command(typed, (), ("web-1",)) == Command(CommandWord.DIFF, "web-1", rest=since)


@pytest.mark.asyncio
async def test_a_long_answer_keeps_the_latest_changes() -> None:
    now = datetime(2030, 5, 13, tzinfo=UTC)
    changes = [ConfigChange(now, "host", "link", f"eth{n} mtu", "1500", "1400") for n in range(40)]

    async def read_diff(host: str, _since: str, _actor: Actor) -> ConfigDiff:
        return ConfigDiff(host, now, read=True, changes=changes, missing=())

    answer = await answer_diff(read_diff, Command(CommandWord.DIFF, "web-1"), Actor("slack", "U1"))
    blocks_json = json.dumps(join_runs(answer.blocks), ensure_ascii=False)
    assert (changes[-1].text in blocks_json, changes[0].text in blocks_json) == (True, False)
    assert "netdiag diff web-1" in blocks_json
