"""Tests that the quantile sketch is accurate within its stated error, and that its memory is bounded."""

import random
from datetime import UTC, datetime, timedelta

from hypothesis import given, settings
from hypothesis import strategies as st

from bot.core.trends.baseline import HIGH, LOW, MIDDLE, compute_baseline, compute_role_baseline
from bot.core.trends.history import Point
from bot.core.trends.quantile_sketch import FIRST_LAYER_SIZE, LAYER_SIZE, QuantileSketch, weigh_point

NOW = datetime(2026, 3, 10, 12, tzinfo=UTC)
SHARES = (LOW, MIDDLE, HIGH)


@st.composite
def host_series(draw: st.DrawFn) -> list[list[Point]]:
    """Points of several hosts: single visits, and merged points of up to a hundred visits."""

    def one(minute: int, count: int, values: list[float]) -> Point:
        low, mean, high = sorted(values)
        step = 0 if count == 1 else 3_600
        bounds = (mean, mean) if count == 1 else (low, high)
        return Point(NOW + timedelta(minutes=minute), step, count, *bounds, mean)

    value = st.floats(-1e9, 1e9) | st.integers(0, 5).map(float)
    point = st.builds(one, st.integers(0, 40_000), st.integers(1, 100), st.lists(value, min_size=3, max_size=3))
    return draw(st.lists(st.lists(point, min_size=1, max_size=30), min_size=1, max_size=12))


def make_sketch(hosts: list[list[Point]], full: int = FIRST_LAYER_SIZE, room: int = LAYER_SIZE) -> QuantileSketch:
    pool = QuantileSketch(full, room)
    for points in hosts:
        pool.add_points(points)
    return pool


def weigh(points: list[Point]) -> list[tuple[float, float]]:
    """The values of points, with the weight of each."""
    return [part for point in points for part in weigh_point(point)]


def exceeds_error(weighed: list[tuple[float, float]], value: float, share: float, max_error: float) -> bool:
    """Whether the rank of a value is off by more than the stated error."""
    total = sum(weight for _, weight in weighed)
    below = sum(weight for known, weight in weighed if known < value)
    up_to = sum(weight for known, weight in weighed if known <= value)
    slack = max_error + total * 1e-9
    return below > share * total + slack or up_to < share * total - slack


@given(hosts=host_series())
def test_sketch_is_exact_within_its_capacity(hosts: list[list[Point]]) -> None:
    together = [point for points in hosts for point in points]
    pool = make_sketch(hosts)
    assert pool.max_rank_error == 0
    assert compute_role_baseline("role:web", "k", pool, NOW) == compute_baseline("role:web", "k", together, NOW)


@settings(max_examples=60)
@given(hosts=host_series(), full=st.integers(2, 40), room=st.integers(2, 20))
def test_compacted_sketch_stays_within_its_error_bound(hosts: list[list[Point]], full: int, room: int) -> None:
    together = [point for points in hosts for point in points]
    pool = make_sketch(hosts, full, room)
    assert (pool.count, pool.points, pool.hosts) == (sum(point.count for point in together), len(together), len(hosts))
    shares = [number / 20 for number in range(1, 20)]
    weighed = weigh(together)
    for share, value in zip(shares, pool.quantiles(shares), strict=True):
        assert not exceeds_error(weighed, value, share, pool.max_rank_error), (share, value)


def test_large_fleet_has_a_small_error_and_bounded_memory() -> None:
    chance = random.Random(7)
    hosts = [
        [Point(NOW + timedelta(hours=hour), 0, 1, *[chance.lognormvariate(host % 7, 1)] * 3) for hour in range(672)]
        for host in range(200)
    ]
    together = [point for points in hosts for point in points]
    pool = make_sketch(hosts)
    assert 0 < pool.max_rank_error < 0.01 * len(together)
    weighed = weigh(together)
    for share, value in zip(SHARES, pool.quantiles(SHARES), strict=True):
        assert not exceeds_error(weighed, value, share, 0.0005 * len(together)), "in fact it is much nearer"
    assert sum(1 for _ in pool._all_values()) < 25_000


def test_a_host_that_weighs_far_more_than_the_others_keeps_its_weight() -> None:
    heavy = [Point(NOW + timedelta(days=day), 86_400, 96, 5, 5, 5) for day in range(28)]
    light = [[Point(NOW, 0, 1, 1, 1, 1)] for _ in range(300)]
    assert make_sketch([heavy, *light], 16, 8).quantiles((MIDDLE,)) == (5,)
