"""Asks the hosts on a path one question after another, until the answers single out a cause."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.core.path.answer import PathHop
from bot.core.path.flow import Flow, join_known
from bot.core.path.ranking import find_cause, get_traits, is_certain
from bot.core.path.verdict import REACHED, SLOW_MS
from bot.core.report.report import Finding, Role
from bot.core.report.traits import Intent, Rank
from bot.core.visit.probe import Unknown
from bot.engine.path.addresses import OwnerSearch
from bot.engine.path.compare import add_comparison, compare_addresses, compare_hops, compare_origins, name_services
from bot.engine.path.owners import Spot
from bot.engine.path.stops import QUICK, UNASKED, WINDOW, FlowReader, Stop, list_tried
from bot.engine.path.way import MOST_SERVERS, End, Step, Way, find_way, find_way_back, follow_ends
from bot.probes.flow_attempts import KNOCKS, FlowAttemptsFacts
from bot.probes.flow_filter import FlowFilterFacts
from bot.probes.flow_route import FlowRouteFacts
from bot.probes.flow_seen import FlowSeenFacts

Attempts = FlowAttemptsFacts | Unknown
MAX_STOPS, MAX_HYPERVISORS = 24, 8


async def explain_attempts(
    reader: FlowReader, search: OwnerSearch, way: Way, told: Attempts, *, whole: bool = False
) -> tuple[Way, Sequence[PathHop]]:
    way, stops = await investigate(reader, search, way, told, whole=whole, spare=KNOCKS + 2)
    return way, [stop.hop for stop in stops]


async def investigate(
    reader: FlowReader,
    search: OwnerSearch,
    way: Way,
    told: Attempts,
    *,
    whole: bool = False,
    spare: int = 0,
    may_leave: Callable[[], bool] = lambda: False,
) -> tuple[Way, Sequence[Stop]]:
    """Explain the attempts. Returns the path as NAT changes it, and what each host on it said.

    If the attempts succeeded, only both ends are asked, unless `whole` is set. `spare` further connections may be tried
    for comparison, or to see which firewall rule counts them. If `may_leave` allows, one may go to another
    address of the name.
    """
    if told is UNASKED:
        return way, await reader.ask_others([reader.recall(step, told) for step in way.steps], QUICK)
    tried = list_tried(told)
    well = bool(tried) and all(one.outcome in REACHED and one.milliseconds < SLOW_MS for one in tried)
    lost = isinstance(told, FlowAttemptsFacts) and told.large == "lost"
    stops = [reader.recall(step, told, judge=not well) for step in way.steps]
    if well and not lost and not way.gaps and not whole and way.steps[0].flow.protocol == "tcp":
        # older connections of the client may hang, and a server's kernel connects even if no program accepts
        mute = any(one.outcome != "answered" for one in tried)
        ends = [stop for stop in stops if stop is stops[0] or (mute and stop.step.role is Role.SERVER)]
        looked = {id(stop): seen for stop, seen in zip(ends, await reader.look(ends), strict=True)}
        if len(ends) > 1 and all(one.outcome == "closed" for one in tried):  # the server may be doing so to everyone
            looked[id(ends[-1])] = (await reader.ask_others([looked[id(ends[-1])]], WINDOW))[0]
        if not any(map(_find_translations, looked.values())):
            return way, [looked.get(id(stop), stop) for stop in stops]
    stops[0] = replace(stops[0], step=await _add_known_addresses(stops[0].step, search))
    way, stops = await _follow_translations(reader, search, way, await reader.look(stops), told)
    if well:
        return way, stops
    stops = await compare_hops(reader, search, name_services(reader, stops))
    refused = all(one.outcome == "refused" for one in tried)
    if spare > KNOCKS and _is_open(stops) and not (refused and find_certain_cause(stops)):
        stops = await reader.count_denied(stops)
    if _is_open(stops):
        stops = _add_culprits(stops, await _look_beside(reader, search, stops, told))
    if spare > KNOCKS and find_certain_cause(stops) is None:
        stops = [*stops, *await _look_at_hypervisors(reader, search, stops, told)]
    if spare and find_certain_cause(stops) is None:
        stops = await compare_origins(reader, search, stops, spare)
    several = isinstance(route := stops[0].step.route, FlowRouteFacts) and len(route.addresses) > 1
    if several and spare > 2 and find_certain_cause(stops) is None and may_leave():  # noqa: PLR2004 - the two above
        stops = await compare_addresses(reader, stops)
    if find_certain_cause(stops) is None:
        stops = await reader.ask_others(stops, WINDOW)
    return way, stops


async def _follow_translations(
    reader: FlowReader, search: OwnerSearch, way: Way, stops: list[Stop], told: Attempts
) -> tuple[Way, list[Stop]]:
    """Replace what lies behind each host that translates the connection by the path of its new addresses."""
    place = 0
    while place < len(stops) < MAX_STOPS:  # behind one translation there may be another
        stop = stops[place]
        if ends := _find_translations(stop):
            before = [one.step for one in stops[: place + 1]]
            further = await follow_ends(reader.recall_route, search.find, before, ends)
            way = replace(further, ends=[*way.ends, *further.ends])
            behind = await reader.look([reader.recall(step, told) for step in way.steps[place + 1 :]])
            stops = [*stops[:place], await _reroute(reader, stop, ends), *behind]
        place += 1
    return way, stops


def _find_translations(stop: Stop) -> Sequence[End]:
    """Where this host sends the connection if it changes its addresses. A director's servers are known already.

    Conntrack shows what happened. A refused connection leaves no entry, so the NAT rules are the second source.
    """
    seen, rules = stop.facts("flow_seen", FlowSeenFacts), stop.facts("flow_filter", FlowFilterFacts)
    flow, source = stop.step.flow, stop.step.source
    if seen is None or stop.step.role is Role.DIRECTOR:
        return ()
    tracked = sorted((one for one in seen.tracked if one.source == source), key=lambda one: one.answered)
    ends = {(one.server, one.server_port): End(one.client, one.server, one.server_port) for one in reversed(tracked)}
    for end in list_backends(stop.step, rules):
        ends.setdefault((end.server, end.port), end)
    failing = {(one.server, one.server_port) for one in tracked if not one.answered}
    found = [ends[key] for key in sorted(ends, key=lambda key: key not in failing)]
    return found if set(found) - {End(source, flow.to, flow.port)} else ()


def list_backends(step: Step, rules: FlowFilterFacts | None) -> Sequence[End]:
    backends = rules.backends if rules else ()
    return [End(step.source, one.address, one.port) for one in backends if one.address and one.port]


async def _reroute(reader: FlowReader, stop: Stop, ends: Sequence[End]) -> Stop:
    """Judge a host that translates the destination by its route to the new one, which the packets take."""
    flow, route = stop.step.flow, stop.facts("flow_route", FlowRouteFacts)
    moved = [end for end in ends[:MOST_SERVERS] if (end.server, end.port) != (flow.to, flow.port)]
    if route is None or not moved:
        return stop
    stop = add_comparison(reader, stop, backends=list(dict.fromkeys(end.server for end in moved)))
    there = await reader.ask_route(stop.step.spot, replace(flow, to=moved[0].server, name="", known=""))
    if isinstance(there, Unknown):
        return stop
    return reader.amend(stop, "flow_route", route.model_copy(update={"forth": there.forth, "back": there.back}))


async def _look_beside(reader: FlowReader, search: OwnerSearch, stops: Sequence[Stop], told: Attempts) -> list[Stop]:
    """Ask the places that the connection also depends on: the path of its replies, its tunnels and its bridge."""
    steps: list[Step] = []
    if stops[0].step.role is not Role.CLIENT or not _is_symmetric(stops):
        steps += await find_way_back(reader.ask_route, search.find, stops[-1].step)
    others = [reader.recall(step, told) for step in steps]
    for stop in stops:
        route = stop.facts("flow_route", FlowRouteFacts)
        if route and route.forth.tunnel_remote and route.forth.tunnel_port:
            outer = Flow(route.forth.tunnel_remote, route.forth.tunnel_port, "udp", pid=stop.step.spot.pid)
            tunnel = await find_way(reader.ask_route, search.find, stop.step.spot, outer)
            others += await reader.look([reader.recall(step, told) for step in tunnel.steps])
        elif route and route.forth.port and route.forth.next_hop == route.to and stop.step.spot.pid:
            others += await _look_at_bridge(reader, stop.step, route.forth.port.master, told)
    return others


async def _look_at_bridge(reader: FlowReader, step: Step, bridge: str, told: Attempts) -> list[Stop]:
    """The host of a container, if its firewall denies what its bridge passes on without routing."""
    spot, flow = Spot(step.spot.host), Flow(step.flow.to, step.flow.port, step.flow.protocol, step.source, bridge)
    route = await reader.ask_route(spot, flow) if bridge else UNASKED
    if isinstance(route, Unknown) or route.bridge_filter != "1":
        return []
    looked = await reader.look([reader.recall(Step(spot, flow, Role.ROUTER, route), told)])
    cause = find_certain_cause(looked)
    return looked if cause and get_traits(cause).intent is Intent.POLICY else []


async def _look_at_hypervisors(
    reader: FlowReader, search: OwnerSearch, stops: Sequence[Stop], told: Attempts
) -> list[Stop]:
    """Hosts that bridge the server's subnet and drop the connection. Routes do not show them, so counters must."""
    last, on_path = stops[-1].step, {stop.step.spot.host for stop in stops}
    if len(stops) == 1 or last.role is not Role.SERVER or last.spot.pid:
        return []

    async def look(host: str) -> list[Stop]:
        route = await reader.ask_route(Spot(host), Flow(last.flow.to))
        if isinstance(route, Unknown) or route.forth.kind != "bridge" or route.forth.next_hop != route.to:
            return []
        return await _look_at_bridge(reader, replace(last, spot=Spot(host)), route.forth.interface, told)

    near = [host.name for host in search.list_nearest(last.flow.to) if host.name not in on_path][:MAX_HYPERVISORS]
    suspects = [stop for found in await asyncio.gather(*map(look, near)) for stop in found]
    counted = (await reader.count_denied([stops[0], *suspects]))[1:] if suspects else []
    return [
        stop
        for stop in counted
        if (rules := stop.facts("flow_filter", FlowFilterFacts))
        and any(rule.counted and rule.packets >= rules.sent > 0 for rule in rules.denials)
    ]


