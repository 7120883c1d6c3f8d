"""Tests that every log entry renders readably, whether it is old, truncated, edited or hostile."""

import unicodedata
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.core.audit import AuditEvent, describe_entry, limit_values, summarize_entry
from bot.core.audit.entry_text import STATEMENTS
from bot.core.change.approval import REFUSAL_EVENTS, TRANSITIONS

TIMESTAMP = "2030-05-13T09:00:00Z"
ACTOR = "slack:T0TEAM:U0ALICE"


def event(kind: str, data: dict[str, Any], change: str | None = "c0ffee01") -> AuditEvent:
    return AuditEvent(kind, ACTOR, TIMESTAMP, change, data)


CASES: dict[str, tuple[AuditEvent, str]] = {
    "an approval": (
        event("ChangeApproved", {"person": "alice", "why": 'INC-1"; rule "none', "approval": "1 of net-oncall"}),
        'approved by alice; reason “INC-1"; rule "none”; rule 1 of net-oncall',
    ),
    "an approval of 0.1.0": (
        event("ChangeApproved", {"person": "alice", "votes": 1, "needed": 1}),
        "approved by alice",
    ),
    "a denial": (event("ChangeDenied", {"reason": "denied by bob: wrong host"}), "denied by bob: wrong host"),
    "an effect without a note": (event("EffectObserved", {"effect": "unknown", "note": ""}), "effect unknown"),
    "a claim": (event("ChangeClaimed", {"reason": "claimed", "fence": 1}), "claimed"),
    "no change": (event("SilenceAdded", {"hosts": "node-3", "for": ["x"]}, None), "hosts node-3"),
}


@pytest.mark.parametrize(("logged", "expected"), CASES.values(), ids=CASES)
def test_entry_is_summarized_in_one_line(logged: AuditEvent, expected: str) -> None:
    assert summarize_entry(logged) == expected


def test_intent_entry_shows_its_commands_with_exact_quoting() -> None:
    steps = [["sysctl", "-w", "net.x=1 2"], ["echo", "\u202e"]]
    output = dict(describe_entry(event("IntentWritten", {"host": "node-3", "steps": steps})))
    assert output["to run on node-3"] == ("sysctl -w 'net.x=1 2'", r'["echo", "\u202e"]')


def test_every_statement_template_is_for_a_known_event_kind() -> None:
    known_kinds = {kind for kinds in TRANSITIONS.values() for kind in kinds.values()} | set(REFUSAL_EVENTS.values())
    assert STATEMENTS.keys() - known_kinds == {"PolicyText"}


JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(), inner, max_size=3),
    max_leaves=5,
)
FIELDS = ("change", "finding", "votes", "cut", "steps", "readback", "precondition", "why", "host", "text", "reason")


@given(st.sampled_from(sorted(STATEMENTS)), st.dictionaries(st.sampled_from(FIELDS), JSON))
def test_tampered_entry_is_rendered_without_control_characters(kind: str, data: dict[str, Any]) -> None:
    lines = [line for label, lines in describe_entry(event(kind, data)) for line in (label, *lines)]
    lines.append(summarize_entry(event(kind, data)))
    assert not [char for line in lines for char in line if unicodedata.category(char) in {"Cc", "Cf", "Zl", "Zp"}]


@given(st.dictionaries(st.text(max_size=3), JSON | st.floats(), max_size=6), st.integers(1, 20), st.integers(0, 40))
def test_limited_values_are_bounded_and_say_what_is_missing(values: dict[str, Any], each: int, whole: int) -> None:
    limited_values, truncations = limit_values(values, each, whole)
    assert limited_values.keys() | truncations.keys() == values.keys()
    assert all(len(limited_values.get(name, "")) <= each for name in truncations)
    assert sum(len(value) for value in limited_values.values() if isinstance(value, str)) <= whole
    assert all(
        limited_values[name] == values[name]
        for name in limited_values.keys() - truncations.keys()
        if isinstance(values[name], (int, list))
    )
