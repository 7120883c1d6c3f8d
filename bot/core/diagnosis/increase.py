"""Computes how much a host's counters rose since an earlier visit, allowing for resets and reused namespace inodes."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from bot.core.visit.counters import HOST_WIDE, CounterFacts, Increase, Totals, get_namespace, subtract_counter
from bot.core.visit.probe import Facts, Unknown
from bot.core.visit.snapshot import ProbeOutcome, Snapshot
from bot.core.visit.totals import NamespaceOwner, VisitTotals

_TICKS_PER_SECOND = 100
"""USER_HZ, the unit of a process's start time. It is the same on every architecture except Alpha."""
_RESET_DETECTION_PROBE = "tcp_ext"
"""The probe whose counters show whether a namespace was replaced."""


def read_totals(snapshot: Snapshot, key: str) -> VisitTotals | None:
    """The totals of a visit. None if the host's boot id and uptime were not read."""
    identity = _read_fields(snapshot.facts("identity"))
    if "boot_id" not in identity or "uptime" not in identity:
        return None
    netns_facts = _read_fields(snapshot.facts("netns"))
    owners_by_inode = {}
    for inode, namespace in netns_facts.get("namespaces", {}).items():
        workload_name = ""
        if not namespace.host:
            workload_name = namespace.pod or namespace.container_id or namespace.container
        owners_by_inode[inode] = NamespaceOwner(name=workload_name, started=namespace.start_time / _TICKS_PER_SECOND)
    totals_by_probe = {
        probe: _omit_zeros(facts.list_totals()) if facts.fixed_counters else facts.list_totals()
        for probe, facts in _list_counter_facts(snapshot).items()
    }
    # The counters come from validated facts, and a busy node has tens of thousands.
    return VisitTotals.model_construct(
        key=key,
        taken=snapshot.taken,
        boot=identity["boot_id"],
        uptime=identity["uptime"],
        owners=owners_by_inode,
        pinned=tuple(netns_facts.get("pinned", ())),
        probes=totals_by_probe,
    )


def _read_fields(facts: Facts | Unknown) -> Mapping[str, Any]:
    return {} if isinstance(facts, Unknown) else dict(facts)


def _list_counter_facts(snapshot: Snapshot) -> Mapping[str, CounterFacts]:
    return {probe: facts for probe in snapshot.outcomes if isinstance(facts := snapshot.facts(probe), CounterFacts)}


def _omit_zeros(totals: Totals) -> Totals:
    return {item: {name: value for name, value in counters.items() if value} for item, counters in totals.items()}


def rebase_snapshot(snapshot: Snapshot, current: VisitTotals, earlier: VisitTotals | None) -> Snapshot:
    """The probes with counters, restated for the time since the `earlier` visit or, without one, since boot."""
    earlier_uptime = earlier.uptime if earlier else 0
    seconds = max(current.uptime - earlier_uptime, 0.01)
    new_namespaces = _find_new_namespaces(current, earlier) if earlier else frozenset()
    outcomes: dict[str, ProbeOutcome] = {}
    for probe, facts in _list_counter_facts(snapshot).items():
        if earlier is None:
            outcomes[probe] = (facts.with_increase(Increase(seconds, facts.list_totals())),)
        elif probe in earlier.probes:
            increases = _subtract_totals(facts, earlier.probes[probe], new_namespaces)
            outcomes[probe] = (facts.with_increase(Increase(seconds, increases)),)
        else:
            outcomes[probe] = Unknown("it was not read at the previous visit")
    return replace(snapshot, outcomes=outcomes)


def _find_new_namespaces(current: VisitTotals, earlier: VisitTotals) -> frozenset[str]:
    """The namespaces that were created since the earlier visit. All of their counts are from after it."""
    restarted_inodes = [inode for inode, owner in current.owners.items() if owner.started > earlier.uptime]
    return frozenset(inode for inode in restarted_inodes if _was_replaced(inode, current, earlier))


def _was_replaced(inode: str, current: VisitTotals, earlier: VisitTotals) -> bool:
    """Whether a namespace with a new process is new itself. If in doubt it is not, which can only understate."""
    if inode not in earlier.owners:
        return inode not in earlier.pinned
    if earlier.owners[inode].name != current.owners[inode].name:
        return True
    earlier_counters = earlier.probes.get(_RESET_DETECTION_PROBE, {}).get(inode)
    current_counters = current.probes.get(_RESET_DETECTION_PROBE, {}).get(inode)
    if earlier_counters is None or current_counters is None:
        return False
    return any(
        subtract_counter(current_counters.get(name, 0), value) is None for name, value in earlier_counters.items()
    )


def _subtract_totals(facts: CounterFacts, earlier_totals: Totals, new_namespaces: frozenset[str]) -> Totals:
    read_namespaces = {HOST_WIDE, *map(get_namespace, earlier_totals)}
    increases: dict[str, Mapping[str, int]] = {}
    for item, counters in facts.list_totals().items():
        netns = get_namespace(item)
        if netns in new_namespaces or (item not in earlier_totals and netns in read_namespaces):
            increases[item] = counters
        elif item in earlier_totals:
            previous_counters = earlier_totals[item]
            if facts.fixed_counters:
                # Zeros were omitted when these totals were stored.
                previous_counters = dict.fromkeys(counters, 0) | dict(previous_counters)
            increases[item] = _subtract_counters(counters, previous_counters)
    return increases


def _subtract_counters(current_counters: Mapping[str, int], earlier_counters: Mapping[str, int]) -> Mapping[str, int]:
    """A counter that fell by more than half was reset, and has counted its value since. A smaller fall is unknown."""
    increases = {}
    for name, value in current_counters.items():
        if name not in earlier_counters:
            continue
        if (increase := subtract_counter(value, earlier_counters[name])) is not None:
            increases[name] = increase
        elif 2 * value < earlier_counters[name]:
            increases[name] = value
    return increases
