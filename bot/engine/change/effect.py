"""Verifies that a change removed the symptom, because an applied setting is not necessarily effective.

The playbook that reported the finding reads the host again, and its values for the same scope are compared. If the
finding remains, the next step is proposed for approval. If it is gone but the same users are still affected, the change
has not resolved it (`bot.core.diagnosis.remaining_harm`). A fix for a broken path is verified by retesting the path
(`bot.engine.change.path_remedy`).
"""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from bot.core.change.approval import ChangeRecord, ChangeState, Effect, Transitioned, mark_reverted, record_effect
from bot.core.change.change import Change, FollowUp
from bot.core.change.wording import UNFINISHED, WATCH, describe_measures, join_measures
from bot.core.diagnosis.diagnosis import diagnose_snapshot, measure_evidence
from bot.core.diagnosis.increase import read_totals
from bot.core.diagnosis.remaining_harm import (
    causes_of,
    find_lost_proof,
    find_remaining_harm,
    find_remaining_measure,
    units_of,
)
from bot.core.errors import NetdiagError
from bot.core.hosts.host import HostFailure
from bot.core.people import actor_of_key
from bot.core.playbook.playbook import Playbook
from bot.core.report.report import Finding
from bot.core.timestamps import parse_timestamp
from bot.core.visit.snapshot import Snapshot
from bot.core.visit.totals import FixedFinding
from bot.engine.change.context import ChangeContext
from bot.engine.change.path_remedy import prove_by_path, read_question, recall_run
from bot.engine.change.propose import ProposalRequest, offer_of_follow_up, propose_change
from bot.engine.ports import value_kinds

MAX_VISITS = 2
"""Visits before a symptom counts as persistent or unknown: a queue needs time to drain, and a host to respond."""

EVIDENCE_KEPT = timedelta(days=30)
"""The minimum retention of the data needed for verification (`bot.engine.ports.value_kinds`)."""


async def check_effect(bench: ChangeContext, record: ChangeRecord, *, ended: str = "") -> ChangeRecord:
    """Read the host again and store what happened to the symptom. Runs once, and only for a DONE change.

    A multi-step change is verified as a whole after its last step. If it ended early, `ended` gives the reason, and the
    steps that remain applied are verified (`bot.engine.change.sequence`).

    Raises JournalDown if the result cannot be stored. The check is then repeated later.
    """
    change = record.change
    if record.state is not ChangeState.DONE or record.effect_note:
        return record
    if change.reverts is not None:
        by, why = change.id, change.reason
        await bench.journal.transact(change.reverts, lambda at: mark_reverted(at, by, bench.clock.now(), why=why))
    if (change.later and not ended) or not await _claim_effect_check(bench, change.id):
        return record
    if change.reverts is not None:
        undone = f"change {change.reverts} was rolled back"
        return await _store_effect(bench, record, Effect.NOT_CHECKED, undone, ended=ended)
    if not change.playbook:
        return await _store_effect(bench, record, Effect.NOT_MEASURED, NOTHING_TO_MEASURE, ended=ended)
    run = await recall_run(bench, record)
    try:
        if question := read_question(change, run):
            return await _store_effect(bench, record, *await prove_by_path(bench, record, question), ended=ended)
        seen = await _observe_symptom(bench, record, run.get("params", {}))
    except NetdiagError as error:
        seen = SymptomState(Effect.UNKNOWN, f"not checked: {error}")
    effect, note, follow_up = seen.effect, seen.note, None
    if change.then is not None and seen.persists is not None and not ended:
        effect, note, follow_up = await _propose_next_step(bench, record, change.then, seen)
    return await _store_effect(bench, record, effect, note, follow_up, measures=seen.measures, ended=ended)


async def _claim_effect_check(context: ChangeContext, change: str) -> bool:
    """Claim the verification. If the claiming process dies, another takes over after the lease."""
    for generation in range(3):
        key = f"{change}/{generation}"
        now = context.clock.now().timestamp()
        if await context.journal.remember(value_kinds.EFFECT, key, {"owner": context.owner, "at": now}):
            return True
        before = await context.journal.recall(value_kinds.EFFECT, key) or {}
        if abs(now - float(before.get("at", now))) < CHECK_LEASE:  # a later time is from a clock that was set back
            return False
    return False


NOTHING_TO_MEASURE = "it was requested directly, so there is no symptom to measure"

Measures = tuple[tuple[str, str], ...]
"""Labelled before-and-after values (`bot.core.change.wording.describe_measures`)."""

CHECK_LEASE = 120.0
"""Seconds after which another process checks an effect that still has no result."""


@dataclass(frozen=True, slots=True)
class SymptomState:
    """The state of the symptom after the change. `persists` is the finding that remains, with its snapshot."""

    effect: Effect
    note: str
    measures: Measures = ()
    persists: tuple[Finding, Snapshot] | None = None


