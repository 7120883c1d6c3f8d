"""Wakes the scheduler loop when a sweep run is due, using APScheduler."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.base import BaseTrigger

from bot.core.sweep.schedule import next_start_time
from bot.core.sweep.sweep import Sweep


class StartTrigger(BaseTrigger):
    """An APScheduler trigger that fires when the next run of a sweep starts."""

    def __init__(self, sweep: Sweep) -> None:
        self.sweep = sweep

    def get_next_fire_time(self, _previous: datetime | None, now: datetime) -> datetime | None:
        """The next start after now. The loop detects missed runs itself, so they need no wake-up."""
        return next_start_time(self.sweep, now)


@contextmanager
def schedule_wake_ups(wake: Callable[[], None]) -> Iterator[Callable[[Iterable[Sweep]], None]]:
    """While this context is open, call `wake` each time a run starts. The yielded function sets the sweeps."""

    async def on_trigger() -> None:
        wake()

    def reschedule(sweeps: Iterable[Sweep]) -> None:
        scheduler.remove_all_jobs()
        for sweep in sweeps:
            # Late or merged wake-ups are fine: the loop checks all sweeps each time.
            scheduler.add_job(
                on_trigger, StartTrigger(sweep), id=sweep.name, coalesce=True, misfire_grace_time=None, max_instances=1
            )

    scheduler = AsyncIOScheduler(timezone=UTC)
    scheduler.start()
    try:
        yield reschedule
    finally:
        scheduler.shutdown(wait=False)
