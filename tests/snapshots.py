"""Compares text with its snapshot. With `UPDATE_SNAPSHOTS=1`, a snapshot that differs is rewritten instead."""

import difflib
import fcntl
import os
import sys
from collections.abc import Sequence
from pathlib import Path

import yaml


def check_file(path: Path, actual: str) -> None:
    """Compare `actual` with a whole file."""
    if _is_updating():
        path.write_text(actual, "utf-8")
    stored = path.read_text("utf-8")
    assert actual == stored, _describe_difference(path, stored, actual)


def check_entry(path: Path, keys: Sequence[str], stored: str | list[str], actual: str | list[str]) -> None:
    """Compare `actual` with `stored`, which the test read at `keys` of a YAML file. An absent entry counts as empty."""
    if not _is_updating():
        assert actual == stored, _describe_difference(path, stored, actual)
    elif actual != stored:
        with path.open("r+", encoding="utf-8") as file:
            fcntl.flock(file, fcntl.LOCK_EX)  # parallel tests update other entries of the same file
            updated = _replace_entry(file.read(), keys, actual)
            file.seek(0)
            file.write(updated)
            file.truncate()


def _is_updating() -> bool:
    return os.environ.get("UPDATE_SNAPSHOTS") == "1"


def _describe_difference(path: Path, stored: str | list[str], actual: str | list[str]) -> str:
    """Build a diff here, because pytest explains assertions only in test modules."""
    stored_lines, actual_lines = (text.split("\n") if isinstance(text, str) else text for text in (stored, actual))
    diff = difflib.unified_diff(stored_lines, actual_lines, str(path), "actual", lineterm="")
    return "\n".join(["The snapshot differs. To accept the change, run the test with UPDATE_SNAPSHOTS=1.", *diff])


def _replace_entry(document: str, keys: Sequence[str], value: str | list[str]) -> str:
    """Edit only the lines of one entry, because dumping the document would lose its comments, anchors and layout."""
    mapping = yaml.compose(document, yaml.CSafeLoader)
    for name in keys[:-1]:
        mapping = next(child for key, child in mapping.value if key.value == name)
    assert not mapping.flow_style, f"{keys}: write this mapping in block style"
    marks = {key.value: key.start_mark for key, _ in mapping.value}
    mark = marks.get(keys[-1]) or list(marks.values())[-1]
    indent = " " * mark.column
    lines = document.split("\n")
    end = mark.line + 1
    for number in range(end, len(lines)):
        if lines[number].startswith((f"{indent} ", f"{indent}- ")):
            end = number + 1
        elif lines[number]:
            break
    start = mark.line if keys[-1] in marks else end
    lines[start:end] = [line and indent + line for line in _format_entry(keys[-1], value)] if value else []
    return "\n".join(lines)


def _format_entry(key: str, value: str | list[str]) -> list[str]:
    if isinstance(value, list):
        return [f"{key}:", *(f"  {line}" for item in value for line in _format_text("- ", item))]
    return _format_text(f"{key}: ", value)


def _format_text(prefix: str, text: str) -> list[str]:
    style = "|" if "\n" in text else "'"
    return (prefix + yaml.dump(text, default_style=style, allow_unicode=True, width=sys.maxsize)).splitlines()
