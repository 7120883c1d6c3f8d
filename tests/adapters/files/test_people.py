"""A departing user is removed from every file at once, and nothing is left without a user."""

import os
import re
import shutil
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.files.people import REFERENCE_PATTERNS, PeopleFiles, find_comments
from bot.adapters.files.policy import load_policy
from bot.adapters.files.write_files import FileChange, explain_unwritable, write_atomically
from bot.core.errors import ConfigError, NetdiagError, RequestError
from tests.fakes.hostile_text import texts

ROOT = Path(__file__).parents[3]

ONCALL = """\
on_call:
  net-oncall:
    - people: [alice]   # first
    - people: [bob, alice]
pagerduty: {alice: PT23IWX, bob: PT23IWY}
"""
TOKENS = """
assistants:
  tokens:
    # Alice's laptop
    laptop: {person: alice, sha256: SHA}
""".replace("SHA", "a" * 64)


@pytest.fixture
def directory(tmp_path: Path) -> Path:
    """The examples that ship, with alice in every place that can name a person."""
    for name in REFERENCE_PATTERNS:
        shutil.copy(ROOT / "inventory" / name, tmp_path)
    (tmp_path / "oncall.yaml").write_text(ONCALL)
    with (tmp_path / "policy.yaml").open("a") as file:
        file.write(TOKENS)
    for name, old in {"sweeps.yaml": "    target: ingress\n", "alerts.yaml": "  - name: links\n"}.items():
        text = (tmp_path / name).read_text()
        assert old in text
        (tmp_path / name).write_text(text.replace(old, f"{old}    owner: alice\n"))
    alerts = (tmp_path / "alerts.yaml").read_text()
    (tmp_path / "alerts.yaml").write_text(alerts.replace("default: {} ", "default: {owner: alice} "))
    return tmp_path


def find_names(value: Any) -> set[str]:
    """Every string value and key."""
    keys = (
        set(value) | {key for item in value.values() for key in find_names(item)} if isinstance(value, dict) else set()
    )
    items = {key for item in value for key in find_names(item)} if isinstance(value, list) else set()
    return keys | items | set(texts(value))


def test_find_locates_every_kind_of_reference_to_a_user(directory: Path) -> None:
    references = PeopleFiles(directory).find("alice")
    kinds = {
        re.sub(r" (?:ingress|links|net-oncall|laptop)\b", " {}", reference.description) for reference in references
    }
    assert kinds == {pattern.description for patterns in REFERENCE_PATTERNS.values() for pattern in patterns}


def test_removed_user_is_replaced_by_the_successor_in_every_file(directory: Path) -> None:
    write_atomically(PeopleFiles(directory).remove("alice", "carol"))
    updated_files = PeopleFiles(directory)
    assert all("alice" not in find_names(document.value) for document in updated_files.documents.values())
    assert updated_files.documents["sweeps.yaml"].value["defaults"]["owner"] == "carol"
    on_call_config = updated_files.documents["oncall.yaml"].value
    assert on_call_config["on_call"] == {"net-oncall": [{"people": ["carol"]}, {"people": ["bob", "carol"]}]}
    assert on_call_config["pagerduty"] == {"bob": "PT23IWY"}
    assert load_policy(directory).groups["net-oncall"].people == ("bob", "carol")
    assert load_policy(directory).assistants is not None, "assistants may still ask for others"
    assert "Alice" not in (directory / "policy.yaml").read_text()


def test_removal_changes_only_lines_that_name_the_user(directory: Path) -> None:
    for change in PeopleFiles(directory).remove("alice", "bob"):
        before, after = ((part or b"").decode().splitlines() for part in (change.before, change.after))
        removed_lines = [line for line in before if line not in after and line != "  tokens:"]  # which has `{}` now
        assert removed_lines
        assert all("alice" in line.lower() for line in removed_lines)


COMMENTS = {
    "# Alice, night shift": ("gone", ""),
    "# alice's deputy is bob": ("stays", ":2"),
    "# everybody whom alice trained": ("stays", ":2"),
    "# alicent and others": ("stays", ""),
}


@pytest.mark.parametrize("comment", COMMENTS)
def test_comment_is_removed_only_if_it_is_about_the_removed_user_alone(tmp_path: Path, comment: str) -> None:
    file = tmp_path / "policy.yaml"
    file.write_text(f"people:\n  {comment}\n  alice: {{slack: U0ALICE}}\n  bob: {{slack: U0BOB}}\n")
    (change,) = changes = PeopleFiles(tmp_path).remove("alice")
    comment_outcome, expected = COMMENTS[comment]
    assert (comment in change.after.decode()) == (comment_outcome == "stays")
    assert find_comments(changes, "alice") == ([f"{file}{expected}"] if expected else [])


INVALID_REMOVALS = {
    "an owner": ("alice", "", r"alice is default owner of .*sweeps\.yaml:\d+.*--successor"),
    "an unknown successor": ("alice", "bert", 'successor "bert" is not in the policy.*'),
    "nobody": ("alise", "", 'no file refers to "alise"; see `netdiag people list`'),
    "themselves": ("alice", "alice", "cannot be their own successor"),
}


