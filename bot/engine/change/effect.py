"""Verifies that a change removed the symptom, because an applied setting is not necessarily effective.

The playbook that reported the finding reads the host again, and its values for the same scope are compared. If the
finding remains, the next step is proposed for approval. If it is gone but the same users are still affected, the change
has not resolved it (`bot.core.diagnosis.remaining_impact`). A fix for a broken path is verified by retesting the path
(`bot.engine.change.path_fixes`). `bot.engine.change.recheck` later checks that the fix still holds.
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
from bot.core.diagnosis.remaining_impact import (
    causes_of,
    find_missing_evidence,
    find_remaining_impact,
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
from bot.core.visit.totals import FixedFinding, fix_totals_key
from bot.engine.change.context import ChangeContext
from bot.engine.change.path_fixes import read_question, read_run_data, verify_by_path
from bot.engine.change.propose import ProposalRequest, offer_of_follow_up, propose_change
from bot.engine.compute import compute, is_large_visit
from bot.engine.ports import value_kinds

MAX_VISITS = 2
"""Visits before a symptom counts as persistent or unknown: a queue needs time to drain, and a host to respond."""

EVIDENCE_RETENTION = timedelta(days=30)
"""The minimum retention of the data needed for verification (`bot.engine.ports.value_kinds`)."""


async def verify_effect(context: ChangeContext, record: ChangeRecord, *, abort_reason: str = "") -> ChangeRecord:
    """Read the host again and store what happened to the symptom. Runs once, and only for a DONE change.

    A multi-step change is verified as a whole after its last step. If it ended early, `abort_reason` gives the reason,
    and the steps that remain applied are verified (`bot.engine.change.sequence`).

    Raises StoreUnavailable if the result cannot be stored. The check is then repeated later.
    """
    change = record.change
    if record.state is not ChangeState.DONE or record.effect_note:
        return record
    if change.reverts is not None:
        rollback_id = change.id
        reason = change.reason
        await context.store.transact(
            change.reverts, lambda current: mark_reverted(current, rollback_id, context.clock.now(), explanation=reason)
        )
    if (change.later and not abort_reason) or not await _claim_effect_check(context, change.id):
        return record
    if change.reverts is not None:
        rollback_note = f"change {change.reverts} was rolled back"
        return await _store_effect(context, record, Effect.NOT_CHECKED, rollback_note, abort_reason=abort_reason)
    if not change.playbook:
        return await _store_effect(context, record, Effect.NOT_MEASURED, NOTHING_TO_MEASURE, abort_reason=abort_reason)
    run_data = await read_run_data(context, record)
    try:
        if question := read_question(change, run_data):
            effect, note, follow_up = await verify_by_path(context, record, question)
            return await _store_effect(context, record, effect, note, follow_up, abort_reason=abort_reason)
        symptom = await _observe_symptom(context, record, run_data.get("params", {}))
    except NetdiagError as error:
        symptom = SymptomState(Effect.UNKNOWN, f"not checked: {error}")
    effect = symptom.effect
    note = symptom.note
    follow_up = None
    if change.then is not None and symptom.remaining is not None and not abort_reason:
        effect, note, follow_up = await _propose_next_step(context, record, change.then, symptom)
    return await _store_effect(
        context, record, effect, note, follow_up, measures=symptom.measures, abort_reason=abort_reason
    )


async def _claim_effect_check(context: ChangeContext, change_id: str) -> bool:
    """Claim the verification. If the claiming process dies, another takes over after the lease."""
    for generation in range(3):
        key = f"{change_id}/{generation}"
        now = context.clock.now().timestamp()
        if await context.store.put_if_absent(value_kinds.EFFECT, key, {"owner": context.owner, "at": now}):
            return True
        claim = await context.store.get_value(value_kinds.EFFECT, key) or {}
        # A claim can lie in the future if the clock was set back.
        claim_age = abs(now - float(claim.get("at", now)))
        if claim_age < CHECK_LEASE_SECONDS:
            return False
    return False


NOTHING_TO_MEASURE = "it was requested directly, so there is no symptom to measure"

Measures = tuple[tuple[str, str], ...]
"""Labelled before-and-after values (`bot.core.change.wording.describe_measures`)."""

CHECK_LEASE_SECONDS = 120.0
"""Seconds after which another process checks an effect that still has no result."""


@dataclass(frozen=True, slots=True)
class SymptomState:
    """The state of the symptom after the change. `remaining` is the finding that remains, with its snapshot."""

    effect: Effect
    note: str
    measures: Measures = ()
    remaining: tuple[Finding, Snapshot] | None = None


async def _observe_symptom(context: ChangeContext, record: ChangeRecord, params: Mapping[str, Any]) -> SymptomState:
    change = record.change
    playbook = context.playbooks.get(change.playbook)
    if playbook is None:
        return SymptomState(Effect.UNKNOWN, f"playbook {change.playbook} no longer exists")
    if context.clock.now() - parse_timestamp(change.created) > EVIDENCE_RETENTION:
        return SymptomState(
            Effect.UNKNOWN, f"not checked within {EVIDENCE_RETENTION.days} days; run the playbook again"
        )
    stored_finding = await context.store.get_value(value_kinds.FINDING, change.id) or {}
    state = SymptomState(Effect.UNKNOWN, "the host was not read again")
    for visits_left in reversed(range(MAX_VISITS)):
        visit = await context.observer.visit(context.host(change.host), (*playbook.probes, "identity"))
        if isinstance(visit, HostFailure) and not visits_left:
            return SymptomState(Effect.UNKNOWN, f"the host could not be read again: {visit.reason}")
        if isinstance(visit, Snapshot):
            state = await compute(
                is_large_visit(visit), _evaluate_symptom, playbook, change, stored_finding, visit, params
            )
            await _save_totals(context, change, stored_finding.get("scope", {}), visit)
            # A restart empties the queue, and it takes a moment to fill again.
            if state.effect is Effect.RESOLVED and not causes_of(playbook, change.finding):
                break
        await asyncio.sleep(context.poll_interval if visits_left else 0)
    return state


async def _save_totals(context: ChangeContext, change: Change, scope: Mapping[str, Any], snapshot: Snapshot) -> None:
    """Store the counters after a fix, so that later visits do not report the drops from before it."""
    totals = read_totals(snapshot, fix_totals_key(change.fingerprint))
    if totals and context.history:
        totals_after_fix = totals.model_copy(update={"fixed": FixedFinding(id=change.finding, scope=scope)})
        await context.history.put_totals(change.host, totals_after_fix.pack(), context.clock.now())


def _evaluate_symptom(
    playbook: Playbook, change: Change, stored_finding: Mapping[str, Any], snapshot: Snapshot, params: Mapping[str, Any]
) -> SymptomState:
    report = diagnose_snapshot([playbook], snapshot, params)
    new_evidence = measure_evidence(playbook, change.finding, change.fingerprint, snapshot, params) or {}
    measures = describe_measures(stored_finding.get("evidence", {}), new_evidence, units_of(playbook, change.finding))
    comparison_text = join_measures(measures)
    finding = next((item for item in report.findings if item.fingerprint == change.fingerprint), None)
    if finding is not None:
        return SymptomState(Effect.PERSISTS, comparison_text or finding.summary, measures, (finding, snapshot))
    unknown_reason = next((check.reason for check in report.undecided if check.id == change.finding), None)
    if unknown_reason is not None:
        return SymptomState(Effect.UNKNOWN, f"not verified: {unknown_reason}")
    impact = find_remaining_impact(
        playbook, change.finding, stored_finding.get("scope", {}), new_evidence, report.findings
    )
    if impact:
        remaining_measure = find_remaining_measure(playbook, change.finding, new_evidence)
        is_shown = remaining_measure is not None and remaining_measure[0].label in dict(measures)
        return SymptomState(
            Effect.PERSISTS, comparison_text if is_shown else _join_sentences(impact, comparison_text), measures
        )
    causes = causes_of(playbook, change.finding)
    unknown_reason = next((check.reason for check in report.undecided if check.id in causes), None)
    if not unknown_reason:
        unknown_reason = find_missing_evidence(
            playbook, change.finding, stored_finding.get("evidence", {}), new_evidence
        )
    if unknown_reason:
        return SymptomState(Effect.UNKNOWN, f"the finding is gone, but recovery is not verified: {unknown_reason}")
    recovery_note = _join_sentences(stored_finding.get("relief", ""), comparison_text)
    return SymptomState(Effect.RESOLVED, recovery_note or "the finding is gone", measures)


def _join_sentences(*parts: str) -> str:
    return " ".join(f"{part.rstrip('.')}." for part in parts if part)


async def _propose_next_step(
    context: ChangeContext, record: ChangeRecord, follow_up: FollowUp, symptom: SymptomState
) -> tuple[Effect, str, str | None]:
    assert symptom.remaining is not None
    finding, snapshot = symptom.remaining
    change = record.change
    actor = actor_of_key(record.asker)
    host = context.host(change.host)
    offer = offer_of_follow_up(follow_up)
    request = ProposalRequest(
        finding, offer, snapshot, host, actor, record.run, change.playbook_revision, previous_step=change
    )
    proposal = await propose_change(context, request)
    reason = _join_sentences(follow_up.say or "the change was applied, but the finding remains", symptom.note)
    if proposal.refused is not None:
        return Effect.PERSISTS, f"{reason} The next step was refused: {proposal.refused}", None
    return Effect.NEEDS_FOLLOW_UP, reason, proposal.change


async def _find_result_caveat(context: ChangeContext, change: Change) -> str:
    action = context.actions.get(change.action)
    if action is None or action.evaluate_result is None or not change.plan.takes or change.reverts:
        return ""
    host = context.inventory.hosts.get(change.host)
    visit = await context.observer.quick_visit(host, (*action.reads, *action.reads_late)) if host else None
    if not isinstance(visit, Snapshot):
        return "The host could not be read again, so it is unknown whether the change holds"
    return action.evaluate_result(action.params.model_validate(dict(change.with_)), visit)


async def _store_effect(
    context: ChangeContext,
    record: ChangeRecord,
    effect: Effect,
    note: str,
    follow_up: str | None = None,
    *,
    measures: Measures = (),
    abort_reason: str = "",
) -> ChangeRecord:
    if caveat := await _find_result_caveat(context, record.change):
        note = _join_sentences(note, caveat)
        measures = (*measures, (WATCH, caveat))
    if abort_reason:
        note = _join_sentences(abort_reason, note)
        measures = ((UNFINISHED, abort_reason), *measures)
    decision = await context.store.transact(
        record.change.id,
        lambda current: record_effect(
            current, effect, note, context.clock.now(), follow_up=follow_up, measures=measures
        ),
    )
    return decision.record if isinstance(decision, Transitioned) else record
