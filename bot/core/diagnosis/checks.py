"""Evaluates one check on a snapshot. A row is one item in one sample; an unknown row never counts as false."""

from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from functools import cached_property
from types import MappingProxyType
from typing import Any

from bot.core.cel.expression import Truth
from bot.core.cel.functions import HOST_NETNS
from bot.core.cel.values import MAX_WEIGHT, check_plain_value
from bot.core.cel.variables import Computed, VariableValues
from bot.core.playbook.expects import EXPECT, bind_expected
from bot.core.playbook.names import HOST
from bot.core.playbook.playbook import Confirmation, FindingCheck, MeasureRule, Playbook
from bot.core.report.fingerprint import compute_fingerprint
from bot.core.report.report import ManualStep
from bot.core.text import sanitize_text
from bot.core.visit.probe import PartialFacts, Unknown, qualify_reason
from bot.core.visit.snapshot import ProbeOutcome, Snapshot

_NONE: Mapping[str, Computed] = MappingProxyType({})
_EACH_WEIGHT = 5_000_000
"""The size limit for a check's list. The probes already bound the size of the facts."""
_MAX_LOG_SECONDS = 86_400.0
_LOG_OVERLAP = 60.0
"""A log is read at some point during a visit, so the search reaches a little beyond the previous one."""


@dataclass(frozen=True)
class CheckedItem:
    """One item in one sample: whether `when` is true, and the scope that identifies the item."""

    check: FindingCheck
    world: VariableValues
    truth: Truth
    place: Mapping[str, Any]
    """The scope as it was read."""

    @property
    def scope(self) -> Mapping[str, Any]:
        return clean_values(self.place)

    @cached_property
    def fingerprint(self) -> str:
        return compute_fingerprint(self.check.playbook, self.check.id, self.world.host, self.place)

    def render_steps(self) -> tuple[ManualStep, ...]:
        """The manual steps that have a text for this item."""
        world = self.world
        return tuple(
            ManualStep(say=step.say.render(world), on=step.on.render(world), run=step.run.render_command(world))
            for step in self.check.words.by_hand
            if (text := step.say.value(world)) and not isinstance(text, Unknown)
        )

    def render_inspect(self) -> tuple[str, ...]:
        """The commands that show this item's evidence. One is omitted if a value or its namespace is unknown."""
        commands = []
        for rule in self.check.inspect:
            if rule.when and rule.when.truth(self.world) is not True:
                continue
            command = rule.run.render_command(self.world)
            prefix = _enter_namespace(rule.netns.value(self.world), self.world) if rule.netns else ""
            if command and prefix is not None:
                commands.append(prefix + command)
        return tuple(commands)


def _enter_namespace(netns: object, world: VariableValues) -> str | None:
    """The prefix that runs a command in a network namespace: empty for the host's, and None for an unknown one."""
    if netns == HOST_NETNS:
        return ""
    namespaces = world.values.get("netns", {}).get("namespaces", {})
    if not isinstance(netns, str) or netns not in namespaces:
        return None
    return "" if namespaces[netns]["host"] else f"nsenter -t {namespaces[netns]['pid']} -n "


@dataclass(slots=True)
class CheckOutcome:
    """The result of a check: the rows that are findings, by fingerprint, and the reasons why others are undecided.

    `absent` says why a row does not apply to this host. `clear` means that everything readable was healthy, and only
    the unreadable part is undecided.
    """

    found: dict[str, CheckedItem] = field(default_factory=dict)
    unknown: list[str] = field(default_factory=list)
    absent: list[str] = field(default_factory=list)
    clear: bool = False

    def doubt(self, reason: Unknown | str) -> None:
        text, applies = (reason.reason, reason.applies) if isinstance(reason, Unknown) else (reason, True)
        reasons = self.unknown if applies else self.absent
        if text not in reasons:
            reasons.append(text)