@pytest.mark.parametrize(("name", "successor", "expected"), INVALID_REMOVALS.values(), ids=INVALID_REMOVALS)
def test_invalid_removal_is_rejected_with_advice(directory: Path, name: str, successor: str, expected: str) -> None:
    with pytest.raises(RequestError, match=expected):
        PeopleFiles(directory).remove(name, successor)


def test_removal_is_rejected_if_a_rule_would_lack_enough_approvers(directory: Path) -> None:
    write_atomically(PeopleFiles(directory).remove("carol"))
    with pytest.raises(
        RequestError, match=r"without bob the configuration would be invalid:\n.*2 approvals are required"
    ):
        PeopleFiles(directory).remove("bob")


def test_removal_is_rejected_while_a_file_has_an_error(directory: Path) -> None:
    with (directory / "policy.yaml").open("a") as file:
        file.write("self_aproval: low\n")
    with pytest.raises(ConfigError, match=r"self_aproval.*\nfix this first"):
        PeopleFiles(directory).remove("carol")


@pytest.mark.parametrize("wrong", ["people: {ann: }", "people: {ann: {slack: 5}}", "people: [ann]", "groups: [ann]"])
def test_adding_a_user_is_rejected_while_the_policy_is_malformed(tmp_path: Path, wrong: str) -> None:
    (tmp_path / "policy.yaml").write_text(f"{wrong}\n")
    with pytest.raises(ConfigError, match="fix this first"):
        PeopleFiles(tmp_path).add("ann", {"slack": ["U0ANN"]}, ["ops"])


def test_added_user_joins_groups_and_can_gain_more_accounts(directory: Path) -> None:
    write_atomically(PeopleFiles(directory).add("dave", {"slack": ["U0DAVE"], "terminal": []}, ["net-oncall"]))
    write_atomically(PeopleFiles(directory).add("dave", {"slack": ["U0DAVE", "W0DAVE"], "terminal": ["dave"]}, []))
    policy = load_policy(directory)
    assert policy.people["dave"] == {"slack:U0DAVE", "slack:W0DAVE", "terminal:dave"}
    assert policy.groups["net-oncall"].people[-1] == "dave"
    assert PeopleFiles(directory).add("dave", {"slack": ["U0DAVE"]}, ["net-oncall"]) == []
    with pytest.raises(NetdiagError, match="U0DAVE belongs to dave and to eve"):
        PeopleFiles(directory).add("eve", {"slack": ["U0DAVE"]}, ["net-oncall"])


# --- writing --------------------------------------------------------------------------------------------------------


def test_multi_file_write_is_atomic(tmp_path: Path) -> None:
    old, new, existing_file = (tmp_path / name for name in ("old", "new", "taken"))
    old.write_text("1")
    existing_file.write_text("mine")
    changes = [FileChange(old, b"1", b"2"), FileChange(new, None, b"2"), FileChange(existing_file, None, b"2")]
    with pytest.raises(ConfigError, match=r"taken: cannot be written \(it already exists\); nothing was changed"):
        write_atomically(changes)
    with pytest.raises(ConfigError, match="modified concurrently"):
        write_atomically([changes[1], FileChange(old, b"0", b"2")])
    assert {file.name: file.read_text() for file in tmp_path.iterdir()} == {"old": "1", "taken": "mine"}


def test_write_preserves_file_mode_and_symlinks(tmp_path: Path) -> None:
    file = tmp_path / "policy.yaml"
    link = tmp_path / "link.yaml"
    file.write_text("1")
    file.chmod(0o640)
    link.symlink_to(file.name)
    write_atomically([FileChange(link, b"1", b"2")])
    assert (file.read_text(), file.stat().st_mode & 0o777, link.is_symlink()) == ("2", 0o640, True)


def test_private_file_keeps_mode_600_while_being_written(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "old").touch(0o600)
    modes = []
    monkeypatch.setattr(os, "fsync", lambda handle: modes.append(os.fstat(handle).st_mode & 0o777))
    write_atomically([FileChange(tmp_path / "old", b"", b"2"), FileChange(tmp_path / "new", None, b"2")])
    assert (modes[0], modes[1]) == (0o600, (tmp_path / "new").stat().st_mode & 0o777)


@pytest.mark.parametrize("head", [b"# Ansible managed\n", b"# This file is managed by Puppet. DO NOT EDIT\n"])
def test_file_managed_by_another_tool_is_not_edited(tmp_path: Path, head: bytes) -> None:
    assert "managed by another tool" in explain_unwritable(FileChange(tmp_path / "f", head, b""))


@pytest.mark.needs("patch")
def test_diff_applies_cleanly_with_patch(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("f").write_bytes(b"a\r\nb\x0cc")
    changes = [FileChange(Path("f"), b"a\r\nb\x0cc", b"a\r\nd"), FileChange(tmp_path / "g", None, b"new\n")]
    Path("p").write_text("".join(change.format_diff() for change in changes), newline="")
    assert os.system("patch -s --binary -p1 < p") == 0
    assert (Path("f").read_bytes(), Path("g").read_bytes()) == (b"a\r\nd", b"new\n")
