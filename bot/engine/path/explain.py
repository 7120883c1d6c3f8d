"""Asks the hosts on a path one question after another, until the answers single out a cause."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.core.path.flow import Flow, join_known
from bot.core.path.ranking import find_cause, get_traits, is_certain
from bot.core.path.verdict import REACHED, SLOW_MS
from bot.core.report.report import Finding, Role
from bot.core.report.traits import Intent, Rank
from bot.core.visit.probe import Unknown
from bot.engine.path.addresses import OwnerSearch
from bot.engine.path.compare import add_comparison, compare_addresses, compare_hops, compare_origins, name_services
from bot.engine.path.inspector import FULL_WINDOW, NOT_REQUESTED, SHORT_WINDOW, HopInspector, InspectedHop, list_results
from bot.engine.path.network_path import (
    MAX_BACKENDS,
    NatEndpoint,
    NetworkPath,
    RouteStep,
    find_path,
    find_return_path,
    follow_nat,
)
from bot.engine.path.owners import NamespaceRef
from bot.probes.flow_attempts import KNOCKS, FlowAttemptsFacts
from bot.probes.flow_filter import FlowFilterFacts
from bot.probes.flow_route import FlowRouteFacts
from bot.probes.flow_seen import FlowSeenFacts

Attempts = FlowAttemptsFacts | Unknown
MAX_INSPECTED_HOPS, MAX_HYPERVISORS = 24, 8


async def investigate(
    inspector: HopInspector,
    search: OwnerSearch,
    path: NetworkPath,
    attempts: Attempts,
    *,
    inspect_all: bool = False,
    budget: int = 0,
    may_leave: Callable[[], bool] = lambda: False,
) -> tuple[NetworkPath, Sequence[InspectedHop]]:
    """Explain the attempts. Returns the path as NAT changes it, and what each host on it said.

    If the attempts succeeded, only both ends are asked, unless `inspect_all` is set. `budget` further connections may
    be tried for comparison, or to see which firewall rule counts them. If `may_leave` allows, one may go to another
    address of the name.
    """
    if attempts is NOT_REQUESTED:
        return path, await inspector.run_other_playbooks(
            [inspector.build_hop(step, attempts) for step in path.steps], SHORT_WINDOW
        )
    results = list_results(attempts)
    healthy = bool(results) and all(one.outcome in REACHED and one.milliseconds < SLOW_MS for one in results)
    large_lost = isinstance(attempts, FlowAttemptsFacts) and attempts.large == "lost"
    hops = [inspector.build_hop(step, attempts, judge=not healthy) for step in path.steps]
    if healthy and not large_lost and not path.gaps and not inspect_all and path.steps[0].flow.protocol == "tcp":
        # older connections of the client may hang, and a server's kernel connects even if no program accepts
        no_data = any(one.outcome != "answered" for one in results)
        endpoints = [hop for hop in hops if hop is hops[0] or (no_data and hop.step.role is Role.SERVER)]
        inspected = {id(hop): state for hop, state in zip(endpoints, await inspector.inspect(endpoints), strict=True)}
        if len(endpoints) > 1 and all(
            one.outcome == "closed" for one in results
        ):  # the server may be doing so to everyone
            inspected[id(endpoints[-1])] = (
                await inspector.run_other_playbooks([inspected[id(endpoints[-1])]], FULL_WINDOW)
            )[0]
        if not any(map(_find_translations, inspected.values())):
            return path, [inspected.get(id(hop), hop) for hop in hops]
    hops[0] = replace(hops[0], step=await _add_known_addresses(hops[0].step, search))
    path, hops = await _follow_translations(inspector, search, path, await inspector.inspect(hops), attempts)
    if healthy:
        return path, hops
    hops = await compare_hops(inspector, search, name_services(inspector, hops))
    refused = all(one.outcome == "refused" for one in results)
    if budget > KNOCKS and _needs_more_evidence(hops) and not (refused and find_certain_cause(hops)):
        hops = await inspector.count_denied_packets(hops)
    if _needs_more_evidence(hops):
        hops = _add_failing_hops(hops, await _inspect_side_paths(inspector, search, hops, attempts))
    if budget > KNOCKS and find_certain_cause(hops) is None:
        hops = [*hops, *await _inspect_hypervisors(inspector, search, hops, attempts)]
    if budget and find_certain_cause(hops) is None:
        hops = await compare_origins(inspector, search, hops, budget)
    several = isinstance(route := hops[0].step.route, FlowRouteFacts) and len(route.addresses) > 1
    if several and budget > 2 and find_certain_cause(hops) is None and may_leave():  # noqa: PLR2004 - the two above
        hops = await compare_addresses(inspector, hops)
    if find_certain_cause(hops) is None:
        hops = await inspector.run_other_playbooks(hops, FULL_WINDOW)
    return path, hops


async def _follow_translations(
    inspector: HopInspector, search: OwnerSearch, path: NetworkPath, hops: list[InspectedHop], attempts: Attempts
) -> tuple[NetworkPath, list[InspectedHop]]:
    """Replace what lies behind each host that translates the connection by the path of its new addresses."""
    index = 0
    while index < len(hops) < MAX_INSPECTED_HOPS:  # behind one translation there may be another
        hop = hops[index]
        if endpoints := _find_translations(hop):
            before = [one.step for one in hops[: index + 1]]
            translated = await follow_nat(inspector.look_up_route_cached, search.find, before, endpoints)
            path = replace(translated, ends=[*path.ends, *translated.ends])
            downstream = await inspector.inspect(
                [inspector.build_hop(step, attempts) for step in path.steps[index + 1 :]]
            )
            hops = [*hops[:index], await _reroute(inspector, hop, endpoints), *downstream]
        index += 1
    return path, hops


def _find_translations(hop: InspectedHop) -> Sequence[NatEndpoint]:
    """Where this host sends the connection if it changes its addresses. A director's servers are known already.

    Conntrack shows what happened. A refused connection leaves no entry, so the NAT rules are the second source.
    """
    state, rules = hop.facts("flow_seen", FlowSeenFacts), hop.facts("flow_filter", FlowFilterFacts)
    flow, source = hop.step.flow, hop.step.source
    if state is None or hop.step.role is Role.DIRECTOR:
        return ()
    tracked = sorted((one for one in state.tracked if one.source == source), key=lambda one: one.answered)
    endpoints = {
        (one.server, one.server_port): NatEndpoint(one.client, one.server, one.server_port) for one in reversed(tracked)
    }
    for endpoint in list_backends(hop.step, rules):
        endpoints.setdefault((endpoint.server, endpoint.port), endpoint)
    failing = {(one.server, one.server_port) for one in tracked if not one.answered}
    found = [endpoints[key] for key in sorted(endpoints, key=lambda key: key not in failing)]
    return found if set(found) - {NatEndpoint(source, flow.to, flow.port)} else ()


def list_backends(step: RouteStep, rules: FlowFilterFacts | None) -> Sequence[NatEndpoint]:
    backends = rules.backends if rules else ()
    return [NatEndpoint(step.source, one.address, one.port) for one in backends if one.address and one.port]


async def _reroute(inspector: HopInspector, hop: InspectedHop, endpoints: Sequence[NatEndpoint]) -> InspectedHop:
    """Judge a host that translates the destination by its route to the new one, which the packets take."""
    flow, route = hop.step.flow, hop.facts("flow_route", FlowRouteFacts)
    moved = [
        endpoint for endpoint in endpoints[:MAX_BACKENDS] if (endpoint.server, endpoint.port) != (flow.to, flow.port)
    ]
    if route is None or not moved:
        return hop
    hop = add_comparison(inspector, hop, backends=list(dict.fromkeys(endpoint.server for endpoint in moved)))
    new_route = await inspector.look_up_route(hop.namespace, replace(flow, to=moved[0].server, name="", known=""))
    if isinstance(new_route, Unknown):
        return hop
    return inspector.replace_facts(
        hop, "flow_route", route.model_copy(update={"forth": new_route.forth, "back": new_route.back})
    )


async def _inspect_side_paths(
    inspector: HopInspector, search: OwnerSearch, hops: Sequence[InspectedHop], attempts: Attempts
) -> list[InspectedHop]:
    """Ask the places that the connection also depends on: the path of its replies, its tunnels and its bridge."""
    steps: list[RouteStep] = []
    if hops[0].step.role is not Role.CLIENT or not _is_symmetric(hops):
        steps += await find_return_path(inspector.look_up_route, search.find, hops[-1].step)
    others = [inspector.build_hop(step, attempts) for step in steps]
    for hop in hops:
        route = hop.facts("flow_route", FlowRouteFacts)
        if route and route.forth.tunnel_remote and route.forth.tunnel_port:
            outer = Flow(route.forth.tunnel_remote, route.forth.tunnel_port, "udp", pid=hop.namespace.pid)
            tunnel = await find_path(inspector.look_up_route, search.find, hop.namespace, outer)
            others += await inspector.inspect([inspector.build_hop(step, attempts) for step in tunnel.steps])
        elif route and route.forth.port and route.forth.next_hop == route.to and hop.namespace.pid:
            others += await _inspect_bridge(inspector, hop.step, route.forth.port.master, attempts)
    return others


async def _inspect_bridge(
    inspector: HopInspector, step: RouteStep, bridge: str, attempts: Attempts
) -> list[InspectedHop]:
    """The host of a container, if its firewall denies what its bridge passes on without routing."""
    namespace, flow = (
        NamespaceRef(step.namespace.host),
        Flow(step.flow.to, step.flow.port, step.flow.protocol, step.source, bridge),
    )
    route = await inspector.look_up_route(namespace, flow) if bridge else NOT_REQUESTED
    if isinstance(route, Unknown) or route.bridge_filter != "1":
        return []
    inspected = await inspector.inspect([inspector.build_hop(RouteStep(namespace, flow, Role.ROUTER, route), attempts)])
    cause = find_certain_cause(inspected)
    return inspected if cause and get_traits(cause).intent is Intent.POLICY else []


async def _inspect_hypervisors(
    inspector: HopInspector, search: OwnerSearch, hops: Sequence[InspectedHop], attempts: Attempts
) -> list[InspectedHop]:
    """Hosts that bridge the server's subnet and drop the connection. Routes do not show them, so counters must."""
    last, on_path = hops[-1].step, {hop.namespace.host for hop in hops}
    if len(hops) == 1 or last.role is not Role.SERVER or last.namespace.pid:
        return []

    async def inspect(host: str) -> list[InspectedHop]:
        route = await inspector.look_up_route(NamespaceRef(host), Flow(last.flow.to))
        if isinstance(route, Unknown) or route.forth.kind != "bridge" or route.forth.next_hop != route.to:
            return []
        return await _inspect_bridge(inspector, replace(last, spot=NamespaceRef(host)), route.forth.interface, attempts)

    near = [host.name for host in search.list_nearest(last.flow.to) if host.name not in on_path][:MAX_HYPERVISORS]
    suspects = [hop for found in await asyncio.gather(*map(inspect, near)) for hop in found]
    counted = (await inspector.count_denied_packets([hops[0], *suspects]))[1:] if suspects else []
    return [
        hop
        for hop in counted
        if (rules := hop.facts("flow_filter", FlowFilterFacts))
        and any(rule.counted and rule.packets >= rules.sent > 0 for rule in rules.denials)
    ]


