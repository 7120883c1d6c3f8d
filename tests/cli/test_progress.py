"""Without a terminal, an early verdict precedes a text report, and never a JSON document."""

import pytest

from bot.cli.progress import show_progress
from bot.core.report.request import RunProgress
from tests.adapters.slack.fake_slack import make_faulty_host, make_report

PRINTED = [
    "node-3  ✖ critical",
    "  ✖ node-3: nginx is dropping about 40 connections/s  accept-queue-overflow",
    "    nginx on 0.0.0.0:80: accept queue full, 129/128, +41.0/s dropped",
    "preparing fixes…",
    "",
]


@pytest.mark.parametrize(("is_text", "expected"), [(True, PRINTED), (False, [])])
def test_an_early_verdict_is_printed(is_text: bool, expected: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    with show_progress(is_text=is_text) as on_progress:
        on_progress(RunProgress("r1", 1, 1, "preparing fixes", verdict=make_report(make_faulty_host())))
    assert [line.rstrip() for line in capsys.readouterr().out.splitlines()] == expected
