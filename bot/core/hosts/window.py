"""Defines time windows for change freezes, quiet hours and maintenance."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.core.hosts.host import Host
from bot.core.hosts.selector import selector_includes

MINUTES_PER_DAY = 24 * 60
MINUTES_PER_WEEK = 7 * MINUTES_PER_DAY


@dataclass(frozen=True, slots=True)
class TimeWindow:
    """A one-off window from `start` until just before `end`, or a weekly one, for the hosts that `hosts` selects.

    `weekly` is in minutes from Monday 00:00, and wraps around if the end is before the start. It uses wall-clock time
    in `zone`, so it keeps its hours across DST changes.
    """

    why: str
    hosts: str = "all"
    start: datetime | None = None
    end: datetime | None = None
    weekly: tuple[int, int] | None = None
    zone: str = "UTC"


def is_window_open(window: TimeWindow, now: datetime, host: Host | None = None) -> bool:
    return (host is None or selector_includes(window.hosts, host)) and _is_open_at(window, now)


def open_window_reason(windows: Iterable[TimeWindow], now: datetime, host: Host | None = None) -> str:
    return next((window.why for window in windows if is_window_open(window, now, host)), "")


def _is_open_at(window: TimeWindow, now: datetime) -> bool:
    if window.weekly is None:
        has_started = window.start is None or window.start <= now
        return has_started and (window.end is None or now < window.end)
    local_time = now.astimezone(ZoneInfo(window.zone))
    minute_of_week = local_time.weekday() * MINUTES_PER_DAY + local_time.hour * 60 + local_time.minute
    start_minute, end_minute = window.weekly
    if start_minute < end_minute:
        return start_minute <= minute_of_week < end_minute
    return minute_of_week >= start_minute or minute_of_week < end_minute  # the window wraps around the end of the week
