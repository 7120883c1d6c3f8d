"""Updates the known faults of a host after each observation: opens, confirms, resolves and reopens them.

An observation finds a fault present, absent or undecided. Missing evidence never resolves a fault: it stays as it is.
Enough identical observations in a row move a fault to its next stage:

    none ─seen→ SEEN ─confirmed→ OPEN ─not seen→ GOING ─absence confirmed→ RESOLVED ─seen→ SEEN …

When a host is removed from the inventory, its faults become LEFT. If the host returns, they start again from nothing.
"""

import hashlib
import json
import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from types import MappingProxyType

from bot.core.durations import DAY
from bot.core.faults.fault import CHECKS_UNKNOWN, ENDED_STAGES, HOST_UNREAD, NETDIAG_PLAYBOOK, Fault, FaultStage
from bot.core.lean_model import share_equal, share_nothing
from bot.core.report.order import reasons_for_unknown, root_causes, symptoms_of
from bot.core.report.report import SEVERITY_RANK, HostReport, Severity
from bot.core.report.subject import describe_subject
from bot.core.text import sanitize_text


@dataclass(frozen=True, slots=True)
class FaultTuning:
    """Settings that decide when a fault opens, resolves, flaps and is notified."""

    open_after: int = 1
    """Consecutive sweeps that must see a fault before it is notified."""
    resolve_after: int = 1
    """Consecutive sweeps without the fault before it is resolved. Sweeps that cannot read the host do not count."""
    flap_changes: int = 4
    """A fault that opens and resolves this many times within `flap_window` is flapping, and is notified once."""
    flap_window: int = DAY
    remind_after: int = DAY
    horizon: int = 2 * DAY
    """A forecast is reported if the limit will be reached within this time."""
    least: str = "warning"
    """The lowest severity that is notified: info, warning or critical."""


MAX_CHANGES = 64
UNKNOWN_AFTER = 2
"""Consecutive observations after which unknown checks become a fault. A busy host may occasionally skip a check."""


@dataclass(frozen=True, slots=True)
class ObservedFault:
    """A fault as one observation saw it. `severity` is the worst of the fault and its symptoms."""

    fingerprint: str
    id: str
    playbook: str
    severity: Severity
    title: str = ""
    summary: str = ""
    under: str = ""
    params: Mapping[str, str] = field(default_factory=share_nothing)
    through: tuple[str, ...] = ()
    harm: str = ""
    relief: str = ""
    short: str = ""
    subject: Mapping[str, str] = field(default_factory=share_nothing)


@dataclass(frozen=True, slots=True)
class Observation:
    """The faults that a run found on a host, and those that are provably gone. All others are undecided."""

    host: str
    sights: Mapping[str, ObservedFault]
    gone: frozenset[str] = frozenset()
    begun: datetime | None = None
    """When its run started. A rollback after this supersedes the run's result."""


@dataclass(frozen=True, slots=True)
class CheckedScope:
    """What a run checked: its playbooks, each with the parameters given to it (none: the defaults).

    `fleet` holds the comparisons over time and between hosts, by the playbook name of their findings. Each depends on
    the `target` and the `playbooks` of the run. Such a finding is resolved only by a run with the same target that
    reads at least the same playbooks.
    """

    playbooks: Mapping[str, Mapping[str, str]]
    fleet: Mapping[str, Mapping[str, str]] = field(default_factory=dict)


def observe_faults(report: HostReport, asked: CheckedScope, known: Iterable[Fault]) -> Observation:
    if report.failure is not None:
        reason = sanitize_text(report.failure.reason)
        where = unreadable_host_fingerprint(report.host)
        observed = ObservedFault(
            where, HOST_UNREAD, NETDIAG_PLAYBOOK, Severity.WARNING, "Host could not be read", reason
        )
        return Observation(report.host, {where: observed})
    observed_faults = {
        observed.fingerprint: observed
        for observed in (*_observe_findings(report, asked), *_observe_unknown_checks(report))
    }
    gone = (
        fault.fingerprint
        for fault in known
        if fault.fingerprint not in observed_faults and _is_gone(fault, report, asked)
    )
    return Observation(report.host, observed_faults, frozenset(gone))


