"""Evaluates playbooks on a host's snapshot and builds its report, with root causes before their symptoms."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

from bot.core.diagnosis import checks
from bot.core.diagnosis.across_hosts import evaluate_across_hosts
from bot.core.diagnosis.checks import CheckedItem, CheckOutcome, PlainFacts
from bot.core.diagnosis.container_ids import identify_findings, identify_measures, list_named_containers
from bot.core.diagnosis.kept_visit import KeptVisit
from bot.core.diagnosis.kernel_settings import comparable_settings, pack_config
from bot.core.diagnosis.measures import take_measure
from bot.core.diagnosis.past import PastGap, compare_visits
from bot.core.diagnosis.run_index import RunIndex, index_visits
from bot.core.lean_model import share_equal
from bot.core.playbook.params import bind_parameters
from bot.core.playbook.playbook import FindingCheck, OfferRule, Playbook, required_by_playbooks
from bot.core.playbook.template import Template
from bot.core.report.events import is_counter_event
from bot.core.report.fingerprint import VOLATILE_KEYS, scopes_agree
from bot.core.report.measure import Measure
from bot.core.report.report import (
    SEVERITY_RANK,
    Finding,
    HostReport,
    Offer,
    Period,
    ProbeCoverage,
    Severity,
    Status,
    UndecidedFinding,
)
from bot.core.text import sanitize_text
from bot.core.visit.probe import PartialFacts, Unknown, qualify_reason
from bot.core.visit.snapshot import Snapshot

MAX_REASONS = 3
_MAX_AGE = 3650 * 86_400
"""An age comes from the host, and a larger one could overflow a date."""

_NAMESPACE_KEY, _ANYWHERE = "netns", "*"
"""Causes are looked up by the network namespace in their scope. A symptom without one may have its cause anywhere."""


def diagnose_snapshot(playbooks: Iterable[Playbook], snapshot: Snapshot, params: Mapping[str, Any]) -> HostReport:
    """The report, without proposals. `params` may be text as typed. Raises RequestError for a missing parameter."""
    chosen = tuple(playbooks)
    seen = PlainFacts.of(snapshot)
    past = compare_visits(snapshot, seen, chosen, params)
    if past and past.previous:
        snapshot = replace(snapshot, previous=past.previous)
        seen = replace(seen, previous_seconds_ago=past.previous.seconds_ago)
    results = _EvaluatedChecks(snapshot.taken)
    measures: list[Measure] = []
    unkept: dict[str, int] = {}
    for playbook in chosen:
        here, bound = seen.expected_by(playbook), bind_parameters(playbook, params)
        for check in playbook.checks:
            if not check.across:
                results.add(playbook, check, checks.evaluate_check(check, here, bound))
                results.note_missing_subject(check, here, bound)
        for rule in playbook.measures:
            worlds = [here.world(bound)]
            if rule.rate and past and past.previous:
                worlds.append(past.whole.seen.expected_by(playbook).world(bound))
            values, left_out = take_measure(rule, *worlds)
            measures += values
            if left_out:
                unkept[rule.id] = left_out
    coverage = tuple(_explain_coverage(probe, snapshot) for probe in required_by_playbooks(chosen))
    states = list(results.findings)
    if past:
        between = list(past.find_events(chosen, params))
        results.add_events(one for one in between if isinstance(one, Finding))
        results.add_gaps(one for one in between if isinstance(one, PastGap))
    containers = list_named_containers(seen)
    linked = _link_root_causes(identify_findings(results.findings, containers), chosen)
    earlier_events = past.select_earlier_events(linked) if past else ()
    ordered = sort_findings([_demote(one) if one.fingerprint in earlier_events else one for one in linked])
    looks_back = any(check.past or check.age for playbook in chosen for check in playbook.checks)
    failed = {finding.id for finding in ordered if finding.severity is not Severity.INFO}
    healthy = tuple(check for check in results.healthy if check not in failed)
    no_subject = {check: why for check, why in results.no_subject.items() if check in healthy}
    inapplicable = results.absent | results.present_only | no_subject
    return HostReport(
        host=snapshot.host,
        status=overall_status(ordered, results.undecided, coverage, chosen),
        findings=tuple(ordered),
        coverage=coverage,
        undecided=tuple(results.undecided),
        healthy=healthy,
        nothing_to_check=tuple(no_subject),
        not_applicable=tuple(inapplicable),
        inapplicable=inapplicable,
        idle=_find_idle_playbooks(chosen, results.absent | no_subject),
        measures=tuple(identify_measures(measures, containers)),
        unkept=unkept,
        settings=_read_kernel_settings(seen),
        config=_read_config(seen, snapshot),
        not_root=snapshot.not_root,
        seconds=snapshot.seconds,
        covered_since=snapshot.previous.taken if snapshot.previous and looks_back else None,
        sample_seconds=_measure_sample(seen),
        earlier_events=earlier_events,
        totals=past.pack_totals(states) if past else None,
    )


def _demote(event: Finding) -> Finding:
    return event.model_copy(update={"severity": Severity.INFO})


def _measure_sample(seen: PlainFacts) -> float:
    sampled = (seen.plain.get(probe) for probe in ("tcp_ext", "kernel_tables", "links"))
    return next((facts[-1].get("seconds", 0.0) for facts in sampled if isinstance(facts, tuple)), 0.0)


def add_cross_host_findings(
    playbooks: Iterable[Playbook],
    report: HostReport,
    here: KeptVisit,
    run: RunIndex | Sequence[KeptVisit],
    params: Mapping[str, Any],
) -> HostReport:
    chosen = tuple(playbooks)
    if report.failure is not None:
        return report
    index = run if isinstance(run, RunIndex) else index_visits(chosen, run, params)
    here = here.unpack()
    results = _EvaluatedChecks(here.began)
    for playbook in chosen:
        for check in (check for check in playbook.checks if check.across):
            bound = bind_parameters(playbook, params)
            visit = here.expected_by(playbook)
            results.add(playbook, check, evaluate_across_hosts(check, visit, index, bound))
            if isinstance(visit.seen, PlainFacts):
                results.note_missing_subject(check, visit.seen, bound)
    states = {finding.fingerprint for finding in results.findings}
    own = [finding for finding in report.findings if finding.fingerprint not in states]  # a state replaces its event
    ordered = sort_findings(_link_root_causes([*own, *results.findings], chosen))
    failed = {finding.id for finding in own if finding.severity is not Severity.INFO}
    failed |= {part.id for part in report.undecided}
    alone = index.is_alone(here)
    # Diagnosing the whole group would not resolve these.
    unread = {qualify_reason(part.probe, part.reason) for part in report.coverage if part.reason}
    groups = ",".join(sorted(here.groups)) if alone else ""
    no_subject = {check: why for check, why in results.no_subject.items() if check not in failed}
    inapplicable = {**report.inapplicable, **results.absent, **no_subject}
    passed = set(report.passed)
    skipped = {name: why for name, why in inapplicable.items() if name not in passed}
    undecided = (
        *report.undecided,
        *(part.model_copy(update={"ask": "" if part.reason in unread else groups}) for part in results.undecided),
    )
    return report.model_copy(
        update={
            "status": overall_status(ordered, undecided, report.coverage, chosen),
            "findings": tuple(ordered),
            "undecided": undecided,
            "healthy": share_equal((*report.healthy, *(check for check in results.healthy if check not in failed))),
            "earlier_events": tuple(event for event in report.earlier_events if event not in states),
            "not_applicable": share_equal((*report.not_applicable, *results.absent, *no_subject)),
            "nothing_to_check": share_equal((*report.nothing_to_check, *no_subject)),
            "inapplicable": share_equal(inapplicable),
            "idle": share_equal(_find_idle_playbooks(chosen, skipped)),
        }
    )


def _find_idle_playbooks(playbooks: tuple[Playbook, ...], inapplicable: Mapping[str, str]) -> Mapping[str, str]:
    return {
        book.name: "; ".join(dict.fromkeys(inapplicable[check.id] for check in book.checks))
        for book in playbooks
        if book.checks and book.check_ids <= inapplicable.keys()
    }


def _read_kernel_settings(seen: PlainFacts) -> Mapping[str, str]:
    netns, tuned = seen.plain.get("netns"), seen.plain.get("sysctl_net")
    return comparable_settings(netns[-1], tuned[-1]) if isinstance(netns, tuple) and isinstance(tuned, tuple) else {}


def _read_config(seen: PlainFacts, snapshot: Snapshot) -> Mapping[str, str]:
    netns, config = seen.plain.get("netns"), seen.plain.get("net_config_full") or seen.plain.get("net_config")
    return (
        pack_config(netns[-1], config[-1], snapshot.taken)
        if isinstance(netns, tuple) and isinstance(config, tuple)
        else {}
    )


@dataclass(slots=True)
class _EvaluatedChecks:
    taken: datetime
    findings: list[Finding] = field(default_factory=list)
    undecided: list[UndecidedFinding] = field(default_factory=list)
    healthy: list[str] = field(default_factory=list)
    absent: dict[str, str] = field(default_factory=dict)
    present_only: dict[str, str] = field(default_factory=dict)
    """Healthy checks that cannot look back on this host, and why. They stay healthy, so that their faults resolve."""
    no_subject: dict[str, str] = field(default_factory=dict)
    """Healthy checks that had nothing to examine, and why."""

    def add(self, playbook: Playbook, check: FindingCheck, judgement: CheckOutcome) -> None:
        if not (judgement.found or judgement.unknown or judgement.absent):
            self.healthy.append(check.id)
            return
        made = [_make_finding(check, playbook, row, judgement, self.taken) for row in judgement.found.values()]
        self.findings.extend(made)
        self.undecided.extend(_list_undecided(check, playbook, judgement))
        if not made and not judgement.unknown:
            self.absent[check.id] = sanitize_text(judgement.absent[0], 300)

    def note_missing_subject(self, check: FindingCheck, seen: PlainFacts, params: Mapping[str, Any]) -> None:
        if check.applies and check.id in self.healthy and (why := checks.explain_missing_subject(check, seen, params)):
            self.no_subject[check.id] = why

    def add_events(self, events: Iterable[Finding]) -> None:
        """Add each event unless the same finding was already made, for the present or from a log, and is as severe."""
        found = {finding.fingerprint: finding for finding in self.findings}
        for event in events:
            same = found.get(event.fingerprint)
            if same is None or SEVERITY_RANK[event.severity] < SEVERITY_RANK[same.severity]:
                found[event.fingerprint] = event
                self.absent.pop(event.id, None)
        self.findings = list(found.values())

    def add_gaps(self, gaps: Iterable[PastGap]) -> None:
        """Record what is missing to rule out an event, for checks that have no other result."""
        for gap in gaps:
            check = gap.check
            if check.id in {*self.absent, *(one.id for one in self.findings), *(one.id for one in self.undecided)}:
                continue
            reason = f"between checks: {gap.reason.reason}"
            if gap.reason.applies:
                self.undecided.extend(_list_undecided(check, gap.playbook, CheckOutcome(unknown=[reason], clear=True)))
                self.healthy = [name for name in self.healthy if name != check.id]
            else:
                self.present_only[check.id] = sanitize_text(reason, 300)


def measure_evidence(
    playbook: Playbook, finding_id: str, fingerprint: str, snapshot: Snapshot, params: Mapping[str, Any]
) -> Mapping[str, Any] | None:
    """The evidence for a finding's scope, even if its condition no longer holds. None if the scope is gone."""
    check = next((check for check in playbook.checks if check.id == finding_id), None)
    if check is None:
        return None
    seen = PlainFacts.of(snapshot).expected_by(playbook)
    world = seen.world(bind_parameters(playbook, params))
    row = checks.find_item(list(checks.evaluate_items(check, world, holding=False)), fingerprint)
    return None if row is None else checks.collect_evidence(check, row.world)


