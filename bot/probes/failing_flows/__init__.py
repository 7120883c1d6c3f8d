"""Finds the connections that are failing, whatever the cause, in every network namespace.

A healthy namespace costs only a comparison of counters. Where they moved, the last sample lists the sockets, listens
briefly for resets, ICMP errors and unanswered SYNs, and reads the host's unreplied conntrack entries. Groups are
compared rather than sockets, because clients time out and retry.
"""

import re
from collections.abc import Iterator, Sequence

from bot.core.path.internal import is_internal
from bot.core.text import format_first_names
from bot.core.visit.probe import Cost, JoinedFacts, ParseError, Probe, Reading, Sampling, Scope
from bot.probes._sockets import SocketGroup, parse_socket_address
from bot.probes._text import explain_barred, get_known_facts, require_evidence, split_barred
from bot.probes.failing_flows.facts import (
    ClosingServer,
    FailingFlow,
    FailingFlowsFacts,
    FullServer,
    LimitedTransfer,
    QueuedTransfer,
    StalledListener,
)
from bot.probes.failing_flows.logs import split_logs
from bot.probes.failing_flows.outages import (
    is_mail_delivery,
    list_closed_ports,
    list_working,
    mark_total_failure,
    name_destination,
)
from bot.probes.failing_flows.place import Place
from bot.probes.failing_flows.rows import SKIPPED, Heard, NamespaceRows, Unreplied, parse_rows
from bot.probes.failing_flows.script import GATHER, SCRIPT
from bot.probes.kernel_tables import KernelTablesFacts
from bot.probes.netns import get_namespaces, label_namespaces
from bot.probes.silent_peers import SilentPeersFacts

MIN_CONNECTIONS = 3
"""Fewer failing connections may be one health checker whose backend is down on purpose."""
ABOUT_TO_CLOSE = 1
"""Connections that a full server has accepted, but not yet closed, at the moment of a listing."""
LONG_SECONDS = 30
"""A client that has waited this long is not a health checker."""
MAX_FLOWS = 20
MAX_WINDOW = 1_048_576
"""A larger window that is full is a sign of a queue on the path, not of a small buffer."""
MIN_WINDOWS, MAX_WINDOWS = {"own": 0.6, "peer": 0.2, "buffer": 0.2}, 3
"""Windows that a limited transfer moves per round trip. For a sender, the kernel has already named the limit."""
LISTINGS = 3
_NO_REPLY = {"ignored": "inbound", "unanswered": "forwarded"}
_USES = re.compile(r"uses ([0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4})")
IDLE_TICKS = 3
"""Clock ticks of CPU time in 0.3 s up to which a server is idle."""


def parse(readings: Sequence[Reading], seen: JoinedFacts) -> FailingFlowsFacts:
    """Parse the last reading. Raises ParseError."""
    require_evidence(seen, "netns")
    text, barred = split_barred(readings[-1].text)
    if not text.startswith("read "):
        raise ParseError(f"expected the number of namespaces, got {text[:60]!r}")
    lines, logs = split_logs(text)
    namespaces, unreplied = parse_rows(line for line in lines[1:] if not _USES.fullmatch(line))
    working = {(str(parse_socket_address(row[1])), int(row[2], 16)) for row in map(_USES.fullmatch, lines) if row}
    labels, known = label_namespaces(seen), get_namespaces(seen)
    places = {key: Place(key, space.label, 0 if space.host else space.pid) for key, space in known.items()}
    flows: list[FailingFlow] = []
    unanswered: list[FailingFlow] = []
    listeners: list[StalledListener] = []
    transfers: list[LimitedTransfer] = []
    full: list[FullServer] = []
    closing: list[ClosingServer] = []
    queued: list[QueuedTransfer] = []
    closed: list[FailingFlow] = []
    for netns, rows in namespaces.items():
        place = places.get(netns) or Place(netns, labels[netns], 0)
        for group in rows.groups.values():
            if group.kind == "waiting":
                listeners.append(_describe_listener(place, group, rows))
            elif flow := _judge_sockets(place, group, rows, seen):
                flows.append(flow)
        flows += filter(None, (_judge_packets(place, heard, rows, seen) for heard in rows.heard))
        closed += list_closed_ports(place, rows, seen, rare=False)
        working |= set() if place.pid else list_working(rows)
        unanswered += _list_unanswered(place, rows)
        flows += _list_queries(place, rows)
        full += _list_full_servers(place, rows)
        closing += _list_closing_servers(place, rows)
        queued += _list_queued(place, rows)
        transfers += {(one.peer, one.port): one for one in _list_transfers(place, rows)}.values()
    flows += (flow for flow in closed if flow.confirmed)
    flows += filter(None, (_judge_unreplied(list(places.values()), one, seen) for one in unreplied))
    destinations = {(flow.to, flow.port) for flow in flows}  # sockets and conntrack entries are better evidence
    flows += (flow for flow in unanswered if (flow.to, flow.port) not in destinations)
    unseen = explain_barred("the connections", barred, labels)
    for reason, text in SKIPPED.items():
        if names := [labels[netns] for netns, rows in namespaces.items() if reason in rows.skipped]:
            unseen.append(text.format(format_first_names(names, 3)))
    return FailingFlowsFacts(
        flows=_drop_repetitions(flows)[:MAX_FLOWS],
        listeners=listeners,
        transfers=transfers,
        full_servers=full,
        closing_servers=closing,
        queued=queued,
        working=[name_destination(*one) for one in sorted(working)],
        closed_ports=[flow for flow in closed if not flow.confirmed and not flow.pid][:MAX_FLOWS],
        unseen=unseen,
        **logs,
    )


