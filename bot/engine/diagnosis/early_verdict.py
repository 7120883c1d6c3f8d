"""Reports a verdict as progress while proposals or leads, which take further visits, are holding back the report."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from bot.core.hosts.host import Transport
from bot.core.report.report import Report
from bot.core.report.request import RunProgress
from bot.engine.diagnosis.run import PlannedRun

DELAY_SECONDS = 2.0
"""On a host that responds normally, the whole report is ready sooner, and is the only thing that is shown."""


@dataclass(slots=True)
class EarlyVerdict:
    """Reports at most one verdict of a run."""

    plan: PlannedRun
    on_progress: Callable[[RunProgress], None]
    _is_reported: bool = False

    @contextmanager
    def report_if_slow(self, get_report: Callable[[], Report], activity: str) -> Iterator[None]:
        """Report the verdict if the block is slow. `activity` says what it does: "looking for leads"."""
        timer = asyncio.get_running_loop().call_later(DELAY_SECONDS, self._report, get_report, activity)
        try:
            yield
        finally:
            timer.cancel()

    def _report(self, get_report: Callable[[], Report], activity: str) -> None:
        hosts = self.plan.hosts
        if self._is_reported or all(host.transport is Transport.REPLAY for host in hosts):  # no host to wait for
            return
        self._is_reported = True
        self.on_progress(RunProgress(self.plan.run, len(hosts), len(hosts), activity, verdict=get_report()))
