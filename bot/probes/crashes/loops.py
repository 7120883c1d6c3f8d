"""Decides whether a service or container that has been restarted automatically is in a crash loop."""

from collections.abc import Sequence
from itertools import pairwise, takewhile

from bot.core.durations import MINUTE
from bot.core.visit.probe import Unknown
from bot.probes.container_engine.facts import Container
from bot.probes.crashes import WINDOW_SECONDS, Exit
from bot.probes.failing_flows.facts import CrashLoop
from bot.probes.units import Unit

MIN_CRASHES = 3
RECOVERY_FACTOR = 3
RECOVERY_SECONDS = 10
"""A loop is over once a run has lasted `RECOVERY_FACTOR` times as long as the last ones, plus this."""
RECENT_SECONDS = 2 * MINUTE
"""Health checks soon displace exits from Docker's 256 events. That leaves only a more recent restart in doubt."""
_NOT_READ = Unknown("its earlier exits could not be read")


def is_suspect_unit(unit: Unit, uptime: float) -> bool:
    is_new = unit.active and uptime - unit.started / 1e6 < WINDOW_SECONDS
    # The last crash has not been counted while systemd is waiting to restart the unit.
    return (unit.restarts or 0) + (not unit.active) >= MIN_CRASHES and (is_new or unit.starting or unit.stopping)


def is_suspect_container(container: Container, now: float) -> bool:
    """`now` is by the host's clock."""
    if container.finished is None or container.state in ("paused", "unknown") or container.was_stopped():
        return False
    # Podman has no state "restarting": a container is stopped for a moment instead.
    max_age = RECOVERY_SECONDS if container.state == "stopped" else WINDOW_SECONDS
    return (container.restarts or 0) >= MIN_CRASHES and now - container.finished < max_age


def judge_unit(unit: Unit, exits: Sequence[Exit]) -> CrashLoop | Unknown | None:
    if not exits:
        return _NOT_READ
    is_waiting = not exits[-1].restarted and not unit.active
    # The journal also has the exits before the last manual start.
    crashes = _list_last_crashes(exits[-((unit.restarts or 0) + (not exits[-1].restarted)) :])
    if len(crashes) < MIN_CRASHES or (not is_waiting and _has_recovered(crashes)):
        return None
    return _build_loop(unit.name, unit.restarts, crashes, program=unit.name.removesuffix(".service"))


def judge_container(container: Container, exits: Sequence[Exit], now: float) -> CrashLoop | Unknown | None:
    age = max(now - (container.finished or now), 0.0)
    is_waiting = container.state == "restarting"
    if is_waiting and not exits and container.exit_code is not None:
        exits = [Exit(seconds_ago=age, error=f"status {container.exit_code}" if container.exit_code else "")]
    recent_exits = exits[-(container.restarts or 0) :]
    crashes = _list_last_crashes(recent_exits)
    # Docker waits for a noticeable time only after several short runs in a row.
    if (is_waiting and crashes) or (len(crashes) >= MIN_CRASHES and not _has_recovered(crashes)):
        names = {"container": container.name, "engine": container.engine, "user": container.user}
        return _build_loop(container.label, container.restarts, crashes, **names)
    is_incomplete = len(crashes) == len(recent_exits) < MIN_CRASHES
    return _NOT_READ if is_incomplete and age < RECENT_SECONDS else None


def _list_last_crashes(exits: Sequence[Exit]) -> list[Exit]:
    """The recent failures since the last clean exit, newest first."""
    return list(takewhile(lambda end: end.error and end.seconds_ago < WINDOW_SECONDS, reversed(exits)))


def _has_recovered(crashes: Sequence[Exit]) -> bool:
    longest_interval = max(older.seconds_ago - newer.seconds_ago for newer, older in pairwise(crashes[:MIN_CRASHES]))
    return crashes[0].seconds_ago > RECOVERY_FACTOR * longest_interval + RECOVERY_SECONDS


def _build_loop(name: str, restarts: int | None, crashes: Sequence[Exit], **names: str) -> CrashLoop:
    return CrashLoop(
        name=name,
        restarts=restarts or 0,
        crashes=len(crashes),
        seconds=round(crashes[-1].seconds_ago),
        last_exit=crashes[0].error,
        **names,
    )
