"""A snapshot changes only on request, and an update leaves the rest of its file alone."""

from pathlib import Path

import pytest
import yaml

from tests import snapshots

TEXT_BEFORE = "# comment\ncases:\n  a:\n    given: &given {x: 1}\n"
ENTRY = "    says: |\n      old\n\n      text\n"
TEXT_AFTER = "\n  # another comment\n  b:\n    given: *given\n"


def test_a_difference_fails_and_writes_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("UPDATE_SNAPSHOTS", raising=False)
    file = tmp_path / "cases.yaml"
    file.write_text("says: old\n")
    with pytest.raises(AssertionError, match=r"-old\n\+new"):
        snapshots.check_entry(file, ["says"], "old", "new")
    with pytest.raises(AssertionError, match=r"-says: old\n\+says: new"):
        snapshots.check_file(file, "says: new\n")
    assert file.read_text() == "says: old\n"


@pytest.mark.parametrize("entry", [ENTRY, ""], ids=["replaced", "added"])
@pytest.mark.parametrize("actual", ["it's: 128 → 4096", "  indented\n\n# text\n", "a\nb", ["a: b", "c\nd\n"], ""])
def test_an_update_changes_only_its_entry(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, entry: str, actual: str | list[str]
) -> None:
    monkeypatch.setenv("UPDATE_SNAPSHOTS", "1")
    file = tmp_path / "cases.yaml"
    file.write_text(TEXT_BEFORE + entry + TEXT_AFTER)
    snapshots.check_entry(file, ["cases", "a", "says"], "old\n\ntext\n" if entry else "", actual)
    updated = file.read_text("utf-8")
    assert updated.startswith(TEXT_BEFORE)
    assert updated.endswith(TEXT_AFTER)
    assert yaml.safe_load(updated)["cases"]["a"].get("says", "") == actual
