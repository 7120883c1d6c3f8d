"""Builds the tables of sockets, accept queues, sysctls and IPVS real servers, from one visit."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase

from bot.core.hosts.host import Host, HostFailure
from bot.core.report.counts import MAX_LISTED_ROWS, MAX_ROWS, CountedThing, HostCounts, Value
from bot.core.text import format_first_names, sanitize_text
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import Snapshot, VisitResult
from bot.probes.ipvs.facts import IpvsFacts
from bot.probes.listen_queues import Listener, ListenFacts
from bot.probes.netns import NetnsFacts
from bot.probes.socket_fds import ProcessSockets, SocketFdsFacts
from bot.probes.sockstat import SockstatFacts
from bot.probes.sysctl_net import SysctlFacts
from bot.probes.units import UnitsFacts


def count_host(kind: CountedThing, host: Host, visit: VisitResult, match: str = "") -> HostCounts:
    """The rows of one host, or why it could not be read. `match` selects a sysctl or an IPVS address."""
    if isinstance(visit, HostFailure):
        return HostCounts(host=host.name, failure=visit)
    host_counts = TABLE_SPECS[kind].count(visit, match)
    root_note = [f"read without root: {sanitize_text(visit.not_root_reason, 300)}"] if visit.not_root_reason else []
    return host_counts.model_copy(
        update={"host": host.name, "unread": (*root_note, *host_counts.unread), "seconds": round(visit.seconds, 3)}
    )


def _count_sockets(snapshot: Snapshot, _match: str) -> HostCounts:
    facts = snapshot.facts("socket_fds")
    sockstat = snapshot.facts("sockstat")
    if not isinstance(facts, SocketFdsFacts):
        return _explain_unreadable("socket_fds", facts)
    coverage = None
    if isinstance(sockstat, SockstatFacts):
        known_counts = [namespace.used for namespace in sockstat.namespaces.values() if namespace.used is not None]
        if len(known_counts) == len(sockstat.namespaces):
            coverage = min(1.0, round(facts.total / max(1, sum(known_counts)), 3))
    session_pids = _find_session_pids(snapshot, facts)
    rows = [
        _describe_process(process) for process in facts.processes if process.sockets and process.pid not in session_pids
    ]
    return HostCounts(
        host="",
        rows=tuple(rows[:MAX_ROWS]),
        left_out=len(rows[MAX_ROWS:]),
        read=coverage,
        skipped=facts.unwalked,
        unread=tuple(facts.unseen),
    )


def _find_session_pids(snapshot: Snapshot, facts: SocketFdsFacts) -> set[int]:
    """The processes of netdiag's SSH session, excluding sshd and PID 1, which belong to the host."""
    units = snapshot.facts("units")
    ancestors = units.way_in.processes if isinstance(units, UnitsFacts) and units.way_in else ()
    return {process.pid for process in ancestors} - {1, *facts.listeners.values()}


def _describe_process(process: ProcessSockets) -> Mapping[str, Value]:
    return {
        "process": f"{process.process}[{process.pid}]",
        "sockets": process.sockets,
        "close_wait": process.by_state.get("close_wait", 0),
        "detached": process.detached,
        "limit": process.fd_limit or None,
        "fill": round(process.descriptors / process.fd_limit, 3) if process.fd_limit else None,
        "place": process.pod or process.container or process.unit or process.netns_label,
    }


def _count_queues(snapshot: Snapshot, _match: str) -> HostCounts:
    facts = snapshot.facts("listen_queues")
    netns_facts = snapshot.facts("netns")
    if not isinstance(facts, ListenFacts):
        return _explain_unreadable("listen_queues", facts)
    coverage = None
    if isinstance(netns_facts, NetnsFacts) and netns_facts.namespaces:
        coverage = round(1 - len(netns_facts.nameless) / len(netns_facts.namespaces), 3)
    listeners = sorted(
        facts.listeners, key=lambda listener: (-listener.recv_q / max(1, listener.send_q), -listener.recv_q)
    )
    rows = tuple(map(_describe_listener, listeners[:MAX_ROWS]))
    return HostCounts(host="", rows=rows, left_out=len(listeners[MAX_ROWS:]), read=coverage, unread=tuple(facts.unseen))