def _is_symmetric(hops: Sequence[InspectedHop]) -> bool:
    """Whether the replies leave every host on the interface that received the connection."""
    routes = [hop.step.route for hop in hops[1:]]
    return all(
        isinstance(route, FlowRouteFacts) and route.back is not None and route.back.interface == route.card
        for route in routes
    )


def _add_failing_hops(hops: Sequence[InspectedHop], others: Sequence[InspectedHop]) -> list[InspectedHop]:
    """The hosts on the path, with those beside it that certainly stop the connection."""
    found = {hop.namespace: hop for hop in others if find_certain_cause([hop])}
    known = [found.pop(hop.namespace, hop) for hop in hops]
    return [*known, *found.values()]


def find_certain_cause(hops: Sequence[InspectedHop]) -> Finding | None:
    _, cause = find_cause([hop.result for hop in hops])
    return cause if cause and is_certain(cause) else None


def _needs_more_evidence(hops: Sequence[InspectedHop]) -> bool:
    """Whether another question could still find a cause, or a deeper one."""
    cause = find_certain_cause(hops)
    return cause is None or get_traits(cause).rank is not Rank.CAUSE


async def _add_known_addresses(first: RouteStep, search: OwnerSearch) -> RouteStep:
    if not isinstance(first.route, FlowRouteFacts) or not first.route.name:
        return first
    known = await search.list_addresses(first.route.name, first.flow.to)
    return replace(first, flow=replace(first.flow, known=join_known(known, first.flow.to)))
