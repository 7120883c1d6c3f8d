"""Words that were copied from a log find their line."""

import pytest

from bot.core.show.line_search import search_lines

LINES = ("level=error file descriptor limit", "upstream 10.8.0.3 not found", "10:40 [warn] file=a.py OOM")


@pytest.mark.parametrize(
    ("match", "found"),
    [
        ("level=error", [0]),
        ("File descriptor", [0]),
        ("'descriptor file'", []),
        ("not found", [1]),
        ("[warn] file=a.py", [2]),
        ("not permitted", []),
        ("not 10.8.0.3", [0, 2]),
        ("level=a,b", []),
        ("22", []),
        ("oom,limit", [0, 2]),
        ("10.8.0.0/16", [1]),
        ("file=*.log text!=upstream", [0, 2]),
    ],
)
def test_a_filter_selects_the_lines_with_its_words(match, found):
    rows = [{"file": "/var/log/shop.log", "number": number, "text": text} for number, text in enumerate(LINES)]
    assert [row["number"] for row in search_lines(rows, match).rows] == found