def _is_symmetric(stops: Sequence[Stop]) -> bool:
    """Whether the replies leave every host on the interface that received the connection."""
    routes = [stop.step.route for stop in stops[1:]]
    return all(
        isinstance(route, FlowRouteFacts) and route.back is not None and route.back.interface == route.card
        for route in routes
    )


def _add_culprits(stops: Sequence[Stop], others: Sequence[Stop]) -> list[Stop]:
    """The hosts on the path, with those beside it that certainly stop the connection."""
    found = {stop.step.spot: stop for stop in others if find_certain_cause([stop])}
    known = [found.pop(stop.step.spot, stop) for stop in stops]
    return [*known, *found.values()]


def find_certain_cause(stops: Sequence[Stop]) -> Finding | None:
    _, cause = find_cause([stop.hop for stop in stops])
    return cause if cause and is_certain(cause) else None


def _is_open(stops: Sequence[Stop]) -> bool:
    """Whether another question could still find a cause, or a deeper one."""
    cause = find_certain_cause(stops)
    return cause is None or get_traits(cause).rank is not Rank.CAUSE


async def _add_known_addresses(first: Step, search: OwnerSearch) -> Step:
    if not isinstance(first.route, FlowRouteFacts) or not first.route.name:
        return first
    known = await search.list_addresses(first.route.name, first.flow.to)
    return replace(first, flow=replace(first.flow, known=join_known(known, first.flow.to)))