def _describe_listener(listener: Listener) -> Mapping[str, Value]:
    return {
        "listener": listener.local,
        "waiting": listener.recv_q,
        "limit": listener.send_q,
        "fill": round(listener.recv_q / listener.send_q, 3) if listener.send_q else None,
        "process": f"{listener.process}[{listener.pid}]" if listener.pid else None,
        "place": listener.pod or listener.container or listener.unit or listener.netns_label,
    }


def _list_sysctls(snapshot: Snapshot, match: str) -> HostCounts:
    """One row for each value of a key, with the namespaces that have it. The host's own value is first."""
    facts = snapshot.facts("sysctl_net")
    netns_facts = snapshot.facts("netns")
    if not isinstance(facts, SysctlFacts) or not isinstance(netns_facts, NetnsFacts):
        return _explain_unreadable("sysctl_net", facts)
    readable_namespaces = [
        namespace for namespace in netns_facts.namespaces.values() if namespace.id in facts.namespaces
    ]
    labels_by_value: dict[tuple[str, str], list[str]] = {}
    for namespace in sorted(readable_namespaces, key=lambda namespace: not namespace.host):
        values = facts.namespaces[namespace.id]
        if match in values:
            matching_keys = [match]
        else:
            matching_keys = [key for key in values if fnmatchcase(key, f"*{match}*")]
        for key in matching_keys:
            labels_by_value.setdefault((key, values[key]), []).append(namespace.label)
    rows = [
        {"key": key, "value": value, "place": format_first_names(labels, 3)}
        for (key, value), labels in labels_by_value.items()
    ]
    rows.sort(key=lambda row: row["key"])
    hint: tuple[str, ...] = ()
    if not rows and not match.startswith("net."):
        hint = (f'no common sysctl matches "{match}"; use the full net.* key',)
    coverage = round(len(readable_namespaces) / len(netns_facts.namespaces), 3)
    return HostCounts(
        host="", rows=tuple(rows[:MAX_LISTED_ROWS]), left_out=len(rows[MAX_LISTED_ROWS:]), read=coverage, unread=hint
    )


def _list_real_servers(snapshot: Snapshot, match: str) -> HostCounts:
    facts = snapshot.facts("ipvs")
    if not isinstance(facts, IpvsFacts):
        return _explain_unreadable("ipvs", facts)
    rows: list[Mapping[str, Value]] = [
        {"real_server": server.address, "place": server.netns_label}
        | server.model_dump(include={"service", "weight", "active", "inactive", "forward"})
        for server in facts.real_servers
    ]
    empty_row: dict[str, Value] = {"real_server": "none", "weight": 0, "active": 0, "inactive": 0, "forward": ""}
    rows += [
        empty_row | {"service": service.service, "place": service.netns_label}
        for service in facts.services
        if not service.real_servers
    ]
    rows.sort(key=lambda row: (str(row["place"]), str(row["service"])))
    pattern = re.compile(rf"(?:^|\s)\[?{re.escape(match)}(?:(?<!\d)|(?!\d))")  # 10.0.0.1 must not match 10.0.0.10
    rows = [row for row in rows if pattern.search(f"{row['service']} {row['real_server']}")]
    return HostCounts(
        host="",
        rows=tuple(rows[:MAX_LISTED_ROWS]),
        left_out=len(rows[MAX_LISTED_ROWS:]),
        unread=(*facts.unseen, *(f"timeouts: {table.unread}" for table in facts.tables.values() if table.unread)),
        timeouts={
            table.netns_label: table.model_dump(include={"tcp", "tcpfin", "udp"}) for table in facts.tables.values()
        },
    )


def _explain_unreadable(probe: str, facts: object) -> HostCounts:
    reason = facts.reason if isinstance(facts, Unknown) else "unexpected facts"
    return HostCounts(host="", unread=(sanitize_text(f"{probe}: {reason}", 300),))


@dataclass(frozen=True, slots=True)
class _TableSpec:
    probes: tuple[str, ...]
    count: Callable[[Snapshot, str], HostCounts]


TABLE_SPECS: Mapping[CountedThing, _TableSpec] = {
    CountedThing.SOCKETS: _TableSpec(("netns", "units", "socket_fds", "sockstat"), _count_sockets),
    CountedThing.QUEUES: _TableSpec(("netns", "listen_queues"), _count_queues),
    CountedThing.SYSCTL: _TableSpec(("netns", "sysctl_net"), _list_sysctls),
    CountedThing.IPVS_TABLE: _TableSpec(("netns", "ipvs"), _list_real_servers),
}