@dataclass(frozen=True)
class PlainFacts:
    """The facts of a snapshot as plain values. Momentary probes have one value for each sample."""

    host: str
    plain: Mapping[str, tuple[Any, ...] | Unknown]
    expect: Mapping[str, Any] | Unknown = field(default_factory=dict)
    """What the inventory expects, or why that is not known. A part may be Unknown, too."""
    unseen: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """By probe, the parts that it could not read (`PartialFacts`)."""
    expect_at: Mapping[str, str] = field(default_factory=dict)
    labels: Mapping[str, str] = field(default_factory=dict)
    groups: tuple[str, ...] = ()
    previous_seconds_ago: float | None = None

    @staticmethod
    def of(snapshot: Snapshot, probes: Set[str] | None = None) -> "PlainFacts":
        """Convert the facts of all probes, or of these, once for the whole diagnosis."""
        chosen = snapshot.outcomes.keys() if probes is None else probes
        plain = {name: _dump_facts(name, outcome) for name, outcome in snapshot.outcomes.items() if name in chosen}
        return PlainFacts(
            snapshot.host,
            plain,
            snapshot.expect,
            collect_unseen(snapshot),
            snapshot.expect_at,
            snapshot.labels,
            snapshot.groups,
            snapshot.previous.seconds_ago if snapshot.previous else None,
        )

    def expected_by(self, playbook: Playbook) -> "PlainFacts":
        if not playbook.expects or isinstance(self.expect, Unknown):
            return self
        return replace(self, expect=bind_expected(playbook, self.expect, self.expect_at))

    @cached_property
    def newest(self) -> VariableValues:
        ago = self.previous_seconds_ago
        host = {
            "name": self.host,
            "labels": dict(self.labels),
            "groups": list(self.groups),
            "previous_visit_seconds_ago": ago,
            "log_seconds": 0.0 if ago is None else min(ago + _LOG_OVERLAP, _MAX_LOG_SECONDS),
        }
        values: dict[str, Any] = {HOST: host}
        missing: dict[str, Unknown] = {}
        for probe, outcome in self.plain.items():
            if isinstance(outcome, Unknown):
                missing[probe] = outcome
            else:
                values[probe] = outcome[-1]
        world = VariableValues(values, missing, self.host)
        if isinstance(self.expect, Unknown):
            return world.bind({EXPECT: self.expect})
        unset = {f"{EXPECT}.{name}": value for name, value in self.expect.items() if isinstance(value, Unknown)}
        return world.bind({EXPECT: {k: v for k, v in self.expect.items() if not isinstance(v, Unknown)}, **unset})

    def world(
        self, params: Mapping[str, Any], momentary: frozenset[str] = frozenset(), sample: int = -1
    ) -> VariableValues:
        """The values at one sample of the momentary probes, with the latest values of all other probes.

        All checks of a host share this object, so it holds the parameters of the most recent call.
        """
        world = self._worlds.get((momentary, sample)) if momentary else self.newest
        if world is None:
            then = {name: found[sample] for name in momentary if isinstance(found := self.plain.get(name), tuple)}
            world = self._worlds[momentary, sample] = self.newest.bind(then) if then else self.newest
        world.values["params"] = params
        return world

    @cached_property
    def _worlds(self) -> dict[tuple[frozenset[str], int], VariableValues]:
        return {}

    def worlds(self, params: Mapping[str, Any], momentary: frozenset[str]) -> Sequence[VariableValues]:
        sizes = [len(outcome) for name in momentary if isinstance(outcome := self.plain.get(name), tuple)]
        return [self.world(params, momentary, sample) for sample in range(-min(sizes, default=0), 0)]

    def missing(self, probes: frozenset[str]) -> Sequence[Unknown]:
        outcomes = [self.plain.get(name, Unknown(f"{name} was not run")) for name in sorted(probes)]
        return [outcome for outcome in outcomes if isinstance(outcome, Unknown)]


def collect_unseen(snapshot: Snapshot) -> Mapping[str, tuple[str, ...]]:
    return {
        probe: tuple(qualify_reason(probe, reason) for reason in outcome[-1].unseen)
        for probe, outcome in snapshot.outcomes.items()
        if isinstance(outcome, tuple) and outcome and isinstance(outcome[-1], PartialFacts) and outcome[-1].unseen
    }


