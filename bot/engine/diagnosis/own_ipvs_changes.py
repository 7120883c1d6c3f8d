"""Adds to a visit which IPVS real servers an approved change took out of service. The kernel does not record why."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

import structlog

from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.change import Change
from bot.core.visit.snapshot import Snapshot
from bot.engine.ports.store import StorePort, StoreUnavailable
from bot.probes.ipvs.facts import IpvsFacts, WithdrawnServer
from bot.probes.netns import NetnsFacts

log = structlog.get_logger()


async def mark_withdrawn_servers(store: StorePort, snapshot: Snapshot) -> Snapshot:
    facts = snapshot.facts("ipvs")
    namespaces = snapshot.facts("netns")
    if not (isinstance(facts, IpvsFacts) and facts.services and isinstance(namespaces, NetnsFacts)):
        return snapshot
    try:
        records = await store.list(states=[ChangeState.DONE], host=snapshot.host)
    except StoreUnavailable as error:
        log.debug("changes.not.read", host=snapshot.host, why=str(error))  # the run reports the outage once
        return snapshot
    host_netns = next((namespace.id for namespace in namespaces.namespaces.values() if namespace.host), "")
    marked_facts = facts.model_copy(update={"withdrawn": list(list_withdrawn(records, facts, host_netns))})
    return replace(snapshot, outcomes={**snapshot.outcomes, "ipvs": (marked_facts,)})


def list_withdrawn(records: Sequence[ChangeRecord], facts: IpvsFacts, host_netns: str) -> Iterator[WithdrawnServer]:
    """The servers that are still as their latest change left them. `records` are applied changes, newest first."""
    latest_changes: dict[tuple[str, str, str], Change] = {}
    for change in (record.change for record in records if record.change.action in ("ipvs.drain", "ipvs.prune")):
        netns = host_netns if change.with_["netns"] == "host" else change.with_["netns"]
        latest_changes.setdefault((netns, change.with_["service"], change.with_["real_server"]), change)
    if not latest_changes:
        return
    servers = {(row.netns, row.service, row.address): row for row in facts.real_servers}
    services = {(row.netns, row.service): row for row in facts.services}
    for (netns, service, address), change in latest_changes.items():
        server = servers.get((netns, service, address))
        last_edit = " ".join(next(argv for argv in reversed(change.plan.steps) if "ipvsadm" in argv))
        is_still_removed = server is None and (netns, service) in services and "ipvsadm -d " in last_edit
        is_still_drained = server is not None and server.weight == 0 and " -w 0" in last_edit
        if is_still_removed or is_still_drained:
            yield WithdrawnServer(
                netns=netns,
                service=service,
                address=address,
                change=change.id,
                pruned=change.action == "ipvs.prune",
                configured=bool(server.configured_at) if server else address in services[netns, service].configured,
            )