def _make_finding(
    check: FindingCheck, playbook: Playbook, row: CheckedItem, judgement: CheckOutcome, taken: datetime
) -> Finding:
    summary = check.say.render(row.world)
    return Finding(
        id=check.id,
        playbook=playbook.name,
        severity=_choose_severity(check, row, judgement),
        title=check.title,
        scope=row.scope,
        summary=summary,
        cause=check.because.render(row.world),
        evidence=checks.collect_evidence(check, row.world),
        fingerprint=row.fingerprint,
        harm=check.words.harm.render(row.world) or summary,
        relief=check.words.relief.render(row.world),
        short=check.words.short.render(row.world),
        units=check.words.units,
        by_hand=row.render_steps(),
        inspect=row.render_inspect(),
        period=_date_message(check, row, taken),
        offers=tuple(offer for rule in check.offers if (offer := _make_offer(rule, row, judgement)) is not None),
        traits=check.traits,
    )


def _date_message(check: FindingCheck, row: CheckedItem, taken: datetime) -> Period | None:
    """The time of a finding's log message. Counting from the start of the visit never makes it too recent."""
    age = check.age.value(row.world) if check.age else None
    if not isinstance(age, int | float):
        return None
    logged = taken - timedelta(seconds=min(max(age, 0), _MAX_AGE))
    return Period(start=logged, end=logged)


