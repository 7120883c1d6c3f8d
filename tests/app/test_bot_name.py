"""A bot has the same name after a restart, and no two have one at the same time."""

import errno
import fcntl
import os
from pathlib import Path

import pytest

from bot.app.bot_name import hold_bot_name


def test_bot_name_is_reused_after_it_is_released(tmp_path: Path) -> None:
    with hold_bot_name(tmp_path) as first:
        with hold_bot_name(tmp_path) as second:
            assert first != second
        with hold_bot_name(tmp_path) as reused_name:
            assert reused_name == second
    with hold_bot_name(tmp_path) as reused_name:
        assert reused_name == first


def test_lock_file_with_a_different_mtime_gives_a_different_name(tmp_path: Path) -> None:
    with hold_bot_name(tmp_path) as original_name:
        pass
    os.utime(tmp_path / "bot-1.lock", ns=(1, 1))
    with hold_bot_name(tmp_path) as new_name:
        assert new_name != original_name


def test_names_are_unique_if_the_directory_is_missing(tmp_path: Path) -> None:
    with hold_bot_name(tmp_path / "missing") as first, hold_bot_name(tmp_path / "missing") as second:
        assert first != second


def test_names_are_unique_if_locking_is_unsupported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object) -> None:
        raise OSError(errno.ENOLCK, "No locks available")

    monkeypatch.setattr(fcntl, "flock", refuse)
    with hold_bot_name(tmp_path) as first, hold_bot_name(tmp_path) as second:
        assert first != second
