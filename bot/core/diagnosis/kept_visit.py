"""Keeps the facts that cross-host checks need until every host of the run has been read."""

import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from pydantic_core import from_json, to_json

from bot.core.cel.expression import Expression
from bot.core.cel.functions import HOST_NETNS
from bot.core.diagnosis.checks import PlainFacts
from bot.core.hosts.host import Host, HostFailure
from bot.core.lean_model import share_equal
from bot.core.playbook.playbook import FindingCheck, Playbook
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import VisitResult

_IMPLICIT_GROUPS = frozenset({"all", "ungrouped"})


_SHORT = 500
"""Values below this many bytes are not worth compressing."""


def _pack_facts(facts: tuple[Any, ...]) -> bytes:
    written = to_json(facts, inf_nan_mode="constants")
    return share_equal(written) if len(written) < _SHORT else zlib.compress(written, 1)


def unpack_facts(packed: bytes) -> tuple[Any, ...]:
    return tuple(from_json(packed if packed.startswith(b"[") else zlib.decompress(packed)))


class _PackedFacts(Mapping[str, tuple[Any, ...] | Unknown]):
    """Facts by probe, compressed to about a tenth of their size and unpacked on access."""

    __slots__ = ("_kept", "_unpack")

    def __init__(
        self, plain: Mapping[str, tuple[Any, ...] | Unknown], unpack: Callable[[bytes], tuple[Any, ...]]
    ) -> None:
        self._unpack = unpack
        self._kept = {
            probe: facts if isinstance(facts, Unknown) else _pack_facts(facts) for probe, facts in plain.items()
        }

    def __getitem__(self, probe: str) -> tuple[Any, ...] | Unknown:
        kept = self._kept[probe]
        return self._unpack(kept) if isinstance(kept, bytes) else kept

    def __iter__(self) -> Iterator[str]:
        return iter(self._kept)

    def __len__(self) -> int:
        return len(self._kept)


@dataclass(frozen=True, slots=True)
class KeptVisit:
    """What is kept of one host's visit until every host of the run has been read."""

    host: str
    groups: frozenset[str]
    began: datetime
    ended: datetime
    seen: PlainFacts | Unknown
    labels: Mapping[str, str] = field(default_factory=dict)
    member_of: tuple[str, ...] = ()

    def pack(self, unpack: Callable[[bytes], tuple[Any, ...]]) -> "KeptVisit":
        """Compress the visit, since a run keeps one per host. `unpack` is `unpack_facts`, optionally cached."""
        if isinstance(self.seen, Unknown):
            return self
        return replace(self, seen=replace(self.seen, plain=_PackedFacts(self.seen.plain, unpack)))

    def select(self, probes: Set[str]) -> "KeptVisit":
        if isinstance(self.seen, Unknown):
            return self
        plain = {probe: facts for probe, facts in self.seen.plain.items() if probe in probes}
        return replace(self, seen=replace(self.seen, plain=plain))

    def unpack(self) -> "KeptVisit":
        if isinstance(self.seen, Unknown):
            return self
        return replace(self, seen=replace(self.seen, plain={**self.seen.plain}))

    def near(self, other: "KeptVisit") -> bool:
        """Whether the hosts are comparable: they share a group, or this host is in no group."""
        return not self.groups or not self.groups.isdisjoint(other.groups)

    def expected_by(self, playbook: Playbook) -> "KeptVisit":
        seen = self.seen if isinstance(self.seen, Unknown) else self.seen.expected_by(playbook)
        return self if seen is self.seen else replace(self, seen=seen)

    def list_values(self, expression: Expression, params: Mapping[str, Any]) -> Sequence[Any] | Unknown:
        if isinstance(self.seen, Unknown):
            return self.seen
        found = expression.value(self.seen.world(params))
        return found if isinstance(found, Unknown) else list(dict.fromkeys(_flatten(found)))

    def read_again(self, newer: "KeptVisit") -> "KeptVisit":
        """Merge in a later visit that re-read some of the probes."""
        if isinstance(self.seen, Unknown) or isinstance(newer.seen, Unknown):
            return self
        before = {probe: why for probe, why in self.seen.unseen.items() if probe not in newer.seen.plain}
        seen = replace(self.seen, plain={**self.seen.plain, **newer.seen.plain}, unseen={**before, **newer.seen.unseen})
        return replace(newer, seen=seen)

    def meets(self, other: "KeptVisit") -> bool:
        """Whether both hosts were read at the same time. Otherwise an address that moved would be seen on both."""
        return self.began <= other.ended and other.began <= self.ended


def _flatten(value: Any) -> Iterator[Any]:
    if isinstance(value, list):
        for item in value:
            yield from _flatten(item)
    elif not isinstance(value, dict) and value not in {None, ""}:
        yield value


def probes_to_keep(playbooks: Iterable[Playbook]) -> frozenset[str]:
    return frozenset(name for book in playbooks for check in book.checks if check.across for name in list_names(check))


def list_names(check: FindingCheck) -> Iterable[str]:
    conditions = [check.applies, check.where, check.when, *(condition for _, condition in check.rungs)]
    conditions += [rule.when for rule in check.inspect]
    templates = (check.say, check.because, *check.words.templates, *(rule.run for rule in check.inspect))
    namespaces = [rule.netns for rule in check.inspect if rule.netns]
    expressions = [
        check.each,
        check.age,
        *(check.match or ()),
        *(condition.expression for condition in conditions if condition),
        *check.lets.values(), *check.scope.values(), *check.evidence.values(),
        *(part for template in templates for part in template.expressions),
        *namespaces,
    ]  # fmt: skip
    for expression in expressions:
        if expression:
            yield from expression.names
            yield from expression.reads
            if expression.reads and HOST_NETNS in expression.source:
                yield "netns"  # resolves "host" to a namespace id
    if namespaces:
        yield "netns"
    yield from check.across


def keep_visit(host: Host, visit: VisitResult, probes: frozenset[str], now: datetime) -> KeptVisit:
    groups = frozenset(host.groups) - _IMPLICIT_GROUPS
    if isinstance(visit, HostFailure):
        reason = Unknown(f"{host.name} could not be read: {visit.reason}")
        return KeptVisit(host.name, groups, now, now, reason, host.labels, host.groups)
    ended = visit.taken + timedelta(seconds=visit.seconds)
    return KeptVisit(host.name, groups, visit.taken, ended, PlainFacts.of(visit, probes), host.labels, host.groups)
