"""Asks one host on the path about a connection, and judges its answer."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from bot.core.hosts.host import Host, HostFailure
from bot.core.path.answer import HopState, PathHop
from bot.core.path.flow import Flow, ask_about
from bot.core.path.observed import FAILING
from bot.core.path.ranking import PLAYBOOK, assumes, get_traits
from bot.core.path.verdict import Tried, can_cause
from bot.core.playbook.playbook import Playbook, required_by_playbooks
from bot.core.report.report import Finding, HostReport, Role, Status
from bot.core.report.traits import Premise
from bot.core.text import format_first_names
from bot.core.visit.probe import F, Facts, Unknown
from bot.core.visit.snapshot import ProbeOutcome, Snapshot, VisitResult
from bot.engine.diagnosis.observe import Observer, diagnose_host
from bot.engine.path.owners import Spot
from bot.engine.path.way import Step
from bot.engine.ports.clock import Clock
from bot.probes.flow_attempts import KNOCKS, FlowAttemptsFacts
from bot.probes.flow_filter import FlowFilterFacts, compare_looks
from bot.probes.flow_route import FlowRouteFacts
from bot.probes.netns import NetnsFacts

FLOW_PROBES = ("flow_route", "flow_seen", "flow_filter")
DNS_PORT = 53
UNASKED = Unknown("it was not needed", applies=False)
WINDOW, QUICK = 2.0, 0.02
"""Seconds between the samples of a visit: for playbooks that compare counters, and for others."""
WITHOUT_RATES = frozenset({"ports"})
"""Built-in playbooks that compare no counters, and so need no window."""


@dataclass(frozen=True, slots=True)
class Stop:
    """A host on the path, with its facts so far and their verdict."""

    step: Step
    seen: VisitResult
    hop: PathHop

    def facts(self, probe: str, kind: type[F]) -> F | None:
        found = _read_facts(self.seen, probe)
        return found if isinstance(found, kind) else None


@dataclass(frozen=True, slots=True)
class FlowReader:
    """Asks hosts about one connection."""

    hosts: Mapping[str, Host]
    playbooks: Mapping[str, Playbook]
    observer: Observer
    clock: Clock
    failures: dict[str, HostFailure] = field(default_factory=dict)
    """The hosts that could not be read."""
    on_route: Callable[[Spot, str], None] = lambda _spot, _summary: None
    """Called with the result of each route lookup."""
    firewalls: dict[tuple[Spot, Flow], FlowFilterFacts] = field(default_factory=dict)
    """Firewall rules read before the attempts. Dumping them again takes seconds with thousands of Services."""
    routes: dict[tuple[Spot, Flow], FlowRouteFacts] = field(default_factory=dict)
    """Routes behind NAT, which `recall_route` looks up only once."""
    samples: dict[tuple[Spot, Flow, Sequence[str]], Snapshot] = field(default_factory=dict)
    """Visits with a full sampling window, by their probes."""

    async def recall_route(self, spot: Spot, flow: Flow) -> FlowRouteFacts | Unknown:
        route = self.routes.get((spot, flow)) or await self.ask_route(spot, flow)
        if isinstance(route, FlowRouteFacts):
            self.routes[spot, flow] = route
        return route

    async def ask_route(self, spot: Spot, flow: Flow) -> FlowRouteFacts | Unknown:
        facts = _read_facts(await self._visit(spot, flow, ["flow_route"]), "flow_route")
        route = facts if isinstance(facts, FlowRouteFacts | Unknown) else UNASKED
        if isinstance(route, Unknown):
            self.on_route(spot, f"not checked: {route.reason}")
        elif route.addresses:
            self.on_route(spot, _describe_route(route, ()))
        return route

    async def try_connections(self, first: Step, count: int, *, large: bool = True) -> FlowAttemptsFacts | Unknown:
        """Try connections from the host where the path begins, and with `large` whether full-size packets arrive."""
        flow = first.flow
        told = await self._try(first, replace(flow, attempts=count, large=int(large))) if count else UNASKED
        if isinstance(told, Unknown) or (flow.protocol, flow.port) != ("udp", DNS_PORT):
            return told
        # every DNS server answers the query that was sent, so silence is a failure here
        attempts = [
            one.model_copy(update={"outcome": "silent"}) if one.outcome == "sent" else one for one in told.attempts
        ]
        return told.model_copy(update={"attempts": attempts})

    async def _try(self, first: Step, flow: Flow) -> FlowAttemptsFacts | Unknown:
        facts = _read_facts(await self._visit(first.spot, flow, ["flow_attempts"]), "flow_attempts")
        return facts if isinstance(facts, FlowAttemptsFacts | Unknown) else UNASKED

    def recall(self, step: Step, told: FlowAttemptsFacts | Unknown, *, judge: bool = True) -> Stop:
        """A host that was only asked for its route. Every hop gets the outcome of the attempts.

        Without `judge`, the hop counts as healthy, because the connection works.
        """
        outcomes = {"flow_route": _keep(step.route), "flow_attempts": _keep(told)}
        outcomes |= dict.fromkeys(("flow_seen", "flow_filter"), UNASKED)
        host = self.hosts[step.spot.host]
        seen = Snapshot(host.name, self.clock.now(), 0.0, "", outcomes, labels=host.labels, groups=host.groups)
        if judge:
            return self._judge(step, seen)
        return Stop(step, seen, build_hop(step, seen, HostReport(host="", status=Status.OK)))

    async def look(self, stops: Sequence[Stop]) -> list[Stop]:
        """Ask hosts at the same time what they know of the connection."""

        async def look(stop: Stop) -> Stop:
            rules = self.firewalls.get((stop.step.spot, replace(stop.step.flow, known="")))
            if rules is None or rules.denials or rules.rate_limits:  # their counters have changed since
                return await self._look_again(stop, FLOW_PROBES)
            if isinstance(stop.seen, Snapshot):
                stop = replace(stop, seen=replace(stop.seen, outcomes={**stop.seen.outcomes, "flow_filter": (rules,)}))
            return await self._look_again(stop, [name for name in FLOW_PROBES if name != "flow_filter"])

        return await asyncio.gather(*map(look, stops))

    async def find_rate_limit(self, steps: Sequence[Step]) -> int | None:
        """The lowest number of new connections at which a firewall on the path begins to deny them, if one does."""
        readable = [step for step in steps if isinstance(step.route, FlowRouteFacts)]
        visits = await asyncio.gather(*(self._visit(step.spot, step.flow, ["flow_filter"]) for step in readable))
        for step, seen in zip(readable, visits, strict=True):
            if isinstance(rules := _read_facts(seen, "flow_filter"), FlowFilterFacts):
                self.firewalls[step.spot, step.flow] = rules
        return min((limit.count or 1 for rules in self.firewalls.values() for limit in rules.rate_limits), default=None)

    def amend(self, stop: Stop, probe: str, facts: Facts) -> Stop:
        if isinstance(stop.seen, HostFailure):
            return stop
        return self._judge(stop.step, replace(stop.seen, outcomes={**stop.seen.outcomes, probe: (facts,)}))

    async def count_denied(self, stops: Sequence[Stop]) -> list[Stop]:
        """Find the rule that stops the connection: the one that counts its packets.

        The counters of candidate rules have been read once. This sends packets and reads them again.
        """
        rules = {stop.step.spot: _read_facts(stop.seen, "flow_filter") for stop in stops}
        rules = {spot: facts for spot, facts in rules.items() if isinstance(facts, FlowFilterFacts) and facts.denials}
        if not rules:
            return list(stops)
        sent = await self._knock(stops)
        if not sent:
            return list(stops)

        async def count(stop: Stop) -> Stop:
            before = rules.get(stop.step.spot)
            if not isinstance(before, FlowFilterFacts) or isinstance(stop.seen, HostFailure):
                return stop
            after = _read_facts(await self._visit(stop.step.spot, stop.step.flow, ["flow_filter"]), "flow_filter")
            found = compare_looks(before, after, sent) if isinstance(after, FlowFilterFacts) else after
            outcomes = {**stop.seen.outcomes, "flow_filter": _keep(found)}
            return self._judge(stop.step, replace(stop.seen, outcomes=outcomes))

        return await asyncio.gather(*map(count, stops))

    async def _knock(self, stops: Sequence[Stop]) -> int:
        """Open many connections at once. Returns how many each server gets."""
        first = stops[0].step
        knocked = await self._try(first, replace(first.flow, attempts=KNOCKS, together=KNOCKS))
        servers = sum(stop.step.role is Role.SERVER for stop in stops)
        return len(knocked.attempts) // max(1, servers) if isinstance(knocked, FlowAttemptsFacts) else 0

    async def ask_others(self, stops: Sequence[Stop], window: float) -> list[Stop]:
        """Run the other playbooks that apply to each host's role on the path."""

        async def ask(stop: Stop) -> Stop:
            others = self._others(stop.step.role)
            quick = all(book.name in WITHOUT_RATES and not book.replaces for book in others)
            return await self._look_again(stop, required_by_playbooks(others), others, QUICK if quick else window)

        return await asyncio.gather(*map(ask, stops))

    def _others(self, role: Role) -> Sequence[Playbook]:
        return [book for book in self.playbooks.values() if role in book.on_path and book.name != PLAYBOOK]

    async def _look_again(
        self, stop: Stop, names: Sequence[str], others: Sequence[Playbook] = (), window: float = QUICK
    ) -> Stop:
        if not names or isinstance(stop.seen, HostFailure) or isinstance(stop.step.route, Unknown):
            return stop
        key = stop.step.spot, stop.step.flow, tuple(names)
        seen = self.samples.get(key) or await self._visit(*key, window)
        if isinstance(seen, Snapshot):
            if window == WINDOW:
                self.samples[key] = seen
            seen = replace(seen, outcomes={**stop.seen.outcomes, **seen.outcomes})
        return self._judge(stop.step, seen, others)

    async def _visit(self, spot: Spot, flow: Flow, names: Sequence[str], window: float = QUICK) -> VisitResult:
        probes = self.observer.probes
        asked = {name: ask_about(probes[name], flow) for name in names if name.startswith("flow_")}
        observer = replace(self.observer, window=window, probes={**probes, **asked})
        seen = await observer.look(self.hosts[spot.host], names)
        if isinstance(seen, HostFailure):
            self.failures[spot.host] = seen
        return seen

    def _judge(self, step: Step, seen: VisitResult, others: Sequence[Playbook] = ()) -> Stop:
        own = [book for book in self.playbooks.values() if book.name == PLAYBOOK]
        report = diagnose_host(self.hosts[step.spot.host], seen, [*own, *others], {})
        return Stop(step, seen, build_hop(step, seen, report))