def _observe_findings(report: HostReport, asked: CheckedScope) -> Iterable[ObservedFault]:
    causes = {finding.fingerprint for finding in root_causes(report)}
    for finding in report.findings:
        cause = finding.fingerprint in causes
        folded = symptoms_of(report, finding) if cause else ()
        yield ObservedFault(
            fingerprint=finding.fingerprint,
            id=finding.id,
            playbook=finding.playbook,
            severity=min((part.severity for part in (finding, *folded)), key=SEVERITY_RANK.__getitem__),
            title=finding.title,
            summary=finding.summary,
            harm=finding.harm,
            relief=finding.relief,
            short=finding.short,
            under="" if cause else finding.explained_by or "",
            params=asked.playbooks.get(finding.playbook) or asked.fleet.get(finding.playbook) or share_nothing(),
            through=finding.through,
            subject=share_equal(describe_subject(finding, report.findings)),
        )


def _observe_unknown_checks(report: HostReport) -> Iterable[ObservedFault]:
    playbook_of = {part.id: part.playbook for part in report.undecided}
    found: dict[str, tuple[str, dict[str, None], dict[str, None]]] = {}
    for unknown in reasons_for_unknown(report):
        reason = sanitize_text(unknown.reason)
        where = unknown_checks_fingerprint(report.host, reason)
        _, probes, playbooks = found.setdefault(where, (reason, {}, {}))
        probes.update(dict.fromkeys(unknown.probes))
        playbooks.update(dict.fromkeys(playbook_of[check] for check in unknown.checks))
    for where, (reason, probes, playbooks) in found.items():
        depends_on = {"probes": " ".join(probes), "playbooks": " ".join(playbooks)}
        yield ObservedFault(
            where, CHECKS_UNKNOWN, NETDIAG_PLAYBOOK, Severity.WARNING, "Checks are unknown", reason, params=depends_on
        )


def unreadable_host_fingerprint(host: str) -> str:
    return _fingerprint(HOST_UNREAD, host)


def unknown_checks_fingerprint(host: str, reason: str) -> str:
    """The fingerprint of the fault "checks are unknown" for this reason. Numbers in the reason do not change it."""
    return _fingerprint(CHECKS_UNKNOWN, host, re.sub(r"[0-9]+", "#", reason))


def _fingerprint(*place: str) -> str:
    canonical = json.dumps([NETDIAG_PLAYBOOK, *place], separators=(",", ":"))
    return hashlib.sha256(canonical.encode("utf-8", "backslashreplace")).hexdigest()[:16]


def _is_gone(fault: Fault, report: HostReport, asked: CheckedScope) -> bool:
    if fault.id == HOST_UNREAD:
        return True
    if any(accepted.fingerprint == fault.fingerprint for accepted in report.expected):
        return False
    if fault.id == CHECKS_UNKNOWN:
        probes = {part.probe for part in report.coverage}
        return _was_all_read(fault, "probes", probes) and _was_all_read(fault, "playbooks", asked.playbooks)
    if fault.fingerprint in report.unclear or not _is_in_scope(fault, asked):
        return False
    if any((part.playbook, part.id) == (fault.playbook, fault.id) for part in report.undecided):
        return False
    checked = fault.id in report.healthy or any(accepted.id == fault.id for accepted in report.expected)
    return checked or any((found.playbook, found.id) == (fault.playbook, fault.id) for found in report.findings)


def _is_in_scope(fault: Fault, asked: CheckedScope) -> bool:
    if fault.playbook in asked.fleet:
        same = fault.params.get("target") == asked.fleet[fault.playbook].get("target")
        return same and _was_all_read(fault, "playbooks", asked.playbooks)
    params = asked.playbooks.get(fault.playbook)
    return params is not None and (not params or dict(params) == dict(fault.params))


