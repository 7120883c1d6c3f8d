"""Finds UDP conntrack entries in the host's namespace whose NAT target no longer matches the rules.

The kernel applies NAT rules only to the first datagram of a flow, so a client that keeps its socket never sees a new
rule.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from ipaddress import ip_address
from typing import NamedTuple

from bot.core.firewall.decision import parse_ruleset
from bot.core.firewall.packet import Address, Packet, Route
from bot.core.firewall.questions import Destinations, find_destinations
from bot.core.firewall.rules import Ruleset
from bot.core.text import sanitize_text
from bot.core.visit.probe import (
    Cost,
    Facts,
    JoinedFacts,
    NotApplicable,
    ParseError,
    PartialFacts,
    Probe,
    Reading,
    Sampling,
)
from bot.core.visit.units import Seconds
from bot.probes._shared.filter_rules import parse_routes, split_rules
from bot.probes._shared.flow_labels import format_endpoint
from bot.probes._shared.text import parse_number
from bot.probes.tracked_flows import released_output
from bot.probes.tracked_flows.script import GATHER, MAX_GROUPS, SCRIPT


class TranslatedFlows(Facts):
    """The active UDP flows from all clients to one service that conntrack sends to one backend."""

    service: str
    """Address and port that the clients send to, for example "10.96.0.10:53" or "[fd00::a]:53"."""
    address: str
    """The address of `service`."""
    port: int
    """The port of `service`."""
    backend: str
    """Address and port after NAT; the same as `service` if the flows are not translated."""
    backend_address: str
    """The address of `backend`."""
    flows: int
    """Number of flows. Each is one client address and port."""
    unanswered: int
    """Number of flows that have never had a reply."""
    idle: Seconds[int]
    """Seconds since the last datagram of any of them."""
    client: str
    """Address and port of the most recent client."""
    stale: bool
    """Whether the rules are certain to send a new flow of `client` elsewhere."""
    served: bool
    """Whether a NAT rule currently matches the service."""
    leads_to: list[str]
    """Current NAT targets of the service, at most 10."""


class TrackedFlowsFacts(PartialFacts):
    """UDP conntrack entries that may be stale."""

    size: int
    """Total number of conntrack entries in the host's table."""
    command: bool
    """Whether the `conntrack` command, which can delete entries, is installed."""
    translated: list[TranslatedFlows]
    """Active UDP flows without a reply. Includes all translated ones if a namespace is sending but not receiving."""


_FLOW = re.compile(r"flow (\S{2,45}) (\d{1,5}) (\S{2,45}) (\d{1,5}) (\d{1,9}) (\d{1,9}) (\d{1,9}) (\S{2,45}) (\d{1,5})")
_MARKERS = ("cut", "command", "ipvs", *released_output.MARKERS)
_PREFIXES = ("flow ", "route ", *released_output.PREFIXES.values())
_MAX_TARGETS = 10


class _Group(NamedTuple):
    """A line of the script. `packet` is the next datagram of the most recent client."""

    packet: Packet
    client: Address
    backend: Address
    backend_port: int
    facts: TranslatedFlows

    @property
    def is_translated(self) -> bool:
        return self.facts.backend != self.facts.service


class _Judgment(NamedTuple):
    """`gap` says why a flow that is not known to be stale may still be."""

    stale: bool
    served: bool
    targets: Sequence[Packet] = ()
    gap: str = ""


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> TrackedFlowsFacts:
    """Compare the flows with the rules.

    Raises ParseError, or NotApplicable if the table is unreadable, or was only partly read and shows nothing stale.
    """
    size_line, *rest = readings[-1].text.splitlines() or [""]
    if not size_line.startswith("size "):
        raise ParseError(f"expected the number of conntrack entries, got {size_line[:60]!r}")
    entry_count = parse_number(size_line.removeprefix("size "))
    lines, rule_lines = split_rules(rest)
    if "unlisted" in lines:
        raise NotApplicable("conntrack entries cannot be listed through /proc or the conntrack command")
    unexpected_line = next((line for line in lines if not line.startswith(_PREFIXES) and line not in _MARKERS), None)
    if unexpected_line:
        raise ParseError(f"expected a flow or a rule, got {unexpected_line[:60]!r}")
    groups = list(map(_parse_group, [line for line in lines if line.startswith("flow ")][:MAX_GROUPS]))
    if rule_lines is None:
        judgments = _judge_released_output(groups, lines)
    else:
        try:
            routes = parse_routes(lines)
        except ValueError:
            raise ParseError("expected the routes of the flows") from None
        nat = _Nat(parse_ruleset(rule_lines), routes, has_ipvs="ipvs" in lines)
        judgments = list(map(nat.judge, groups))
    if "cut" in lines and not any(judgment.stale for judgment in judgments):
        raise NotApplicable(f"only a part of the {entry_count} conntrack entries was read")
    return TrackedFlowsFacts(
        size=entry_count,
        command="command" in lines,
        translated=list(map(_build_flows, groups, judgments)),
        unseen=list(dict.fromkeys(sanitize_text(judgment.gap) for judgment in judgments if judgment.gap)),
    )


