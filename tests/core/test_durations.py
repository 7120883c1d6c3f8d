"""Durations are parsed and formatted in their usual human-readable forms."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.core.durations import (
    MAX_DURATION_SECONDS,
    format_duration,
    format_duration_range,
    format_exact_duration,
    parse_duration,
    parse_seconds,
)
from bot.core.errors import RequestError

VALID_DURATIONS = {
    "90s": 90,
    "5m": 300,
    "1h30m": 5_400,
    "1h 30min": 5_400,
    "90 min": 5_400,
    "2d": 172_800,
    "3 days": 259_200,
    "1 week": 604_800,
    "2 HOURS": 7_200,
    "1 hr": 3_600,
    "2 wks": 1_209_600,
    "1.5h": 5_400,
    "500ms": 0.5,
    "0m": 0,
}
INVALID_DURATIONS = (
    "",
    "soon",
    "5",
    "h",
    "1h x",
    "-5m",
    "1 month",
    "1e3s",
    "5 minutesago",
    "\u0663h",
    f"{MAX_DURATION_SECONDS + 1}s",
)


@pytest.mark.parametrize(("text", "seconds"), VALID_DURATIONS.items(), ids=VALID_DURATIONS)
def test_common_duration_formats_are_parsed(text: str, seconds: float) -> None:
    assert parse_duration(text) == parse_duration(f"  {text} ") == seconds


@pytest.mark.parametrize("text", INVALID_DURATIONS, ids=repr)
def test_invalid_duration_is_rejected_with_an_example(text: str) -> None:
    with pytest.raises(RequestError, match=r"use 90s, |exceeds the limit"):
        parse_duration(text)


def test_the_error_quotes_the_text() -> None:
    with pytest.raises(RequestError) as exc_info:
        parse_duration("soon")
    assert str(exc_info.value) == '"soon" is not a duration; use 90s, 30m, 1h30m or 2d'


def test_parse_seconds_accepts_a_bare_number() -> None:
    assert (parse_seconds(" 0.5 "), parse_seconds("3s"), parse_seconds("2 min")) == (0.5, 3, 120)


@given(st.integers(0, MAX_DURATION_SECONDS))
def test_exact_duration_round_trips(seconds: int) -> None:
    assert parse_duration(format_exact_duration(seconds)) == seconds


@given(st.floats(0, MAX_DURATION_SECONDS))
def test_a_rounded_duration_is_off_by_a_tenth_at_most(seconds: float) -> None:
    assert parse_duration(format_duration(seconds)) == pytest.approx(seconds, rel=0.1, abs=0.05)


def test_a_range_names_its_unit_once() -> None:
    assert format_duration_range(1_500, 2_400) == "25 to 40 min"
    assert format_duration_range(3_000, 10_800) == "50 min to 3 h"
    assert format_duration_range(7_200, 7_250) == "about 2 h"
    assert format_duration_range(7_200, None) == "2 h or more"
