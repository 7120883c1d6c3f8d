"""Parses crontab schedules and computes their run times in a time zone, including daylight saving changes.

A crontab has five fields: minute hour day month weekday. Weekdays are names or numbers: Sunday is 0 or 7, Monday 1.
APScheduler matches the fields against wall-clock time without a zone. This module converts the wall-clock time to an
instant, by one of two rules:

- If every hour matches (`*`, `*/1`), runs follow elapsed time: a run starts whenever the local clock shows a matching
  time. An hour that occurs twice gets its runs twice. An hour that is skipped gets none.
- Any other crontab names times of day, and each runs exactly once. If a time occurs twice, the first one counts. If a
  time is skipped, the run starts at the first instant after the gap; several skipped times become one run.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import NamedTuple
from zoneinfo import ZoneInfo

from apscheduler.triggers.cron import CronTrigger

from bot.core.day_names import DAYS, LONG_DAYS, LONG_MONTHS, MONTHS, find_name_index
from bot.core.errors import suggest_name

_SUNDAY = 7
MINUTE = timedelta(minutes=1)
MAX_CLOCK_SHIFT = timedelta(days=2)
"""More than any time zone has ever shifted its clocks: Samoa skipped one whole day."""
_HOURS_PER_DAY = 24
_MAX_LOOKAHEAD = timedelta(days=9 * 366)
"""Longest possible wait for the next match: 29 February can be eight years away."""
_SAMPLE_DATE = datetime(2030, 1, 1, tzinfo=UTC)
_TERM = re.compile(r"(?:(\*)|([a-z0-9]+)(?:-([a-z0-9]+))?)(?:/([0-9]+))?")


class _Field(NamedTuple):
    """A crontab field and its range. Names may be abbreviated. `max_accepted` is the highest number accepted."""

    name: str
    first: int
    last: int
    max_accepted: int
    names: tuple[str, ...] = ()


_FIELDS = (
    _Field("minute", 0, 59, 59),
    _Field("hour", 0, 23, 23),
    _Field("day", 1, 31, 31),
    _Field("month", 1, 12, 12, LONG_MONTHS),
    _Field("weekday", 0, 6, _SUNDAY, (LONG_DAYS[-1], *LONG_DAYS[:-1])),
)
_MACROS = {
    "@hourly": "0 * * * *",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@weekly": "0 0 * * sun",
    "@monthly": "0 0 1 * *",
    "@yearly": "0 0 1 jan *",
    "@annually": "0 0 1 jan *",
}


@dataclass(frozen=True, slots=True)
class Crontab:
    """A validated crontab. In `fields`, Monday is 0, as in `DAYS`. `uses_elapsed_time` is set if every hour matches."""

    text: str
    fields: Mapping[str, tuple[int, ...]]
    uses_elapsed_time: bool
    trigger: CronTrigger

    def matches_all(self, name: str) -> bool:
        (field,) = (field for field in _FIELDS if field.name == name)
        return len(self.fields[name]) == field.last - field.first + 1

    def next_after(self, moment: datetime, zone: ZoneInfo) -> datetime | None:
        find_next = _next_by_elapsed_time if self.uses_elapsed_time else _next_by_wall_clock
        return find_next(self.trigger, zone, moment)


@lru_cache(maxsize=512)
def parse_crontab(text: str) -> Crontab:
    """Parse five crontab fields or a macro such as `@daily`. Raises ValueError with the problem and the advice."""
    normalized = " ".join(text.lower().split())
    if normalized.startswith("@") and normalized not in _MACROS:
        raise ValueError(_explain_unknown_macro(normalized))
    field_texts = _MACROS.get(normalized, normalized).split()
    if len(field_texts) != len(_FIELDS):
        raise ValueError(
            f'"{normalized}" has {len(field_texts)} fields; a cron schedule has five: minute hour day month weekday'
        )
    fields = {
        field.name: _parse_field(field, field_text) for field, field_text in zip(_FIELDS, field_texts, strict=True)
    }
    fields["weekday"] = tuple(sorted((day - 1) % len(DAYS) for day in fields["weekday"]))
    minute, hour, day, month, weekday = (_format_field(field, fields[field.name]) for field in _FIELDS)
    trigger = CronTrigger(minute=minute, hour=hour, day=day, month=month, day_of_week=weekday, timezone=UTC)
    cron = Crontab(normalized, fields, len(fields["hour"]) == _HOURS_PER_DAY, trigger)
    if not cron.matches_all("day") and not cron.matches_all("weekday"):
        raise ValueError(
            f'"{normalized}" sets both day and weekday, and cron programs differ on whether one or both must match; '
            "use two sweeps"
        )
    if _next_match(trigger, _SAMPLE_DATE) is None:
        raise ValueError(f'"{normalized}" never runs: that month does not have this day')
    return cron


def _explain_unknown_macro(normalized: str) -> str:
    macro, _, interval = normalized.partition(" ")
    if macro == "@every":
        return f'"{normalized}" is not a cron schedule; use `every: {interval or "1h"}` instead of `cron`'
    if macro == "@reboot":
        return '"@reboot" is not supported; use a schedule such as "@hourly"'
    return f'unknown cron "{normalized}"{suggest_name(normalized, _MACROS)}'


def _format_field(field: _Field, values: tuple[int, ...]) -> str:
    """Format a field's values for APScheduler. Monday is 0 there too."""
    if len(values) == field.last - field.first + 1:
        return "*"
    return ",".join(map(str, values))


