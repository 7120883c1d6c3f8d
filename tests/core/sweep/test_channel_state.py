"""Tests what a channel already knows: from this sweep, another sweep, or an answer to somebody."""

from dataclasses import replace
from datetime import timedelta

from bot.core.faults.lifecycle import FaultTuning, update_faults
from bot.core.faults.observation import observe_faults
from bot.core.sweep.channel_state import (
    mark_answered,
    mark_notified,
    reduce_digest,
    remaining_notifications,
    undo_notified,
)
from tests.core.sweep.channel import (
    CHECKED_SCOPE,
    CRITICAL,
    SWEEP,
    Fleet,
    host_report,
    list_updates,
    make_finding,
    make_unreadable_host,
)
from tests.fakes.clock import START


def test_fault_already_posted_by_another_sweep_or_diagnosis_is_not_repeated() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")), sweep=replace(SWEEP, name="nightly"))
    assert fleet.run_sweep(host_report("n1", make_finding("n1"))).quiet
    other_channel_sweep = replace(SWEEP, channel="C2")
    assert list_updates(fleet.run_sweep(host_report("n1", make_finding("n1")), sweep=other_channel_sweep)) == [
        ("new", "rp-filter-drops", ("n1",))
    ]

    fleet = Fleet()
    fleet.faults = update_faults(
        (), [observe_faults(host_report("n1", make_finding("n1")), CHECKED_SCOPE, ())], START, FaultTuning()
    )
    fleet.faults = mark_answered(fleet.faults, "C1", START)
    assert fleet.run_sweep(host_report("n1", make_finding("n1"))).quiet
    assert list_updates(fleet.run_sweep(host_report("n1", make_finding("n1", severity=CRITICAL)))) == [
        ("worse", "rp-filter-drops", ("n1",))
    ]


def test_unconfirmed_fault_shown_in_a_diagnosis_is_not_posted_again() -> None:
    fleet = Fleet(replace(SWEEP, tuning=FaultTuning(open_after=3)))
    fleet.faults = update_faults(
        (), [observe_faults(host_report("n1", make_finding("n1")), CHECKED_SCOPE, ())], START, fleet.sweep.tuning
    )
    fleet.faults = mark_answered(fleet.faults, "C1", START)
    assert all(fleet.run_sweep(host_report("n1", make_finding("n1"))).quiet for _ in range(5))


def test_delayed_digest_omits_updates_posted_in_the_meantime() -> None:
    fleet = Fleet()
    delayed_digest = fleet.run_sweep(
        host_report("n1", make_finding("n1")), make_unreadable_host("n2"), host_report("n3"), delivered=False
    )
    next_digest = fleet.run_sweep(
        host_report("n1", make_finding("n1")), host_report("n2"), host_report("n3", make_finding("n3"))
    )
    assert list_updates(next_digest) == [("new", "rp-filter-drops", ("n1", "n3"))]
    reduced_digest = reduce_digest(delayed_digest, remaining_notifications(fleet.faults, delayed_digest.heard, "C1"))
    assert (reduced_digest.items, reduced_digest.blind[0].news, reduced_digest.quiet) == ((), True, False), (
        "only of n2 it has not heard"
    )
    fleet.deliver(reduced_digest)
    assert fleet.run_sweep(
        host_report("n1", make_finding("n1")), host_report("n2"), host_report("n3", make_finding("n3"))
    ).sighted


def test_digest_is_unchanged_when_resumed_after_a_crash() -> None:
    fleet = Fleet()
    digest = fleet.run_sweep(host_report("n1", make_finding("n1")), make_unreadable_host("n2"))
    assert reduce_digest(digest, remaining_notifications(fleet.faults, digest.heard, "C1")) == digest


def test_only_one_of_two_concurrent_digests_can_post_an_update() -> None:
    fleet = Fleet()
    first = fleet.run_sweep(host_report("n1", make_finding("n1")), make_unreadable_host("n2"), delivered=False)
    concurrent_updates = [
        update.model_copy(update={"told": update.told.model_copy(update={"by": "r2"})}) for update in first.heard
    ]
    assert remaining_notifications(fleet.faults, concurrent_updates, "C1") == tuple(concurrent_updates)
    fleet.deliver(first)
    assert remaining_notifications(fleet.faults, concurrent_updates, "C1") == ()
    assert remaining_notifications(fleet.faults, first.heard, "C1") == first.heard, "the same again"


def test_failed_post_reverts_notifications_unless_superseded() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2"))
    previous_faults = fleet.faults
    digest = fleet.run_sweep(host_report("n1"), host_report("n2", make_finding("n2")))
    assert {fault.host for fault in undo_notified(fleet.faults, digest.heard, "C1")} == {"n1", "n2"}
    notified_by_host = {fault.host: fault.told for fault in undo_notified(fleet.faults, digest.heard, "C1")}
    assert notified_by_host == {"n1": previous_faults[0].told, "n2": {}}
    newer_updates = [
        update.model_copy(update={"told": update.told.model_copy(update={"by": "r2"})}) for update in digest.heard[:1]
    ]
    updated_faults = mark_notified(fleet.faults, newer_updates, "C1")
    assert undo_notified(updated_faults, digest.heard, "C1") == ()


def test_backward_clock_jump_causes_no_duplicate_notification() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")))
    fleet.now -= timedelta(hours=12)
    assert list_updates(fleet.run_sweep(host_report("n1"))) == [("resolved", "rp-filter-drops", ("n1",))]
    (fault,) = fleet.faults
    assert fault.told["C1"].at > START + timedelta(hours=1), "the newest telling counts, so it is the newest"