def _parse_group(line: str) -> _Group:
    row = _FLOW.fullmatch(line)
    try:
        addresses = [ip_address(row[item]) for item in (1, 3, 8)] if row else []
    except ValueError:
        addresses = []
    if row is None or len({item.version for item in addresses}) != 1:
        raise ParseError(f"expected a translated flow, got {line[:80]!r}")
    service, backend, client = addresses
    port, backend_port, flow_count, unanswered_count, idle_seconds, client_port = map(int, row.group(2, 4, 5, 6, 7, 9))
    facts = TranslatedFlows(
        service=format_endpoint(str(service), port),
        address=str(service),
        port=port,
        backend=format_endpoint(str(backend), backend_port),
        backend_address=str(backend),
        flows=flow_count,
        unanswered=unanswered_count,
        idle=idle_seconds,
        client=format_endpoint(str(client), client_port),
        stale=False,
        served=False,
        leads_to=[],
    )
    family = "ip6" if ":" in facts.address else "ip"
    packet = Packet(family, "udp", client, service, port, client_port, iif=None)
    return _Group(packet, client, backend, backend_port, facts)


@dataclass(frozen=True, slots=True)
class _Nat:
    """What decides where a new flow goes. IPVS translates flows without any rule."""

    ruleset: Ruleset
    routes: Mapping[Address, Route]
    has_ipvs: bool

    def judge(self, group: _Group) -> _Judgment:
        client_route = self.routes.get(group.client)
        if client_route is None:
            return _Judgment(stale=False, served=False)  # it may be this host's own flow, or one that arrives
        if client_route.kind == "local":
            iif = ""
        elif group.is_translated:
            iif = None  # conntrack does not record it, and the rule that applied may be for another than the route's
        else:
            iif = client_route.interface
        found = find_destinations(self.ruleset, self.routes, replace(group.packet, iif=iif))
        targets = [translation.packet for translation in found.translations]
        if not found.is_certain or self._may_be_current(group, found) or (self.has_ipvs and not targets):
            return _Judgment(stale=False, served=bool(targets), targets=targets)
        if self.ruleset.unread and not targets:
            return _Judgment(stale=False, served=False, gap=self.ruleset.unread[0])
        return _Judgment(stale=True, served=bool(targets), targets=targets)

    def _may_be_current(self, group: _Group, found: Destinations) -> bool:
        if not group.is_translated:
            return found.may_be_unchanged
        # REDIRECT chooses an address of the incoming interface, so one local address stands for all of them.
        local_addresses = [address for address, route in self.routes.items() if route.kind == "local"]
        backends = [group.backend]
        if group.backend in local_addresses:
            backends += [*local_addresses, *(route.source for route in self.routes.values() if route.source)]
        return any(found.may_lead_to(backend, group.backend_port) for backend in backends)


def _judge_released_output(groups: Sequence[_Group], lines: Sequence[str]) -> list[_Judgment]:
    """Without chains, it is only certain that no rule leads to a backend, never that a rule applies."""
    if "rules cut" in lines:
        return [_Judgment(stale=False, served=False) for _ in groups]
    texts_by_version = {version: released_output.list_lines(lines, version) for version in released_output.PREFIXES}
    rulesets = {version: released_output.build_ruleset(texts) for version, texts in texts_by_version.items()}
    judgments = []
    for group in groups:
        texts = texts_by_version[group.client.version]
        packet = replace(group.packet, oif=None, mark=None, ct_mark=None)
        found = find_destinations(rulesets[group.client.version], {}, packet)
        # A rule without a port is in a chain of its own, which may belong to any service.
        targets = [outcome.packet for outcome in found.translations if outcome.rule and "dport" in outcome.rule.text]
        served = bool(targets) or released_output.is_named(texts, ip_address(group.facts.address))
        if group.is_translated:
            is_current = found.may_lead_to(group.backend, group.backend_port)
            is_gone = found.is_certain and not is_current and not released_output.is_named(texts, group.backend)
            judgments.append(_Judgment(is_gone and (served or "all rules" in lines), served, targets))
        else:
            gap = f"an older gate or recording does not show whether NAT applies to {group.facts.service}"
            judgments.append(_Judgment(stale=False, served=served, targets=targets, gap=gap if served else ""))
    return judgments


def _build_flows(group: _Group, judgment: _Judgment) -> TranslatedFlows:
    targets = dict.fromkeys(
        format_endpoint(str(target.destination), target.port)
        for target in judgment.targets
        if target.destination and isinstance(target.port, int)
    )
    return group.facts.model_copy(
        update={"stale": judgment.stale, "served": judgment.served, "leads_to": list(targets)[:_MAX_TARGETS]}
    )


PROBE = Probe(
    name="tracked_flows",
    question="Are any UDP conntrack entries still using an old NAT target?",
    script=SCRIPT,
    parse=parse,
    facts=TrackedFlowsFacts,
    sampling=Sampling.LAST,
    root=True,
    cost=Cost.MODERATE,
    timeout=10.0,
    max_bytes=1_048_576,
    gather=GATHER,
)
