"""Tests the updates about hosts that were removed from the inventory: notified once, and never as resolved."""

from bot.core.faults.lifecycle import update_removed_fault
from bot.core.report.report import UndecidedFinding
from bot.core.sweep.digest_text import summarize_updates
from tests.core.sweep.channel import (
    CRITICAL,
    SILENCE,
    Fleet,
    host_report,
    list_updates,
    make_finding,
    make_unreadable_host,
)


def remove_host(fleet: Fleet, host: str) -> None:
    fleet.faults = tuple(
        update_removed_fault(fault, fleet.now) if fault.host == host else fault for fault in fleet.faults
    )


def test_faults_of_a_removed_host_are_reported_once_as_removed() -> None:
    fleet = Fleet()
    critical_finding = make_finding("n1", severity=CRITICAL)
    undecided = UndecidedFinding(id="backlog-capped", playbook="rp-filter", reason="needs root")
    for _ in range(2):
        fleet.run_sweep(
            host_report("n1", critical_finding, undecided=[undecided]),
            host_report("n2", make_finding("n2")),
            host_report("n3"),
        )
    fleet.run_sweep(make_unreadable_host("n1"), host_report("n2", make_finding("n2")), host_report("n3"))
    remove_host(fleet, "n1")
    digest = fleet.run_sweep(host_report("n2", make_finding("n2")), host_report("n3"))
    assert list_updates(digest) == [("left", "rp-filter-drops", ("n1",)), ("left", "host-unread", ("n1",))]
    assert (digest.sighted, [item.hosts for item in digest.open]) == ((), [("n2",)])
    assert "removed from the inventory" in summarize_updates(digest)
    assert fleet.run_sweep(host_report("n2", make_finding("n2")), host_report("n3")).quiet
    readded_digest = fleet.run_sweep(
        host_report("n1", critical_finding), host_report("n2", make_finding("n2")), host_report("n3")
    )
    assert list_updates(readded_digest) == [("new", "rp-filter-drops", ("n1",))]


def test_unreported_fault_of_a_removed_host_ends_silently() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2"), silences=[SILENCE])
    remove_host(fleet, "n1")
    assert fleet.run_sweep(host_report("n2")).quiet


def test_host_re_added_before_the_next_digest_is_not_reported_as_removed() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2", make_finding("n2")))
    remove_host(fleet, "n1")
    remove_host(fleet, "n2")
    assert list_updates(fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2"))) == [
        ("resolved", "rp-filter-drops", ("n2",))
    ]


def test_host_removal_is_deferred_by_quiet_hours_and_the_rate_limit() -> None:
    for suppression in ({"quiet_reason": "night"}, {"rate_cap_reason": "full"}):
        fleet = Fleet()
        fleet.run_sweep(host_report("n1", make_finding("n1", severity=CRITICAL)), host_report("n2"))
        remove_host(fleet, "n1")
        digest = fleet.run_sweep(host_report("n2"), **suppression)
        assert (digest.quiet, [item.count for item in digest.held]) == (True, [1])
        assert list_updates(fleet.run_sweep(host_report("n2"))) == [("left", "rp-filter-drops", ("n1",))]


def test_disabled_finding_ends_silently_and_is_not_resolved() -> None:
    fleet = Fleet()
    faulty_report = host_report("n1", make_finding("n1"))
    fleet.run_sweep(faulty_report)
    remove_host(fleet, "n1")
    digest = fleet.run_sweep(host_report("n1").model_copy(update={"healthy": ()}), off="rp-filter-drops")
    assert (digest.off, digest.items, digest.quiet) == (("rp-filter-drops",), (), True)
    assert list_updates(fleet.run_sweep(faulty_report)) == [("new", "rp-filter-drops", ("n1",))]