async def _observe_symptom(context: ChangeContext, record: ChangeRecord, params: Mapping[str, Any]) -> SymptomState:
    change = record.change
    playbook = context.playbooks.get(change.playbook)
    if playbook is None:
        return SymptomState(Effect.UNKNOWN, f"playbook {change.playbook} no longer exists")
    if context.clock.now() - parse_timestamp(change.created) > EVIDENCE_KEPT:
        return SymptomState(Effect.UNKNOWN, f"not checked within {EVIDENCE_KEPT.days} days; run the playbook again")
    told = await context.journal.recall(value_kinds.FINDING, change.id) or {}
    state = SymptomState(Effect.UNKNOWN, "the host was not read again")
    for left in reversed(range(MAX_VISITS)):
        seen = await context.observer.look(context.host(change.host), (*playbook.probes, "identity"))
        if isinstance(seen, HostFailure) and not left:
            return SymptomState(Effect.UNKNOWN, f"the host could not be read again: {seen.reason}")
        if isinstance(seen, Snapshot):
            state = _judge_symptom(playbook, change, told, seen, params)
            await _keep_totals(context, change, told.get("scope", {}), seen)
            # A restart empties the queue, and it takes a moment to fill again.
            if state.effect is Effect.RESOLVED and not causes_of(playbook, change.finding):
                break
        await asyncio.sleep(context.pause if left else 0)
    return state


async def _keep_totals(context: ChangeContext, change: Change, scope: Mapping[str, Any], seen: Snapshot) -> None:
    """Store the counters after a fix, so that later visits do not report the drops from before it."""
    totals = read_totals(seen, f"fix {change.fingerprint}")
    if totals and context.history:
        fixed = totals.model_copy(update={"fixed": FixedFinding(id=change.finding, scope=scope)})
        await context.history.put_totals(change.host, fixed.pack(), context.clock.now())


def _judge_symptom(
    playbook: Playbook, change: Change, told: Mapping[str, Any], seen: Snapshot, params: Mapping[str, Any]
) -> SymptomState:
    report = diagnose_snapshot([playbook], seen, params)
    after = measure_evidence(playbook, change.finding, change.fingerprint, seen, params) or {}
    measures = describe_measures(told.get("evidence", {}), after, units_of(playbook, change.finding))
    proof = join_measures(measures)
    finding = next((found for found in report.findings if found.fingerprint == change.fingerprint), None)
    if finding is not None:
        return SymptomState(Effect.PERSISTS, proof or finding.summary, measures, (finding, seen))
    unknown_reason = next((one.reason for one in report.undecided if one.id == change.finding), None)
    if unknown_reason is not None:
        return SymptomState(Effect.UNKNOWN, f"not verified: {unknown_reason}")
    harm = find_remaining_harm(playbook, change.finding, told.get("scope", {}), after, report.findings)
    if harm:
        left = find_remaining_measure(playbook, change.finding, after)
        shown = left is not None and left[0].label in dict(measures)
        return SymptomState(Effect.PERSISTS, proof if shown else _join_sentences(harm, proof), measures)
    causes = causes_of(playbook, change.finding)
    unknown_reason = next((one.reason for one in report.undecided if one.id in causes), None)
    unknown_reason = unknown_reason or find_lost_proof(playbook, change.finding, told.get("evidence", {}), after)
    if unknown_reason:
        return SymptomState(Effect.UNKNOWN, f"the finding is gone, but recovery is not verified: {unknown_reason}")
    cured = _join_sentences(told.get("relief", ""), proof)
    return SymptomState(Effect.RESOLVED, cured or "the finding is gone", measures)


def _join_sentences(*parts: str) -> str:
    return " ".join(f"{part.rstrip('.')}." for part in parts if part)


async def _propose_next_step(
    context: ChangeContext, record: ChangeRecord, then: FollowUp, sight: SymptomState
) -> tuple[Effect, str, str | None]:
    assert sight.persists is not None
    finding, seen = sight.persists
    change = record.change
    actor, host = actor_of_key(record.asker), context.host(change.host)
    offer = offer_of_follow_up(then)
    wish = ProposalRequest(finding, offer, seen, host, actor, record.run, change.playbook_revision, after=change)
    proposal = await propose_change(context, wish)
    why = _join_sentences(then.say or "the change was applied, but the finding remains", sight.note)
    if proposal.refused is not None:
        return Effect.PERSISTS, f"{why} The next step was refused: {proposal.refused}", None
    return Effect.NEEDS_FOLLOW_UP, why, proposal.change


async def _judge_result(context: ChangeContext, change: Change) -> str:
    action = context.actions.get(change.action)
    if action is None or action.judge_result is None or not change.plan.takes or change.reverts:
        return ""
    host = context.inventory.hosts.get(change.host)
    seen = host and await context.observer.glance(host, (*action.reads, *action.reads_late))
    if not isinstance(seen, Snapshot):
        return "The host could not be read again, so it is unknown whether the change holds"
    return action.judge_result(action.params.model_validate(dict(change.with_)), seen)


async def _store_effect(
    context: ChangeContext,
    record: ChangeRecord,
    effect: Effect,
    note: str,
    follow_up: str | None = None,
    *,
    measures: Measures = (),
    ended: str = "",
) -> ChangeRecord:
    if caveat := await _judge_result(context, record.change):
        note, measures = _join_sentences(note, caveat), (*measures, (WATCH, caveat))
    if ended:
        note, measures = _join_sentences(ended, note), ((UNFINISHED, ended), *measures)
    decision = await context.journal.transact(
        record.change.id,
        lambda at: record_effect(at, effect, note, context.clock.now(), follow_up=follow_up, measures=measures),
    )
    return decision.record if isinstance(decision, Transitioned) else record
