"""Captures the headers of one connection on all hops at the same time, while it is tried again."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from ipaddress import ip_address

from bot.core.hosts.host import HostFailure
from bot.core.path.answer import PathCapture
from bot.core.path.capture import HostCapture, align_clocks, describe_packets
from bot.core.path.flow import ask_about
from bot.core.path.packet import CapturedPacket
from bot.core.path.packet_filter import Leg
from bot.core.path.pcapng import write_pcapng
from bot.core.path.question import PathQuestion
from bot.core.report.report import Role
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import VisitResult
from bot.engine.path.inspector import HopInspector
from bot.engine.path.network_path import NetworkPath, RouteStep
from bot.probes.flow_capture import PROBE, FlowCaptureFacts, ask_for_capture
from bot.probes.flow_route import FlowRouteFacts

ATTEMPTS = 2
"""Connections that are tried meanwhile."""
MAX_LEGS = 12
"""Addresses that are looked for. The kernel limits how long a filter may be."""
MAX_CLOCK_OFFSET = 2
"""Seconds by which a host's clock must differ from the bot's to be corrected by it. The answer takes a while, too."""


async def capture_path(inspector: HopInspector, path: NetworkPath, question: PathQuestion) -> PathCapture:
    """Try the connection while every hop captures its headers, and describe what happened to the packets."""
    legs = _list_legs(path)
    next_hops = list(_list_next_hops(path))
    steps = {step.namespace: step for step in reversed(path.steps)}  # the first of each
    namespaces = list(dict.fromkeys(step.namespace for step in path.steps))
    hosts = list(dict.fromkeys(namespace.host for namespace in namespaces))
    started = inspector.clock.now()

    async def capture_on(host: str) -> VisitResult:
        pids = [namespace.pid for namespace in namespaces if namespace.host == host]
        flow = replace(path.steps[0].flow, attempts=ATTEMPTS, large=1) if host == hosts[0] else None
        probe = ask_for_capture(pids, question.protocol, legs[:MAX_LEGS], next_hops)
        observer = replace(inspector.observer, probes={PROBE.name: ask_about(probe, flow) if flow else probe})
        return await observer.glance(inspector.hosts[host], [PROBE.name])

    visits = dict(zip(hosts, await asyncio.gather(*map(capture_on, hosts)), strict=True))
    captures = align_clocks([_read_capture(steps[namespace], visits[namespace.host]) for namespace in namespaces], legs)
    notes = list(_list_notes(captures, visits))
    if len(legs) > MAX_LEGS:
        notes.append(
            f"only {MAX_LEGS} of {len(legs)} NAT address pairs were captured; packets of the others appear lost"
        )
    if len({(end.server, end.port) for end in path.ends}) > sum(capture.role is Role.SERVER for capture in captures):
        captures = [
            *captures,
            HostCapture("other servers", Role.SERVER, unread="they are outside the inventory, or there are too many"),
        ]
    return PathCapture(
        seconds=round((inspector.clock.now() - started).total_seconds(), 1),
        packets=sum(len(capture.packets) for capture in captures),
        lines=tuple(describe_packets(captures, legs)),
        notes=tuple(notes),
        file=write_pcapng(captures, f"{question.begin} to {question.end}, headers only"),
    )


def _list_legs(path: NetworkPath) -> Sequence[Leg]:
    """The addresses that the connection has along its path."""
    first = path.steps[0].route
    source = first.forth.source if isinstance(first, FlowRouteFacts) else ""
    ends = [(step.flow.source or source, step.flow.to, step.flow.port) for step in path.steps]
    ends += [(end.source, end.server, end.port) for end in path.ends]
    # a host without a route has no source
    legs = (Leg(str(ip_address(begin)), str(ip_address(end)), port) for begin, end, port in ends if begin)
    return list(dict.fromkeys(legs))


def _list_next_hops(path: NetworkPath) -> Iterator[str]:
    for step in path.steps:
        if isinstance(step.route, FlowRouteFacts):
            yield from (route.next_hop for route in (step.route.forth, step.route.back) if route and route.next_hop)


def _read_capture(step: RouteStep, visit: VisitResult) -> HostCapture:
    """What one host or pod captured."""
    name = step.namespace.name
    pid = step.namespace.pid
    facts = Unknown(visit.reason) if isinstance(visit, HostFailure) else visit.facts(PROBE.name)
    spans = [span for span in facts.spans if span.pid == pid] if isinstance(facts, FlowCaptureFacts) else []
    if not isinstance(facts, FlowCaptureFacts) or not spans:
        return HostCapture(
            name,
            step.role,
            unread=facts.reason if isinstance(facts, Unknown) else "its network namespace cannot be entered",
        )
    packets = [
        CapturedPacket(
            at=one.at,
            card=one.card,
            kind=one.kind,
            ethertype=one.ethertype,
            hardware=one.hardware,
            mac=bytes.fromhex(one.mac),
            headers=bytes.fromhex(one.headers),
        )
        for one in facts.packets
        if one.pid == pid
    ]
    span = spans[0]
    capture = HostCapture(name, step.role, packets, span.begun, span.busy, span.ended)
    behind = int(facts.heard) - facts.clock if facts.heard is not None else 0
    return capture.move(behind * 10**9) if abs(behind) > MAX_CLOCK_OFFSET else capture


def _list_notes(captures: Sequence[HostCapture], visits: Mapping[str, VisitResult]) -> Iterator[str]:
    yield from (f"{capture.name}: {capture.unread}" for capture in captures if capture.unread)
    yield from (capture.clock_note for capture in captures if capture.clock_note)
    for host, visit in visits.items():
        facts = None if isinstance(visit, HostFailure) else visit.facts(PROBE.name)
        if isinstance(facts, FlowCaptureFacts) and any(span.missed or span.busy < span.ended for span in facts.spans):
            yield f"{host}: the capture is incomplete, because there were too many packets"
