"""Converts one entry of `sweeps.yaml`, with the values of `defaults`, to a sweep, and reports all errors in it."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, fields
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import pairwise
from typing import Any

from bot.adapters.files import times
from bot.adapters.files.strict_yaml import Document, format_scalar
from bot.adapters.files.sweeps.file_format import SweepEntry, SweepReferences, SweepsFile
from bot.core.durations import DAY, format_exact_duration
from bot.core.errors import RequestError, suggest_name
from bot.core.faults.lifecycle import FaultTuning
from bot.core.hosts.selector import select_hosts
from bot.core.hosts.window import TimeWindow
from bot.core.people import explain_unknown_person
from bot.core.playbook.params import check_parameters
from bot.core.sweep.crontab import parse_crontab
from bot.core.sweep.schedule import due_times_between
from bot.core.sweep.sweep import CronSchedule, IntervalSchedule, Sweep

_NAME = re.compile(r"[a-z0-9][a-z0-9-]{0,62}")
CHANNEL = re.compile(r"[CGD][A-Z0-9]{2,}")
_SOME_MONDAY = datetime(2030, 1, 7, tzinfo=UTC)
_MAX_DUE_TIMES = 200


def collect_error(problems: list[str], document: Document, path: tuple[str | int, ...], read: Callable[[], Any]) -> Any:
    try:
        return read()
    except (ValueError, RequestError) as error:
        problems.append(f"{document.locate(path)}: {error}")
        return None


@dataclass(slots=True)
class SweepReader:
    """Reads one sweep. Its own values override those of `defaults`."""

    document: Document
    file: SweepsFile
    name: str
    problems: list[str]
    references: SweepReferences
    entry: SweepEntry = field(init=False)

    def __post_init__(self) -> None:
        self.entry = self.file.sweeps[self.name]

    def sweep(self) -> Sweep | None:
        previous_problem_count = len(self.problems)
        zone = self._get_value("zone") or "UTC"
        self._try_reading("zone", lambda: times.load_zone(zone))
        schedule = self._read_schedule()
        settings: dict[str, Any] = {
            "overlap": self._get_value("overlap"),
            "quiet": self._get_value("quiet"),
            "owner": self._read_owner(),
            "channel": self._read_channel(),
            "catch_up": self._read_duration("catch_up", 0, 7 * DAY),
            "timeout": self._read_duration("timeout", 10, DAY),
            "jitter": self._read_duration("jitter", 0, DAY),
            "tuning": self._read_tuning(),
            "quiet_hours": self._read_quiet_hours(zone),
            "playbooks": self._read_playbooks(),
        }
        if not _NAME.fullmatch(self.name):
            self._add_error("", f'"{self.name}" is not a valid name; use lower-case letters, digits and hyphens')
        self._try_reading("target", lambda: select_hosts(self.references.inventory, self.entry.target))
        if schedule is None or len(self.problems) > previous_problem_count:
            return None
        sweep = Sweep(
            name=self.name,
            when=schedule,
            target=self.entry.target,
            title=self.entry.title,
            zone=zone,
            params={key: format_scalar(value) for key, value in self.entry.params.items()},
            enabled=self.entry.enabled,
            place=str(self.document.locate(("sweeps", self.name))),
            **{key: value for key, value in settings.items() if value is not None},
        )
        self._try_reading("jitter", lambda: _check_jitter(sweep))
        return sweep if len(self.problems) == previous_problem_count else None

    def _look_up(self, key: str) -> tuple[Any, Any]:
        value: Any = self.entry
        default: Any = self.file.defaults
        for part in key.split("."):
            value = getattr(value, part, None)
            default = getattr(default, part, None)
        return value, default

    def _get_value(self, key: str) -> Any:
        value, default = self._look_up(key)
        return default if value is None else value

    def _find_path(self, key: str) -> tuple[str | int, ...]:
        value, default = self._look_up(key)
        parts = tuple(key.split(".")) if key else ()
        if value is None and default is not None:
            return ("defaults", *parts)
        return ("sweeps", self.name, *parts)

    def _add_error(self, key: str, message: str) -> None:
        self.problems.append(f"{self.document.locate(self._find_path(key))}: {message}")

    def _try_reading(self, key: str, read: Callable[[], Any]) -> Any:
        return collect_error(self.problems, self.document, self._find_path(key), read)

    def _read_schedule(self) -> IntervalSchedule | CronSchedule | None:
        every = self.entry.every
        cron = self.entry.cron
        if (every is None) == (cron is None):
            self._add_error("", f'{self.name}: set either `every: 15m` or `cron: "0 7 * * mon-fri"`')
            return None
        if cron is not None:
            crontab = self._try_reading("cron", lambda: parse_crontab(cron))
            return None if crontab is None else CronSchedule(crontab.text)
        seconds = self._read_duration("every", 10, 366 * DAY)
        return None if seconds is None else IntervalSchedule(seconds)

    def _read_duration(self, key: str, minimum: int, maximum: int) -> int | None:
        """A duration in seconds; None if it is not set or invalid."""
        name = key.rpartition(".")[2]
        text = self._get_value(key)
        if text is None:
            return None
        seconds = times.read_duration(text, allow_zero=True)
        if seconds is None:
            self._add_error(key, f'{name}: "{text}" is not a duration; use 90s, 15m, 2h or 1d')
        elif not minimum <= seconds <= maximum:
            limits = f"{format_exact_duration(minimum)} and {format_exact_duration(maximum)}"
            self._add_error(key, f"{name}: {text} is not between {limits}")
        return seconds

    def _read_owner(self) -> str:
        owner: str = self._get_value("owner") or ""
        people = self.references.people
        if owner and people is not None and owner not in people:
            self._add_error("owner", f"owner: {explain_unknown_person(owner)}")
        return owner

    def _read_channel(self) -> str:
        channel: str = self._get_value("channel") or ""
        if channel and not CHANNEL.fullmatch(channel):
            self._add_error(
                "channel", f'"{channel}" is not a channel ID; use one like C024BE7LH, from the channel details'
            )
        return channel

    def _read_playbooks(self) -> tuple[str, ...]:
        names = self.entry.playbooks
        playbooks = self.references.playbooks
        for index, name in enumerate(names):
            location = self.document.locate(("sweeps", self.name, "playbooks", index))
            if name not in playbooks:
                self.problems.append(f'{location}: no playbook "{name}"{suggest_name(name, playbooks)}')
            elif name in names[:index]:
                self.problems.append(f'{location}: playbook "{name}" is listed twice; keep one')
        selected_playbooks = [playbooks[name] for name in names or playbooks if name in playbooks]
        params = {key: format_scalar(value) for key, value in self.entry.params.items()}
        self._try_reading("params", lambda: check_parameters(selected_playbooks, params))
        return tuple(names)

    def _read_quiet_hours(self, zone: str) -> tuple[TimeWindow, ...]:
        windows: list[TimeWindow] = []
        for text in self._get_value("quiet_hours") or []:
            self._try_reading("quiet_hours", partial(windows.extend, times.parse_hours(text, "quiet hours", zone)))
        return tuple(windows)

    def _read_tuning(self) -> FaultTuning:
        max_seconds = {"flap_window": 30 * DAY, "remind_after": 90 * DAY, "horizon": 365 * DAY}
        thresholds: dict[str, Any] = {
            key: self._read_duration(f"thresholds.{key}", 60, limit) for key, limit in max_seconds.items()
        }
        for name in ("open_after", "resolve_after", "flap_changes", "least"):
            thresholds[name] = self._get_value(f"thresholds.{name}")
        assert thresholds.keys() == {tuning_field.name for tuning_field in fields(FaultTuning)}
        return FaultTuning(**{key: value for key, value in thresholds.items() if value is not None})


def _check_jitter(sweep: Sweep) -> None:
    """Raise ValueError for a jitter that could delay one run past the next."""
    if not sweep.jitter:
        return  # skip the slow search for the shortest interval
    shortest = int(min(_list_intervals(sweep), default=timedelta(days=366)).total_seconds())
    if 2 * sweep.jitter > shortest:
        jitter = format_exact_duration(sweep.jitter)
        interval = format_exact_duration(shortest)
        raise ValueError(f"jitter: {jitter} exceeds half the shortest interval ({interval})")


def _list_intervals(sweep: Sweep) -> Iterator[timedelta]:
    due_times = due_times_between(sweep, _SOME_MONDAY, _SOME_MONDAY + timedelta(days=400), _MAX_DUE_TIMES)
    return (after - before for before, after in pairwise(due_times))