def _judge_sockets(place: Place, group: SocketGroup, rows: NamespaceRows, seen: JoinedFacts) -> FailingFlow | None:
    """The group as a failing flow, or None if it is what every server sees of scanners and vanished clients."""
    many = group.size >= MIN_CONNECTIONS
    process = rows.name_process(group.pid)
    if group.kind == "half-open":
        # asymmetric routing works on many hosts, so it only counts if most connections to the port are failing
        diverted = group.peer in rows.diverted and many and group.size > group.accepted
        confirmed = diverted or group.peer in rows.unresolved
        if not confirmed and not is_internal(group.peer):
            return None
    elif group.inbound:
        # in a minority of a server's connections, the client is what failed
        confirmed = many and 2 * group.size > group.accepted
        if not confirmed:
            return None
    else:
        earlier = _find_earlier_seconds(place, group, seen)
        lasting = group.kind == "stalled" or earlier is not None or group.seconds > 1
        confirmed = (many and lasting) or max(group.seconds, earlier or 0) >= LONG_SECONDS
        confirmed = confirmed and not is_mail_delivery(process, group.peer, group.port)
    ends = (group.peer, group.local, group.port) if group.inbound else (group.local, group.peer, group.port)
    return place.flow(
        group.kind,
        "inbound" if group.inbound else "outbound",
        ends,
        group.size,
        seconds=group.seconds,
        idle=group.idle,
        process=process,
        confirmed=confirmed,
    )


def _find_earlier_seconds(place: Place, group: SocketGroup, seen: JoinedFacts) -> float | None:
    """For how long the peer had been silent in the first sample. None if it was not."""
    first = get_known_facts(seen, "silent_peers")
    peers = first.peers if isinstance(first, SilentPeersFacts) else []
    same = (one for one in peers if (one.netns, one.address, one.port) == (place.netns, group.peer, group.port))
    return next((one.seconds for one in same), None)


def _judge_packets(place: Place, heard: Heard, rows: NamespaceRows, seen: JoinedFacts) -> FailingFlow | None:
    """The failing flow that these packets show, or None for connections that a listener takes and for scans."""
    many = heard.packets >= MIN_CONNECTIONS
    if heard.kind == "closed":  # a sender of logs or metrics often outlives its receiver, so this is only a suspicion
        ends = heard.peer, heard.local, heard.port
        return place.flow("refused", "inbound", ends, heard.packets, protocol="udp") if many else None
    if heard.kind in ("refused", "rejected", "reset"):
        ends = heard.local, heard.peer, heard.port
        more = {"protocol": heard.protocol, "rejected_by": heard.sender, "confirmed": many}
        flow = place.flow(heard.kind, "outbound", ends, heard.packets, **more)
        return flow if heard.kind == "reset" else mark_total_failure(flow, rows, seen)
    ends = heard.peer, heard.local, heard.port
    bound = {address for address, port in rows.listeners if port == heard.port}
    served = not bound.isdisjoint({heard.local, "*", "::" if ":" in heard.local else "0.0.0.0"})  # noqa: S104
    if heard.kind == "unroutable":
        return place.flow("unroutable", "inbound", ends, heard.packets, confirmed=served)
    if heard.kind != "attempted" or served or heard.peer == heard.local or not is_internal(heard.peer):
        return None
    return place.flow("refused", "inbound", ends, heard.packets)


