"""Tests that the quantile sketch is accurate within its stated error, and that its memory is bounded."""

import random
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.core.trends.baseline import (
    HIGH_QUANTILE,
    LOW_QUANTILE,
    MEDIAN_QUANTILE,
    compute_baseline,
    compute_role_baseline,
)
from bot.core.trends.history import Point
from bot.core.trends.quantile_sketch import FIRST_LAYER_SIZE, LAYER_SIZE, QuantileSketch, weigh_point

NOW = datetime(2026, 3, 10, 12, tzinfo=UTC)
QUANTILES = (LOW_QUANTILE, MEDIAN_QUANTILE, HIGH_QUANTILE)


@st.composite
def host_series(draw: st.DrawFn) -> list[list[Point]]:
    """Points of several hosts: single visits, and merged points of up to a hundred visits."""

    def make_point(minute: int, count: int, values: list[float]) -> Point:
        low, mean, high = sorted(values)
        step = 0 if count == 1 else 3_600
        bounds = (mean, mean) if count == 1 else (low, high)
        return Point(NOW + timedelta(minutes=minute), step, count, *bounds, mean)

    value = st.floats(-1e9, 1e9) | st.integers(0, 5).map(float)
    point = st.builds(make_point, st.integers(0, 40_000), st.integers(1, 100), st.lists(value, min_size=3, max_size=3))
    return draw(st.lists(st.lists(point, min_size=1, max_size=30), min_size=1, max_size=12))


def make_sketch(
    hosts: list[list[Point]], first_layer_size: int = FIRST_LAYER_SIZE, layer_size: int = LAYER_SIZE
) -> QuantileSketch:
    sketch = QuantileSketch(first_layer_size, layer_size)
    for points in hosts:
        sketch.add_points(points)
    return sketch


def weigh(points: list[Point]) -> list[tuple[float, float]]:
    """The values of points, with the weight of each."""
    return [part for point in points for part in weigh_point(point)]


def exceeds_error(weighted_values: list[tuple[float, float]], value: float, quantile: float, max_error: float) -> bool:
    """Whether the rank of a value is off by more than the stated error."""
    total = sum(weight for _, weight in weighted_values)
    below = sum(weight for sample, weight in weighted_values if sample < value)
    up_to = sum(weight for sample, weight in weighted_values if sample <= value)
    slack = max_error + total * 1e-9
    return below > quantile * total + slack or up_to < quantile * total - slack


@pytest.mark.exhaustive
@given(hosts=host_series())
def test_sketch_is_exact_within_its_capacity(hosts: list[list[Point]]) -> None:
    all_points = [point for points in hosts for point in points]
    sketch = make_sketch(hosts)
    assert sketch.max_rank_error == 0
    assert compute_role_baseline("role:web", "k", sketch, NOW) == compute_baseline("role:web", "k", all_points, NOW)


@pytest.mark.exhaustive
@settings(max_examples=60)
@given(hosts=host_series(), full=st.integers(2, 40), room=st.integers(2, 20))
def test_compacted_sketch_stays_within_its_error_bound(hosts: list[list[Point]], full: int, room: int) -> None:
    all_points = [point for points in hosts for point in points]
    sketch = make_sketch(hosts, full, room)
    assert (sketch.count, sketch.points, sketch.hosts) == (
        sum(point.count for point in all_points),
        len(all_points),
        len(hosts),
    )
    quantiles = [number / 20 for number in range(1, 20)]
    weighted_values = weigh(all_points)
    for quantile, value in zip(quantiles, sketch.quantiles(quantiles), strict=True):
        assert not exceeds_error(weighted_values, value, quantile, sketch.max_rank_error), (quantile, value)


@pytest.mark.exhaustive
def test_large_fleet_has_a_small_error_and_bounded_memory() -> None:
    rng = random.Random(7)
    hosts = [
        [Point(NOW + timedelta(hours=hour), 0, 1, *[rng.lognormvariate(host % 7, 1)] * 3) for hour in range(672)]
        for host in range(200)
    ]
    all_points = [point for points in hosts for point in points]
    sketch = make_sketch(hosts)
    assert 0 < sketch.max_rank_error < 0.01 * len(all_points)
    weighted_values = weigh(all_points)
    for quantile, value in zip(QUANTILES, sketch.quantiles(QUANTILES), strict=True):
        assert not exceeds_error(weighted_values, value, quantile, 0.0005 * len(all_points)), (
            "in fact it is much nearer"
        )
    assert sum(1 for _ in sketch._all_values()) < 25_000


def test_a_host_that_weighs_far_more_than_the_others_keeps_its_weight() -> None:
    heavy = [Point(NOW + timedelta(days=day), 86_400, 96, 5, 5, 5) for day in range(28)]
    light = [[Point(NOW, 0, 1, 1, 1, 1)] for _ in range(300)]
    assert make_sketch([heavy, *light], 16, 8).quantiles((MEDIAN_QUANTILE,)) == (5,)
