"""A value that fits its limit exactly is logged whole; one more character is cut, and the log says so."""

import hashlib

import pytest

from bot.core.audit import limit_reason, limit_values
from bot.core.audit.limits import MAX_REASON_LENGTH


@pytest.mark.parametrize(("each", "whole"), [(5, 100), (100, 5)])
def test_a_text_is_cut_only_beyond_its_limit(each: int, whole: int) -> None:
    assert limit_values({"a": "abcde"}, each, whole) == ({"a": "abcde"}, {})
    original = {"characters": 6, "sha256": hashlib.sha256(b"abcdef").hexdigest()}
    assert limit_values({"a": "abcdef"}, each, whole) == ({"a": "abcd…"}, {"a": original})


def test_the_limit_applies_to_the_escaped_text() -> None:
    assert limit_values({"a": "ab\x1b"}, 6) == ({"a": r"ab\x1b"}, {})
    original = {"characters": 3, "sha256": hashlib.sha256(b"ab\x1b").hexdigest()}
    assert limit_values({"a": "ab\x1b"}, 3) == ({"a": "ab…"}, {"a": original})


def test_non_string_value_keeps_its_type_while_its_json_fits() -> None:
    assert limit_values({"a": [1, 2]}, 6) == ({"a": [1, 2]}, {})
    assert limit_values({"a": [1, 2]}, 5)[0] == {"a": "[1, …"}


@pytest.mark.parametrize(("whole", "second"), [(6, {"b": "def"}), (5, {"b": "d…"}), (4, {"b": "…"}), (3, {})])
def test_later_value_is_limited_by_the_remaining_budget(whole: int, second: dict[str, str]) -> None:
    limited_values, truncations = limit_values({"a": "abc", "b": "def", "empty": ""}, 100, whole)
    assert limited_values == {"a": "abc", **second, "empty": ""}
    assert list(truncations) == ([] if whole == 6 else ["b"])


def test_a_reason_is_cut_only_beyond_its_limit() -> None:
    longest = "x" * MAX_REASON_LENGTH
    assert limit_reason(f" {longest} ") == {"why": longest}
    assert limit_reason(f"{longest}x")["cut"]["why"]["characters"] == MAX_REASON_LENGTH + 1
