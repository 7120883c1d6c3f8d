"""Reports which operations and common fixes the gate allows on each host."""

import re
from collections.abc import Iterator, Mapping, Sequence

from bot.app.doctor_finding import DoctorFinding
from bot.core.gate.limits import allows
from bot.core.text import format_first_names
from bot.engine.diagnosis.check_access import AccessResult, GateAccess, HostAccess

SUBJECT = "gate rules"
_REQUEST_BY_OPERATION = {
    "sockets": "read",
    "queues": "read",
    "set": "sysctl.set",
    "prune": "ipvs.prune",
    "timeouts": "ipvs.timeouts",
    "drain": "ipvs.drain",
    "test connections": "connect",
}
_REQUEST_BY_FIX = {
    "somaxconn": "sysctl.set net.core.somaxconn 4096",
    "nf_conntrack_max": "sysctl.set net.netfilter.nf_conntrack_max 524288",
    "netdev_max_backlog": "sysctl.set net.core.netdev_max_backlog 4000",
    "gc_thresh3": "sysctl.set net.ipv4.neigh.default.gc_thresh3 4096",
    "tcp_tw_reuse": "sysctl.set net.ipv4.tcp_tw_reuse 1",
    "tcp_mtu_probing": "sysctl.set net.ipv4.tcp_mtu_probing 1",
    "rp_filter": "sysctl.set net.ipv4.conf.all.rp_filter 2",
}
"""The values are typical of a proposed fix."""
_PLAIN_NAME = re.compile(r"(?!.*\.\.)\w[\w.@:-]{0,99}", re.ASCII)
"""A host chooses these names, and a comma or wildcard in one would widen the suggested rule."""
_SSH_SERVER = re.compile(r"(sshd?|dropbear)(\.service)?")


def check_rules(results: Sequence[tuple[str, AccessResult]]) -> Iterator[DoctorFinding]:
    """Hosts with the same result share a row."""
    hosts_by_summary: dict[str, list[str]] = {}
    hosts_by_service: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for name, access in results:
        if not isinstance(access, HostAccess) or access.gate is None or access.gate.error:
            continue
        hosts_by_summary.setdefault(_summarize(access.gate), []).append(name)
        for service in _list_services(access.gate):
            actions = ["service.restart"] if service in access.cannot_reload else ["service.reload", "service.restart"]
            if missing := tuple(action for action in actions if not allows(access.gate.rules, f"{action} {service}")):
                hosts_by_service.setdefault((service, missing), []).append(name)
    for summary, hosts in hosts_by_summary.items():
        yield DoctorFinding(SUBJECT, "ok", f"{format_first_names(hosts)}\n{summary}")
    for (service, missing), hosts in hosts_by_service.items():
        lines = "".join(f"\nallow {action} host {service}" for action in missing)
        yield DoctorFinding(SUBJECT, "skipped", f"a fix for {service} on {format_first_names(hosts)} needs:{lines}")


def _list_services(gate: GateAccess) -> list[str]:
    return [name for name in gate.services if _PLAIN_NAME.fullmatch(name) and not _SSH_SERVER.fullmatch(name)]


def _summarize(gate: GateAccess) -> str:
    restarts = {f"restart {name}": f"service.restart {name}" for name in _list_services(gate)}
    fixes = _describe(gate, _REQUEST_BY_FIX | restarts)
    return f"allowed operations: {_describe(gate, _REQUEST_BY_OPERATION)}\nallowed fixes: {fixes}"


def _describe(gate: GateAccess, request_by_label: Mapping[str, str]) -> str:
    allowed = [label for label, request in request_by_label.items() if allows(gate.rules, request)]
    refused = [label for label in request_by_label if label not in allowed]
    if not allowed:
        return "none"
    return ", ".join(allowed) + (f" (not allowed: {', '.join(refused)})" if refused else "")