def _dump_facts(probe: str, outcome: ProbeOutcome) -> tuple[Any, ...] | Unknown:
    if isinstance(outcome, Unknown):
        return Unknown(qualify_reason(probe, outcome.reason), applies=outcome.applies)
    return tuple(facts.model_dump(mode="json") for facts in outcome) or Unknown(f"{probe}: no sample was taken")


def evaluate_check(
    check: FindingCheck, seen: PlainFacts, params: Mapping[str, Any], lets: Mapping[str, Computed] = _NONE
) -> CheckOutcome:
    """Evaluate a check, with extra values `lets`. Findings from partial facts stand, unless it needs complete ones."""
    part = _evaluate_rows(check, seen, params, lets)
    hidden = [text for probe in sorted(check.hidden_by & seen.unseen.keys()) for text in seen.unseen[probe]]
    if not hidden:
        return part
    is_absent = part.absent and not part.found and not part.unknown
    if is_absent and _is_beside_the_point(check, seen.world(params).bind({}, lets)):
        return part
    judgement = CheckOutcome({} if check.whole else part.found, absent=part.absent)
    judgement.clear = not (part.found or part.unknown or part.absent)
    for reason in (*hidden, *part.unknown):
        judgement.doubt(reason)
    return judgement


def explain_missing_subject(check: FindingCheck, seen: PlainFacts, params: Mapping[str, Any]) -> str | None:
    """Why the host has nothing for this check to examine. None if it has, or if that is unknown."""
    applies = check.applies.truth(seen.world(params)) if check.applies else True
    if applies is False:
        return "this host has nothing that it checks"
    if isinstance(applies, Unknown) and not applies.applies:
        return sanitize_text(applies.reason, 300)
    return None


def has_no_items(check: FindingCheck, seen: PlainFacts) -> bool:
    return check.each is not None and check.each.path != () and check.each.looked_up(seen.newest) in ([], {})


def _is_beside_the_point(check: FindingCheck, world: VariableValues) -> bool:
    """Whether a check would not apply even with complete facts, for example if the inventory expects nothing."""
    first = next(bind_items(check, world), None)
    return check.each is None or (isinstance(first, Unknown) and not first.applies)


def _evaluate_rows(
    check: FindingCheck, seen: PlainFacts, params: Mapping[str, Any], lets: Mapping[str, Computed]
) -> CheckOutcome:
    judgement = CheckOutcome()
    if check.confirm:
        if has_no_items(check, seen):
            return judgement
        missing = seen.missing(check.momentary)
        for reason in missing:
            judgement.doubt(reason)
        if not missing:
            _confirm_samples(judgement, check, check.confirm, seen.worlds(params, check.momentary))
        return judgement
    world = seen.world(params).bind({}, lets) if lets else seen.world(params)
    for row in evaluate_items(check, world):
        if isinstance(row, Unknown):
            judgement.doubt(row)
        elif isinstance(row.truth, Unknown):
            judgement.doubt(_add_inventory_line(row.truth, check, seen))
        else:
            judgement.found.setdefault(row.fingerprint, row)
    return judgement


def _add_inventory_line(reason: Unknown, check: FindingCheck, seen: PlainFacts) -> Unknown:
    """Point to the inventory line that the item came from, unless a missing probe is the cause."""
    if check.each is None or check.each.path[:1] != (EXPECT,) or reason in seen.plain.values():
        return reason
    place = seen.expect_at.get("".join(check.each.path[1:2]), "")
    return replace(reason, reason=f"{reason.reason} ({place})") if place else reason


