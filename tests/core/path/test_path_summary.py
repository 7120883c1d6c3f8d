"""Tests how the summary of a path is laid out, and reworded after a change."""

import pytest

from bot.core.path.answer import PathReport, describe_path_after_change, split_summary
from bot.core.path.question import PathQuestion, Protocol
from bot.core.path.verdict import AttemptResult, evaluate_path


def build_report(*outcomes: str) -> PathReport:
    question = PathQuestion(host="web-1", destination="db-1", port=80)
    verdict = evaluate_path(question, [AttemptResult(outcome, 2) for outcome in outcomes], (), reached_destination=True)
    return PathReport(
        run="r1", started="", seconds=1, from_=question.source, to=question.target, protocol="tcp",
        status=verdict.status,
        summary=verdict.summary, parts=verdict.parts,
    )  # fmt: skip


@pytest.mark.parametrize(
    ("outcomes", "expected"),
    [
        (["answered"], "web-1 reaches db-1:80 now, 1 of 1 attempts, 2 ms"),
        (["refused"], "web-1 still cannot reach db-1:80: connection refused"),
        ([], "it is unknown whether web-1 reaches db-1:80 now"),
        (["answered", "silent"], "1 of 2 connections from web-1 to db-1:80 failed: connection timed out"),
    ],
)
def test_the_summary_after_a_change_refers_to_the_earlier_result(outcomes: list[str], expected: str) -> None:
    assert describe_path_after_change(build_report(*outcomes)) == expected


@pytest.mark.parametrize(
    ("outcomes", "expected"),
    [
        (["answered"], ("web-1 reaches db-1:80", "1 of 1 attempts, 2 ms.")),
        (["connected"], ("web-1 reaches db-1:80", "The handshake succeeds, 1 of 1 attempts, 2 ms.")),
        (["refused"], ("web-1 cannot reach db-1:80", "Connection refused.")),
        ([], ("It is unknown whether web-1 reaches db-1:80", "")),
    ],
)
def test_the_summary_splits_into_a_heading_and_a_detail(outcomes: list[str], expected: tuple[str, str]) -> None:
    assert split_summary(build_report(*outcomes)) == expected


def test_summary_without_parts_is_not_split() -> None:
    report = build_report("refused").model_copy(update={"parts": None})
    assert (split_summary(report), describe_path_after_change(report)) == ((report.summary, ""), report.summary)


def test_udp_has_no_connection_that_times_out() -> None:
    question = PathQuestion(host="web-1", destination="db-1", port=53, protocol=Protocol.UDP)
    verdict = evaluate_path(question, [AttemptResult("silent", 2)], (), reached_destination=True)
    assert verdict.summary == "web-1 cannot reach db-1:53/udp: no reply"
