"""Tests both ends of each time window that relates one event in keepalived's log to another."""

import pytest

from bot.probes.keepalived_log.events import LogEvent, RouterHistory, build_history, is_ongoing, parse_log_line

NOW = 1000.0
EPSILON_SECONDS = 0.125


def make_history(*events: tuple[float, str], interval: float = 1.0) -> RouterHistory:
    """Each event is a time relative to 100 s ago, and "KIND" or "KIND DETAIL". The master-down interval is 4 s."""
    log_events = [
        LogEvent(NOW - 100 + offset, 1, description.split()[0], "VI", description.partition(" ")[2])
        for offset, description in events
    ]
    return build_history(sorted(log_events, key=lambda event: event.at), NOW, interval=interval, master_down=4.0)


def boundary_offsets(first: float, last: float) -> tuple[float, ...]:
    return first - EPSILON_SECONDS, first, last, last + EPSILON_SECONDS


@pytest.mark.parametrize(
    ("other", "first", "last", "causes"),
    [
        ("stall 3", -2.5, 2.5, ("stall",)),
        ("link", -6, 1, ("interface",)),
        ("check", -6, 1, ("check",)),
        ("start", -6, 0, ()),
        ("init", -1, 1, ()),
        ("refused", -6, 0, ("refused",)),
        ("goodbye", -6, 0, ("handover",)),
        ("lower", -6, 0, ("peer",)),
    ],
)
def test_an_event_explains_a_move_only_within_its_window(
    other: str, first: float, last: float, causes: tuple[str]
) -> None:
    explains_timeout = other in ("init", "refused", "goodbye", "lower")
    move, default_cause = ("election", "election") if explains_timeout else ("enter MASTER", "adverts")
    actual = [make_history((0, move), (offset, other)).causes[:1] for offset in boundary_offsets(first, last)]
    assert actual == [(default_cause,), causes, causes, (default_cause,)]


@pytest.mark.parametrize(
    ("other", "first", "last"),
    [
        *((kind, -5, 0) for kind in ("lower", "goodbye", "refused", "start", "init", "link", "enter FAULT")),
        ("stall 3", -1, 2.5),
    ],
)
def test_a_local_reason_explains_a_timeout_only_within_its_window(other: str, first: float, last: float) -> None:
    assert [
        make_history((0, "timeout"), (offset, other)).missed_adverts for offset in boundary_offsets(first, last)
    ] == [
        (100,),
        (),
        (),
        (100,),
    ]


@pytest.mark.parametrize("other", ["enter BACKUP", "check FAULT"])
def test_other_events_do_not_explain_a_timeout(other: str) -> None:
    assert make_history((0, "timeout"), (-1, other)).missed_adverts == (100,)


def test_only_the_last_ten_minutes_count() -> None:
    assert [make_history((offset, "link")).link_changes for offset in boundary_offsets(-500, 102.5)] == [0, 1, 1, 0]
    assert make_history((-900, "enter BACKUP"), (-800, "enter MASTER"), (0, "check x")).state == "MASTER"


def test_the_first_result_of_a_check_is_not_a_change() -> None:
    assert [make_history((0, "check web"), (offset, "start")).checks for offset in boundary_offsets(-5, 0)] == [
        ("web",),
        (),
        (),
        ("web",),
    ]


@pytest.mark.parametrize(("interval", "gap"), [(1, 3.5), (3, 6)])
def test_elections_close_together_are_one(interval: float, gap: float) -> None:
    actual = [
        make_history((0, "election"), (offset, "election"), interval=interval).moves
        for offset in (gap, gap + EPSILON_SECONDS)
    ]
    assert [len(moves) for moves in actual] == [2, 4]


def test_stalls_within_a_second_are_one() -> None:
    actual = make_history((0, "stall 2"), (1, "stall 5"), (2.3, "stall 3"), (3.35, "stall 3"))
    assert (actual.stalls, actual.longest_stall) == ((100, 97.7, 96.6), 5)


@pytest.mark.parametrize("other", ["refused", "goodbye", "lower"])
def test_a_return_to_backup_keeps_the_cause_of_the_previous_move(other: str) -> None:
    actual = make_history(
        (-40, "enter MASTER"), (-20.3, "enter FAULT"), (0, "enter BACKUP"), (0, other), (20, "enter MASTER")
    )
    assert actual.causes == ("adverts", "interface", "interface", "adverts")
    assert actual.moves == (140, 120.3, 100, 80)


@pytest.mark.parametrize(
    ("before", "late", "inferred"),
    [((), (100,), True), (((0, "timeout"),), (100,), False), (((-1, "lower"),), (), False)],
)
def test_a_change_to_master_implies_a_timeout_that_was_not_logged(
    before: tuple[tuple[float, str], ...], late: tuple[float, ...], inferred: bool
) -> None:
    actual = make_history((-50, "enter BACKUP"), *before, (0, "enter MASTER"))
    assert (actual.missed_adverts, actual.late_inferred) == (late, inferred)


def test_a_move_without_a_logged_reason_has_an_unknown_cause() -> None:
    assert make_history((0, "enter BACKUP")).cause == "unknown"
    assert make_history((0, "higher"), (0, "enter BACKUP")).cause == "preempted"


def test_a_repeated_state_is_not_a_move() -> None:
    assert make_history((0, "enter BACKUP"), (10, "enter MASTER"), (10, "link"), (20, "enter MASTER")).moves == (
        100,
        90,
    )


@pytest.mark.parametrize(
    ("causes", "cause"),
    [
        ("", ""),
        ("handover", "handover"),
        ("peer handover handover handover", "peer"),
        ("peer handover handover handover handover", "handover"),
        ("peer check check stall", "check"),
    ],
)
def test_the_last_four_moves_decide_the_cause(causes: str, cause: str) -> None:
    assert RouterHistory("", (), tuple(causes.split()), (), (), 0, (), 0, 0, ()).cause == cause


@pytest.mark.parametrize(("gaps", "quiet"), [((), 30), ((10,), 30), ((100, 20), 150)])
def test_a_series_ends_after_30_seconds_or_one_and_a_half_times_its_longest_gap(
    gaps: tuple[int, ...], quiet: int
) -> None:
    ages = [quiet + sum(gaps[start:]) for start in range(len(gaps) + 1)]
    assert (is_ongoing(ages), is_ongoing([age + EPSILON_SECONDS for age in ages])) == (True, False)


@pytest.mark.parametrize(
    ("stamp", "days"),
    [
        ("Jan  2 00:00:00 h k", 366),
        ("Jan  2 00:00:01 h k", 1),
        ("Sat Jan  2 00:00:01 1971", 366),
        ("Fri Jan  2 00:00:01 1970", 1),
    ],
)
def test_a_date_over_a_day_ahead_is_from_last_year_unless_it_has_a_year(stamp: str, days: int) -> None:
    actual = parse_log_line(f"{stamp}: text", 365 * 86_400, 0)
    assert actual is not None
    assert (actual[0] // 86_400, actual[1:]) == (days, (0, "text"))
