"""Forecasts when a measure reaches its limit, and how reliable the forecast is.

A forecast is a time range with a confidence: likely, possible, or no statement with the reason. Evidence against a
straight line is checked first: drops (restarts, garbage collection), a rise that slows down, and the same rise a day or
a week ago. A line is extrapolated to at most `MAX_EXTRAPOLATION` times the period in which it was observed.
"""

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum
from itertools import pairwise
from statistics import median, quantiles

from bot.core.trends.history import Point
from bot.core.trends.outlook import Outlook
from bot.core.trends.slope import Sample, Slope, fit_slope

MIN_POINTS = 6
MAX_EXTRAPOLATION = 3.0
"""A rise is extrapolated to this many times its observed period; on its first day half as far, at most one hour."""
MIN_KENDALL_Z = 2.6
"""Minimum Kendall's z of a rise: the probability of a random one is 1 %."""
MIN_RISE_TO_NOISE = 3.0
"""Minimum ratio of the rise to the noise around its line. Curves that are not lines are not extrapolated."""
MAX_RISE_TO_NOISE = 100.0
"""Above this ratio, less noise is no reason to prefer a shorter period."""
SHORTER_PERIOD_FACTOR = 1.1
"""A shorter period is preferred only if its ratio is better by this factor."""
LEVELLING_NOISE = 2.5
"""A rise levels off if its end is below the line by this many times the noise, and by `LEVELLING_SHARE`."""
LEVELLING_SHARE = 0.05
"""Share of the whole rise; see `LEVELLING_NOISE`."""
RESET_FACTOR = 6.0
"""A drop of this many times the usual step, and of a quarter of the whole range, is a reset, not noise."""
STEADY_RANGE = (0.4, 2.5)
"""Allowed range of the slope in the last third, relative to the whole rise."""
SIMILAR_SHARE = 0.5
"""A rise at the same time of another day counts as the same pattern if it reached this share of the current one."""
DAY = 86_400.0
WEEK = 604_800.0
HOUR = 3_600.0
HISTORY_WINDOW = timedelta(days=9)
"""How much history is read: the same time a week ago, and what followed."""


_SECOND_DIFFERENCE_SCALE = 1.65
"""Median of the second differences of noise, in standard deviations of the noise."""


class Confidence(StrEnum):
    """How reliable a forecast is."""

    LIKELY = "likely"
    POSSIBLE = "possible"
    NONE = "no statement"


@dataclass(frozen=True, slots=True)
class Forecast:
    """When the limit is reached, in seconds from now, and `reason`. If `latest` is None, it may never be reached."""

    confidence: Confidence
    reason: str
    slope: Slope | None = None
    soonest: float | None = None
    latest: float | None = None

    def outlook(self, now: datetime, until: datetime) -> Outlook | None:
        if self.slope is None or self.soonest is None:
            return None
        seconds_ahead = (until - now).total_seconds()
        return Outlook(
            until=until,
            low=self.slope.level + self.slope.low * seconds_ahead,
            high=self.slope.level + self.slope.high * seconds_ahead,
            soonest=now + timedelta(seconds=self.soonest),
            latest=None if self.latest is None else now + timedelta(seconds=self.latest),
        )


def forecast_limit(points: Sequence[Point], limit: float, now: datetime) -> Forecast:
    all_samples = (_to_sample(point, now) for point in points)
    samples = [(at, value) for at, value in all_samples if at <= 0]
    if len(samples) < MIN_POINTS:
        return _no_forecast(f"only {len(samples)} of the {MIN_POINTS} samples needed so far")
    values = [value for _, value in samples]
    rise_start_indexes = _find_resets(values)
    rejection_reason = _reason_out_of_reach(values, limit) or _reason_dropped(values, rise_start_indexes, limit)
    if rejection_reason:
        return _no_forecast(rejection_reason)
    since_reset = samples[rise_start_indexes[-1] :]
    rise, is_slowing = _find_rise(since_reset)
    if rise is None:
        return _no_forecast("it has stopped rising" if is_slowing else "it is not rising")
    lag, earlier_rise_ratio = _find_earlier_rise(since_reset, rise)
    if SIMILAR_SHARE <= earlier_rise_ratio <= 1 / SIMILAR_SHARE:
        return _forecast_from_earlier_rise(since_reset, rise, limit, lag)
    is_uncertain = is_slowing or len(rise_start_indexes) > 1 or earlier_rise_ratio > 1
    first_sample_at, _ = since_reset[0]
    is_first_day = -first_sample_at < DAY + rise.span
    return _extrapolate_line(rise, limit, is_uncertain=is_uncertain, first_day=is_first_day)


