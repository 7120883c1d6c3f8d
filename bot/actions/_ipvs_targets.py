"""Finds the IPVS real server that a request names, and lists the ones to choose from."""

from collections.abc import Mapping, Sequence
from typing import Any

from bot.core.change.guide import Target
from bot.core.visit.snapshot import Snapshot
from bot.probes.ipvs.facts import IpvsFacts, RealServer
from bot.probes.netns import NetnsFacts

DEAD_MARK = "dead"
IN_USE_MARK = "in use"


def complete_service(raw_params: Mapping[str, Any], snapshot: Snapshot) -> Mapping[str, Any]:
    """Add the protocol of the virtual service, if only one fits: people type "10.108.152.210:6379"."""
    facts = snapshot.facts("ipvs")
    services = {server.service for server in facts.real_servers} if isinstance(facts, IpvsFacts) else set()
    matches = [service for service in services if service.rpartition("/")[0] == raw_params["service"]]
    return {**raw_params, "service": matches[0]} if len(matches) == 1 else raw_params


def list_real_servers(snapshot: Snapshot) -> Sequence[Target]:
    facts = snapshot.facts("ipvs")
    netns_facts = snapshot.facts("netns")
    if not isinstance(facts, IpvsFacts) or not isinstance(netns_facts, NetnsFacts):
        return ()
    host_netns_ids = {namespace.id for namespace in netns_facts.namespaces.values() if namespace.host}
    targets = []
    for server in sorted(facts.real_servers, key=lambda server: server.service):
        params = {"service": server.service, "real_server": server.address}
        if server.netns not in host_netns_ids:
            params["netns"] = server.netns
        targets.append(Target(params, f"weight {server.weight}, {server.established} open", mark_server(server)))
    return sorted(targets, key=lambda target: (DEAD_MARK, "", IN_USE_MARK).index(target.mark))


def mark_server(server: RealServer) -> str:
    """Judge a server from the table alone. UDP flows prove nothing, because a dead server has them too."""
    completed = 0 if server.service.endswith("/udp") else server.entries - server.failed
    if server.established or completed:
        return IN_USE_MARK
    is_failing = server.refused or server.unanswered or server.syn_recv
    return DEAD_MARK if is_failing and not server.accepted else ""
