"""Tests that a known problem never hides a new one, and that details which change by themselves are not new."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bot.core.report.report import Finding, Severity
from bot.core.sweep.digest import Digest
from tests.core.sweep.channel import HUSH, C, Fleet, default_fleet, finding, flow, host_report, news

RULE = finding("n1", harm="outgoing packets are being dropped")
NOTIFIER = flow("n1", "203.0.113.80", "curl", explained_by=RULE.fingerprint)
ORDERS = flow("n1", "10.30.0.55", explained_by=RULE.fingerprint)
COUNTER = finding("n1", "listen-drops", harm="SYNs are being dropped", explained_by=RULE.fingerprint)
SILENCED = {"silences": [replace(HUSH, until=HUSH.until + timedelta(days=1))]}


def twice(fleet: Fleet, *findings: Finding, **scene: Any) -> Digest:
    """The second of two sweeps, which confirms the findings. The first must be quiet."""
    assert fleet.sees(host_report("n1", *findings), **scene).quiet
    return fleet.sees(host_report("n1", *findings), **scene)


def summaries(said: Digest) -> list[tuple[str, str]]:
    return [(item.news.value, place.summary) for item in said.items for place in item.places if not item.folded]


@pytest.mark.parametrize("symptom", [ORDERS, COUNTER], ids=["destination", "counter"])
@pytest.mark.parametrize("scene", [{}, SILENCED], ids=["open", "silenced"])
def test_a_new_symptom_of_a_known_cause_is_posted_once(symptom: Finding, scene: dict[str, Any]) -> None:
    fleet = default_fleet()
    twice(fleet, RULE, NOTIFIER)
    assert twice(fleet, RULE, NOTIFIER, **scene).quiet
    assert summaries(twice(fleet, RULE, NOTIFIER, symptom, **scene)) == [("new", symptom.summary)]
    assert twice(fleet, RULE, NOTIFIER, symptom, **scene).quiet


def test_a_new_destination_of_a_flapping_cause_is_posted() -> None:
    fleet = Fleet()
    for findings in [(RULE,), ()] * 3:
        fleet.sees(host_report("n1", *findings))
    assert fleet.kinds()[-1] == "flapping"
    assert summaries(fleet.sees(host_report("n1", RULE, ORDERS))) == [("new", ORDERS.summary)]


def test_a_cause_that_is_silenced_in_advance_covers_its_counters_but_not_a_destination() -> None:
    fleet = default_fleet()
    assert summaries(twice(fleet, RULE, COUNTER, ORDERS, **SILENCED)) == [("new", ORDERS.summary)]
    assert [one.harm for one in twice(fleet, RULE, COUNTER, ORDERS, **SILENCED).open] == [ORDERS.harm]


def test_symptoms_that_come_with_their_cause_are_listed_under_it_and_end_with_it() -> None:
    fleet = default_fleet()
    said = twice(fleet, RULE, ORDERS, COUNTER)
    assert summaries(said) == [("new", RULE.summary)]
    assert [one.harm for one in said.items[0].symptoms] == [ORDERS.harm, COUNTER.harm]
    (still_open,) = twice(fleet, RULE, ORDERS, COUNTER).open
    assert len(still_open.symptoms) == 2
    assert news(fleet.sees(host_report("n1"))) == [("resolved", RULE.id, ("n1",))]


def test_a_destination_recovers_and_fails_again_while_its_cause_stays() -> None:
    fleet = default_fleet()
    twice(fleet, RULE, ORDERS)
    assert summaries(fleet.sees(host_report("n1", RULE))) == [("resolved", ORDERS.summary)]
    assert summaries(twice(fleet, RULE, ORDERS)) == [("reopened", ORDERS.summary)]


def test_a_counter_that_comes_and_goes_under_its_cause_is_posted_only_the_first_time() -> None:
    fleet = default_fleet()
    twice(fleet, RULE)
    for findings in [(RULE, COUNTER), (RULE, COUNTER), (RULE,)] * 4:
        fleet.sees(host_report("n1", *findings))
    assert fleet.kinds() == ["new", "new"]


def test_a_new_process_for_a_known_destination_is_posted_once() -> None:
    fleet = default_fleet()
    twice(fleet, flow("n1", "10.30.0.55", ""))
    assert twice(fleet, flow("n1", "10.30.0.55", "agent-1")).quiet, "the process was only not known before"
    assert twice(fleet, flow("n1", "10.30.0.55", "agent-2")).quiet
    assert summaries(twice(fleet, flow("n1", "10.30.0.55"))) == [("new", ORDERS.summary)]
    for process in ("agent-1", "orders", "", "orders"):
        assert twice(fleet, flow("n1", "10.30.0.55", process)).quiet


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({"netns": 1}, {"netns": 2}),
        ({"source": "10.0.0.1"}, {"source": "10.0.0.2"}),
        ({"source": "203.0.113.1", "direction": "inbound"}, {"source": "198.51.100.7", "direction": "inbound"}),
    ],
    ids=["a restarted container", "a new address of the host", "another scanner"],
)
def test_a_problem_that_changes_its_fingerprint_is_neither_resolved_nor_new(
    before: dict[str, Any], after: dict[str, Any]
) -> None:
    fleet = default_fleet()
    twice(fleet, flow("n1", "10.30.0.55", **before))
    moved = flow("n1", "10.30.0.55", **after)
    assert len(twice(fleet, moved).open) == 1
    twice(fleet, moved)
    fleet.sees(host_report("n1"))
    assert fleet.kinds() == ["new", "resolved"]


def test_another_internal_client_is_new() -> None:
    fleet = default_fleet()
    first, second = (
        flow("n1", "10.30.0.55", source=source, direction="inbound") for source in ("10.0.0.1", "10.0.0.2")
    )
    twice(fleet, first)
    assert news(twice(fleet, first, second)) == [("new", second.id, ("n1",))]


@pytest.mark.parametrize(("severity", "kinds"), [(Severity.WARNING, ["new"]), (C, ["new", "worse"])])
def test_another_view_of_the_same_destination_is_new_only_if_it_is_worse(severity: Severity, kinds: list[str]) -> None:
    fleet = default_fleet()
    failing = flow("n1", "10.40.0.21")
    scope = {"netns": 1, "peer": "10.40.0.21", "port": 443}
    silent = finding(
        "n1", "peer-silent", severity, scope=scope, evidence={"namespace": "host"}, explained_by=failing.fingerprint
    )
    twice(fleet, failing)
    twice(fleet, failing, silent)
    assert fleet.kinds() == kinds
