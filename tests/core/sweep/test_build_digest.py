"""Tests that a digest contains what is new to its channel, grouped by cause."""

from bot.core.faults.fault import FaultStage
from bot.core.report.report import Status, UndecidedFinding
from bot.core.sweep.build_digest import HEAT_MAP_COLUMNS
from bot.core.sweep.digest import Digest, UpdateKind
from tests.core.sweep.channel import SILENCE, Fleet, host_report, list_updates, make_finding, make_unreadable_host


def test_the_same_fault_of_many_hosts_is_one_item() -> None:
    hosts = [f"node-{number}" for number in range(14)]
    digest = Fleet().run_sweep(*(host_report(host, make_finding(host)) for host in hosts))
    (item,) = digest.items
    assert (item.news, item.id, [affected.host for affected in item.places]) == (
        UpdateKind.NEW,
        "rp-filter-drops",
        hosts,
    )
    assert digest.hosts[Status.WARNING] == 14


def test_already_reported_fault_is_listed_as_open_with_its_age() -> None:
    fleet = Fleet()
    first = fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2"))
    fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2"))
    digest = fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2", make_finding("n2")))
    assert list_updates(digest) == [("new", "rp-filter-drops", ("n2",))]
    (still_open,) = digest.open
    assert (still_open.hosts, still_open.oldest) == (("n1",), first.due)
    assert not digest.quiet


def test_digest_without_updates_is_quiet() -> None:
    fleet = Fleet()
    assert fleet.run_sweep(host_report("n1")).quiet
    fleet.run_sweep(host_report("n1", make_finding("n1")))
    assert fleet.run_sweep(host_report("n1", make_finding("n1"))).quiet


# --- what cannot be read ----------------------------------------------------------------------------------------------


def test_unreadable_hosts_are_reported_once_and_resolve_no_faults() -> None:
    fleet = Fleet()
    fleet.run_sweep(host_report("n1", make_finding("n1")), host_report("n2"), host_report("n3"))
    digest = fleet.run_sweep(make_unreadable_host("n1"), make_unreadable_host("n2"), host_report("n3"))
    assert [(gap.reason, gap.hosts, gap.whole, gap.news) for gap in digest.blind] == [
        ("connection refused", ("n1", "n2"), True, True)
    ]
    assert not digest.items
    assert digest.open[0].hosts == ("n1",), "nobody saw it gone"
    digest = fleet.run_sweep(make_unreadable_host("n1"), make_unreadable_host("n2"), make_unreadable_host("n3"))
    assert [(gap.hosts, gap.news) for gap in digest.blind] == [(("n3",), True), (("n1", "n2"), False)]
    assert fleet.run_sweep(make_unreadable_host("n1"), make_unreadable_host("n2"), make_unreadable_host("n3")).quiet
    digest = fleet.run_sweep(
        host_report("n1", make_finding("n1")), make_unreadable_host("n2"), make_unreadable_host("n3")
    )
    assert (digest.sighted, digest.items, digest.quiet) == (("n1",), (), False)


def test_changed_failure_text_is_not_an_update() -> None:
    fleet = Fleet()
    fleet.run_sweep(make_unreadable_host("n1", "timed out after 10.2 s"))
    assert fleet.run_sweep(make_unreadable_host("n1", "timed out after 11.7 s")).quiet


def test_intermittently_reachable_host_is_reported_as_flapping() -> None:
    fleet = Fleet()
    digests = [
        fleet.run_sweep(make_unreadable_host("n1") if number % 2 == 0 else host_report("n1")) for number in range(20)
    ]
    assert [number for number, digest in enumerate(digests) if not digest.quiet] == [0, 1, 2, 3]
    assert list_updates(digests[3]) == [("flapping", "host-unread", ("n1",))]


def test_check_unknown_twice_is_reported_but_its_recovery_is_not() -> None:
    fleet = Fleet()
    undecided = UndecidedFinding(id="backlog-capped", playbook="rp-filter", reason="tcp_ext: needs root")
    assert fleet.run_sweep(host_report("n1", undecided=[undecided])).quiet
    (gap,) = fleet.run_sweep(host_report("n1", undecided=[undecided])).blind
    assert (gap.whole, gap.news, gap.reason) == (False, True, "tcp_ext: needs root")
    assert fleet.run_sweep(host_report("n1", undecided=[undecided])).quiet
    assert fleet.run_sweep(host_report("n1")).quiet


# --- reminders and the rest -------------------------------------------------------------------------------------------


def test_grid_shows_recent_sweeps_ending_with_the_current_one() -> None:
    past_statuses = {"n1": [Status.OK] * 40}
    digest = Fleet().run_sweep(host_report("n1", make_finding("n1")), host_report("n2"), statuses=past_statuses)
    assert digest.grid["n1"] == (*[Status.OK] * (HEAT_MAP_COLUMNS - 1), Status.WARNING)
    assert digest.grid["n2"] == (Status.OK,)


def test_digest_includes_the_previous_status_counts() -> None:
    fleet = Fleet()
    assert fleet.run_sweep(host_report("n1")).before is None
    digest = fleet.run_sweep(host_report("n1", make_finding("n1")))
    assert (digest.before or {})[Status.OK] == 1
    assert digest.hosts[Status.WARNING] == 1


def test_digest_with_missed_runs_is_not_quiet() -> None:
    assert (
        not Fleet().run_sweep(host_report("n1"), missed=("2 runs missed (02:00, 03:00 UTC): the bot was down",)).quiet
    )


def test_digest_round_trips_through_json() -> None:
    digest = Fleet().run_sweep(host_report("n1", make_finding("n1")), make_unreadable_host("n2"), silences=[SILENCE])
    assert Digest.model_validate_json(digest.document()) == digest
    assert digest.heard[0].told.stage is FaultStage.OPEN
