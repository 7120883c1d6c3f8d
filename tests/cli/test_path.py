"""`netdiag path` prints what happened to the packets, and writes their headers where permitted."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from bot.core.path.answer import PathCapture, PathReport, PathStatus
from bot.core.path.question import PathQuestion
from bot.engine.operations import OperationsService
from tests import phrases

CAPTURE_LINES = ("0.0 s: web-1 sends SYN. It leaves gw-1 on wan, and is not seen on db-1.", "db-1 sends no reply.")


async def trace_path(_: OperationsService, question: PathQuestion, *_more: Any) -> PathReport:
    return PathReport(
        run="r1", started="", seconds=9, from_=question.source, to=question.target, protocol="tcp",
        status=PathStatus.BROKEN, summary="web-1 cannot reach db-1:5432: connection timed out",
        capture=PathCapture(seconds=9, packets=3, lines=CAPTURE_LINES, file=b"headers") if question.capture else None,
    )  # fmt: skip


def test_capture_file_is_saved_with_mode_600(
    netdiag: Callable[..., Any], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(OperationsService, "trace_path", trace_path)
    file = tmp_path / "headers.pcapng"
    result = netdiag("path", "web-1", "db-1:5432", "--save", file)
    assert result.exit_code == 1
    assert (file.read_bytes(), file.stat().st_mode & 0o777) == (b"headers", 0o600)
    assert f"wrote 3 packets to {file}" in result.stderr
    assert [line.strip() for line in result.stdout.splitlines()[-3:]] == [
        "captured  3 packets, headers only",
        *CAPTURE_LINES,
    ]


def test_capture_is_refused_for_unauthorized_users_or_an_unwritable_file(
    netdiag: Callable[..., Any], tmp_path: Path
) -> None:
    file = tmp_path / "headers.pcapng"
    unauthorized_result = netdiag("path", "here", "here:22", "--save", file)
    assert phrases.CAPTURE_REFUSED in str(unauthorized_result.exception)
    assert not file.exists()
    unwritable_result = netdiag("path", "here", "here:22", "--save", tmp_path)
    assert "choose another file" in str(unwritable_result.exception)
