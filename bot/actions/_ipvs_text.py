"""Words the card of a prune: what is known about the server, what would put it back, and the rollback."""

from bot.actions._common import describe_namespace
from bot.core.change.change import Undo
from bot.core.change.ipvs_use import IN_USE, Use
from bot.core.text import format_count
from bot.probes.ipvs.facts import RealServer, Table
from bot.probes.ipvs_servers import ServerUse
from bot.probes.netns import Namespace

RE_ADD_WARNINGS = {
    "kube-proxy": "kube-proxy puts it back if it is an endpoint",
    "kube-router": "kube-router may put it back",
    "keepalived": "keepalived puts it back on restart if its configuration defines it",
    "ldirectord": "ldirectord puts it back",
}
"""What may re-add the server, by the table's owner."""
PERSISTENCE_ADVICE = {
    "kube-proxy": "Restart kube-proxy on this node if it is not syncing.",
    "kube-router": "Check the kube-router log for why it did not remove the server.",
    "keepalived": "Remove the server from keepalived's configuration, and reload keepalived.",
    "ldirectord": "Remove the server from ldirectord's configuration.",
}
"""How to make the removal permanent, by the table's owner."""

_EVIDENCE = {
    Use.OPEN: ("{}", "open connection"),
    Use.PACKETS: ("{} just now", "packet"),
    Use.SERVED: ("{}", "recently completed connection"),
    Use.FLOWS: ("{}", "UDP flow"),
    Use.MOVABLE: ("{}", "UDP flow"),
    Use.PINNED: ("{}", "persistent client"),
    Use.LISTENING: ("it accepted a test connection", ""),
    Use.UNREACHABLE: ("its address is unreachable", ""),
    Use.REFUSING: ("its port is closed", ""),
    Use.SILENT: ("it is not answering", ""),
    Use.FAILING: ("{}", "failed connection"),
}


def describe_use(usage: ServerUse) -> str:
    """Completes "the server …": "is in use (3 open connections)"."""
    use = Use(usage.use)
    if use is Use.IDLE:
        return "has no recent traffic"
    template, noun = _EVIDENCE[use]
    evidence = template.format(format_count(usage.count, noun))
    if use is Use.LISTENING:
        return f"is healthy ({evidence})"
    return f"is in use ({evidence})" if use in (*IN_USE, Use.MOVABLE) else f"is dead ({evidence})"


def describe_impact(usage: ServerUse | None, server: RealServer, *, only_drain: bool, has_spare: bool) -> str:
    """`has_spare` says that another server of the service is known to work."""
    if usage is None:
        return "the server was not tested yet; the change stops if it is in use"
    state = f"the server {describe_use(usage)}"
    if usage.use == Use.MOVABLE:
        return f"{state}; its clients move to other servers, and may lose a datagram"
    if usage.use in IN_USE:
        spare_note = "" if has_spare else "; no other server was seen working"
        return f"{state}, so it is only drained{spare_note}"
    if only_drain:
        return f"{state}, but is only drained (inhibit_on_failure)"
    if usage.use == Use.IDLE and server.weight > 0:
        return f"{state}, but may be healthy"
    return state


def describe_persistence(server: RealServer, table: Table) -> tuple[str, str]:
    """Return a warning if a running program would re-add the server, and how to make the change permanent."""
    if server.configured_at:
        health_check_note = ", or when its health check recovers" if server.health_check_at else ""
        return (
            f"keepalived puts it back on restart{health_check_note}",
            f"Delete the real_server block at {server.configured_at}, and reload keepalived.",
        )
    if table.keepalived_unread and table.owner in ("", "keepalived"):
        return "keepalived may put it back (its configuration was not read)", PERSISTENCE_ADVICE["keepalived"]
    if table.owner == "keepalived" and table.keepalived_config_complete:
        return (
            "",
            f"Whatever added the server may add it again; it is not in {table.keepalived_config} or its includes.",
        )
    return (
        RE_ADD_WARNINGS.get(table.owner, ""),
        PERSISTENCE_ADVICE.get(table.owner, "If the table is loaded from a file at boot, save it again."),
    )


def describe_undo(server: RealServer, namespace: Namespace, *, only_drain: bool) -> Undo:
    outcome = "gets new connections again" if only_drain else "is put back and gets new connections again"
    effect = "New clients are sent there as before."
    impact = "clients cannot connect if the server is down"
    if server.weight == 0:
        outcome = "is put back, and gets no new connections"
        effect = "It gets no clients until its weight is raised."
        impact = "no traffic is interrupted"
    if only_drain:
        title = f"undrain {server.address} (weight 0 → {server.weight})"
        done_title = f"{server.address} weight 0 → {server.weight}"
    else:
        title = f"add {server.address} to {format_service(server)} again"
        done_title = f"{server.address} back in {format_service(server)}"
    return Undo(
        summary=f"{format_server(server, namespace)} {outcome} (weight {server.weight})",
        title=title,
        done=done_title,
        does=effect,
        impact=impact,
        not_fixed="the reason for the prune",
    )


def format_server(server: RealServer, namespace: Namespace) -> str:
    place = "" if namespace.host else f" {describe_namespace(namespace.label, namespace.id)}"
    return f"{server.address} of {server.service}{place}"


def format_service(server: RealServer) -> str:
    return server.service.removesuffix("/tcp")
