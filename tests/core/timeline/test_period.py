"""The start and end of a period."""

from datetime import UTC, datetime

import pytest

from bot.core.errors import RequestError
from bot.core.timeline.period import parse_period, parse_since

NOW = datetime(2030, 5, 13, 21, 49, tzinfo=UTC)


@pytest.mark.parametrize(
    ("since", "until", "expected"),
    [
        ("21:00", "23:00", "13 21:00 to 13 23:00"),
        ("22:00", "23:00", "12 22:00 to 12 23:00"),
        ("23:00", "01:00", "12 23:00 to 13 01:00"),
        ("2030-05-13", "2030-05-13", "13 00:00 to 13 23:59"),
        ("yesterday", "yesterday", "12 00:00 to 12 23:59"),
        ("yesterday 14:00", "today 09:00", "12 14:00 to 13 09:00"),
        ("2030-05-01 14:00", "16:00", "01 14:00 to 01 16:00"),
        ("2d", "15:00", "11 21:49 to 13 15:00"),
        ("3 hours ago", "1h", "13 18:49 to 13 20:49"),
    ],
)
def test_a_period_covers_what_was_typed(since: str, until: str, expected: str) -> None:
    start, end = parse_period(since, until, NOW)
    assert f"{start:%d %H:%M} to {end:%d %H:%M}" == expected


@pytest.mark.parametrize(
    ("since", "until"), [("1h", "2h"), ("15:00", "14:00"), ("14:00", "14:00"), ("today", "yesterday")]
)
def test_an_empty_period_is_an_error(since: str, until: str) -> None:
    with pytest.raises(RequestError, match="the period is empty"):
        parse_period(since, until, NOW)


@pytest.mark.parametrize("since", ["0s", "2030-05-14"])
def test_a_period_that_ends_now_must_start_in_the_past(since: str) -> None:
    with pytest.raises(RequestError, match="the period is empty"):
        parse_since(since, NOW)
