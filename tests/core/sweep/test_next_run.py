"""Tests the next step of a sweep: each due time runs at most once, and each has a stored outcome."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.core.sweep.next_run import (
    LEASE_SECONDS,
    MAX_ATTEMPTS,
    MAX_DUE_TIMES,
    NextStep,
    decide_next_step,
    find_active_run,
    reason_to_give_up,
)
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.sweep.schedule import due_times_between
from bot.core.sweep.sweep import CronSchedule, IntervalSchedule, Overlap, Pause, Sweep
from tests import phrases

NOON = datetime(2030, 5, 13, 12, 0, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
SWEEP = Sweep("fleet", IntervalSchedule(900), "all", catch_up=1200)
PAUSE = Pause("fleet", "alice", "the switch is exchanged", NOON + timedelta(hours=2))
BUSY = SweepRun("fleet", NOON - 15 * MINUTE, RunPhase.RUNNING, beat=NOON, begun=NOON - 15 * MINUTE)


def at(minutes: float) -> datetime:
    return NOON + minutes * MINUTE


def outcomes_by_time(found: NextStep) -> dict[str, str]:
    """The outcome of each run, by its due time such as `12:00`."""
    outcomes = {f"{sweep_run.due:%H:%M}": f"{sweep_run.phase}: {sweep_run.why}" for sweep_run in found.unstarted_runs}
    return outcomes | ({f"{found.due:%H:%M}": "run"} if found.due else {})


CASES: list[tuple[str, Sweep, float, float, dict, dict[str, str], float]] = [
    # name, sweep, mark and now in minutes from noon, other arguments, expected outcomes, expected mark
    ("nothing is due", SWEEP, 0, 14, {}, {}, 0),
    ("a run is due", SWEEP, 0, 15, {}, {"12:15": "run"}, 15),
    ("late, but not too late", SWEEP, 0, 35, {}, {"12:15": "missed: down", "12:30": "run"}, 30),
    ("too late", SWEEP, 0, 14.99 + 30, {}, {"12:15": "missed: down", "12:30": "run"}, 30),
    ("nothing is made up for", replace(SWEEP, catch_up=0), 0, 16.1, {}, {"12:15": "missed: down"}, 15),
    ("on time", replace(SWEEP, catch_up=0), 0, 15.9, {}, {"12:15": "run"}, 15),
    ("stored already", SWEEP, 0, 15, {"stored_runs": [SweepRun("fleet", at(15), RunPhase.POSTED)]}, {}, 15),
    (
        "stored as missed",
        SWEEP,
        0,
        15,
        {"stored_runs": [SweepRun("fleet", at(15), RunPhase.MISSED)]},
        {"12:15": "run"},
        15,
    ),
    ("paused", SWEEP, 0, 15, {"pause": PAUSE}, {"12:15": "skipped: paused by alice: the switch is exchanged"}, 15),
    ("a pause that is over", SWEEP, 0, 15, {"pause": replace(PAUSE, until=at(15))}, {"12:15": "run"}, 15),
    ("disabled", replace(SWEEP, enabled=False), 0, 65, {}, {}, 65),
    (
        "busy",
        SWEEP,
        0,
        15,
        {"active_run": BUSY},
        {"12:15": f"skipped: the run of 11:45 UTC {phrases.RUN_OVERLAPS}"},
        15,
    ),
    ("busy, and it waits", replace(SWEEP, overlap=Overlap.WAIT), 0, 15, {"active_run": BUSY}, {}, 0),
    (
        "busy for long, and the newest waits",
        replace(SWEEP, overlap=Overlap.WAIT),
        0,
        31,
        {"active_run": BUSY},
        {"12:15": f"skipped: the run of 11:45 UTC {phrases.RUN_OVERLAPS}"},
        15,
    ),
    (
        "busy with a run that somebody asked for",
        SWEEP,
        0,
        15,
        {"active_run": replace(BUSY, due=at(13.7))},
        {},
        0,
    ),
    ("a clock that was put back", SWEEP, 60, 20, {}, {}, 19),
]


@pytest.mark.parametrize(
    ("sweep", "mark", "now", "more", "wanted", "after"), [case[1:] for case in CASES], ids=[case[0] for case in CASES]
)
def test_next_step_decides_the_outcome_of_each_due_time(
    sweep: Sweep, mark: float, now: float, *, more: dict, wanted: dict[str, str], after: float
) -> None:
    found = decide_next_step(sweep, at(now), at(mark), missed_reason="down", **more)
    assert outcomes_by_time(found) == wanted
    assert found.watermark == at(after)


def test_long_downtime_records_missed_runs_in_batches_and_runs_the_latest() -> None:
    mark = NOON
    now = NOON + timedelta(days=30)
    notes = list[SweepRun]()
    started = list[datetime]()
    while (found := decide_next_step(SWEEP, now, mark)).watermark != mark:
        assert len(found.unstarted_runs) <= MAX_DUE_TIMES
        notes += found.unstarted_runs
        if found.due:
            started.append(found.due)
        mark = found.watermark
    assert [sweep_run.due for sweep_run in notes] + started == list(due_times_between(SWEEP, NOON, now, 10_000))
    assert len(started) == 1


GONE = SweepRun("fleet", NOON, RunPhase.RUNNING, attempt=2, beat=at(-5))


@pytest.mark.parametrize(
    ("sweep", "sweep_run", "minutes", "expected"),
    [
        (SWEEP, GONE, 5, ""),
        (None, GONE, 5, phrases.SWEEP_REMOVED),
        (replace(SWEEP, enabled=False), GONE, 5, "disabled"),
        (SWEEP, replace(GONE, attempt=MAX_ATTEMPTS), 5, ""),
        (SWEEP, replace(GONE, attempt=MAX_ATTEMPTS + 1), 5, "each of 3 attempts"),
        (SWEEP, GONE, 600, "too old"),
        (SWEEP, replace(GONE, phase=RunPhase.EVALUATED, attempt=9), 6000, ""),
        (None, replace(GONE, phase=RunPhase.EVALUATED), 5, phrases.SWEEP_REMOVED),
    ],
)
def test_abandoned_run_is_resumed_unless_there_is_a_reason_to_give_up(
    sweep: Sweep | None, sweep_run: SweepRun, minutes: float, expected: str
) -> None:
    found = reason_to_give_up(sweep, sweep_run, at(minutes))
    assert expected in found
    assert bool(found) == bool(expected)


def test_run_is_active_while_its_heartbeat_is_recent() -> None:
    sweep_runs = [
        replace(BUSY, beat=NOON - timedelta(seconds=LEASE_SECONDS + 1)),
        replace(BUSY, phase=RunPhase.EVALUATED),
        BUSY,
    ]
    assert find_active_run(sweep_runs, NOON) is BUSY
    assert find_active_run(sweep_runs, NOON + timedelta(seconds=LEASE_SECONDS + 1)) is None
    assert find_active_run(sweep_runs, NOON - timedelta(hours=2)) is None, "that beat is of a clock that ran ahead"


# --- any series of events --------------------------------------------------------------------------------------------


class SimulatedBot:
    """A bot that runs one sweep, over a store that survives crashes.

    `crash` says after how many steps of the next decision it dies. The steps are notes, claim and mark.
    """

    def __init__(self, sweep: Sweep, now: datetime) -> None:
        self.sweep = sweep
        self.now = now
        self.mark = now
        self.first = now
        self.rows: dict[datetime, SweepRun] = {}
        self.started: list[datetime] = []
        self.mine: SweepRun | None = None

    def wake(self, crash: int = 9) -> None:
        while True:
            known = [sweep_run for sweep_run in self.rows.values() if sweep_run.due > self.mark]
            busy = self.mine or find_active_run(self.rows.values(), self.now)
            found = decide_next_step(self.sweep, self.now, self.mark, known, active_run=busy)
            for step in (self._notes, self._claim, self._move)[:crash]:
                step(found)
            if crash < 3:
                self.mine = None  # the process died
            if crash < 3 or not found.has_more:
                return

    def _notes(self, found: NextStep) -> None:
        for sweep_run in found.unstarted_runs:
            self.rows.setdefault(sweep_run.due, sweep_run)

    def _claim(self, found: NextStep) -> None:
        if found.due is None:
            return
        assert self.mine is None, "one at a time"
        stored = self.rows.get(found.due)
        if stored is None or stored.phase is RunPhase.MISSED:
            self.started.append(found.due)
            self.mine = SweepRun("fleet", found.due, RunPhase.RUNNING, beat=self.now, begun=self.now)
            self.rows[found.due] = self.mine

    def _move(self, found: NextStep) -> None:
        self.mark = found.watermark

    def finish(self) -> None:
        if self.mine is not None:
            self.rows[self.mine.due] = replace(self.mine, phase=RunPhase.POSTED)
            self.mine = None

    def beat(self) -> None:
        if self.mine is not None:
            self.mine = self.rows[self.mine.due] = replace(self.mine, beat=self.now)

    def restart(self) -> None:
        self.mine = None

    def lost(self) -> list[datetime]:
        dues = due_times_between(self.sweep, self.first, self.mark, 100_000)
        return [due for due in dues if due not in self.rows]


STEPS = st.lists(
    st.one_of(
        st.tuples(st.just("wait"), st.integers(1, 4000)),
        st.tuples(st.just("away"), st.integers(60, 200_000)),
        st.tuples(st.just("forward"), st.integers(1, 40_000)),
        st.tuples(st.just("back"), st.integers(1, 40_000)),
        st.tuples(st.just("finish"), st.just(0)),
        st.tuples(st.just("crash"), st.integers(0, 2)),
    ),
    max_size=40,
)
SWEEPS = st.builds(
    lambda when, jitter, catch_up, overlap: Sweep(
        "fleet", when, "all", zone="Europe/Berlin", jitter=jitter, catch_up=catch_up, overlap=overlap
    ),
    st.sampled_from(
        [
            IntervalSchedule(600),
            CronSchedule("*/15 * * * *"),
            CronSchedule("30 2 * * *"),
            CronSchedule("0 */2 * * *"),
            CronSchedule("5 * * * *"),
        ]
    ),
    st.sampled_from([0, 240]),
    st.sampled_from([0, 900, 3600, 100_000]),
    st.sampled_from(Overlap),
)
NIGHTS = [datetime(2030, 3, 30, 20, tzinfo=UTC), datetime(2030, 10, 26, 20, tzinfo=UTC), NOON]


def play_steps(machine: SimulatedBot, steps: list[tuple[str, int]]) -> Iterator[str]:
    """Execute the steps. The bot checks its sweep after each of them."""
    for what, much in steps:
        crash = much if what == "crash" else 9
        if what == "away":
            machine.restart()
        if what == "finish":
            machine.finish()
        if what in ("wait", "away", "forward"):
            machine.now += timedelta(seconds=much)
        if what == "back":
            machine.now -= timedelta(seconds=much)
        if what != "away":
            machine.beat()
        machine.wake(crash)
        yield what


@settings(max_examples=300)
@given(SWEEPS, st.sampled_from(NIGHTS), STEPS)
def test_crashes_and_clock_jumps_neither_lose_nor_duplicate_runs(
    sweep: Sweep, begin: datetime, steps: list[tuple[str, int]]
) -> None:
    machine = SimulatedBot(sweep, begin)
    for what in play_steps(machine, steps):
        assert machine.lost() == [], what
        assert len(machine.started) == len(set(machine.started)), what
    # After enough undisturbed time everything up to now is settled, and the next run happens.
    machine.restart()
    machine.now = max(machine.now, machine.mark, *machine.rows, begin) + timedelta(hours=3)
    machine.wake()
    machine.finish()
    machine.wake()
    dues = due_times_between(sweep, machine.first, machine.now - timedelta(seconds=sweep.jitter), 100_000)
    assert set(dues) <= set(machine.rows)
    assert all(
        sweep_run.phase in {RunPhase.POSTED, RunPhase.MISSED, RunPhase.SKIPPED, RunPhase.RUNNING}
        for sweep_run in machine.rows.values()
    )
    done = [due for due, sweep_run in machine.rows.items() if sweep_run.phase in {RunPhase.POSTED, RunPhase.RUNNING}]
    assert sorted(done) == sorted(machine.started)


@given(SWEEPS, st.sampled_from(NIGHTS), st.integers(1, 12))
def test_uninterrupted_bot_runs_every_due_time(sweep: Sweep, begin: datetime, hours: int) -> None:
    machine = SimulatedBot(sweep, begin)
    for _ in range(hours * 60):
        machine.now += MINUTE
        machine.wake()
        machine.finish()
    wanted = due_times_between(sweep, begin, machine.now - timedelta(seconds=sweep.jitter + 60), 10_000)
    assert set(wanted) <= set(machine.started)
    assert all(sweep_run.phase is RunPhase.POSTED for sweep_run in machine.rows.values())