def _was_all_read(fault: Fault, what: str, read: Collection[str]) -> bool:
    return set(fault.params.get(what, "").split()) <= set(read)


@dataclass(frozen=True, slots=True)
class StageChange:
    """The next stage: `then` after enough equal observations, `meanwhile` before that. `afresh` restarts the count."""

    meanwhile: FaultStage
    then: FaultStage
    afresh: bool = False


TRANSITIONS: Mapping[tuple[FaultStage | None, bool], StageChange] = MappingProxyType(
    {
        (None, True): StageChange(FaultStage.SEEN, FaultStage.OPEN, afresh=True),
        (FaultStage.SEEN, True): StageChange(FaultStage.SEEN, FaultStage.OPEN),
        (FaultStage.OPEN, True): StageChange(FaultStage.OPEN, FaultStage.OPEN),
        (FaultStage.GOING, True): StageChange(FaultStage.OPEN, FaultStage.OPEN, afresh=True),
        (FaultStage.RESOLVED, True): StageChange(FaultStage.SEEN, FaultStage.OPEN, afresh=True),
        (FaultStage.SEEN, False): StageChange(FaultStage.RESOLVED, FaultStage.RESOLVED, afresh=True),
        (FaultStage.OPEN, False): StageChange(FaultStage.GOING, FaultStage.RESOLVED, afresh=True),
        (FaultStage.GOING, False): StageChange(FaultStage.GOING, FaultStage.RESOLVED),
        (FaultStage.RESOLVED, False): StageChange(FaultStage.RESOLVED, FaultStage.RESOLVED),
        (FaultStage.LEFT, True): StageChange(FaultStage.SEEN, FaultStage.OPEN, afresh=True),
        (FaultStage.LEFT, False): StageChange(FaultStage.RESOLVED, FaultStage.RESOLVED, afresh=True),
    }
)

PRESENT_STAGES = frozenset({FaultStage.OPEN, FaultStage.GOING})


def update_seen_fault(fault: Fault | None, host: str, sight: ObservedFault, at: datetime, tuning: FaultTuning) -> Fault:
    if fault is not None and fault.stage is FaultStage.LEFT:  # a different machine may have this name now
        return update_seen_fault(None, host, sight, at, tuning).model_copy(update={"told": fault.told})
    step = TRANSITIONS[fault.stage if fault else None, True]
    streak = 1 if fault is None or step.afresh else fault.streak + 1
    stage = step.then if streak >= _required_observations(sight, tuning) else step.meanwhile
    fresh: dict[str, object] = {
        "host": host, "fingerprint": sight.fingerprint,  # use the new strings, or a fleet would hold two copies of each
        "id": sight.id, "playbook": sight.playbook, "title": sight.title, "summary": sight.summary, "last": at,
        "harm": sight.harm, "relief": sight.relief, "short": sight.short, "under": sight.under,
        "params": sight.params, "through": sight.through, "stage": stage, "streak": streak,
        "subject": sight.subject, "expected": False,
    }  # fmt: skip
    if fault is None:
        new = {"severity": sight.severity, "first": at, "since": at, "times": 0}
        fault = Fault.model_validate({**new, **fresh, "stage": FaultStage.SEEN})
    elif fault.stage is FaultStage.RESOLVED:
        fresh |= {"since": at, "severity": sight.severity, "shifting": 0}
    opened = stage in PRESENT_STAGES and fault.stage not in PRESENT_STAGES
    shifted = False
    if fault.stage is FaultStage.SEEN:
        fresh |= {"severity": sight.severity, "shifting": 0}
    elif fault.stage in PRESENT_STAGES:
        shifting, shifted = _check_severity_change(fault, sight, tuning)
        fresh |= {"shifting": shifting, "severity": sight.severity if shifted else fault.severity}
    fault = fault.model_copy(update={**fresh, "times": fault.times + opened})
    return _record_changes(fault, at, tuning, changed=opened, shifted=shifted)


