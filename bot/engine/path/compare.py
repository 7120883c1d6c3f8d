"""Compares a failing connection with what the next host sees of it, and with connections from other places."""

import asyncio
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from ipaddress import ip_address, ip_network
from itertools import pairwise

from bot.core.hosts.cluster import OBJECT_NAME
from bot.core.path.answer import name_hop
from bot.core.path.flow import Flow
from bot.core.path.question import is_address
from bot.core.path.verdict import REACHED
from bot.core.report.report import Role
from bot.engine.path.addresses import OwnerSearch
from bot.engine.path.owners import Spot
from bot.engine.path.stops import UNASKED, FlowReader, Stop, list_tried
from bot.engine.path.way import Step
from bot.probes.flow_attempts import FlowAttemptsFacts
from bot.probes.flow_filter import FlowFilterFacts
from bot.probes.flow_route import FlowRouteFacts
from bot.probes.flow_seen import FlowSeenFacts, WireGuardPeer

NOT_LISTENING = "path-not-listening"
"""The finding by which a director learns which of its real servers are closed."""
AZURE_MAC = "12:34:56:78:9a:bc"
"""Azure answers every ARP request with this address."""


def add_comparison(reader: FlowReader, stop: Stop, **fields: object) -> Stop:
    """Judge a host again, with these fields of `flow_attempts.compared`."""
    told = stop.facts("flow_attempts", FlowAttemptsFacts)
    if told is None:
        return stop
    compared = told.compared.model_copy(update=fields)
    return reader.amend(stop, "flow_attempts", told.model_copy(update={"compared": compared}))


def name_services(reader: FlowReader, stops: Sequence[Stop]) -> list[Stop]:
    """Tell each pod behind a Kubernetes Service which Service that is."""
    service, named = "", []
    for stop in stops:
        rules, step = stop.facts("flow_filter", FlowFilterFacts), stop.step
        behind = service and step.role is Role.SERVER and OBJECT_NAME.fullmatch(step.spot.label)
        named.append(add_comparison(reader, stop, service=service) if behind else stop)
        comments = [one.comment for one in rules.backends if OBJECT_NAME.fullmatch(one.comment)] if rules else []
        if comments or (step.role is Role.DIRECTOR and not service):
            service = comments[0] if comments else f"{step.flow.to}:{step.flow.port}"
    return named


async def compare_hops(reader: FlowReader, search: OwnerSearch, stops: Sequence[Stop]) -> list[Stop]:
    """Tell each host what the next one knows of the connection. This sends nothing."""
    servers = [stop for stop in stops if stop.step.role is Role.SERVER and not _translates(stop)]
    closed = [f"{one.step.flow.to}:{one.step.flow.port}" for one in servers if NOT_LISTENING in one.hop.findings]
    keys = {peer.key for stop in stops for peer in _list_peers(stop) if peer.local}
    stops = [add_comparison(reader, one, not_allowed=end) if (end := _check_peers(one, keys)) else one for one in stops]
    compared = list(stops)
    for place, (stop, following) in enumerate(pairwise(stops)):
        if stop.step.role is Role.SERVER and not _translates(stop):
            continue  # the next one is another backend
        fields: dict[str, object] = {"closed": closed if len(closed) < len(servers) else []}
        if len(servers) <= 1 or stop.step.role in (Role.CLIENT, Role.ROUTER):  # else it may have chosen another
            fields |= {
                "next_host": name_hop(following.hop),
                "arrives": _has_arrived(following),
                "next_listens": _accepts(following),
                "foreign_mac": await _has_foreign_mac(search, stop, following),
                "other_port": _find_other_port(stop, following),
            }
        compared[place] = add_comparison(reader, stop, **fields)
    return compared


def _translates(stop: Stop) -> bool:
    told = stop.facts("flow_attempts", FlowAttemptsFacts)
    return told is not None and bool(told.compared.backends)


def _list_peers(stop: Stop) -> Sequence[WireGuardPeer]:
    seen = stop.facts("flow_seen", FlowSeenFacts)
    return seen.wireguard if seen else ()


def _check_peers(stop: Stop, keys: Collection[str]) -> str:
    """An end of the connection that WireGuard assigns to no peer, or to another one than the host on the path."""
    route = stop.facts("flow_route", FlowRouteFacts)
    for end, side in ((route.to, route.forth), (route.source, route.back)) if route else ():
        peers = [peer for peer in _list_peers(stop) if side and peer.interface == side.interface and is_address(end)]
        ranges = ((ip_network(one, strict=False), peer.key) for peer in peers for one in peer.allowed_ips)
        _, owner = max(((one.prefixlen, key) for one, key in ranges if ip_address(end) in one), default=(0, ""))
        on_path = [peer.key for peer in peers if peer.key in keys and not peer.local]
        if peers and (not owner or (on_path and owner not in on_path)):
            return end
    return ""


def _find_other_port(stop: Stop, container: Stop) -> str:
    """The container's bridge port, if the bridge sends its frames to a different one."""
    route, inside = stop.facts("flow_route", FlowRouteFacts), container.facts("flow_route", FlowRouteFacts)
    if route is None or inside is None or inside.back is None or stop.step.spot.host != container.step.spot.host:
        return ""
    learned, own = route.forth.port, inside.back.port
    same_mac = route.forth.mac == inside.back.own_mac
    return (
        own.name if learned and own and same_mac and own.master == learned.master and own.name != learned.name else ""
    )