def _choose_severity(check: FindingCheck, row: CheckedItem, judgement: CheckOutcome) -> Severity:
    for severity, condition in check.rungs:
        truth = condition.truth(row.world)
        if truth is True:
            return severity
        if isinstance(truth, Unknown):
            judgement.doubt(f"cannot tell whether it is {severity}: {truth.reason}")
    return check.otherwise


def _make_offer(rule: OfferRule, row: CheckedItem, judgement: CheckOutcome) -> Offer | None:
    applies = rule.when.truth(row.world) if rule.when else True
    params = {key: _parameter_value(value, row) for key, value in rule.params.items()} if applies is True else {}
    unknown = next((value for value in (applies, *params.values()) if isinstance(value, Unknown)), None)
    if unknown is not None:
        judgement.doubt(f"cannot tell whether {rule.action} would help: {unknown.reason}")
        return None
    if applies is not True:
        return None
    then = _make_offer(rule.then, row, judgement) if rule.then else None
    return Offer(
        action=rule.action,
        params=params,
        say=rule.say.render(row.world),
        then=then,
        expected=rule.expected,
        together=rule.together,
        keeps=rule.keeps,
    )


def _parameter_value(value: object, row: CheckedItem) -> Any:
    if isinstance(value, Template):
        return value.value(row.world)
    if isinstance(value, list):
        items = [_parameter_value(item, row) for item in value]
        return next((item for item in items if isinstance(item, Unknown)), items)
    return value


