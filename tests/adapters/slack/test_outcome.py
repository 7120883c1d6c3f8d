"""The message of a run follows the truth over its whole life, and claims no more than was verified."""

from dataclasses import replace
from typing import Any

import pytest

from bot.adapters.slack.receipts import ParentMessage
from bot.adapters.slack.views import report as render
from bot.adapters.slack.views.blocks import Message
from bot.adapters.slack.views.next_step import Deciders
from bot.adapters.slack.views.outcome import add_outcomes
from bot.blockkit import find_violations
from bot.core.change.approval import ChangeRecord, ChangeState, Effect, Vote
from bot.core.report.report import Severity, Status
from bot.core.report.verdict import build_verdict
from tests import phrases
from tests.adapters.slack.fake_slack import finding, host, report
from tests.fakes.approval import change
from tests.fakes.clock import START
from tests.fakes.hostile_text import NAUGHTY, markup_left
from tests.fakes.notifications import notification_faults, said

HARM = "node-3: nginx is dropping about 40 connections/s"


def parent(*names: str) -> ParentMessage:
    found = tuple(finding(name, fingerprint=name) for name in names)
    verdict = build_verdict(report(host(status=Status.CRITICAL, findings=found)))
    footer = render.build_run_footer(verdict, "r1", "node-3")
    return ParentMessage("C1", "1.0", "", footer, (), verdict=verdict.model_dump(mode="json"))


def record(cause: str, state: ChangeState = ChangeState.DONE, **fields: Any) -> ChangeRecord:
    made = change(id=f"c-{cause}", host="node-3", fingerprint=cause)
    return ChangeRecord(change=made, digest=made.digest, state=state, groups=("net-oncall",), **fields)


def message(verdict: ParentMessage, *records: ChangeRecord, **more: Any) -> Message:
    told = add_outcomes(verdict, records, START, **more)
    assert told is not None
    assert find_violations(told.body()) == []
    assert notification_faults(told) == []
    return told


def heading(told: Message) -> str:
    return str(told.blocks[0]["text"]["text"])


VOTE = Vote(person="bob", actor="slack:T:U", at="2030-05-13T09:00:00Z")
LIFE: dict[str, tuple[dict[str, Any], str, str]] = {
    # what the record of the change says; the heading; a part of the message
    "proposed": ({"state": ChangeState.PENDING}, HARM, "It needs approval from 1 of net-oncall (see thread)."),
    "one of two": (
        {"state": ChangeState.PENDING, "votes": (VOTE,), "people": 2},
        HARM,
        "1 of 2 approved. bob approved: net",
    ),
    "approved": ({"state": ChangeState.APPROVED, "votes": (VOTE,)}, HARM, "Approved by bob. Applying"),
    "in force": ({}, HARM, "Verifying"),
    "useless": ({"effect": Effect.PERSISTS}, HARM, "The fix did not help. "),
    "unproven": ({"effect": Effect.UNKNOWN}, HARM, "Its effect is unknown"),
    "denied": ({"state": ChangeState.DENIED, "reason": "denied by bob: a sale"}, HARM, "was denied by bob: a sale."),
    "failed": ({"state": ChangeState.FAILED, "reason": "no such file"}, HARM, "no such file."),
    "taken back": ({"state": ChangeState.REVERTED, "reason": "no login for 20 s"}, HARM, "No login for 20 s."),
    "stale": ({"state": ChangeState.STALE}, HARM, "has changed since"),
    "lost": ({"state": ChangeState.UNKNOWN}, HARM, "Outcome unknown"),
    "expired": (
        {"state": ChangeState.EXPIRED},
        "node-3: nobody approved the fix in time",
        f"{phrases.PAST_IMPACT}: nginx",
    ),
    "cured": (
        {"effect": Effect.RESOLVED, "votes": (VOTE,)},
        "node-3: fixed. nginx accepts every connection again",
        "net.core.somaxconn 128 → 4096. Approved by bob.",
    ),
}


@pytest.mark.parametrize("moment", LIFE)
def test_at_each_moment_heading_and_text_say_what_is_true(moment: str) -> None:
    fields, head, part = LIFE[moment]
    told = message(parent("a"), record("a", **fields))
    assert (heading(told), part in said(told)) == (head, True), said(told)
    assert told.text.startswith(head)


