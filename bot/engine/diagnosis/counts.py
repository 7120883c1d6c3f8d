"""Builds the tables of sockets, accept queues, sysctls and IPVS real servers, from one visit."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from typing import Any

from bot.core.errors import RequestError
from bot.core.hosts.host import Host, HostFailure, Transport
from bot.core.report.counts import MAX_LISTED_ROWS, RANKED_TABLES, CountedThing, HostCounts, Row, rank_row
from bot.core.text import format_first_names, sanitize_text
from bot.core.visit.probe import Probe, Unknown
from bot.core.visit.snapshot import Snapshot, VisitResult
from bot.engine.diagnosis import partial_counts
from bot.engine.diagnosis.observe import Observer
from bot.engine.ports.clock import Clock
from bot.probes import netns, sysctl_net
from bot.probes._listings import ipvs, queues, sockets, sysctls
from bot.probes._listings.namespaces import Listing
from bot.probes.listen_queues import EVERY_LISTENER

_MAX_MATCH_LENGTH = 200
_OUTDATED_GATE = "`netdiag gate script`"
"""Every release's gate has this in its answer to a probe or parameter that it does not know."""


@dataclass(frozen=True, slots=True)
class CountReader:
    """Reads everything of one kind from a host. A recording or an older gate only has the probes of a diagnosis."""

    observer: Observer
    kind: CountedThing
    match: str = ""

    def __post_init__(self) -> None:
        if len(self.match) > _MAX_MATCH_LENGTH:
            raise RequestError(f"a key or address has at most {_MAX_MATCH_LENGTH} characters")
        if self.kind is CountedThing.SYSCTL:
            sysctl_net.require_readable_key(_to_dotted(self.match))

    @property
    def clock(self) -> Clock:
        return self.observer.clock

    async def visit(self, host: Host, probe_names: Sequence[str]) -> VisitResult:
        """`probe_names` are the diagnosis's probes to fall back on."""
        if host.transport is not Transport.REPLAY:
            visit = await self._visit_fully(host)
            outcome = visit if isinstance(visit, HostFailure) else visit.facts(TABLE_SPECS[self.kind].listing.name)
            if not (isinstance(outcome, HostFailure | Unknown) and _OUTDATED_GATE in outcome.reason):
                return visit
        variants: list[Probe[Any]] = [EVERY_LISTENER]
        if self.kind is CountedThing.SYSCTL:
            variants.append(sysctl_net.widen_probe(self.match))
        return await self._with_probes(*variants).quick_visit(host, probe_names)

    async def _visit_fully(self, host: Host) -> VisitResult:
        listing = TABLE_SPECS[self.kind].listing
        if self.kind is CountedThing.SYSCTL:
            listing = sysctls.build_probe([_to_dotted(self.match)] if self.match else sysctl_net.KEYS)
        # Asking the service manager takes longer than the count, and a process's cgroup names its unit too.
        names = replace(netns.PROBE, after=netns.PROBE.labels)
        return await self._with_probes(listing, names).quick_visit(host, [listing.name])

    def _with_probes(self, *probes: Probe[Any]) -> Observer:
        return replace(self.observer, probes={**self.observer.probes, **{probe.name: probe for probe in probes}})


def count_host(
    kind: CountedThing, host: Host, visit: VisitResult, match: str = "", max_rows: int = MAX_LISTED_ROWS
) -> HostCounts:
    """The rows of one host, or why it could not be read. `match` selects a sysctl or an IPVS address."""
    if isinstance(visit, HostFailure):
        return HostCounts(host=host.name, failure=visit)
    spec = TABLE_SPECS[kind]
    notes = [f"read without root: {sanitize_text(visit.not_root_reason, 300)}"] if visit.not_root_reason else []
    is_complete = spec.listing.name in visit.outcomes
    listing = visit.facts(spec.listing.name) if is_complete else spec.read_partial(visit)
    if not is_complete and host.uses_gate:
        notes.append(
            f"its gate is outdated. For a complete answer, run the installer from {_OUTDATED_GATE} on the host"
        )
    seconds = round(visit.seconds, 3)
    if not isinstance(listing, Listing):
        reason = listing.reason if isinstance(listing, Unknown) else "unexpected facts"
        return HostCounts(host=host.name, unread=(*notes, f"nothing was read: {reason}"), seconds=seconds)
    rows = spec.list_rows(listing, match)
    if kind in RANKED_TABLES:
        rows.sort(key=lambda row: rank_row(kind, row), reverse=True)
    return HostCounts(
        host=host.name,
        rows=tuple(rows[:max_rows]),
        left_out=len(rows[max_rows:]),
        read=_round_share(listing.read),
        skipped=listing.skipped if isinstance(listing, sockets.SocketListing) else 0,
        unread=(*notes, *listing.unseen),
        timeouts=listing.timeouts if isinstance(listing, ipvs.IpvsListing) else {},
        seconds=seconds,
    )