def _confirm_samples(
    judgement: CheckOutcome, check: FindingCheck, confirm: Confirmation, worlds: Sequence[VariableValues]
) -> None:
    """Count the agreeing samples of each scope. Undecided if samples are missing or unknown rows could decide."""
    votes: dict[str, list[CheckedItem]] = {}
    for world in worlds[-confirm.of :]:
        cast: dict[str, CheckedItem] = {}
        for row in evaluate_items(check, world):
            if isinstance(row, Unknown):
                judgement.doubt(row)
            elif row.fingerprint not in cast or row.truth is True:
                cast[row.fingerprint] = row
        for known, row in cast.items():
            votes.setdefault(known, []).append(row)
    for known, ballot in votes.items():
        agreed = [row for row in ballot if row.truth is True]
        if len(agreed) >= confirm.needed:
            judgement.found[known] = agreed[-1]
        elif len(ballot) >= confirm.needed:
            for row in ballot:
                if isinstance(row.truth, Unknown):
                    judgement.doubt(row.truth)
    if len(worlds) < confirm.of:
        judgement.doubt(f"{len(worlds)} of {confirm.of} samples were taken")


def evaluate_items(
    check: FindingCheck, world: VariableValues, *, holding: bool = True
) -> Iterator[CheckedItem | Unknown]:
    """Yield the items that `where` selects (with `holding`, unless `when` is false), or Unknown for unlisted ones."""
    for here in bind_items(check, world):
        if isinstance(here, Unknown):
            yield here
            continue
        applies = check.where.truth(here) if check.where else True
        if applies is False:
            continue
        truth = check.when.truth(here)
        if isinstance(applies, Unknown) and truth is not False:
            truth = applies
        if holding and truth is False:
            continue
        scope = {key: expression.value(here) for key, expression in check.scope.items()}
        unknown = next((value for value in scope.values() if isinstance(value, Unknown)), None)
        if unknown is not None:
            yield unknown
        else:
            # copying is only needed for rows that are used later
            kept = here.bind({}) if truth is True or not holding else here
            yield CheckedItem(check, kept, truth, scope)


def bind_items(check: FindingCheck | MeasureRule, world: VariableValues) -> Iterator[VariableValues | Unknown]:
    """Yield the values for each item, reusing one object. A check without `each` has a single unnamed item."""
    items: Iterable[Sequence[Any]] = ((),)
    if check.each is not None:
        listed = check.each.looked_up(world) if check.each.path else check.each.value(world, weight=_EACH_WEIGHT)
        if isinstance(listed, dict) and len(check.names) == 2:  # noqa: PLR2004 - key and value
            items = listed.items()
        elif isinstance(listed, list) and len(check.names) == 1:
            items = zip(listed, strict=True)
        elif listed in ([], {}):
            return  # the inventory may write an empty value in either form
        else:
            fault = "was not read" if listed is None else "is not a list or map of the expected form"
            yield listed if isinstance(listed, Unknown) else Unknown(f"{check.each.source} {fault}")
            return
    yield from world.bind_each(check.names, items, check.lets)


def clean_values(values: Mapping[str, Any]) -> Mapping[str, Any]:
    """Prepare values for display and JSON: sanitise text, round to three places, and explain missing evidence."""
    return {key: _clean_value(value) for key, value in values.items()}


def _clean_value(value: Any) -> Any:
    if isinstance(value, Unknown):
        return f"unknown: {sanitize_text(value.reason)}"
    if isinstance(value, str):
        return sanitize_text(value)
    if isinstance(value, float):
        return round(value, 3)
    if isinstance(value, list):
        return [_clean_value(item) for item in value]
    if isinstance(value, dict):
        return {sanitize_text(str(key)): _clean_value(item) for key, item in value.items()}
    return value


def collect_evidence(check: FindingCheck, world: VariableValues) -> Mapping[str, Any]:
    """The values that prove the finding and show the effect of a change. They are stored, so their size is limited."""
    return clean_values(
        {key: check_plain_value(expression.value(world), MAX_WEIGHT) for key, expression in check.evidence.items()}
    )


def find_item(found: Sequence[CheckedItem | Unknown], fingerprint: str) -> CheckedItem | None:
    same = [row for row in found if isinstance(row, CheckedItem) and row.fingerprint == fingerprint]
    return next((row for row in same if row.truth is True), same[0] if same else None)
