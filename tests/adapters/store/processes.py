"""Uses one store from several processes."""

import multiprocessing
import time
from collections.abc import Callable, Sequence
from typing import Any

from tests.adapters.store.concurrent_workers import TIMEOUT

FORK_CONTEXT = multiprocessing.get_context("fork")  # inherits all imports, for users who cannot read the files
SHARED_GID = 54321
UIDS = (54322, 54323)


def run_in_processes(jobs: Sequence[tuple[Callable[..., None], tuple[Any, ...]]], exit_code: int = 0) -> None:
    """Run each job in a process of its own, all at the same time."""
    workers = [FORK_CONTEXT.Process(target=target, args=args) for target, args in jobs]
    for worker in workers:
        worker.start()
    deadline = time.monotonic() + TIMEOUT
    for worker in workers:
        worker.join(max(0.0, deadline - time.monotonic()))
    for worker in workers:
        if worker.is_alive():
            worker.kill()
    assert [worker.exitcode for worker in workers] == [exit_code] * len(workers)