def test_who_is_asked_to_decide_is_named() -> None:
    for people, who in ((1, "bob or carol"), (2, "bob and carol")):
        waiting = record("a", ChangeState.PENDING, people=people)
        asked = {"c-a": Deciders(("bob", "carol"), token="t1")}
        told = message(parent("a"), waiting, asked=asked)
        assert f"It needs approval from {who} (see thread)." in said(told)
        assert [button["value"] for button in told.blocks[-2]["elements"]] == ["r1", "node-3", "r1", "t1"]
        told = message(parent("a"), waiting, asked={"c-a": replace(asked["c-a"], taken_by="carol")})
        assert "It needs approval, and carol is on it (see thread)." in said(told)
        assert len(told.blocks[-2]["elements"]) == 3


@pytest.mark.parametrize("moment", ["denied", "failed", "taken back", "useless", "expired"])
def test_when_the_fix_is_gone_the_steps_by_hand_are_back(moment: str) -> None:
    assert "ps -L -p 7" in said(message(parent("a"), record("a", **LIFE[moment][0])))


def test_one_cured_cause_of_two_is_no_all_clear() -> None:
    told = message(parent("a", "b"), record("a", effect=Effect.RESOLVED))
    assert heading(told) == HARM
    assert "Fixed nginx accepts every connection again." in said(told)


def test_a_step_that_is_not_enough_leads_to_the_next_one_wherever_that_was_made() -> None:
    first = record("a", effect=Effect.NEEDS_FOLLOW_UP, follow_up="c-elsewhere")
    told = message(parent("a"), first, record("elsewhere", ChangeState.PENDING))
    assert heading(told) == HARM
    assert "The fix is applied, but the problem persists. Next: " in said(told)
    assert told.text.endswith("Step 2 needs approval.")
    assert ": fixed. " in heading(message(parent("a"), first, record("elsewhere", effect=Effect.RESOLVED)))


def test_a_cure_that_was_reverted_is_no_cure_any_more() -> None:
    told = message(parent("a"), record("a", effect=Effect.RESOLVED, reverted_by="c9"))
    assert heading(told) == "node-3: the fix was rolled back"
    assert "Rolled back. Diagnose again" in said(told)
    reverted = record("a", effect=Effect.RESOLVED, reverted_by="c-undo")
    assert "Rolled back by dave, approved by bob." in said(
        message(parent("a"), reverted, record("undo", votes=(VOTE,)))
    )


def test_while_all_changes_are_stopped_the_fix_is_on_hold() -> None:
    told = message(parent("a"), record("a", ChangeState.PENDING), halted="bad rollout")
    assert f"The fix is on hold. {phrases.HALTED}: bad rollout." in said(told)


def test_a_cause_that_a_later_reading_does_not_find_is_over_without_a_fix() -> None:
    told = message(replace(parent("a"), absent=(("node-3", "a"),)))
    assert heading(told) == "node-3: nginx accepts every connection again"


def test_a_message_that_a_newer_one_repeats_is_one_line_that_leads_there() -> None:
    told = message(replace(parent("a"), newer="https://example.com/archives/C1/p2"))
    assert said(told) == "node-3: diagnosed again. See the latest result Evidence"


def test_an_alert_that_is_resolved_does_not_cry_on() -> None:
    told = message(replace(parent("a"), ended="Resolved: IngressErrors"))
    assert heading(told) == "Resolved: IngressErrors"
    assert f"{phrases.PAST_IMPACT}: nginx is dropping" in said(told)


def test_a_message_of_an_older_netdiag_is_told_its_end_too() -> None:
    old = ParentMessage("C1", "1.0", "✖ critical: node-3", ({"type": "header"},), (("node-3", "a", "Queue overflows"),))
    told = add_outcomes(old, [record("a", effect=Effect.RESOLVED)])
    assert told is not None
    assert heading(told) == "node-3: fixed"
    assert "Queue overflows" in said(told)


def test_a_finding_of_information_is_no_cause_that_must_be_resolved() -> None:
    found = (finding("a", fingerprint="a"), finding("i", fingerprint="i", severity=Severity.INFO))
    assert [mark for cause in build_verdict(report(host(findings=found))).causes for _, mark in cause.places] == ["a"]


@pytest.mark.parametrize("text", NAUGHTY, ids=range(len(NAUGHTY)))
def test_nothing_that_was_measured_becomes_markup(text: str) -> None:
    for state in (ChangeState.FAILED, ChangeState.DENIED, ChangeState.REVERTED):
        told = message(parent("a", "b"), record("a", state, reason=text), halted=text)
        assert markup_left(told.text, told.blocks, frozenset({"U0ALICE"})) == []