def update_absent_fault(fault: Fault, at: datetime, tuning: FaultTuning) -> Fault:
    if fault.stage is FaultStage.LEFT:  # the host is back in the inventory, without the fault
        return fault.model_copy(update={"stage": FaultStage.RESOLVED, "streak": 1, "changes": (at,)})
    step = TRANSITIONS[fault.stage, False]
    streak = 1 if step.afresh else fault.streak + 1
    stage = step.then if streak >= tuning.resolve_after else step.meanwhile
    closed = stage is FaultStage.RESOLVED and fault.stage in PRESENT_STAGES
    return _record_changes(fault.model_copy(update={"stage": stage, "streak": streak}), at, tuning, changed=closed)


def update_removed_fault(fault: Fault, at: datetime) -> Fault:
    """Update a fault that is no longer checked: its host left the inventory, or its finding was disabled."""
    if fault.stage in ENDED_STAGES and not fault.flapping:
        return fault
    changes = (*fault.changes, at)[-MAX_CHANGES:] if fault.stage in PRESENT_STAGES else fault.changes
    return fault.model_copy(update={"stage": FaultStage.LEFT, "streak": 1, "changes": changes, "flapping": False})


def _required_observations(observed: ObservedFault, tuning: FaultTuning) -> int:
    return max(tuning.open_after, UNKNOWN_AFTER) if observed.id == CHECKS_UNKNOWN else tuning.open_after


def _check_severity_change(fault: Fault, observed: ObservedFault, tuning: FaultTuning) -> tuple[int, bool]:
    if observed.severity is fault.severity:
        return 0, False
    worse = SEVERITY_RANK[observed.severity] < SEVERITY_RANK[fault.severity]
    enough = fault.shifting + 1 >= (tuning.open_after if worse else tuning.resolve_after)
    return (0 if enough else fault.shifting + 1), enough


def _record_changes(fault: Fault, at: datetime, tuning: FaultTuning, *, changed: bool, shifted: bool = False) -> Fault:
    """Flapping starts at `flap_changes` changes within the window, and stops below half of that."""
    changes = share_equal((*fault.changes, at)[-MAX_CHANGES:]) if changed else fault.changes
    shifts = (*fault.shifts, at)[-MAX_CHANGES:] if shifted else fault.shifts
    recent = sum(change > at - timedelta(seconds=tuning.flap_window) for change in (*changes, *shifts))
    most = tuning.flap_changes
    flapping = most > 0 and (recent >= most or (fault.flapping and 2 * recent >= most))
    if (changes, shifts, flapping) == (fault.changes, fault.shifts, fault.flapping):
        return fault
    return fault.model_copy(update={"changes": changes, "shifts": shifts, "flapping": flapping})


def update_faults(
    known: Iterable[Fault], looks: Iterable[Observation], at: datetime, tuning: FaultTuning
) -> tuple[Fault, ...]:
    by_host: dict[str, dict[str, Fault]] = {}
    for fault in known:
        by_host.setdefault(fault.host, {})[fault.fingerprint] = fault
    for look_ in looks:
        here = by_host.setdefault(look_.host, {})
        for fingerprint in look_.gone & here.keys():
            cleared = here[fingerprint].model_copy(update={"cleared": look_.begun or at})
            here[fingerprint] = update_absent_fault(cleared, at, tuning)
        for fingerprint, observed in look_.sights.items():
            known_as = here.get(fingerprint)
            here[fingerprint] = update_seen_fault(
                known_as, look_.host, _keep_known_cause(known_as, observed, look_, here), at, tuning
            )
    return tuple(fault for here in by_host.values() for fault in here.values())


def _keep_known_cause(
    known_as: Fault | None, observed: ObservedFault, seen_now: Observation, here: Mapping[str, Fault]
) -> ObservedFault:
    """Keep a symptom under its known cause if this observation could not tell whether the cause is still present."""
    if known_as is None or observed.under or not known_as.under or known_as.under in seen_now.sights:
        return observed
    cause = here.get(known_as.under)
    return observed if cause is None or cause.stage in ENDED_STAGES else replace(observed, under=known_as.under)