def _no_forecast(reason: str) -> Forecast:
    return Forecast(Confidence.NONE, reason)


def _to_sample(point: Point, now: datetime) -> Sample:
    return (point.at - now).total_seconds() + point.step / 2, point.mean


def _reason_out_of_reach(values: Sequence[float], limit: float) -> str | None:
    headroom = limit - values[-1]
    if headroom <= 0:
        return "it is at the limit"
    if headroom > 2 * MAX_EXTRAPOLATION * (max(values) - min(values)):
        return "it is far from the limit"
    return None


def _find_resets(values: Sequence[float]) -> Sequence[int]:
    """The indexes at which a new rise starts: 0, and after each reset. A single spike is not a reset."""
    smoothed = [median(values[max(0, index - 1) : index + 2]) for index in range(len(values))]
    steps = [after - before for before, after in pairwise(smoothed)]
    median_step = median(steps)
    spread = median(abs(step - median_step) for step in steps)
    min_drop = max(RESET_FACTOR * spread, 0.25 * (max(smoothed) - min(smoothed)))
    return [0, *(index + 1 for index, step in enumerate(steps) if step < 0 and -step >= min_drop)]


def _reason_dropped(values: Sequence[float], rise_start_indexes: Sequence[int], limit: float) -> str | None:
    """Why a rise is not extrapolated: it dropped on its own at least twice and is not above its earlier peaks."""
    drop_count = len(rise_start_indexes) - 1
    if drop_count <= 1:
        return None
    earlier_values = values[: rise_start_indexes[-1]]
    peak = max(earlier_values)
    floor = min(values)
    margin = 0.1 * (peak - floor)
    if limit - peak <= margin or values[-1] > peak + margin:
        return None
    return f"it has dropped back {drop_count} times"


