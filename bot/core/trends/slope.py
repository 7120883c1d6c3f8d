"""Fits a line to samples with the Theil-Sen estimator, which is robust against outliers.

The slope is the median over all pairs of samples. Its confidence interval is Sen's, from the variance of Kendall's S,
which makes no assumption about the distribution of the noise. Equal values only make the interval wider than necessary.
"""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations, pairwise
from statistics import median

Sample = tuple[float, float]
"""Time in seconds (0 is now, the past is negative) and value."""

MIN_SAMPLES = 3
MAX_SAMPLES = 60
"""Maximum number of samples compared in pairs. More samples are first reduced to this many groups."""
_Z_SCORE_95 = 1.96
"""Standard score of a 95 % confidence interval."""
_MAD_TO_STDDEV = 1.4826
"""Converts a median absolute deviation to a standard deviation."""


@dataclass(frozen=True, slots=True)
class Slope:
    """A line through samples: `rate` per second with its 95 % interval `low` to `high`, and its value `level` now.

    `kendall_z` is Kendall's z: how far the order of the samples is from random, in standard deviations; it is negative
    if they fall. `noise` is the typical distance of a sample from the line. `span` is the time covered, in seconds.
    """

    rate: float
    low: float
    high: float
    level: float
    kendall_z: float
    noise: float
    span: float
    count: int


def fit_slope(samples: Sequence[Sample]) -> Slope | None:
    """Fit a line to the samples, oldest first. None if there are fewer than three, or if all have the same time."""
    thinned_samples = thin_samples(samples)
    slopes = sorted((y2 - y1) / (x2 - x1) for (x1, y1), (x2, y2) in combinations(thinned_samples, 2) if x2 > x1)
    if len(thinned_samples) < MIN_SAMPLES or not slopes:
        return None
    sample_count = len(thinned_samples)
    kendall_stddev = math.sqrt(sample_count * (sample_count - 1) * (2 * sample_count + 5) / 18)
    kendall_s = sum(slope > 0 for slope in slopes) - sum(slope < 0 for slope in slopes)
    # The continuity correction moves S one step toward 0.
    if kendall_s > 0:
        kendall_s -= 1
    elif kendall_s < 0:
        kendall_s += 1
    tail_index = max(0, int((len(slopes) - _Z_SCORE_95 * kendall_stddev) / 2))
    rate = median(slopes)
    level = median(y - rate * x for x, y in thinned_samples)
    first_sample_at, _ = samples[0]
    last_sample_at, _ = samples[-1]
    return Slope(
        rate=rate,
        low=slopes[tail_index],
        high=slopes[-1 - tail_index],
        level=level,
        kendall_z=kendall_s / kendall_stddev,
        noise=_MAD_TO_STDDEV * median(abs(y - level - rate * x) for x, y in thinned_samples),
        span=last_sample_at - first_sample_at,
        count=len(samples),
    )


def thin_samples(samples: Sequence[Sample], limit: int = MAX_SAMPLES) -> Sequence[Sample]:
    if len(samples) <= limit:
        return samples
    group_boundaries = [number * len(samples) // limit for number in range(limit + 1)]
    groups = [samples[start:end] for start, end in pairwise(group_boundaries)]
    return [(median(x for x, _ in group), median(y for _, y in group)) for group in groups]
