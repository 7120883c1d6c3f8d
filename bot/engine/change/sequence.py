"""Applies a multi-step fix, rolling back on failure. Its only state is the stored changes, so any bot can resume."""

from collections.abc import Sequence
from hashlib import sha256

from pydantic import ValidationError

from bot.core.change.approval import FINAL_STATES, ChangeRecord, ChangeState, Decision, record_effect
from bot.core.change.change import Change
from bot.core.change.sequence import list_irreversible_steps, list_steps
from bot.core.change.wording import UNFINISHED, format_step_name
from bot.core.report.report import Finding
from bot.core.status.change import is_finished
from bot.engine.change.context import ChangeContext
from bot.engine.change.covered import continue_each, start_covered_change
from bot.engine.change.effect import verify_effect
from bot.engine.change.revert import build_rollback, explain_unsafe_undos
from bot.engine.ports import value_kinds


async def read_steps(context: ChangeContext, first: ChangeRecord) -> tuple[ChangeRecord, ...]:
    later = [await context.store.get(step.change) for step in first.change.later]
    return (first, *(record for record in later if record is not None))


async def find_first_step(context: ChangeContext, record: ChangeRecord) -> ChangeRecord:
    if not record.change.follows:
        return record
    first = await context.store.get(record.change.follows)
    # `follows` is also set for the other hosts of a rollout, and for an automatic rollback.
    if first is not None and any(step.change == record.change.id for step in first.change.later):
        return first
    return record


async def continue_sequence(context: ChangeContext, first: ChangeRecord) -> ChangeRecord | None:
    """Take the next step. Returns the change to wait for, or None at the end. Raises StoreUnavailable, ConfigError."""
    async with context.rollout_lock:  # a finishing change and the periodic check can get here at the same time
        rollback = await context.store.get(_rollback_id(first.change, 0))
        reason = "" if rollback else await _start_next_step(context, first)
        if reason:
            reason = await _start_rollback(context, first, reason)
            rollback = await context.store.get(_rollback_id(first.change, 0))
    if rollback is not None:
        if not is_finished(rollback):
            return rollback
        if rollback.state is ChangeState.DONE:
            error = dict(rollback.measures).get(UNFINISHED, "")
        else:
            error = rollback.reason
        reason = rollback.change.reason
        if error:
            reason += f"; rolling back the earlier steps failed: {error}"
    steps = await read_steps(context, first)
    if steps[-1].state in FINAL_STATES:
        return await _record_overall_effect(context, steps, reason)
    return steps[-1]


async def _start_next_step(context: ChangeContext, first: ChangeRecord) -> str:
    steps = await read_steps(context, first)
    last = steps[-1]
    if last.state is ChangeState.DONE and last.change.later:
        next_step = list_steps(first.change)[len(steps)]
        if reason := await start_covered_change(context, first, next_step, await _read_finding(context, first)):
            return f"{format_step_name(next_step)} was not started: {reason}"
        context.wake.set()
        last = await context.store.get(next_step.id) or last  # it may already have expired
    failed = last.state in FINAL_STATES and last.state is not ChangeState.DONE
    if last.change.step and last.change.plan.title:
        title = f" ({last.change.plan.title})"
    else:
        title = ""
    if failed:
        return f"{format_step_name(last.change)}{title} was not applied: {last.reason}"
    return ""


async def continue_sequences(context: ChangeContext) -> None:
    started: dict[str, ChangeRecord] = {}
    for record in await context.store.list(states=[ChangeState.DONE]):
        if record.change.later and not record.effect_note:
            first = await find_first_step(context, record)
            started.setdefault(first.change.id, first)
    # newest first, so that a rollback finishes before the change that it reverts
    await continue_each(started.values(), lambda first: continue_sequence(context, first))


async def _start_rollback(context: ChangeContext, first: ChangeRecord, explanation: str) -> str:
    """Roll back the applied steps under the original approval. Returns why the sequence ended and what remains."""
    states = {record.change.id: record.state for record in await read_steps(context, first)}
    # Use the steps as approved: the stored copies have not been verified against the audit log.
    applied = [step for step in list_steps(first.change) if states.get(step.id) is ChangeState.DONE]
    if first.change.keeps or not applied:
        return explanation
    irreversible = [step.plan.summary for step in applied if not step.plan.inverse]
    if len(irreversible) < len(applied):
        refusal = explain_unsafe_undos(context, applied)
    else:
        refusal = f"{', '.join(irreversible)} is irreversible"
    if not refusal:
        remaining_titles = [
            step.plan.title or step.plan.summary for step in list_irreversible_steps(first.change) if step in applied
        ]
        if remaining_titles:
            reason = f"{explanation}; irreversible steps stay applied: {', '.join(remaining_titles)}"
        else:
            reason = explanation
        new_ids = (_rollback_id(first.change, number) for number in range(len(applied)))
        rollback = build_rollback(
            applied, new_ids, context.clock.token(), first.change.requester, first.change.policy_version
        )
        change = rollback.model_copy(update={"follows": first.change.id, "reason": reason, "created": ""})
        refusal = await start_covered_change(context, first, change)
        context.wake.set()
    if refusal:
        return f"{explanation}; the earlier steps cannot be rolled back and stay applied: {refusal}"
    return explanation


async def _record_overall_effect(
    context: ChangeContext, steps: Sequence[ChangeRecord], reason: str
) -> ChangeRecord | None:
    """Store the overall effect with each applied step. `reason` is the reason for an early end."""
    applied = [record for record in steps if record.state is ChangeState.DONE]
    if not applied:
        return None
    last = applied[-1]
    if not is_finished(last):
        last = await verify_effect(context, last, abort_reason=reason)
    if not is_finished(last):
        return last

    def copy_effect(current: ChangeRecord) -> Decision:
        now = context.clock.now()
        note = last.effect_note
        return record_effect(current, last.effect, note, now, follow_up=last.follow_up, measures=last.measures)

    for record in applied[:-1]:
        if not record.effect_note:
            await verify_effect(context, record)  # a process may have died between a rollback and recording it
            await context.store.transact(record.change.id, copy_effect)
    return None


async def _read_finding(context: ChangeContext, record: ChangeRecord) -> Finding | None:
    try:
        return Finding.model_validate(await context.store.get_value(value_kinds.FINDING, record.change.id))
    except ValidationError:
        return None


def _rollback_id(first: Change, number: int) -> str:
    """The ID of a sequence's rollback. It is deterministic, so that two bots cannot both roll it back."""
    seed = f"{first.id} {first.nonce} undo {number}"
    return f"c{sha256(seed.encode()).hexdigest()[:12]}"