def _parse_field(field: _Field, field_text: str) -> tuple[int, ...]:
    return tuple(sorted({value for term in field_text.split(",") for value in _parse_term(field, term)}))


def _parse_term(field: _Field, term: str) -> Iterator[int]:
    match = _TERM.fullmatch(term)
    if match is None:
        raise ValueError(f'{field.name} "{term[:40]}" is invalid; use *, */5, 3, 1-5 or 1,3,5')
    star, begin, end, step = match.groups()
    value_count = field.last - field.first + 1
    if step is not None:
        _check_step(field, term, int(step[:9]), has_range=bool(star or end))
    first = field.first if star else _parse_value(field, begin)
    if star:
        last = field.last
    elif end:
        last = _parse_value(field, end)
    else:
        last = first
    if first > field.last:
        # Sunday written as 7 can also start a range.
        first = field.first
        last %= value_count
    if last < first and field.name != "weekday":
        raise ValueError(f'{field.name} "{term}" is a descending range; use {first}-{field.last},{field.first}-{last}')
    if last < first:  # a range of weekdays that wraps around, such as fri-mon
        last += value_count
    values = range(first, last + 1, int(step or 1))
    yield from ((value - field.first) % value_count + field.first for value in values)


def _check_step(field: _Field, term: str, step: int, *, has_range: bool) -> None:
    if not has_range:
        start = term.partition("/")[0]
        raise ValueError(f'{field.name} "{term}": a step needs a range; use {start}-{field.last}/{step}')
    if not 0 < step <= field.last - field.first:
        raise ValueError(f'{field.name} "{term}": the step must be from 1 to {field.last - field.first}')


def _parse_value(field: _Field, word: str) -> int:
    if word.isascii() and word.isdigit():
        number = int(word[:9])
        if not field.first <= number <= field.max_accepted:
            raise ValueError(f"{field.name} {word} is not within {field.first}-{field.max_accepted}")
        return number
    index = find_name_index(word, field.names)
    if index is not None:
        return field.first + index
    abbreviations = {"month": MONTHS, "weekday": DAYS}.get(field.name, ())
    hint = suggest_name(word, abbreviations) or "; use a number"
    raise ValueError(f'{field.name} "{word}" is unknown{hint}')


def _next_match(trigger: CronTrigger, wall_time: datetime) -> datetime | None:
    """The first matching wall-clock time at or after `wall_time`. Wall-clock times are marked as UTC here."""
    next_time: datetime | None = trigger.get_next_fire_time(None, wall_time)
    return None if next_time is None or next_time - wall_time > _MAX_LOOKAHEAD else next_time


def _to_wall_clock(moment: datetime, zone: ZoneInfo) -> datetime:
    return moment.astimezone(zone).replace(tzinfo=UTC, fold=0)


def _next_by_wall_clock(trigger: CronTrigger, zone: ZoneInfo, after: datetime) -> datetime | None:
    wall_time = _next_match(trigger, _to_wall_clock(after, zone))
    while wall_time is not None:
        moment = _first_instant(wall_time, zone)
        if moment > after:
            return moment
        wall_time = _next_match(trigger, wall_time + MINUTE)
    return None


def _first_instant(wall_time: datetime, zone: ZoneInfo) -> datetime:
    """The instant when local clocks first show a wall-clock time; if they skip it, the first instant after the gap."""
    first_fold, second_fold = (wall_time.replace(tzinfo=zone, fold=fold).astimezone(UTC) for fold in (0, 1))
    if _to_wall_clock(first_fold, zone) == wall_time:
        return first_fold
    return _find_offset_change(zone, second_fold, first_fold)  # for a skipped time, fold=1 gives the earlier instant


def _next_by_elapsed_time(trigger: CronTrigger, zone: ZoneInfo, after: datetime) -> datetime | None:
    begin = after.astimezone(UTC) + timedelta(microseconds=1)
    while True:
        wall_time = _to_wall_clock(begin, zone)
        next_wall_time = _next_match(trigger, wall_time)
        if next_wall_time is None:
            return None
        moment = begin + (next_wall_time - wall_time)
        if moment - begin > 2 * MAX_CLOCK_SHIFT:
            begin = moment - MAX_CLOCK_SHIFT  # safe: no clock shift can bring the match forward by more
        elif _utc_offset(moment, zone) == _utc_offset(begin, zone):
            return moment
        else:
            begin = _find_offset_change(zone, begin, moment)


def _utc_offset(moment: datetime, zone: ZoneInfo) -> timedelta | None:
    return moment.astimezone(zone).utcoffset()


def _find_offset_change(zone: ZoneInfo, before: datetime, after: datetime) -> datetime:
    """Find the first instant at which the zone's UTC offset differs from that at `before`, by bisection."""
    initial_offset = _utc_offset(before, zone)
    tick = timedelta(microseconds=1)
    ticks = range((after - before) // tick)
    return before + tick * bisect_left(
        ticks, True, key=lambda n: _utc_offset(before + n * tick, zone) != initial_offset
    )