def _find_rise(samples: Sequence[Sample]) -> tuple[Slope | None, bool]:
    """Find the period up to now that best fits a rising line, and say whether a longer period slows down.

    A leak that started an hour ago is not a line over the whole week. One that started a week ago fits best as a whole.
    """
    if len(samples) < MIN_POINTS:  # just after a reset
        return None, False
    is_slowing = False
    sample_noise = _measure_noise(samples)
    min_rate_ratio, max_rate_ratio = STEADY_RANGE
    best_rise: Slope | None = None
    best_signal_to_noise = 0.0
    sample_count = len(samples)
    while sample_count >= MIN_POINTS:
        recent_samples = samples[-sample_count:]
        overall_fit = fit_slope(recent_samples)
        recent_fit = fit_slope(recent_samples[-max(MIN_POINTS - 2, sample_count // 3) :])
        is_shortest_period = sample_count * 3 // 4 < MIN_POINTS
        sample_count = sample_count * 3 // 4
        if overall_fit is None or recent_fit is None:
            continue
        if overall_fit.low <= 0 or overall_fit.kendall_z < MIN_KENDALL_Z:
            continue
        total_rise = overall_fit.rate * overall_fit.span
        level_tolerance = max(LEVELLING_NOISE * overall_fit.noise, LEVELLING_SHARE * total_rise)
        is_below_line = recent_fit.level < overall_fit.level - level_tolerance
        is_steady = is_shortest_period or recent_fit.low <= max_rate_ratio * overall_fit.rate
        if recent_fit.high < min_rate_ratio * overall_fit.rate or is_below_line:
            is_slowing = True
        elif is_steady and total_rise >= MIN_RISE_TO_NOISE * overall_fit.noise:
            signal_to_noise = total_rise / max(overall_fit.noise, sample_noise, total_rise / MAX_RISE_TO_NOISE)
            if best_rise is None or signal_to_noise > SHORTER_PERIOD_FACTOR * best_signal_to_noise:
                best_rise = _widen_interval(overall_fit, recent_fit)
                best_signal_to_noise = signal_to_noise
    return best_rise, is_slowing


def _measure_noise(samples: Sequence[Sample]) -> float:
    """The noise between neighboring samples, whatever their curve. Few samples may lie on a line by chance."""
    values = [value for _, value in samples]
    second_differences = [abs(a - 2 * b + c) for a, b, c in zip(values, values[1:], values[2:], strict=False)]
    return median(second_differences) / _SECOND_DIFFERENCE_SCALE


def _widen_interval(overall_fit: Slope, recent_fit: Slope) -> Slope:
    if recent_fit.low <= 0:
        return overall_fit
    return replace(overall_fit, low=min(overall_fit.low, recent_fit.rate), high=max(overall_fit.high, recent_fit.rate))


def _extrapolate_line(rise: Slope, limit: float, *, is_uncertain: bool, first_day: bool) -> Forecast:
    """Extrapolate the line. On its first day the daily pattern is unknown, so the range is shorter."""
    soonest_seconds = max(0.0, (limit - rise.level - rise.noise) / rise.high)
    latest_seconds = (limit - rise.level + rise.noise) / rise.low
    if soonest_seconds > MAX_EXTRAPOLATION * rise.span:
        return _no_forecast("it has not been observed for long enough")
    if first_day:
        max_horizon = min(HOUR, rise.span / 2 * MAX_EXTRAPOLATION)
    else:
        max_horizon = MAX_EXTRAPOLATION * rise.span
    if is_uncertain or latest_seconds > max_horizon:
        if is_uncertain:
            reason = "the rise is slowing or has been reset"
        else:
            reason = "it has only been rising for a short time"
        upper_bound = latest_seconds if latest_seconds <= 2 * MAX_EXTRAPOLATION * rise.span else None
        return Forecast(Confidence.POSSIBLE, reason, rise, soonest_seconds, upper_bound)
    return Forecast(Confidence.LIKELY, "it is rising steadily", rise, soonest_seconds, latest_seconds)


def _find_earlier_rise(samples: Sequence[Sample], rise: Slope) -> tuple[float, float]:
    """Find the same rise a week or a day ago: the lag, and its ratio to the current rise (0 if there is none)."""
    first_sample_at, _ = samples[0]
    for lag in (WEEK, DAY):
        # Only the part of the rise that the history also covers one lag earlier can be compared.
        rise_start = max(-rise.span, first_sample_at + lag)
        if rise_start <= -0.3 * min(rise.span, lag):
            earlier_rise = _value_near(samples, -lag) - _value_near(samples, rise_start - lag)
            total_rise = _value_near(samples, 0.0) - _value_near(samples, rise_start)
            if earlier_rise >= SIMILAR_SHARE * total_rise > 0:
                return lag, earlier_rise / total_rise
    return DAY, 0.0


def _value_near(samples: Sequence[Sample], at: float) -> float:
    index = bisect_left(samples, (at,))
    return median(value for _, value in samples[max(0, index - 2) : index + 3])


def _forecast_from_earlier_rise(samples: Sequence[Sample], rise: Slope, limit: float, lag: float) -> Forecast:
    """Forecast from the previous day or week: assume the same course, raised by the current difference to it."""
    recent_samples = [(at, value) for at, value in samples if at >= -min(rise.span, lag / 4)]
    first_sample_at, _ = samples[0]
    offsets = [value - _value_near(samples, at - lag) for at, value in recent_samples if at - lag >= first_sample_at]
    lag_text = "a week" if lag == WEEK else "a day"
    projected_samples = [(at + lag, value) for at, value in samples if at > -lag]
    if len(offsets) < MIN_POINTS // 2 or not projected_samples:
        return _no_forecast(f"it rose just as much {lag_text} ago")
    low_offset, median_offset, high_offset = quantiles(offsets, n=4)
    cycles = 1 if lag == WEEK else 3
    soonest = _time_to_limit(projected_samples, lag, median_offset, limit - (high_offset - median_offset), cycles)
    latest = _time_to_limit(projected_samples, lag, median_offset, limit - (low_offset - median_offset), cycles)
    if soonest is None:
        return _no_forecast(f"it rose just as much {lag_text} ago, then dropped again")
    confidence = Confidence.POSSIBLE if latest is None else Confidence.LIKELY
    return Forecast(confidence, f"each peak is higher than {lag_text} earlier", rise, soonest, latest)


def _time_to_limit(
    projected_samples: Sequence[Sample], lag: float, offset: float, limit: float, cycles: int
) -> float | None:
    """When the path reaches the limit, if it repeats and is raised by `offset` each time; None if it does not."""
    for cycle in range(cycles):
        for seconds_ahead, value in projected_samples:
            if value + (cycle + 1) * offset >= limit:
                return max(0.0, seconds_ahead + cycle * lag)
    return None
