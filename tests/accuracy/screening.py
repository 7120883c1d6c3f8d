"""Narrows thousands of sysctl faults down to those that may have an impact; it bisects groups of them.

This only saves time. Each suspect is then tried alone on a new site, like every other fault.
"""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import groupby

from tests.accuracy.description import Description
from tests.accuracy.faults import Fault
from tests.accuracy.site import Site, build_site

RECOVERY_SECONDS = 3
MIN_BATCH = 500
CANDIDATES_PER_TRIAL = 30
"""Each batch needs new sites for all places, so it should be about as large as the sample needs."""


def screen_faults(description: Description, faults: Sequence[Fault], count: int, jobs: int) -> Iterator[Fault]:
    """The faults in their order, without the sysctls that have no impact. `count` is the size of the sample."""
    size = max(MIN_BATCH, count * CANDIDATES_PER_TRIAL)
    for start in range(0, len(faults), size):
        batch = faults[start : start + size]
        sysctls = sorted((fault for fault in batch if fault.undo), key=_group_key)
        groups = [list(group) for _, group in groupby(sysctls, _group_key)]
        with ThreadPoolExecutor(jobs) as pool:
            suspects = {
                fault.name
                for group_suspects in pool.map(partial(_bisect, description), groups)
                for fault in group_suspects
            }
        yield from (fault for fault in batch if not fault.undo or fault.name in suspects)


def _bisect(description: Description, faults: list[Fault]) -> list[Fault]:
    if len(faults) == 1:
        return faults
    suspects: list[Fault] = []
    groups = [faults]
    while groups:
        with build_site(description) as site:
            is_site_usable = True
            while groups and is_site_usable:
                group = groups.pop()
                has_impact, is_site_usable = _try_together(site, group)
                if has_impact and len(group) == 1:
                    suspects += group
                elif has_impact:
                    middle = len(group) // 2
                    groups += [group[:middle], group[middle:]]
    return suspects


def _group_key(fault: Fault) -> tuple[str, str]:
    return str(fault.place), fault.change


def _try_together(site: Site, group: Sequence[Fault]) -> tuple[bool, bool]:
    """Whether a client fails with all of these faults, and whether all clients work again afterwards."""
    place = group[0].place
    clients = site.description.clients
    # The kernel rejects values that are out of range.
    site.run(place, "".join(f"{fault.script} || :\n" for fault in group))
    site.expire_caches()
    has_impact = bool(site.find_failing(clients))
    site.run(place, "".join(f"{fault.undo} || :\n" for fault in group))
    site.expire_caches()
    return has_impact, not site.wait_for_clients(clients, RECOVERY_SECONDS)
