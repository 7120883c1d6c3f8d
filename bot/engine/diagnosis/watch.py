"""Repeats an ordinary diagnosis for some minutes, to catch faults that come and go."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import replace

from bot.core.report.report import Report, Severity
from bot.core.report.request import RunProgress, RunRequest
from bot.core.report.watch import VISIT_INTERVAL, merge_visits
from bot.core.text import format_count

Diagnose = Callable[[RunRequest, Callable[[RunProgress], None]], Awaitable[Report]]


async def watch_hosts(
    diagnose: Diagnose,
    ask: RunRequest,
    tell: Callable[[RunProgress], None],
    read_time: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
) -> Report:
    """Diagnose until `ask.watch` seconds have passed. All visits belong to the run `ask.run`."""
    begun, visits = read_time(), list[Report]()
    # The channel sees only the final report, so a visit must not mark its findings as notified there.
    visit = replace(ask, watch=0, channel="")

    def tell_progress(_step: RunProgress | None = None) -> None:
        elapsed = min(int(read_time() - begun), ask.watch)
        tell(RunProgress(ask.run, elapsed, ask.watch, _describe_so_far(visits), watch=True))

    while True:
        started = read_time()
        visits.append(await diagnose(visit, tell_progress))
        if read_time() - begun >= ask.watch:
            return merge_visits(visits)
        tell_progress()
        visit = replace(visit, begun=None)
        await sleep(min(started + VISIT_INTERVAL, begun + ask.watch) - read_time())


def _describe_so_far(visits: list[Report]) -> str:
    if not visits:
        return "first visit"
    hosts = [host for visit in visits for host in visit.hosts]
    findings = (finding for host in hosts for finding in host.findings)
    problems = {one.fingerprint for one in findings if one.severity is not Severity.INFO and not one.explained_by}
    failed = sum(any(host.failure for host in visit.hosts) for visit in visits)
    found = format_count(len(problems), "problem") if problems else "no problems"
    return f"{format_count(len(visits), 'visit')}{f' ({failed} failed)' if failed else ''}, {found} so far"