def list_tried(told: FlowAttemptsFacts | Unknown) -> Sequence[Tried]:
    attempts = told.attempts if isinstance(told, FlowAttemptsFacts) else ()
    return [Tried(one.outcome, one.milliseconds, one.sender) for one in attempts]


def _read_facts(seen: VisitResult, probe: str) -> Facts | Unknown:
    return Unknown(seen.reason) if isinstance(seen, HostFailure) else seen.facts(probe)


def _keep(facts: Facts | Unknown) -> ProbeOutcome:
    return facts if isinstance(facts, Unknown) else (facts,)


def build_hop(step: Step, seen: VisitResult, report: HostReport) -> PathHop:
    spot, route = step.spot, step.route
    spaces = seen.facts("netns") if isinstance(seen, Snapshot) else None
    if not spot.netns and isinstance(spaces, NetnsFacts):  # that of the host itself
        netns = next((one for one, space in spaces.namespaces.items() if space.host), "")
        step = replace(step, spot=replace(spot, netns=netns))
    told = _read_facts(seen, "flow_attempts")
    tried = list_tried(told if isinstance(told, FlowAttemptsFacts) else UNASKED)
    backends = told.compared.backends if isinstance(told, FlowAttemptsFacts) else []
    found = tuple(
        _run_inside(finding, spot)
        for finding in report.findings
        if concerns(finding, step)
        and can_cause(finding, tried)
        and not (backends and assumes(finding, Premise.NO_DNAT))
    )
    hurts = [finding for finding in found if finding.severity != "info"]
    if isinstance(seen, HostFailure) or isinstance(route, Unknown):
        reason = seen.reason if isinstance(seen, HostFailure) else route.reason if isinstance(route, Unknown) else ""
        state, summary = HopState.UNKNOWN, f"not checked: {reason}"
    elif hurts:
        state, summary = HopState.BAD, hurts[0].summary
    elif doubts := [one.reason for one in report.undecided if one.playbook == PLAYBOOK]:
        state, summary = HopState.UNKNOWN, f"only partly checked: {doubts[0]}"
    else:
        state, summary = HopState.OK, _describe_route(route, backends)
    return PathHop(
        host=spot.host,
        namespace=spot.label,
        role=step.role,
        state=state,
        summary=summary,
        findings=tuple(finding.id for finding in found),
        details=found,
    )


