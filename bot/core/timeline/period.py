"""Parses the start and end of a period, for every command and API that takes one. The default zone is UTC."""

import re
from contextlib import suppress
from datetime import UTC, date, datetime, time, timedelta

from bot.core.durations import parse_duration
from bot.core.errors import RequestError
from bot.core.text import sanitize_text
from bot.core.timestamps import format_utc

_TIME_OF_DAY = re.compile(r"(?:(today|yesterday) )?([01]?\d|2[0-3]):([0-5]\d)", re.IGNORECASE)
_DURATION = re.compile(r"(?:[\d.]+ ?[a-z]+ ?)+(?:ago)?", re.IGNORECASE)
_DAYS_AGO = {"today": 0, "yesterday": 1}
_ONE_DAY = timedelta(days=1)


def parse_moment(text: str, now: datetime) -> datetime:
    """Parse `2h` (ago), `15:44` (the last one), `2030-05-13 15:44`, or a day (its start). Raises RequestError."""
    time_text = text.strip()
    if day := find_day(time_text, now):
        return datetime.combine(day, time.min, UTC)
    if match := _TIME_OF_DAY.fullmatch(time_text):
        at = parse_moment(match[1] or "today", now).replace(hour=int(match[2]), minute=int(match[3]))
        return at if match[1] or at <= now else at - _ONE_DAY
    with suppress(ValueError):
        at = datetime.fromisoformat(time_text)
        return at if at.tzinfo else at.replace(tzinfo=UTC)
    if _DURATION.fullmatch(time_text):
        return now - timedelta(seconds=parse_duration(time_text.removesuffix(" ago")))
    raise RequestError(
        f'"{sanitize_text(time_text, 40)}" is not a time; use 2h, 15:44 or "{now.astimezone(UTC):%Y-%m-%d %H:%M}"'
    )


def find_day(text: str, now: datetime) -> date | None:
    """The day, if the text names a whole one: `today`, `yesterday` or a date."""
    if text.lower() in _DAYS_AGO:
        return now.astimezone(UTC).date() - _DAYS_AGO[text.lower()] * _ONE_DAY
    with suppress(ValueError):
        return date.fromisoformat(text)
    return None


def parse_since(text: str, now: datetime) -> datetime:
    """The start of a period that ends now. Raises RequestError, also if that period is empty."""
    start = parse_moment(text, now)
    check_start(start, now)
    return start


def check_start(start: datetime | None, now: datetime) -> None:
    if start and start >= now:
        raise RequestError(f"the period is empty: it starts at {format_utc(start)}, which is not in the past")


def parse_period(since: str, until: str, now: datetime) -> tuple[datetime | None, datetime | None]:
    """The start and the inclusive end, or None for no limit. Raises RequestError, also if they are reversed."""
    start = parse_moment(since, now) if since else None
    end = _parse_until(until.strip(), start, since.strip(), now) if until else None
    if start and end and end <= start:
        raise RequestError(f"the period is empty: it starts at {format_utc(start)} and ends at {format_utc(end)}")
    return start, end


def _parse_until(text: str, start: datetime | None, since: str, now: datetime) -> datetime:
    """A day counts in full. A time of day is the first one after the start, unless that start is a duration."""
    if day := find_day(text, now):
        return datetime.combine(day, time.max, UTC)
    end = parse_moment(text, now)
    match = _TIME_OF_DAY.fullmatch(text)
    if not match or match[1] or start is None or not (":" in since or find_day(since, now)):
        return end
    end = datetime.combine(start.astimezone(UTC).date(), end.timetz())
    is_overnight = end < start and end.date() < now.astimezone(UTC).date()
    return end + _ONE_DAY if is_overnight else end