def _list_undecided(check: FindingCheck, playbook: Playbook, judgement: CheckOutcome) -> Iterable[UndecidedFinding]:
    reasons = [sanitize_text(reason, 300) for reason in judgement.unknown[:MAX_REASONS]]
    if len(judgement.unknown) > MAX_REASONS:
        reasons.append(f"{len(judgement.unknown) - MAX_REASONS} more reasons")
    for reason in reasons:
        yield UndecidedFinding(
            id=check.id, playbook=playbook.name, reason=reason, severity=check.worst, clear=judgement.clear
        )


def _explain_coverage(probe: str, snapshot: Snapshot) -> ProbeCoverage:
    outcome = snapshot.facts(probe) if snapshot.outcomes.get(probe) != () else Unknown("no sample was taken")
    reason = sanitize_text(outcome.reason, 300) if isinstance(outcome, Unknown) else None
    unseen = outcome.unseen[:MAX_REASONS] if isinstance(outcome, PartialFacts) else ()
    state = "unknown" if isinstance(outcome, Unknown) and outcome.applies else "ok"
    return _cover_probe(probe, state, reason, tuple(sanitize_text(text, 300) for text in unseen))


@lru_cache(maxsize=1_000)
def _cover_probe(probe: str, state: str, reason: str | None, unseen: tuple[str, ...]) -> ProbeCoverage:
    """Cached so that hosts share these values: separate copies would take most of a report's memory."""
    return ProbeCoverage(probe=probe, state=state, reason=reason, unseen=unseen)


def overall_status(
    findings: Iterable[Finding],
    undecided: Iterable[UndecidedFinding],
    coverage: Iterable[ProbeCoverage],
    playbooks: Iterable[Playbook],
) -> Status:
    """The worst finding's severity; otherwise unknown if evidence is missing that more than `info` checks need."""
    severities = {finding.severity for finding in findings}
    for severity, status in ((Severity.CRITICAL, Status.CRITICAL), (Severity.WARNING, Status.WARNING)):
        if severity in severities:
            return status
    lost = {probe.probe for probe in coverage if probe.state != "ok"}
    unsure = any(part.severity is not Severity.INFO for part in undecided)
    return Status.UNKNOWN if unsure or (lost and lost - _probes_for_information(playbooks)) else Status.OK


