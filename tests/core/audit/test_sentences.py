"""Each kind of log entry renders as a sentence, which omits missing fields."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from bot.core.audit import AuditEvent, collect_names, format_sentence
from bot.core.audit.sentences import SENTENCES
from bot.core.people import format_actor

AUDIT_EVENTS_PAGE = Path(__file__).parents[3] / "docs" / "reference" / "audit-events.md"
ALICE = "slack:T0:U0ALICE"
BOB = "terminal:bob"
PLAN = {"title": "raise the queue limit of shop", "summary": "128 -> 4096"}
CHANGE_BODY = {"host": "node-3", "requester": "alice", "plan": PLAN}
LEGACY_CHANGE_BODY = {
    "host": "node-4",
    "requester": ALICE,
    "plan": {"summary": "x 1 -> 2 in web/shop-1 (net:[4026531840])"},
}
NAMES = collect_names(
    [
        AuditEvent("ChangeProposed", ALICE, "", "c1", {"change": CHANGE_BODY}),
        AuditEvent("ChangeProposed", ALICE, "", "c1b", {"change": CHANGE_BODY}),
        AuditEvent("ChangeProposed", ALICE, "", "c2", {"change": LEGACY_CHANGE_BODY}),
        AuditEvent("VoteCast", BOB, "", "c1", {"person": "robert"}),
    ]
)
NAMES = replace(NAMES, findings={"queue-full": "Queue is full"})
CHANGE_TITLE = "'raise the queue limit of shop' on node-3"

SENTENCE_CASES = {
    f"netdiag proposed {CHANGE_TITLE}, requested by alice (change c1)": ("ChangeProposed", ALICE,
        "c1", {"change": CHANGE_BODY}),
    f"{CHANGE_TITLE} is next (already approved) (change c1)": ("ChangeProposed", ALICE, "c1", {"covered": "next"}),
    f"netdiag started a rollback with {CHANGE_TITLE}: step 2 of 2 was not done (change c1)": (
        "ChangeProposed", ALICE, "c1", {"covered": "undo", "change": {"reason": "step 2 of 2 was not done"}},
    ),
    f'robert approved {CHANGE_TITLE}: "INC-1" (change c1)': ("ChangeApproved", BOB, "c1", {"why": "INC-1"}),
    "robert denied 'x 1 -> 2 in web/shop-1' on node-4 (change c2)": ("ChangeDenied", BOB, "c2", {}),
    "change c9 on node-5 expired without being applied": ("ChangeExpired", "system:clock", "c9", {"host": "node-5"}),
    f"{CHANGE_TITLE} failed: no way (change c1)": ("ChangeSettled", "system:b", "c1",
        {"state": "failed", "reason": "no way"}),
    f"{CHANGE_TITLE} was requeued: retrying until 2030-05-13 09:00 UTC (change c1)": (
        "ClaimReleased", "system:b", "c1", {"reason": "retrying until 2030-05-13T09:00:00Z"},
    ),
    f"{CHANGE_TITLE} was not enough: still full. Next step: 'x 1 -> 2 in web/shop-1' on node-4. (change c1)": (
        "EffectObserved", "system:b", "c1", {"effect": "needs-follow-up", "note": "still full", "follow_up": "c2"},
    ),
    f"{CHANGE_TITLE} was replaced by a newer one: the host has changed (change c1)": (
        "ChangeReplaced", "system:b", "c1", {"by": "c1b", "reason": "replaced by change c1b: the host has changed"},
    ),
    f"{CHANGE_TITLE} was rolled back by change c9 (change c1)": ("ChangeReverted", "system:b", "c1", {"by": "c9"}),
    "robert silenced 'Queue is full' on node-3 until 2030-05-13 09:00 UTC": (
        "SilenceAdded", BOB, None, {"findings": "queue-full", "hosts": "node-3", "until": "2030-05-13T09:00:00Z"},
    ),
    f'netdiag proposed {CHANGE_TITLE}, requested by alice: “the "shop" is slow” (change c1)': (
        "ChangeProposed", ALICE, "c1", {"change": {**CHANGE_BODY, "reason": 'the "shop" is slow'}},
    ),
    "Slack user U0NEW diagnosed node-3: critical, 'Queue is full', b, c and 1 more": (
        "HostsRead", "slack:T0:U0NEW", None,
        {"target": "node-3", "hosts": {"node-3": {"status": "critical", "findings": ["queue-full", *"bcd"]}}},
    ),
    "sweep fleet diagnosed all: 1 warning, 2 ok": (
        "HostsRead", "schedule:fleet", None,
        {"target": "all", "hosts": {"a": {"status": "ok"}, "b": {"status": "warning"}, "c": {"status": "ok"}}},
    ),
    "sweep fleet diagnosed all: 2 critical, 9998 ok": (
        "HostsRead", "schedule:fleet", None,
        {"target": "all", "hosts": {"a": {}, "b": {}}, "statuses": {"ok": 9998, "critical": 2}, "all_hosts": "0a1b"},
    ),
    "carol: SomethingNew why because": ("SomethingNew", "terminal:carol", None, {"why": "because"}),
    "robert: SilenceAdded": ("SilenceAdded", BOB, None, {}),
}  # fmt: skip


@pytest.mark.parametrize("sentence", SENTENCE_CASES)
def test_entry_is_described_in_one_sentence(sentence: str) -> None:
    kind, actor, change, data = SENTENCE_CASES[sentence]
    output = format_sentence(AuditEvent(kind, actor, "2030-05-13T09:00:00Z", change, data), NAMES, format_actor)
    assert output == sentence


def test_every_documented_event_kind_has_a_sentence() -> None:
    table = AUDIT_EVENTS_PAGE.read_text().partition("<!-- events -->")[2].partition("<!-- /events -->")[0]
    kinds = {kind for line in table.strip().splitlines() for kind in re.findall(r"`([A-Z]\w+)`", line.split("|")[1])}
    assert len(kinds) > 30
    assert kinds - {key.partition(" ")[0] for key in SENTENCES} == set()
