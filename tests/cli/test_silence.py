"""`netdiag silence` adds silences with a reason and an end, lists them and ends them early."""

import getpass
import json
from pathlib import Path

import pytest

from tests import phrases
from tests.cli.conftest import Netdiag

pytestmark = pytest.mark.usefixtures("initialized_state")
ME = f"terminal:{getpass.getuser()}"


def test_a_silence_is_added_listed_and_ended(netdiag: Netdiag) -> None:
    added = netdiag(
        "silence", "add", "all", "rp-filter-*", "--for", "2h", "--reason", "cables\x1b[2J", "--format", "json"
    )
    assert added.exit_code == 0, added.output
    (made,) = json.loads(added.stdout)
    assert (made["hosts"], made["findings"], made["owner"], made["why"]) == ("all", "rp-filter-*", ME, "cables\\x1b[2J")
    listed = netdiag("silence", "list")
    assert made["id"] in listed.stdout
    assert "rp-filter-*" in listed.stdout
    ended = netdiag("silence", "end", made["id"])
    assert ended.exit_code == 0, ended.output
    assert "no active silences" in netdiag("silence", "list").stdout
    kinds = [entry["kind"] for entry in json.loads(netdiag("audit", "list", "--format", "json").stdout)]
    assert [kind for kind in kinds if kind.startswith("Silence")] == ["SilenceAdded", "SilenceEnded"]


def test_invalid_silence_is_rejected_with_advice(netdiag: Netdiag, tmp_path: Path) -> None:
    for words, fault in [
        (("all", "--for", "soon", "--reason", "x"), phrases.invalid_duration("soon")),
        (("all", "--for", "40d", "--reason", "x"), "30 days"),
        (("all", "--for", "2h", "--reason", " "), "needs a reason"),
        (("nobody", "--for", "2h", "--reason", "x"), phrases.unknown_target("nobody")),
        (("all", "rp-filter-dorps", "--for", "2h", "--reason", "x"), 'did you mean "rp-filter-drops"'),
    ]:
        done = netdiag("silence", "add", *words)
        assert done.exit_code == 2 or done.exception is not None, words
        assert fault in f"{done.output} {done.exception}", words
    (tmp_path / "inventory" / "policy.yaml").write_text("people: {alice: {terminal: alice}}\n")
    done = netdiag("silence", "add", "all", "--for", "2h", "--reason", "x")
    assert phrases.may_not_silence("alice") in f"{done.output} {done.exception}"


def test_an_expected_finding_is_added_listed_apart_from_silences_and_removed(netdiag: Netdiag) -> None:
    words = ("all", "own-traffic-filtered", "rule=tcp dport 25 drop", "--reason", "no mail", "--format", "json")
    added = netdiag("expected", "add", *words)
    assert added.exit_code == 0, added.output
    (made,) = json.loads(added.stdout)
    assert (made["findings"], made["until"]) == ('own-traffic-filtered rule="tcp dport 25 drop"', None)
    assert json.loads(netdiag("expected", "list", "--format", "json").stdout) == [made]
    assert "no active silences" in netdiag("silence", "list").stdout
    assert netdiag("expected", "remove", made["id"]).exit_code == 0
    assert "no expected findings" in netdiag("expected", "list").stdout
    kinds = [entry["kind"] for entry in json.loads(netdiag("audit", "list", "--format", "json").stdout)]
    assert [kind for kind in kinds if kind.startswith("Expected")] == ["ExpectedAdded", "ExpectedRemoved"]


@pytest.mark.parametrize(
    ("finding", "problem"),
    [("connections-failing", "say which"), ("*", "name one finding"), ("host-unread", "cannot be expected")],
)
def test_only_a_specific_finding_can_be_expected(netdiag: Netdiag, finding: str, problem: str) -> None:
    done = netdiag("expected", "add", "all", finding, "--reason", "x")
    assert problem in f"{done.output} {done.exception}"
