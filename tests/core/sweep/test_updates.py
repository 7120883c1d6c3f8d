"""Tests which updates a channel gets: their kinds, and reminders."""

from dataclasses import replace

from bot.core.faults.lifecycle import FaultTuning
from bot.core.report.report import Severity, UndecidedFinding
from bot.core.sweep.digest import UpdateKind
from tests.core.sweep.channel import CRITICAL, SWEEP, WARNING, Fleet, host_report, list_updates, make_finding


def test_worse_better_resolved_and_reopened_are_each_reported_once() -> None:
    fleet = Fleet(replace(SWEEP, tuning=FaultTuning(flap_changes=0)))
    updates = []
    for severity in (WARNING, WARNING, CRITICAL, CRITICAL, WARNING, None, None, WARNING):
        findings = [make_finding("n1", severity=severity)] if severity else []
        updates += [item.news.value for item in fleet.run_sweep(host_report("n1", *findings)).items]
    assert updates == ["new", "worse", "better", "resolved", "reopened"]


def test_flapping_and_settling_are_each_reported_once() -> None:
    fleet = Fleet()
    updates = []
    for is_present in [True, False] * 10 + [True] * 30:
        findings = [make_finding("n1")] if is_present else []
        digest = fleet.run_sweep(host_report("n1", *findings))
        updates += [item.news.value for item in digest.items if item.news is not UpdateKind.REMIND]
    assert updates == ["new", "resolved", "reopened", "flapping", "settled"]


def test_flapping_fault_that_stays_absent_is_resolved() -> None:
    fleet = Fleet()
    updates = []
    for is_present in [True, False] * 4 + [False] * 30:
        findings = [make_finding("n1")] if is_present else []
        updates += [item.news.value for item in fleet.run_sweep(host_report("n1", *findings)).items]
    assert updates == ["new", "resolved", "reopened", "flapping", "resolved"]


def test_a_cause_leads_and_its_symptoms_are_folded() -> None:
    fleet = Fleet()
    cause = make_finding("n1", "backlog-capped")
    symptom = make_finding("n1", "listen-drops", CRITICAL, explained_by=cause.fingerprint)
    digest = fleet.run_sweep(host_report("n1", cause, symptom))
    (item,) = digest.items
    assert (item.id, item.severity, item.explains) == ("backlog-capped", CRITICAL, ("listen-drops",))
    assert fleet.run_sweep(host_report("n1", cause, symptom)).quiet
    assert list_updates(fleet.run_sweep(host_report("n1", cause))) == [("better", "backlog-capped", ("n1",))]
    assert list_updates(fleet.run_sweep(host_report("n1"))) == [("resolved", "backlog-capped", ("n1",))]


def test_symptom_stays_folded_while_its_cause_is_undecided() -> None:
    fleet = Fleet()
    cause = make_finding("n1", "backlog-capped")
    symptom = make_finding("n1", "listen-drops", explained_by=cause.fingerprint)
    fleet.run_sweep(host_report("n1", cause, symptom))
    undecided = UndecidedFinding(id="backlog-capped", playbook="rp-filter", reason="sysctl_net: needs root")
    unlinked_symptom = symptom.model_copy(update={"explained_by": None})
    assert "new" not in [
        kind for kind, _, _ in list_updates(fleet.run_sweep(host_report("n1", unlinked_symptom, undecided=[undecided])))
    ]


def test_symptom_that_outlasts_its_cause_is_reported_as_new() -> None:
    fleet = Fleet()
    cause = make_finding("n1", "backlog-capped")
    symptom = make_finding("n1", "listen-drops", explained_by=cause.fingerprint)
    fleet.run_sweep(host_report("n1", cause, symptom))
    unlinked_symptom = symptom.model_copy(update={"explained_by": None})
    assert list_updates(fleet.run_sweep(host_report("n1", unlinked_symptom))) == [
        ("new", "listen-drops", ("n1",)),
        ("resolved", "backlog-capped", ("n1",)),
    ]


