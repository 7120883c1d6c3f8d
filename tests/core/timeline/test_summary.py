"""A short timeline keeps the findings and decisions, and the latest progress of each change."""

from dataclasses import replace

from bot.core.timeline.events import EventKind, Importance, TimelineEvent
from bot.core.timeline.summary import select_key_events
from tests.fakes.clock import START

FINDING = TimelineEvent(START, EventKind.FAULT, "opened", "the queue is full")
DIAGNOSIS = TimelineEvent(START, EventKind.DIAGNOSIS, "HostsRead", "alice diagnosed node-3")
APPROVAL = TimelineEvent(START, EventKind.CHANGE, "ChangeApproved", "bob approved it", change="c1")
PROPOSAL = replace(APPROVAL, what="ChangeProposed", importance=Importance.PROGRESS)


def test_diagnoses_never_displace_a_finding_or_an_approval() -> None:
    assert select_key_events([FINDING, APPROVAL, *[DIAGNOSIS] * 20], 3) == [FINDING, APPROVAL, DIAGNOSIS]


def test_a_proposal_is_shown_until_it_is_decided() -> None:
    refusal = replace(APPROVAL, what="ApprovalRefused")
    assert select_key_events([PROPOSAL, refusal], 5) == [PROPOSAL, refusal]
    assert select_key_events([PROPOSAL, APPROVAL], 5) == [APPROVAL]
