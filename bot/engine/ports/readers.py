"""The port to other processes that read hosts for a large run."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, Protocol

from bot.core.hosts.host import Host
from bot.core.playbook.playbook import Playbook
from bot.core.report.report import HostReport
from bot.core.visit.snapshot import VisitResult

OnVisit = Callable[[Host, VisitResult, HostReport], Awaitable[None]]
"""Called with each host's visit and diagnosis. The visit may be reduced to the facts for cross-host checks, unless a
change may be proposed."""


class WorkerPool(Protocol):
    """Other processes that read and diagnose hosts for this one."""

    async def read(
        self,
        run: str,
        hosts: Sequence[Host],
        playbooks: Sequence[Playbook],
        params: Mapping[str, Any],
        on_visit: OnVisit,
        *,
        sweep: str = "",
    ) -> Sequence[Host]:
        """Distribute a run's hosts to workers, calling `on_visit` once per host as its result arrives.

        Each visit is compared with the previous one of the `sweep`.

        Returns the hosts that the caller must read itself. Worker failures are never raised.
        """

    async def list_names(self) -> Sequence[str]:
        """The names of the live workers. Never raises."""


class NoWorkers:
    """`WorkerPool` without any workers."""

    async def read(
        self,
        run: str,
        hosts: Sequence[Host],
        playbooks: Sequence[Playbook],
        params: Mapping[str, Any],
        on_visit: OnVisit,
        *,
        sweep: str = "",
    ) -> Sequence[Host]:
        del run, playbooks, params, on_visit, sweep
        return hosts

    async def list_names(self) -> Sequence[str]:
        return ()


NO_WORKERS = NoWorkers()
