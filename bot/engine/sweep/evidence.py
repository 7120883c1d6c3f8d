"""Stores the host reports that a digest refers to, so that another process can post it with all details.

To bound the size, only hosts named in the digest are kept, and each digest replaces the sweep's previous entry.
"""

from bot.core.report.report import Report
from bot.core.sweep.digest import Digest
from bot.core.sweep.run import SweepRun
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort

MAX_HOST_REPORTS = 60
"""Maximum number of host reports kept. The digest itself still names all hosts."""


async def store_evidence(store: StorePort, sweep_run: SweepRun, report: Report, digest: Digest) -> None:
    """Raises StoreUnavailable."""
    names = dict.fromkeys(location.host for item in digest.items for location in item.places)
    hosts = {host.host: host for host in report.hosts}
    reports = tuple(hosts[name] for name in names if name in hosts)[:MAX_HOST_REPORTS]
    if reports:
        stored = report.model_copy(update={"hosts": reports}).model_dump(mode="json", by_alias=True)
        await store.put_value(value_kinds.SWEEP_EVIDENCE, sweep_run.sweep, {"run": report.run, "report": stored})


async def load_evidence(store: StorePort, sweep_run: SweepRun) -> Report | None:
    """Load the reports of a stored digest; None if there are none or a later run replaced them.

    Raises StoreUnavailable.
    """
    stored = await store.get_value(value_kinds.SWEEP_EVIDENCE, sweep_run.sweep)
    if not stored or sweep_run.digest is None or stored.get("run") != sweep_run.digest.run:
        return None
    return Report.model_validate(stored["report"])