def _list_unanswered(place: Place, rows: NamespaceRows) -> Iterator[FailingFlow]:
    """The SYNs of internal clients that arrived and got no reply. Firewalls drop those of strangers all the time."""
    for heard in rows.heard:
        if heard.kind in _NO_REPLY and is_internal(heard.peer):
            ends = heard.peer, heard.local, heard.port
            yield place.flow("unanswered", _NO_REPLY[heard.kind], ends, heard.packets, confirmed=True)


def _list_queries(place: Place, rows: NamespaceRows) -> Iterator[FailingFlow]:
    """DNS sockets that were still waiting 0.3 s later. Only an unanswered fresh query confirms them."""
    for server in dict.fromkeys(server for _, server in rows.waiting_queries):
        sources = [source for source, other in rows.waiting_queries if other == server]
        yield place.flow("dns", "outbound", (sources[0], server, 53), len(sources), protocol="udp")


def _judge_unreplied(places: Sequence[Place], entries: Unreplied, seen: JoinedFacts) -> FailingFlow | None:
    """The failing flow that these conntrack entries show, or None if something harmless explains them."""
    place = next((one for one in places if one.pid == entries.pid), None)
    if place is None or not (entries.translated or is_internal(entries.source)):
        return None
    if entries.protocol == "tcp":
        tables = get_known_facts(seen, "kernel_tables")
        table = tables.conntrack.get(place.netns) if isinstance(tables, KernelTablesFacts) else None
        # A local client's own sockets are better evidence. If replies bypass this host, as with direct server return,
        # conntrack counts the rest of each working connection as invalid.
        if entries.pid or (table and table.delta.get("invalid", 0) >= 2 * entries.recent):
            return None
    return place.flow(
        "dns" if entries.protocol == "udp" else "unanswered",
        "outbound" if entries.pid else "forwarded",
        (entries.source, entries.to, entries.port),
        entries.recent,
        protocol=entries.protocol,
        seconds=entries.seconds,
        confirmed=True,
    )


def _drop_repetitions(flows: Sequence[FailingFlow]) -> list[FailingFlow]:
    """Keep the strongest evidence for each flow. A container's inbound view of a local client's flow is left out."""
    ranked = sorted(flows, key=lambda one: (not one.confirmed, -one.connections, not one.process))
    outages = {(one.netns, one.to, one.port) for one in flows if one.closed and one.confirmed}
    from_here = {(one.to, one.port) for one in flows if one.direction == "outbound" and one.confirmed}
    found: dict[tuple[object, ...], FailingFlow] = {}
    for flow in ranked:
        if flow.pid and flow.closed and flow.direction == "inbound" and (flow.to, flow.port) in from_here:
            continue
        client = flow.source if flow.direction == "inbound" and (flow.netns, flow.to, flow.port) not in outages else ""
        found.setdefault((flow.netns, client, flow.to, flow.port, flow.protocol), flow)
    return list(found.values())


def _describe_listener(place: Place, group: SocketGroup, rows: NamespaceRows) -> StalledListener:
    pids = sorted(rows.acceptors.get(group.port, ()))
    samples = [rows.processes.get(pid, []) for pid in pids]
    watched = bool(pids) and all(len(states) > 1 for states in samples)
    asleep = watched and all(state.asleep for states in samples for state in states)
    return StalledListener(
        netns=place.netns,
        netns_label=place.label,
        port=group.port,
        waiting=group.size,
        seconds=group.seconds,
        accepted=group.accepted,
        process=rows.name_process(pids[0]) if pids else "",
        pid=pids[0] if pids else 0,
        workers=len(pids),
        idle=asleep and sum(states[-1].ticks - states[0].ticks for states in samples) <= IDLE_TICKS,
        logged=next((rows.messages[pid] for pid in pids if pid in rows.messages), ""),
    )


