"""Tests what suppresses news: silences, maintenance, quiet hours and the rate cap."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.core.faults.fault import FaultStage
from bot.core.faults.lifecycle import PRESENT_STAGES, FaultTuning
from bot.core.report.report import HostReport, Severity, UndecidedFinding
from bot.core.sweep.suppression import URGENT_UPDATES
from tests.core.sweep.channel import (
    SILENCE,
    SWEEP,
    C,
    Fleet,
    W,
    host_report,
    list_updates,
    make_finding,
    make_unreadable_host,
)


def test_silence_defers_the_notification_and_is_listed_in_the_digest() -> None:
    fleet = Fleet()
    digest = fleet.run_sweep(
        host_report("n1", make_finding("n1")), host_report("n2", make_finding("n2")), silences=[SILENCE]
    )
    assert list_updates(digest) == [("new", "rp-filter-drops", ("n2",))]
    assert [(part.why, part.count, part.worst) for part in digest.held] == [("silenced by slack:U1: we know", 1, W)]
    fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2", make_finding("n2")), silences=[SILENCE])
    digest = fleet.run_sweep(
        host_report("n1", make_finding("n1")), host_report("n2", make_finding("n2")), silences=[SILENCE]
    )
    assert list_updates(digest) == [("new", "rp-filter-drops", ("n1",))]


def test_fault_that_opens_and_resolves_during_a_silence_is_never_reported() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")), silences=[SILENCE])
    fleet.run_sweep(host_report("n1"), silences=[SILENCE])
    assert fleet.run_sweep(host_report("n1")).quiet


def test_maintenance_suppresses_notifications_and_resolutions() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")))
    under = {"n1": "new kernel"}
    digest = fleet.run_sweep(host_report("n1", make_finding("n1", "backlog-capped", C)), maintenance=under)
    assert digest.quiet
    assert [(part.why, part.count, part.worst) for part in digest.held] == [("maintenance: new kernel", 1, C)]
    assert fleet.run_sweep(make_unreadable_host("n1"), maintenance=under).quiet
    assert fleet.run_sweep(host_report("n1", make_finding("n1"))).quiet, "it was there before and is now"


@pytest.mark.parametrize("context", [{"maintenance": {"db": "new disk"}}, {"silences": [replace(SILENCE, hosts="db")]}])
def test_fault_caused_by_a_suppressed_host_is_deferred(context: dict[str, Any]) -> None:
    fleet = Fleet()
    web = host_report("web", make_finding("web", through=("gw", "db")))
    assert not list_updates(fleet.run_sweep(web, host_report("db"), **context))
    assert list_updates(fleet.run_sweep(web, host_report("db"))) == [("new", "rp-filter-drops", ("web",))]


def test_quiet_hours_defer_all_but_critical_updates() -> None:
    fleet = Fleet()
    bad = make_finding("n1", "backlog-capped", C)
    digest = fleet.run_sweep(host_report("n1", make_finding("n1"), bad), quiet_reason="night", missed=("1 run missed",))
    assert list_updates(digest) == [("new", "backlog-capped", ("n1",))]
    assert [(part.why, part.count) for part in digest.held] == [("quiet hours: night", 1)]
    assert not digest.missed
    digest = fleet.run_sweep(host_report("n1", make_finding("n1")), quiet_reason="night")
    assert digest.quiet, "that it is gone can wait"
    digest = fleet.run_sweep(host_report("n1", make_finding("n1")))
    assert [kind for kind, _, _ in list_updates(digest)] == ["new", "resolved"]


def test_rate_limit_defers_non_critical_updates() -> None:
    fleet = Fleet()
    bad = make_finding("n1", "backlog-capped", C)
    full = {"rate_cap_reason": "20 messages an hour", "missed": ("1 run missed",)}
    digest = fleet.run_sweep(host_report("n1", make_finding("n1"), bad), make_unreadable_host("n2"), **full)
    assert list_updates(digest) == [("new", "backlog-capped", ("n1",))]
    assert [(part.why, part.count, part.worst) for part in digest.held] == [("rate cap: 20 messages an hour", 2, W)]
    assert not digest.missed
    digest = fleet.run_sweep(host_report("n1", make_finding("n1"), bad), make_unreadable_host("n2"), **full)
    assert digest.quiet, "told once"
    digest = fleet.run_sweep(host_report("n1", make_finding("n1"), bad), make_unreadable_host("n2"))
    assert list_updates(digest) == [("new", "rp-filter-drops", ("n1",))]
    assert digest.blind[0].news


@pytest.mark.parametrize(
    ("before", "now", "expected"),
    [
        ("", "c", "new"),
        ("", "w", ""),
        ("c-", "c", "reopened"),
        ("w", "c", "worse"),
        ("i", "w", ""),
        ("c-c-", "c", "flapping"),
        ("c", "-", ""),
        ("c", "w", ""),
        ("c", "c", ""),
    ],
)
def test_critical_new_reopened_worse_or_flapping_fault_bypasses_the_rate_limit(
    before: str, now: str, expected: str
) -> None:
    fleet = Fleet(replace(SWEEP, tuning=FaultTuning(flap_changes=5, remind_after=3_600, least="info")))
    severities = {"c": C, "w": W, "i": Severity.INFO}

    def seen(letter: str) -> HostReport:
        return host_report("n1", *([make_finding("n1", severity=severities[letter])] if letter in severities else []))

    for letter in before:
        fleet.run_sweep(seen(letter))
    assert [item.news.value for item in fleet.run_sweep(seen(now), rate_cap_reason="full").items] == (
        [expected] if expected else []
    )


def test_silence_and_maintenance_also_suppress_critical_faults() -> None:
    fleet = Fleet()
    bad = host_report("n1", make_finding("n1", severity=C))
    assert fleet.run_sweep(bad, silences=[SILENCE], rate_cap_reason="full").quiet
    assert fleet.run_sweep(bad, maintenance={"n1": "new kernel"}, rate_cap_reason="full").quiet


NOW = st.lists(st.tuples(st.sampled_from("cwi-?"), st.sampled_from("cwi-?"), st.sampled_from(["", "cap", "night"])))


@given(NOW, st.builds(FaultTuning, open_after=st.integers(1, 2), resolve_after=st.integers(1, 2)))
def test_rate_limit_never_delays_critical_updates_or_loses_any(
    observations: Sequence[tuple[str, str, str]], tuning: FaultTuning
) -> None:
    """For any history of two faults, with and without the rate cap: critical news never waits, and none is lost."""
    fleet = Fleet(replace(SWEEP, tuning=tuning))
    for one, other, reason in (*observations, ("c", "w", ""), ("c", "w", "")):
        found = [
            (make_finding("n1", ident, {"c": C, "w": W, "i": Severity.INFO}[letter]))
            for ident, letter in (("backlog-capped", one), ("rp-filter-drops", other))
            if letter in "cwi"
        ]
        lost = [
            UndecidedFinding(id=ident, playbook="rp-filter", reason="needs root")
            for ident, letter in (("backlog-capped", one), ("rp-filter-drops", other))
            if letter == "?"
        ]
        hold = {"cap": {"rate_cap_reason": "full"}, "night": {"quiet_reason": "night"}}.get(reason, {})
        digest = fleet.run_sweep(host_report("n1", *found, undecided=lost), **hold)
        for fault in fleet.faults:
            notified = fault.told.get("C1")
            if fault.severity is C and fault.stage in PRESENT_STAGES and not fault.flapping:
                assert notified is not None
                assert (notified.stage, notified.severity) == (FaultStage.OPEN, C)
        if reason == "cap":
            assert all(item.severity is C and item.news in URGENT_UPDATES for item in digest.items)
        if not reason:
            assert not digest.held
    believed = {fault.id: fault.told["C1"].stage for fault in fleet.faults if "C1" in fault.told}
    assert {"backlog-capped", "rp-filter-drops"} <= believed.keys()
