"""The parsers' fast paths give the same results as the slow paths."""

import re
from ipaddress import ip_interface

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from bot.core.visit.probe import ParseError
from bot.probes import kernel_tables
from bot.probes._shared.text import parse_address_row, parse_number, parse_numbers, split_by_namespace

_WORDS = st.integers(-(2**70), 2**70).map(str) | st.sampled_from(["", "-0", "007", "+5", "1_0", "1,2", "1.5", "\u0661"])


@given(st.lists(_WORDS, max_size=5))
@example([""])
def test_batch_number_parsing_matches_single_parsing(words: list[str]) -> None:
    try:
        expected = list(map(parse_number, words))
    except ParseError as error:
        with pytest.raises(ParseError, match=f"^{re.escape(str(error))}$"):
            parse_numbers(words)
    else:
        assert parse_numbers(words) == expected


@given(st.lists(st.integers(0, 300), min_size=4, max_size=4), st.integers(0, 40))
def test_address_parsing_matches_the_ipaddress_module(parts: list[int], length: int) -> None:
    cidr = f"{'.'.join(map(str, parts))}/{length}"
    row = f"2: eth0    inet {cidr} scope global eth0"
    try:
        expected = str(ip_interface(cidr))
    except ValueError:
        with pytest.raises(ParseError, match="expected an address"):
            parse_address_row(row)
    else:
        assert parse_address_row(row) == ("eth0", expected)


def test_a_counter_of_more_than_32_bits_is_read_whole() -> None:
    lines = ["entries lookups", "00000002 1ffffffff", "00000002 00000001"]
    assert kernel_tables.parse_table(lines) == {"entries": 2, "lookups": 1 << 33}


@pytest.mark.parametrize("text", ["rows\nin 7\n", "in seven\n"])
def test_rows_are_split_by_namespace(text: str) -> None:
    assert split_by_namespace("in 7\na\nb\nin 8\nin 7\nc", "a row") == {"7": "a\nb\nc", "8": ""}
    with pytest.raises(ParseError, match="expected a row, got"):
        split_by_namespace(text, "a row")
