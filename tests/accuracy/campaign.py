"""Selects faults and tries them, several at a time."""

import hashlib
from collections.abc import Iterator, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from fnmatch import fnmatchcase
from itertools import islice

from tests.accuracy.description import Description
from tests.accuracy.faults import Fault, list_faults
from tests.accuracy.screening import screen_faults
from tests.accuracy.site import build_site
from tests.accuracy.trial import Plan, Trial, run_trial


def select_faults(description: Description, patterns: Sequence[str], seed: int) -> list[Fault]:
    """The faults that match a pattern, in random order. New items in a site do not reorder the others."""
    with build_site(description) as site:
        faults = [fault for fault in list_faults(site) if any(fnmatchcase(fault.name, pattern) for pattern in patterns)]
    return sorted(faults, key=lambda fault: hashlib.sha256(f"{seed} {fault.name}".encode()).digest())


def run_trials(plan: Plan, faults: Sequence[Fault], count: int, jobs: int) -> Iterator[Trial]:
    """Start faults in their order, until `count` of them had an impact."""
    pending_faults = screen_faults(plan.description, faults, count, jobs)
    running: set[Future[Trial]] = set()
    with ThreadPoolExecutor(jobs) as pool:
        while count > 0:
            free_slots = min(count, jobs) - len(running)
            running |= {pool.submit(run_trial, plan, fault) for fault in islice(pending_faults, free_slots)}
            if not running:
                return
            finished, running = wait(running, return_when=FIRST_COMPLETED)
            for trial in map(Future.result, finished):
                count -= not trial.skipped
                yield trial