def _probes_for_information(playbooks: Iterable[Playbook]) -> frozenset[str]:
    used = [playbook.rests_on for playbook in playbooks]
    return frozenset().union(*(info for info, _ in used)).difference(*(other for _, other in used))


def _link_root_causes(findings: Sequence[Finding], playbooks: Sequence[Playbook]) -> Sequence[Finding]:
    if not findings:
        return findings
    causes = {(book.name, check.id): check.explains for book in playbooks for check in book.checks}
    by_place: dict[tuple[str, str | None], list[Finding]] = {}
    for cause in sorted(findings, key=lambda cause: SEVERITY_RANK[cause.severity]):
        for symptom in causes[cause.playbook, cause.id]:
            by_place.setdefault((symptom, _namespace_of(cause)), []).append(cause)
            by_place.setdefault((symptom, _ANYWHERE), []).append(cause)
    direct: dict[str, str] = {}
    for finding in findings:
        place = _namespace_of(finding)
        places = (_ANYWHERE,) if place is None else (place, None)
        near = (cause for where in places for cause in by_place.get((finding.id, where), ()))
        worst = next((cause for cause in near if _may_explain(cause, finding) and _applies_to(cause, finding)), None)
        if worst is None:
            far = by_place.get((finding.id, _ANYWHERE), ())
            worst = next((cause for cause in far if _may_explain(cause, finding) and _is_client(finding, cause)), None)
        if worst is not None:
            direct[finding.fingerprint] = worst.fingerprint
    direct |= _link_same_impact([finding for finding in findings if finding.fingerprint not in direct])

    def root(fingerprint: str) -> str:
        passed = {fingerprint}
        while fingerprint in direct and direct[fingerprint] not in passed:
            fingerprint = direct[fingerprint]
            passed.add(fingerprint)
        return fingerprint

    return [
        finding.model_copy(update={"explained_by": root(finding.fingerprint)})
        if finding.fingerprint in direct
        else finding
        for finding in findings
    ]


def _link_same_impact(roots: Sequence[Finding]) -> dict[str, str]:
    """Fold findings with the same impact, place and fix under the worst of them, because they are one fault.

    The impact alone is not enough: two separate causes can make the same destination unreachable.
    """
    first: dict[tuple[object, ...], str] = {}
    links = {}
    for finding in sorted(roots, key=lambda root: SEVERITY_RANK[root.severity]):
        if finding.scope and finding.offers:
            fixes = repr([(offer.action, offer.params) for offer in finding.offers])
            fault = (finding.harm, repr(sorted(finding.scope.items())), fixes, finding.period is None)
            if first.setdefault(fault, finding.fingerprint) != finding.fingerprint:
                links[finding.fingerprint] = first[fault]
    return links


def _may_explain(cause: Finding, symptom: Finding) -> bool:
    """A counter that has stopped rising does not explain what is happening now."""
    return symptom.period is not None or not is_counter_event(cause)


def _applies_to(cause: Finding, symptom: Finding) -> bool:
    """A cause that lists its clients explains only their flows and, without a namespace, nothing in other ones."""
    if "client_pods" in cause.evidence and "source" in symptom.scope:
        return False
    only_clients = (
        "client_pods" in cause.evidence and _namespace_of(cause) is None and _namespace_of(symptom) is not None
    )
    shares_more = (cause.scope.keys() & symptom.scope.keys()) - VOLATILE_KEYS
    return scopes_agree(cause.scope, symptom.scope) and (not only_clients or bool(shares_more))


def _is_client(symptom: Finding, cause: Finding) -> bool:
    clients = cause.evidence.get("client_pods")
    return isinstance(clients, list | tuple) and symptom.evidence.get("namespace") in clients


def _namespace_of(finding: Finding) -> str | None:
    return str(finding.scope[_NAMESPACE_KEY]) if _NAMESPACE_KEY in finding.scope else None


def sort_findings(findings: Sequence[Finding]) -> Sequence[Finding]:
    return sorted(findings, key=lambda finding: (finding.explained_by is not None, SEVERITY_RANK[finding.severity]))