def _has_arrived(stop: Stop) -> bool | None:
    """Whether a host has a trace of unanswered connections. None if it would have none in any case."""
    seen, rules = stop.facts("flow_seen", FlowSeenFacts), stop.facts("flow_filter", FlowFilterFacts)
    if seen is None:
        return None
    if seen.half_open or any(not one.answered or one.state == "SYN_RECV" for one in seen.tracked):
        return True
    if rules is None or rules.verdict != "accept" or stop.step.flow.protocol != "tcp":
        return None
    return False if _accepts(stop) or (seen.entries and not seen.why_untracked and not rules.untracked) else None


def _accepts(stop: Stop) -> bool:
    seen, rules = stop.facts("flow_seen", FlowSeenFacts), stop.facts("flow_filter", FlowFilterFacts)
    listens = stop.step.role is Role.SERVER and seen is not None and bool(seen.listeners) and not stop.hop.findings
    return listens and rules is not None and rules.verdict == "accept" and not rules.rate_limits


async def _has_foreign_mac(search: OwnerSearch, stop: Stop, owner: Stop) -> bool:
    """Whether the next hop is an address of the next host, and its neighbour entry points at another machine."""
    route, there = stop.facts("flow_route", FlowRouteFacts), owner.facts("flow_route", FlowRouteFacts)
    if route is None or there is None or there.back is None or not there.back.own_mac:
        return False
    if route.forth.mac in ("", AZURE_MAC, there.back.own_mac):
        return False
    spot = owner.step.spot
    await search.ask([search.hosts[spot.host]])
    # any interface of the host may answer ARP for it
    is_its_own = any(other.host == spot.host for other, _ in search.owners.cards.get(route.forth.mac, ()))
    return spot in search.owners.spots.get(route.forth.next_hop, ()) and not is_its_own


async def compare_origins(reader: FlowReader, search: OwnerSearch, stops: Sequence[Stop], spare: int) -> list[Stop]:
    """Try the destination from the host that forwards the connection first, and from another of its containers."""
    first = stops[0].step
    host = Spot(first.spot.host)
    place = next((place for place, stop in enumerate(stops) if stop.step.spot == host), None)
    if place is None or stops[place].step.role is not Role.ROUTER:
        return list(stops)
    siblings = [spot for spot in search.owners.on_host(host.host) if spot.pid and first.spot.pid]
    places = [host, *(spot for spot in siblings if all(spot != stop.step.spot for stop in stops))][: min(spare, 2)]

    outcomes = await asyncio.gather(*(_connects(reader, spot, first.flow) for spot in places))
    results = dict(zip(("host_connects", "sibling_connects"), outcomes, strict=False))
    compared = add_comparison(reader, stops[place], from_container=bool(first.spot.pid), **results)
    return [*stops[:place], compared, *stops[place + 1 :]]


async def compare_addresses(reader: FlowReader, stops: Sequence[Stop]) -> list[Stop]:
    """Try another address of the destination's name, of the other family if it has one."""
    first, route = stops[0].step, stops[0].facts("flow_route", FlowRouteFacts)
    others = [address for address in (route.addresses if route else ()) if address != first.flow.to]
    other = min(others, key=lambda address: (":" in address) == (":" in first.flow.to), default="")
    if not other or not await _connects(reader, first.spot, replace(first.flow, to=other)):
        return list(stops)
    return [add_comparison(reader, stops[0], working_address=other), *stops[1:]]


async def _connects(reader: FlowReader, spot: Spot, flow: Flow) -> bool | None:
    """Try one connection to the flow's destination. None if that is not possible."""
    step = Step(spot, Flow(flow.to, flow.port, flow.protocol, pid=spot.pid), Role.CLIENT, UNASKED)
    tried = list_tried(await reader.try_connections(step, 1, large=False))
    return tried[0].outcome in REACHED if tried else None


def list_observations(stops: Sequence[Stop]) -> Iterator[str]:
    """What the hosts rule out, and how other connections fare, for a failure without a known cause."""
    for stop in stops:
        name, seen = name_hop(stop.hop), stop.facts("flow_seen", FlowSeenFacts)
        route, rules = stop.facts("flow_route", FlowRouteFacts), stop.facts("flow_filter", FlowFilterFacts)
        told = stop.facts("flow_attempts", FlowAttemptsFacts)
        found = []
        if route and route.forth.outcome == "sent":
            resolves = ", which resolves" if route.forth.mac else ""
            found.append(f"routes it to {route.forth.next_hop} on {route.forth.interface}{resolves}")
        if rules and rules.verdict == rules.reply_verdict == "accept":
            found.append("its firewall accepts it")
        if seen and stop.step.role is Role.SERVER and seen.listeners:
            found.append(f"listens on the port and holds {seen.served} accepted connections")
        if seen and seen.half_open and route and route.back:
            found.append(f"receives the SYNs and replies on {route.back.interface}, but no ACK comes back")
        if told and told.compared.host_connects is not None:
            found.append(f"{'can' if told.compared.host_connects else 'cannot'} connect there itself")
        if told and told.compared.sibling_connects is not None:
            found.append(f"another of its containers {'can' if told.compared.sibling_connects else 'cannot'}")
        if found:
            yield f"{name}: {'; '.join(found)}."
