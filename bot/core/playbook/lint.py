"""Checks a playbook before any host is read, and reports all errors with their paths in the file."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from types import MappingProxyType
from typing import Any

from cel_expr_python import cel

from bot.core.cel.expression import ANY_TYPE, Condition, Expression, VariableTypes
from bot.core.cel.types import FactsSchema, assume_types
from bot.core.change.action import Action
from bot.core.change.sequence import follow_chain
from bot.core.errors import RequestError, suggest_name
from bot.core.graph import find_reachable
from bot.core.playbook import expects
from bot.core.playbook.expects import EXPECT
from bot.core.playbook.file_format import CONFIRM, WORD, FindingSpec, PlaybookSpec, SeverityTable
from bot.core.playbook.lint_faults import PlaybookChecker, PlaybookError, PlaybookPath
from bot.core.playbook.lint_measures import check_measures
from bot.core.playbook.lint_offers import check_offer
from bot.core.playbook.lint_past import compile_past
from bot.core.playbook.lint_words import compile_inspect, compile_words
from bot.core.playbook.names import HOST, OTHERS, RESERVED, Host, bind_names, compile_expressions, other_host_model
from bot.core.playbook.params import convert_parameter, parameter_model
from bot.core.playbook.playbook import Confirmation, FindingCheck, Playbook
from bot.core.report.report import Severity
from bot.core.visit.probe import SAMPLES, Probe, Sampling
from bot.core.visit.program import with_dependencies


def check_playbook(
    spec: PlaybookSpec, revision: str, probes: Mapping[str, Probe[Any]], actions: Mapping[str, Action[Any]]
) -> tuple[Playbook | None, Sequence[PlaybookError]]:
    playbook, wrong, _ = judge_playbook(spec, revision, probes, actions)
    return playbook, wrong


def judge_playbook(
    spec: PlaybookSpec,
    revision: str,
    probes: Mapping[str, Probe[Any]],
    actions: Mapping[str, Action[Any]],
    *,
    known: bool = False,
) -> tuple[Playbook | None, Sequence[PlaybookError], Sequence[PlaybookError]]:
    """Like `check_playbook`, but also return the notes. A `known` playbook is not type-checked again."""
    checker = PlaybookChecker(probes, actions, spec.probes)
    _check_names(checker, spec)
    _check_parameters(checker, spec)
    expects.check_expects(checker, spec)
    schema = assume_types((HOST, *spec.probes, "params", EXPECT, OTHERS)) if known else _build_schema(spec, probes)
    names = VariableTypes(schema, {name: kind for name, kind in schema.types.items() if name != OTHERS})
    if not spec.expects:  # untyped, as in 0.1
        names = names.bind(EXPECT, ANY_TYPE)
    applies = checker.condition(("applies",), spec.applies, names)
    checks = [_compile_finding(checker, spec, number, names, applies) for number in range(len(spec.findings))]
    measures = check_measures(checker, spec, names)
    if not spec.findings and not spec.measures:
        checker.tell(("findings",), "the playbook has neither findings nor measures: add at least one")
    if checker.wrong:
        return None, checker.wrong, checker.notes
    playbook = replace(
        outline_playbook(spec, probes, actions),
        checks=tuple(each for each in checks if each),
        revision=revision,
        measures=measures,
        notes=tuple(checker.notes),
        expected=expects.list_keys_read(spec),
        labels=expects.list_labels_read(spec),
        label_values=expects.list_label_values(spec),
    )
    return playbook, (), checker.notes


def outline_playbook(
    spec: PlaybookSpec, probes: Mapping[str, Probe[Any]], actions: Mapping[str, Action[Any]]
) -> Playbook:
    """The playbook without its checks, which is enough to plan a visit. Raises KeyError for an unknown name."""
    offered = frozenset(step.action for each in spec.findings for offer in each.offer for step in follow_chain(offer))
    # For `netdiag path`, an action's probes run only when the change is proposed.
    path_only = spec.on_request and spec.on_path
    planned = [] if path_only else [probe for action in sorted(offered) for probe in actions[action].reads]
    needed = with_dependencies([*spec.probes, *planned], probes)
    return Playbook(
        name=spec.name,
        title=spec.title,
        about=spec.about,
        params=MappingProxyType(spec.params),
        probes=tuple(probe.name for probe in needed if not probe.optional or probe.name in spec.probes),
        checks=(),
        actions=offered,
        revision="",
        on_path=frozenset(spec.on_path),
        on_request=spec.on_request,
        asked=spec.probes,
        expects=MappingProxyType(spec.expects),
    )


def _build_schema(spec: PlaybookSpec, probes: Mapping[str, Probe[Any]]) -> FactsSchema:
    asked = {name: probes[name].facts for name in spec.probes if name in probes}
    models = {
        "params": parameter_model(spec.params),
        EXPECT: expects.expect_model(spec.expects),
        OTHERS: other_host_model(asked),
    }
    return FactsSchema.of({HOST: Host, **asked, **models})


def _check_names(checker: PlaybookChecker, spec: PlaybookSpec) -> None:
    for number, probe in enumerate(spec.probes):
        if probe not in checker.probes:
            checker.tell(("probes", number), f'unknown probe "{probe}"{suggest_name(probe, checker.probes)}')
        elif probe in spec.probes[:number]:
            checker.tell(("probes", number), f'"{probe}" is listed twice')
    checker.require_unique("finding", [finding.id for finding in spec.findings])


def _check_parameters(checker: PlaybookChecker, spec: PlaybookSpec) -> None:
    for name, param in spec.params.items():
        if not re.fullmatch(WORD, name) or name in RESERVED:
            checker.tell(("params", name), f'"{name}" is not a valid name: use lowercase letters, digits and _')
        if checker.check_limits(("params", name), param, param.type) and param.default is not None:
            try:
                convert_parameter(name, param, param.default)
            except RequestError as error:
                checker.tell(("params", name, "default"), str(error))


def _compile_finding(
    checker: PlaybookChecker, spec: PlaybookSpec, number: int, names: VariableTypes, applies: Condition | None
) -> FindingCheck | None:
    finding, at = spec.findings[number], ("findings", number)
    own_applies = checker.condition((*at, "applies"), finding.applies, names)
    match = _compile_match(checker, at, finding, names)
    if finding.across:
        names = _bind_other_hosts(checker, at, finding, names)
    each, item, lets, names = bind_names(checker, at, finding, names)
    where = checker.condition((*at, "where"), finding.where, names)
    when = checker.condition((*at, "when"), finding.when, names)
    used = [name for found in (when, where) if found for name in found.expression.names & lets.keys()]
    early = find_reachable(used, lambda name: lets[name].names & lets.keys())
    deciding = [each, *(lets[name] for name in early), when and when.expression, where and where.expression]
    decisive = [expression for expression in deciding if expression]
    momentary = _momentary_probes(checker, at, finding, decisive)
    thresholds, otherwise = _compile_severity(checker, at, finding, names)
    scope = compile_expressions(checker, (*at, "scope"), finding.scope, names)
    evidence = compile_expressions(checker, (*at, "evidence"), finding.evidence, names)
    say = checker.template((*at, "say"), finding.say, names)
    because = checker.template((*at, "because"), finding.because, names)
    offers = [check_offer(checker, (*at, "offer", place), offer, names) for place, offer in enumerate(finding.offer)]
    past = compile_past(checker, at, finding, names)
    age = None if finding.age is None else checker.expression((*at, "age"), finding.age, names)
    confirm = re.fullmatch(CONFIRM, finding.confirm) if finding.confirm else None
    if when is None:
        return None
    return FindingCheck(
        playbook=spec.name,
        id=finding.id,
        title=finding.title or spec.title,
        each=each,
        names=item,
        lets=MappingProxyType(dict(lets)),
        where=where,
        when=when,
        confirm=Confirmation(int(confirm[1]), int(confirm[2])) if confirm else None,
        rungs=thresholds,
        otherwise=otherwise,
        scope=scope,
        evidence=evidence,
        say=say,
        because=because,
        words=compile_words(checker, at, finding, names),
        explains=finding.explains,
        across=finding.across,
        offers=tuple(offers),
        match=match,
        same_moment=finding.same_moment,
        momentary=momentary,
        rests_on=_find_basis(checker, decisive),
        hidden_by=_find_basis(checker, decisive, labels=False),
        whole=_needs_whole(decisive[1:] if each else decisive) if finding.whole is None else finding.whole,
        age=age,
        past=past,
        traits=finding.traits,
        keywords=finding.keywords,
        applies=own_applies or applies,
        inspect=compile_inspect(checker, at, finding, names),
    )


def _find_basis(checker: PlaybookChecker, deciding: Iterable[Expression], *, labels: bool = True) -> frozenset[str]:
    """The probes that these expressions use, with their dependencies. `labels` includes those that only add names."""
    used = {probe for expression in deciding for probe in (*expression.names, *expression.reads)}
    probes = checker.probes
    starts = used & probes.keys() & set(checker.asked)
    found = find_reachable(starts, lambda name: set(probes[name].after) - set(() if labels else probes[name].labels))
    return frozenset(found)


_AT_LEAST = re.compile(r"(?:\.size\(\)|\bsize\([^()]*\))\s*>=?\s*\d+")
_TOTAL = re.compile(r"\b(?:all|exists_one|size|sum)\b|!\s*\(?[^()!]*(?:\bin\b|\bexists\b)")


def _needs_whole(deciding: Iterable[Expression]) -> bool:
    """Whether more data could make an expression false, as with a total or a negation, but not "at least"."""
    return any(_TOTAL.search(_AT_LEAST.sub("", expression.source)) for expression in deciding)


def _bind_other_hosts(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> VariableTypes:
    for place, probe in enumerate(finding.across):
        if probe not in checker.asked:
            hint = suggest_name(probe, checker.asked)
            checker.tell((*at, "across", place), f'"{probe}" is not listed under probes{hint}')
    if finding.offer:
        checker.tell((*at, "offer"), "findings with across cannot offer actions, which need a single host")
    if finding.confirm:
        checker.tell((*at, "confirm"), "findings with across cannot use confirm: they see one sample per host")
    return names.bind(OTHERS, cel.Type.List(names.schema.types[OTHERS]))


def _compile_match(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> tuple[Expression, Expression] | None:
    if finding.match is None:
        if finding.same_moment:
            checker.tell((*at, "same_moment"), "same_moment needs match, which selects the hosts to compare")
        return None
    if not finding.across:
        checker.tell((*at, "match"), "match needs across, which lists the probes to compare")
    if isinstance(finding.match, str):
        both = checker.expression((*at, "match"), finding.match, names, expect="LIST")
        return (both, both) if both else None
    here = checker.expression((*at, "match", "here"), finding.match.here, names, expect="LIST")
    there = checker.expression((*at, "match", "there"), finding.match.there, names, expect="LIST")
    return (here, there) if here and there else None


def _momentary_probes(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, deciding: Sequence[Expression]
) -> frozenset[str]:
    used = {probe for expression in deciding for probe in (*expression.names, *expression.reads)}
    momentary = {name for name in used & checker.probes.keys() if checker.probes[name].sampling is Sampling.MOMENTARY}
    confirm = re.fullmatch(CONFIRM, finding.confirm or "")
    if confirm:
        needed, of = int(confirm[1]), int(confirm[2])
        if not momentary:
            asked = ", ".join(sorted(used & set(checker.probes))) or "no probe"
            what = f"confirm needs a probe that is sampled several times in a visit, but the condition uses {asked}"
            checker.tell((*at, "confirm"), what)
        if needed > of or of > SAMPLES:
            checker.tell((*at, "confirm"), f"a visit has {SAMPLES} samples: write N of M with N ≤ M ≤ {SAMPLES}")
    return frozenset(momentary)


def _compile_severity(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> tuple[tuple[tuple[Severity, Condition], ...], Severity]:
    table = finding.severity
    if not isinstance(table, SeverityTable):
        return (), table
    sources = {Severity.CRITICAL: table.critical, Severity.WARNING: table.warning}
    compiled = {level: checker.condition((*at, "severity", level.value), sources[level], names) for level in sources}
    return tuple((level, condition) for level, condition in compiled.items() if condition), table.else_
