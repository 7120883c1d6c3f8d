"""Takes evidence away from findings whose fault is there, and tells what the diagnosis says then.

The faults are those of the playbooks' own cases. What can be missing is derived, so that it holds for every finding:

- a probe that its condition rests on gives no facts, only a part of them, or fewer samples
- a value that its condition reads is null, a counter or setting has no such name on this kernel or began anew, or a map
  has no entry of the namespace
- in a recorded case, the host does not have one of the files that a probe asks for by name
- the other hosts of the run could not be read, or there are none

`python -m tests.playbooks.evidence [WORD…]` prints the table, or the rows that have all of these words.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from pathlib import Path
from types import NoneType
from typing import Any, get_args

from pydantic import BaseModel

from bot.adapters.files.playbooks import cases
from bot.core.playbook.case import PlaybookCase
from bot.core.playbook.playbook import FindingCheck, Playbook
from bot.core.visit.probe import NULL_MEANS_ABSENT, Facts, PartialFacts, Reading, Unknown
from bot.core.visit.recording import load_recording
from bot.core.visit.snapshot import Snapshot
from tests.fakes.missing import without_each_file
from tests.playbooks.shipped import PROBES, load_shipped, read_cases

ANSWERS = ("healthy", "undecided", "not applicable", "found")
"""What can be said of a finding, the worst first."""


@dataclass(frozen=True, slots=True)
class Row:
    """What is said of a finding whose fault is there, without some evidence."""

    playbook: str
    finding: str
    removed: str
    verdict: str
    case: str
    reason: str = ""

    def __str__(self) -> str:
        return f"{self.playbook:14} {self.finding:28} {self.removed:52} {self.verdict:14} {self.reason}".rstrip()


def make_table(playbook: Playbook) -> Sequence[Row]:
    """Every finding of a playbook without each evidence that it rests on. Of several cases the worst answer counts."""
    worst: dict[tuple[str, str], Row] = {}
    for check in playbook.checks:
        single_check = replace(playbook, checks=(check,), measures=())
        for file, case in read_cases(playbook.name).items():
            if all(found.id != check.id for found in case.expect.findings):
                continue
            original = cases.replay_visit(case, file, playbook, PROBES)
            for removed, other, snapshot in _remove_evidence(check, case, file, playbook, original):
                verdict, reason = _evaluate(single_check, check, other, file, snapshot)
                row = Row(playbook.name, check.id, removed, verdict, file.stem, reason)
                previous = worst.setdefault((check.id, removed), row)
                if ANSWERS.index(verdict) < ANSWERS.index(previous.verdict):
                    worst[check.id, removed] = row
    return list(worst.values())


def _evaluate(
    playbook: Playbook, check: FindingCheck, case: PlaybookCase, file: Path, snapshot: Snapshot
) -> tuple[str, str]:
    report = cases.diagnose_case_snapshot(snapshot, case, file, playbook, PROBES)
    if any(found.id == check.id for found in report.findings):
        return "found", ""
    if report.undecided:
        return "undecided", report.undecided[0].reason
    return ("not applicable", "") if check.id in report.not_applicable else ("healthy", "")


Visit = tuple[str, PlaybookCase, Snapshot]


def _remove_evidence(
    check: FindingCheck, case: PlaybookCase, file: Path, playbook: Playbook, original: Snapshot
) -> Iterator[Visit]:
    for probe in sorted(check.required_probes):
        outcome = original.outcomes[probe]
        if isinstance(outcome, Unknown):
            continue
        for removed, remaining in _reduce_facts(check, probe, outcome):
            yield f"{probe}{removed}", case, replace(original, outcomes={**original.outcomes, probe: remaining})
    for removed, readings in _missing_files(check, case, file):
        reduced = case.model_copy(update={"readings": {**case.readings, **readings}})
        yield removed, reduced, cases.replay_visit(reduced, file, playbook, PROBES)
    if check.across:
        unread = tuple(other.model_copy(update={"facts": {}, "unknown": "no answer"}) for other in case.others)
        yield "the other hosts do not answer", case.model_copy(update={"others": unread}), original
        yield "no other host was asked", case.model_copy(update={"others": ()}), original


def _reduce_facts(
    check: FindingCheck, probe: str, outcome: tuple[Facts, ...]
) -> Iterator[tuple[str, tuple[Facts, ...] | Unknown]]:
    yield "", Unknown("taken away")
    if isinstance(outcome[-1], PartialFacts):
        yield " in part", tuple(facts.model_copy(update={"unseen": ["taken away"]}) for facts in outcome)
    if probe in check.momentary_probes:
        yield ", one sample", outcome[:1]
    read = _list_references(check)
    found = dict.fromkeys(chain.from_iterable(_list_evidence(facts) for facts in outcome))
    for removed in found:
        is_iterated = removed.empties and check.each and ".".join((probe, *removed.path)) in check.each.source
        if removed.read_by(*read) and not is_iterated:
            yield (
                f" {removed}",
                tuple(type(facts).model_validate(removed.remove_from(facts.model_dump())) for facts in outcome),
            )


_TEXT = re.compile(r'"([^"]*)"|\'([^\']*)\'')


def _list_references(check: FindingCheck) -> tuple[frozenset[str], frozenset[str]]:
    """The names and the texts in the expressions that decide a check."""
    conditions = (check.where, check.when)
    deciding = [check.each, *check.lets.values(), *(found.expression for found in conditions if found)]
    source = " ".join(expression.source for expression in deciding if expression)
    texts = frozenset("".join(found) for found in _TEXT.findall(source))
    return frozenset(re.findall(r"\.(\w+)", _TEXT.sub("", source))), texts


@dataclass(frozen=True, slots=True)
class Evidence:
    """One value in the facts of a probe that a host may not have. `*` in its path stands for every item."""

    path: tuple[str, ...]
    lists: tuple[str, ...] = ()
    """The maps that have an entry of this name; empty for a field that may be null."""
    suffix: str = ""
    empties: bool = False
    """Whether it is a map that has no entries then, rather than a value that is null."""

    def __str__(self) -> str:
        return f"{'.'.join(part for part in self.path if part != '*')}{self.suffix}"

    def read_by(self, names: frozenset[str], texts: frozenset[str]) -> bool:
        """Whether expressions with these names and texts read it. A text may be a part of the name of a setting."""
        name = self.path[-1]
        if not self.lists:
            return name in names
        return any(text == name or (text.startswith(".") and name.endswith(text)) for text in texts)

    def remove_from(self, facts: dict[str, Any]) -> dict[str, Any]:
        """The dumped facts without it."""
        *parents, name = self.path
        for node in _walk(facts, parents):
            if not self.lists:
                node[name] = {} if self.empties else None
            for entries in self.lists:
                (node[entries] if entries else node).pop(name, None)
        return facts


def _walk(node: Any, parents: Sequence[str]) -> Iterator[dict[str, Any]]:
    if not parents:
        yield node
    elif parents[0] != "*":
        yield from _walk(node[parents[0]], parents[1:])
    else:
        for item in node.values() if isinstance(node, dict) else node:
            yield from _walk(item, parents[1:])


_COUNTED = ("value", "delta", "rate")


def _list_evidence(node: Any, parents: tuple[str, ...] = ()) -> Iterator[Evidence]:
    """What may be missing: fields that may be null, and entries of maps by name, unless a missing one means none."""
    if isinstance(node, BaseModel):
        yield from _list_fields(node, parents)
    elif isinstance(node, Mapping):
        for name, value in node.items():
            if isinstance(value, bool | int | float | str):
                yield Evidence((*parents, name), ("",))
            else:
                yield from _list_evidence(value, (*parents, "*"))
    elif isinstance(node, list):
        for item in node:
            yield from _list_evidence(item, (*parents, "*"))


def _list_fields(facts: BaseModel, parents: tuple[str, ...]) -> Iterator[Evidence]:
    fields = dict(type(facts).model_fields)
    if all(name in fields for name in _COUNTED):
        for name in {**getattr(facts, _COUNTED[0]), **getattr(facts, _COUNTED[1])}:
            yield Evidence((*parents, name), _COUNTED)
            yield Evidence((*parents, name), _COUNTED[1:], " since it began anew")
        fields = {name: field for name, field in fields.items() if name not in _COUNTED}
    for name, field in fields.items():
        value = getattr(facts, name)
        if value is None or NULL_MEANS_ABSENT in field.metadata:
            continue
        if NoneType in get_args(field.annotation):
            yield Evidence((*parents, name))
        if isinstance(value, Mapping) and any(isinstance(entry, BaseModel | dict) for entry in value.values()):
            yield Evidence((*parents, name), suffix=" has no entry", empties=True)
        yield from _list_evidence(value, (*parents, name))


def _missing_files(
    check: FindingCheck, case: PlaybookCase, file: Path
) -> Iterator[tuple[str, Mapping[str, tuple[Reading, ...]]]]:
    """The readings of a recorded case that change when the host lacks a file."""
    recorded = load_recording((file.parent / case.recording).read_text()).probes if case.recording else {}
    readings = {**recorded, **case.readings}
    for probe in sorted(check.required_probes & readings.keys() - case.facts.keys()):
        for name, remaining in without_each_file(PROBES[probe], readings[probe]):
            yield f"{probe} without {name}", {probe: remaining}


def main(words: Sequence[str]) -> None:
    """Print the rows that have all of these words, and how many there are of each answer."""
    rows = [row for playbook in load_shipped().values() for row in make_table(playbook)]
    chosen = [row for row in rows if all(word in str(row) for word in words)]
    for row in chosen:
        print(row)
    counts = Counter(row.verdict for row in chosen)
    print(f"{len(chosen)} rows:", ", ".join(f"{counts[answer]} {answer}" for answer in ANSWERS))


if __name__ == "__main__":
    main(sys.argv[1:])