def _list_closing_servers(place: Place, rows: NamespaceRows) -> Iterator[ClosingServer]:
    for port, (client, closed, attempts) in rows.closing.items():
        pid = max(rows.acceptors.get(port) or {0}, key=rows.messages.__contains__)
        yield ClosingServer(
            netns=place.netns,
            netns_label=place.label,
            port=port,
            process=rows.name_process(pid),
            closed=closed,
            attempts=attempts,
            client=client,
            internal=is_internal(client) or client.startswith("127.") or client == "::1",
            logged=rows.messages.get(pid, ""),
        )


def _list_queued(place: Place, rows: NamespaceRows) -> Iterator[QueuedTransfer]:
    """The transfer that had a standing queue in all listings. A burst drains in between."""
    if len(rows.queued) >= LISTINGS and len({one.peer for one in rows.queued}) == 1:
        before, after = rows.queued[0], rows.queued[-1]
        yield QueuedTransfer(
            netns=place.netns,
            peer=after.peer,
            port=after.port,
            process=rows.name_process(after.pid) or place.label,
            sending=after.sending,
            bytes_per_second=round(max(0, after.moved - before.moved) / max(0.01, after.uptime - before.uptime)),
            delay=after.delay,
            others=sum(one.others for one in rows.queued),
            delayed=sum(one.delayed for one in rows.queued),
        )


def _list_full_servers(place: Place, rows: NamespaceRows) -> Iterator[FullServer]:
    """The servers that get most of the namespace's new connections, and keep none of them."""
    arrivals = [one for one in rows.heard if one.kind == "attempted"]
    for port, samples in rows.held.items():
        attempts = sum(one.packets for one in arrivals if one.port == port)
        counts = [one.accepted for one in samples]
        held = samples[-1]._replace(accepted=min(counts))
        steady = len(samples) > 1 and max(counts) - min(counts) <= ABOUT_TO_CLOSE
        if steady and attempts >= MIN_CONNECTIONS and 2 * attempts > sum(one.packets for one in arrivals):
            yield FullServer(
                netns=place.netns,
                netns_label=place.label,
                port=port,
                process=rows.name_process(held.pid),
                attempts=attempts,
                **held._asdict(),
            )


def _list_transfers(place: Place, rows: NamespaceRows) -> Iterator[LimitedTransfer]:
    """The transfers that moved about one window per round trip, with the same window in all listings.

    A slow reader's window is zero or varies, and it moves several of its small windows at once after each read.
    """
    for samples in (samples for samples in rows.transfers.values() if len(samples) >= LISTINGS):
        before, after = samples[0], samples[-1]
        rate = (after.sent - before.sent) / max(0.01, after.uptime - before.uptime)
        steady = len({one.window for one in samples}) == 1 or after.limit == "buffer"
        # the rate is an average, while one delayed packet can multiply the round-trip time of a listing
        windows = [rate * one.rtt / 1000 / max(1, after.window) for one in samples]
        one_window = max(windows) >= MIN_WINDOWS[after.limit] and min(windows) <= MAX_WINDOWS
        if steady and 0 < after.window <= MAX_WINDOW and one_window:
            yield LimitedTransfer(
                netns=place.netns,
                netns_label=place.label,
                peer=after.peer,
                port=after.port,
                process=rows.name_process(after.pid),
                limit=after.limit,
                window=after.window,
                rtt=after.rtt,
                bytes_per_second=round(rate),
                scaled=after.scaled,
            )


PROBE = Probe(
    name="failing_flows",
    question="Which connections are failing?",
    script=SCRIPT,
    parse=parse,
    facts=FailingFlowsFacts,
    scope=Scope.NETNS,
    sampling=Sampling.COUNTER,
    cost=Cost.MODERATE,
    timeout=15.0,
    after=("netns", "silent_peers", "kernel_tables"),
    labels=("silent_peers", "kernel_tables"),
    gather=GATHER,
    beside=("packet_filter", "keepalived"),
    quotes_logs=True,
)