def _run_inside(finding: Finding, spot: Spot) -> Finding:
    """The finding with commands and offers for the pod or container in which it was found.

    Those of other playbooks enter it already.
    """
    if not spot.pid or finding.playbook != PLAYBOOK or get_traits(finding).fix_in == "host":
        return finding
    steps = (
        step.model_copy(update={"run": f"nsenter -t {spot.pid} -n {step.run}"}) if step.run else step
        for step in finding.by_hand
    )
    offers = (offer.model_copy(update={"params": {**offer.params, "netns": spot.netns}}) for offer in finding.offers)
    return finding.model_copy(update={"by_hand": tuple(steps), "offers": tuple(offers)})


def _describe_route(route: FlowRouteFacts, backends: Sequence[str]) -> str:
    if backends:
        return f"translates the destination to {format_first_names(backends, 4)}"
    if route.forth.outcome != "sent":
        return f"owns {route.to}" if route.forth.outcome == "local" else f"cannot route it: {route.forth.reason}"
    return f"sends it to {route.forth.next_hop} on {route.forth.interface}"


def concerns(finding: Finding, step: Step) -> bool:
    """Whether a finding may affect this connection: its scope names no other namespace, port or interface."""
    if finding.playbook == PLAYBOOK:
        return True
    if finding.id == FAILING:  # it describes the symptom that is being followed
        return False
    route = step.route if isinstance(step.route, FlowRouteFacts) else None
    cards = {step.flow.card, *((route.card, route.forth.interface) if route else ())}
    scope: Mapping[str, Any] = finding.scope
    other_space = step.spot.netns and scope.get("netns", step.spot.netns) != step.spot.netns
    local = str(scope.get("local", ""))
    other_port = local.rpartition(":")[2] not in ("", str(step.flow.port)) if ":" in local else False
    other_port = other_port or scope.get("port", step.flow.port) != step.flow.port
    other_card = any(scope.get(key, None) not in (None, *cards) for key in ("interface", "device"))
    return not (other_space or other_port or other_card)
