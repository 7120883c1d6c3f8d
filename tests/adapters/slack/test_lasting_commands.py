"""The typed requests for temporary and lost changes only list them."""

import pytest

from bot.adapters.slack.language.command import Command, CommandWord
from bot.adapters.slack.language.parser import parse_command


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("changes lost", Command(CommandWord.CHANGES, rest="lost")),
        ("changes Temporary web-1", Command(CommandWord.CHANGES, "web-1", rest="temporary")),
        ("changes web-1 lost", Command(CommandWord.CHANGES, "web-1", rest="lost")),
        ("changes list --lost --host web-1", Command(CommandWord.CHANGES, "web-1", rest="lost")),
        ("persist c0123456789ab", Command(CommandWord.PERSIST, "c0123456789ab")),
        ("make it permanent", Command(CommandWord.PERSIST)),
    ],
)
def test_the_request_is_understood(text, command):
    assert parse_command(text, (), ["web-1"]) == command
