"""Lines of the bot's own log are safe to show, can be parsed and contain no secrets."""

import json
import logging

import pytest
import structlog

from bot.cli.logs import configure_logging
from bot.settings import load_settings


def fail(token: str) -> None:
    raise ValueError(f"refused {len(token)} characters")


def test_json_log_line_has_the_event_and_a_traceback_without_locals(capsys: pytest.CaptureFixture[str]) -> None:
    configure_logging(load_settings({"log_format": "json"}))
    try:
        fail("xoxb-secret")
    except ValueError:
        structlog.get_logger().exception("slack refused", host="node-3\x1b[2J")
    line = capsys.readouterr().err
    entry = json.loads(line)
    assert (entry["event"], entry["level"]) == ("slack refused", "error")
    assert "\x1b" not in entry["host"]
    assert "refused 11 characters" in entry["exception"]
    assert "xoxb" not in line.replace('fail("xoxb-secret")', "").replace('fail(\\"xoxb-secret\\")', "")


@pytest.mark.parametrize("form", ["console", "json"])
def test_control_characters_in_log_values_are_escaped(form: str, capsys: pytest.CaptureFixture[str]) -> None:
    configure_logging(load_settings({"log_format": form}))
    structlog.get_logger().warning("odd", said="a\x1b]0;title\x07b\u202ec")
    logging.getLogger("other").warning("said %s", "\x1b[31mred")
    out = capsys.readouterr().err
    assert len(out.splitlines()) == 2
    assert not {"\x1b", "\x07", "\u202e"} & set(out)


def test_the_level_is_as_configured(capsys: pytest.CaptureFixture[str]) -> None:
    configure_logging(load_settings({"log_level": "warning"}))
    structlog.get_logger().info("quiet")
    structlog.get_logger().warning("loud")
    assert [line.split()[-1] for line in capsys.readouterr().err.splitlines()] == ["loud"]
