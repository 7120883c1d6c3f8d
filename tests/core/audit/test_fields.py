"""Each value of an audit entry is shown in its own place, and only if the entry has it."""

from typing import Any

import pytest

from bot.core.audit import AuditEvent, LogNames, collect_names, describe_entry, format_sentence, list_changes
from bot.core.audit.entry_text import fill_template, format_command

VOTE = {"person": "bob", "actor": "slack:U0", "at": "noon"}


@pytest.mark.parametrize(
    ("form", "value", "lines"),
    [
        ("votes", [VOTE, {**VOTE, "why": "INC-1"}], ("bob (slack:U0) at noon", 'bob (slack:U0) at noon: "INC-1"')),
        ("checks", [{"about": "mtu", "compare": "is", "expect": "1500"}], ('mtu is "1500"',)),
        ("fields", {"mtu": 1500, "up": True}, ("mtu: 1500", "up: true")),
        ("short", "0123456789abc", ("0123456789ab",)),
        ("quote", 0, ('"0"',)),
        *(("fields", empty, None) for empty in (None, "", [], {})),
    ],
)
def test_each_template_format_renders_as_expected(form: str, value: Any, lines: Any) -> None:
    assert fill_template(f"{{value:{form}}}", {"value": value}) == lines


@pytest.mark.parametrize(("word", "shown"), [(" ~", "' ~'"), ("\x1f", r'["\u001f"]'), ("\xa0", r'["\u00a0"]')])
def test_only_printable_ascii_is_shown_as_a_shell_command(word: str, shown: str) -> None:
    assert format_command([word]) == shown


def test_an_entry_without_a_change_shows_all_its_fields() -> None:
    data = {"reason": "why", "user": "eve"}
    assert describe_entry(AuditEvent("Other", "", "", None, data)) == (("reason", ("why",)), ("user", ("eve",)))
    assert describe_entry(AuditEvent("Other", "", "", "c1", data)) == (("", ("why",)),)


def test_names_come_from_proposals_and_votes() -> None:
    def proposal(actor: str, change_id: str, requester: str, host: str, **plan: str) -> AuditEvent:
        return AuditEvent(
            "ChangeProposed", actor, "", change_id, {"change": {"requester": requester, "host": host, "plan": plan}}
        )

    names = collect_names(
        [
            proposal("slack:A", "c1", "alice", "web", title="title", summary="summary"),
            proposal("slack:B", "c2", "slack:B", "", summary="summary"),
            AuditEvent("VoteCast", "slack:C", "", "c3", {"person": "carol", "change": {}}),
            AuditEvent("LogRead", "slack:D", ""),
        ]
    )
    assert names == LogNames({"slack:A": "alice", "slack:C": "carol"}, {"c1": "'title' on web", "c2": "'summary'"})


def test_an_entry_refers_to_other_changes_by_id() -> None:
    assert list_changes(AuditEvent("K", "", "", "c1", {"follow_up": "c2", "by": "c3", "other": "c4"})) == {
        "c1",
        "c2",
        "c3",
        "c4",
    }
    assert list_changes(AuditEvent("K", "", "", None, {"by": "", "other": 5})) == set()


@pytest.mark.parametrize("identify", [True, False])
def test_the_id_of_a_named_change_is_optional(identify: bool) -> None:
    event = AuditEvent("ChangeExpired", "system:clock", "", "c1")
    names = LogNames(changes={"c1": "'title'"})
    assert ("c1" in format_sentence(event, names, str, include_id=identify)) == identify
