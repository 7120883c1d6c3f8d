"""Accepting one finding takes exactly that finding out of a report."""

from datetime import timedelta
from typing import Any

from bot.core.faults.expected import list_candidates, separate_expected
from bot.core.faults.silence import FOREVER, Silence, omit_silenced_subjects
from bot.core.hosts.host import Host
from bot.core.report.report import Finding, HostReport, Severity, Status, UndecidedFinding
from tests.adapters.slack.fake_slack import make_finding
from tests.fakes.clock import START

HOST = Host(name="web", address="192.0.2.1")
RULE = make_finding(
    "own-traffic-filtered",
    fingerprint="rule",
    severity=Severity.WARNING,
    scope={"chain": "output", "rule": "counter drop"},
    short="A firewall rule is dropping them.",
)


def flow(to: str, process: str, *, netns: str = "1", **fields: Any) -> Finding:
    scope = {"netns": netns, "kind": "unanswered", "source": "192.0.2.1", "to": to, "port": 80, "pid": 7}
    evidence = {"namespace": "host", "direction": "outbound", "client_process": process}
    fields = {"severity": Severity.WARNING, **fields}
    return make_finding("connections-failing", fingerprint=f"{netns} {to}", scope=scope, evidence=evidence, **fields)


def report(*findings: Finding, **fields: Any) -> HostReport:
    return HostReport(host="web", status=Status.WARNING, findings=findings, **fields)


def accept(shown: HostReport, later: HostReport) -> HostReport:
    """Click Expected on the first problem of `shown`, and then diagnose `later`."""
    silence = Silence("s1", "web", list_candidates([shown])[0].findings, "alice", "intended", START, FOREVER)
    return separate_expected(later, HOST, [silence], (), START)


def test_a_rule_is_accepted_with_the_symptoms_that_were_shown() -> None:
    shown = report(RULE, flow("203.0.113.80", "notifier", explained_by="rule"))
    after = accept(shown, shown)
    assert (after.status, after.findings) == (Status.OK, ())
    assert [(finding.id, finding.why) for finding in after.expected] == [
        (RULE.id, "intended"),
        ("connections-failing", "intended"),
    ]


def test_an_accepted_rule_does_not_hide_the_application_that_it_blocks_later() -> None:
    notifier = flow("203.0.113.80", "notifier", explained_by="rule")
    orders = flow("10.30.0.55", "orders", explained_by="rule", severity=Severity.INFO)
    after = accept(report(RULE, notifier), report(RULE, notifier, orders))
    (left,) = after.findings
    assert (left.fingerprint, left.explained_by, left.short) == (orders.fingerprint, None, RULE.short)
    assert after.status is Status.WARNING


def test_a_destination_stays_accepted_in_a_new_namespace_inode_but_not_for_another_process() -> None:
    shown = report(flow("203.0.113.80", "notifier"))
    assert accept(shown, report(flow("203.0.113.80", "notifier", netns="2"))).status is Status.OK
    assert accept(shown, report(flow("203.0.113.80", "orders"))).status is Status.WARNING


def test_a_counter_is_accepted_only_while_the_accepted_cause_explains_it() -> None:
    dead = flow("203.0.113.80", "notifier")
    alone = make_finding("syn-retransmits", fingerprint="syn", scope={"netns": "1"}, evidence={"namespace": "host"})
    shown = report(dead, alone.model_copy(update={"explained_by": dead.fingerprint}))
    assert accept(shown, shown).findings == ()
    assert accept(shown, report(alone)).findings == (alone,)


def test_a_host_with_missing_evidence_becomes_unknown_rather_than_ok() -> None:
    shown = report(RULE, undecided=(UndecidedFinding(id="x", playbook="x", reason="needs root"),))
    assert accept(shown, shown).status is Status.UNKNOWN


def test_info_symptom_is_accepted_with_its_cause_until_it_becomes_a_warning() -> None:
    note = make_finding("packets-filtered", fingerprint="note", scope={}, severity=Severity.INFO, explained_by="rule")
    worse = note.model_copy(update={"severity": Severity.WARNING})
    assert accept(report(RULE, note), report(RULE, note)).findings == ()
    assert accept(report(RULE, note), report(RULE, worse)).status is Status.WARNING


def test_an_alert_gets_no_fix_for_a_silenced_destination_but_does_for_another() -> None:
    silence = Silence("s1", "web", "to=203.0.113.0/24", "alice", "rack move", START, START + timedelta(hours=1))
    moved = flow("203.0.113.80", "orders")
    other = flow("10.30.0.55", "orders")
    assert omit_silenced_subjects([moved, other], HOST, [silence], START) == [other]