def test_symptom_reported_before_its_cause_resolves_silently_with_it() -> None:
    fleet = Fleet()
    cause = make_finding("n1", "backlog-capped")
    symptom = make_finding("n1", "listen-drops")
    fleet.run_sweep(host_report("n1", symptom))
    linked_symptom = symptom.model_copy(update={"explained_by": cause.fingerprint})
    assert list_updates(fleet.run_sweep(host_report("n1", cause, linked_symptom))) == [
        ("new", "backlog-capped", ("n1",))
    ]
    assert list_updates(fleet.run_sweep(host_report("n1"))) == [("resolved", "backlog-capped", ("n1",))]
    assert fleet.run_sweep(host_report("n1")).quiet
    assert list_updates(fleet.run_sweep(host_report("n1", symptom))) == [("reopened", "listen-drops", ("n1",))]


def test_limit_forecast_is_reported_with_the_forecast_kind() -> None:
    assert list_updates(Fleet().run_sweep(host_report("n1", make_finding("n1", "limit-forecast")))) == [
        ("forecast", "limit-forecast", ("n1",))
    ]


def test_changed_setting_is_reported_once_and_never_as_resolved() -> None:
    fleet = Fleet()
    change = make_finding("web-1", "setting-changed", playbook="trends")
    assert [item.news for item in fleet.run_sweep(host_report("web-1", change)).items] == [UpdateKind.NEW]
    reminding_sweep = replace(SWEEP, tuning=FaultTuning(remind_after=3_600))
    assert all(fleet.run_sweep(host_report("web-1", change), sweep=reminding_sweep).quiet for _ in range(3)), (
        "nobody is reminded"
    )
    assert not fleet.run_sweep(host_report("web-1")).items
    other = change.model_copy(update={"fingerprint": "another"})
    assert [item.news for item in fleet.run_sweep(host_report("web-1", other)).items] == [UpdateKind.NEW]


def test_fault_below_the_threshold_is_reported_only_if_already_notified() -> None:
    fleet = Fleet(replace(SWEEP, tuning=FaultTuning(flap_changes=0)))
    info = make_finding("n1", severity=Severity.INFO)
    assert fleet.run_sweep(host_report("n1", info)).quiet
    assert list_updates(fleet.run_sweep(host_report("n1", make_finding("n1")))) == [("new", "rp-filter-drops", ("n1",))]
    assert list_updates(fleet.run_sweep(host_report("n1", info))) == [("better", "rp-filter-drops", ("n1",))]
    assert list_updates(fleet.run_sweep(host_report("n1"))) == [("resolved", "rp-filter-drops", ("n1",))]


# --- reminders --------------------------------------------------------------------------------------------------------


def test_open_faults_get_one_combined_daily_reminder() -> None:
    fleet = Fleet()
    reminders = []
    for hour in range(60):
        reports = [
            host_report("n1", make_finding("n1")),
            host_report("n2", *([make_finding("n2")] if hour >= 8 else [])),
        ]
        digest = fleet.run_sweep(*reports)
        if any(item.news is UpdateKind.REMIND for item in digest.items):
            reminders.append((hour, list_updates(digest)))
    assert reminders == [
        (24, [("remind", "rp-filter-drops", ("n1", "n2"))]),
        (48, [("remind", "rp-filter-drops", ("n1", "n2"))]),
    ]


def test_nobody_is_reminded_in_quiet_hours() -> None:
    fleet = Fleet(replace(SWEEP, tuning=FaultTuning(remind_after=7_200)))
    fleet.run_sweep(host_report("n1", make_finding("n1")))
    assert all(fleet.run_sweep(host_report("n1", make_finding("n1")), quiet_reason="night").quiet for _ in range(5))
    assert list_updates(fleet.run_sweep(host_report("n1", make_finding("n1")))) == [
        ("remind", "rp-filter-drops", ("n1",))
    ]