def _round_share(share: float | None) -> float | None:
    """A part never rounds up to the whole."""
    return share if share is None or share == 1 else min(0.999, round(share, 3))


def _list_sockets(listing: sockets.SocketListing, _match: str) -> list[Row]:
    return [
        {
            "process": holder.process,
            "sockets": holder.sockets,
            "close_wait": holder.close_wait,
            "detached": holder.detached,
            "limit": holder.fd_limit or None,
            "fill": round(holder.descriptors / holder.fd_limit, 3) if holder.fd_limit else None,
            "place": holder.place,
        }
        for holder in listing.holders
    ]


def _list_queues(listing: queues.QueueListing, _match: str) -> list[Row]:
    return [
        {
            "listener": queue.listener,
            "waiting": queue.waiting,
            "limit": queue.backlog,
            "fill": _round_share(min(1.0, queue.waiting / max(1, queue.backlog))),
            "process": queue.process,
            "place": queue.place,
        }
        for queue in listing.queues
    ]


def _list_sysctls(listing: sysctls.SysctlListing, match: str) -> list[Row]:
    """One row for each value of a key, with the namespaces that have it. The host's own value is first."""
    all_keys = {key for namespace in listing.namespaces.values() for key in namespace.values}
    keys = _select_keys(all_keys, _to_dotted(match))
    labels_by_value: dict[tuple[str, str], list[str]] = {}
    for namespace in listing.namespaces.values():
        for key in keys & namespace.values.keys():
            labels_by_value.setdefault((key, namespace.values[key]), []).append(namespace.label)
    return [
        {"key": key, "value": value, "place": format_first_names(labels, 3)}
        for (key, value), labels in sorted(labels_by_value.items(), key=lambda item: item[0][0])
    ]


def _select_keys(keys: set[str], match: str) -> set[str]:
    """A full key selects only itself, a glob the keys that end with it, and a word the keys that contain it."""
    if not match:
        return keys.intersection(sysctl_net.KEYS)
    if exact_keys := {key for key in keys if _to_dotted(key) == match}:
        return exact_keys
    pattern = f"*{match}" if re.search(r"[*?\[]", match) else f"*{match}*"
    return {key for key in keys if fnmatchcase(_to_dotted(key), pattern)}


def _to_dotted(key: str) -> str:
    """The same text for all spellings of a key, including its path."""
    return key.removeprefix(sysctl_net.SYSCTL_ROOT).replace("/", ".")


def _list_real_servers(listing: ipvs.IpvsListing, match: str) -> list[Row]:
    no_server: dict[str, Any] = {"real_server": "none", "weight": 0, "active": 0, "inactive": 0, "forward": ""}
    rows: list[Row] = [
        {"service": service.service, "place": service.place, **server}
        for service in sorted(listing.services, key=lambda service: (service.place, service.service))
        for server in [server.model_dump() for server in service.servers] or [no_server]
    ]
    # 10.0.0.1 must not match 10.0.0.10, nor fd00::1 match fd00::1a.
    pattern = re.compile(rf"(?:^|\s)\[?{re.escape(match)}(?:(?<![\da-f])|(?![\da-f]))", re.IGNORECASE)
    return [row for row in rows if pattern.search(f"{row['service']} {row['real_server']}")]


@dataclass(frozen=True, slots=True)
class _TableSpec:
    listing: Probe[Any]
    list_rows: Callable[[Any, str], list[Row]]
    probes: tuple[str, ...]
    """The probes of a diagnosis from which `read_partial` takes what it can."""
    read_partial: Callable[[Snapshot], Listing | Unknown]


TABLE_SPECS: Mapping[CountedThing, _TableSpec] = {
    CountedThing.SOCKETS: _TableSpec(
        sockets.PROBE, _list_sockets, ("netns", "units", "socket_fds", "sockstat"), partial_counts.read_sockets
    ),
    CountedThing.QUEUES: _TableSpec(queues.PROBE, _list_queues, ("netns", "listen_queues"), partial_counts.read_queues),
    CountedThing.SYSCTL: _TableSpec(sysctls.PROBE, _list_sysctls, ("netns", "sysctl_net"), partial_counts.read_sysctls),
    CountedThing.IPVS_TABLE: _TableSpec(ipvs.PROBE, _list_real_servers, ("netns", "ipvs"), partial_counts.read_ipvs),
}
