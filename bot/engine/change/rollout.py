"""Rolls a change out to several hosts: one canary, then batches, stopping at the first failure.

Each host has its own change. The approval is given to the first, whose hash covers the others. The others are stored as
drafts and become changes only on their turn, when the first one's votes are rechecked. An early stop therefore leaves
nothing to cancel.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from bot.core.change.approval import ChangeRecord, ChangeState, required_approval, stop_rollout
from bot.core.change.change import Change, OtherHost
from bot.core.change.change_request import NotProposed
from bot.core.change.policy import ApprovalRequirement, PolicyDenial
from bot.core.report.report import Finding, Proposal
from bot.core.status.change import GOOD_EFFECTS, SETTLED, change_status, find_phase, is_finished, is_past_expiry
from bot.core.timestamps import format_timestamp
from bot.engine.change.context import ChangeContext
from bot.engine.change.covered import continue_each, start_covered_change
from bot.engine.change.propose import (
    NO_FINDING,
    ProposalRequest,
    check_programs,
    draft_change,
    submit_draft,
)
from bot.engine.ports import value_kinds

MAX_HOSTS = 20
BATCH_SIZE = 5
"""Hosts that are changed concurrently once the canary has succeeded."""


async def propose_rollout(context: ChangeContext, requests: Sequence[ProposalRequest]) -> Proposal:
    """Propose the same change on all hosts, with the first as the canary. Raises NotProposed if any host refuses."""
    drafts = [await draft_change(context, request) for request in requests]
    planned = [(request.host.name, draft) for request, draft in zip(requests, drafts, strict=True)]
    refused = {host: draft.refused for host, draft in planned if isinstance(draft, Proposal)}
    if refused:
        remaining = ",".join(request.host.name for request in requests if request.host.name not in refused)
        details = "; ".join(f"{host}: {reason}" for host, reason in list(refused.items())[:5])
        advice = f"Request it for the other hosts: {remaining}" if remaining else "No hosts remain"
        raise NotProposed(f"{details}. {advice}")
    first, *rest = [draft for draft in drafts if isinstance(draft, Change)]
    requirement = await _find_common_approval(context, (first, *rest))
    now = context.clock.now()
    times = {"created": format_timestamp(now), "expires": format_timestamp(now + timedelta(seconds=requirement.ttl))}
    later = [draft.model_copy(update={**times, "follows": first.id}) for draft in rest]
    for change in later:
        check_programs(context, change)
    findings = [
        None if request.finding is NO_FINDING else request.finding.model_dump(mode="json") for request in requests[1:]
    ]
    stored = {"changes": [change.model_dump(mode="json", by_alias=True) for change in later], "findings": findings}
    await context.store.put_value(value_kinds.ROLLOUT, first.id, stored)
    others = tuple(
        OtherHost(
            host=change.host,
            change=change.id,
            digest=change.digest,
            summary=change.plan.summary,
            steps=change.plan.shown_steps,
        )
        for change in later
    )
    return await submit_draft(context, requests[0], first.model_copy(update={"others": others}))


async def _find_common_approval(context: ChangeContext, changes: Sequence[Change]) -> ApprovalRequirement:
    """The requirement that all changes share. Raises NotProposed if they differ or one is denied."""
    requirements: list[tuple[str, ApprovalRequirement]] = []
    for change in changes:
        requirement = required_approval(change, await context.read_conditions(context.host(change.host)))
        if isinstance(requirement, PolicyDenial):
            raise NotProposed(f"{change.host}: {requirement.reason}")
        requirements.append((change.host, requirement))
    risks = {change.host: change.plan.risk for change in changes}
    if len(set(risks.values())) > 1:
        details = ", ".join(f"{risk} on {host}" for host, risk in risks.items())
        raise NotProposed(f"the risk differs between hosts ({details}); request them separately")
    (host, first), *rest = requirements
    for other, requirement in rest:
        if (requirement.quorum, requirement.groups) != (first.quorum, first.groups):
            raise NotProposed(
                f"{host} needs {first.description}, "
                f"but {other} needs {requirement.description}; request them separately"
            )
    return min((requirement for _, requirement in requirements), key=lambda requirement: requirement.ttl)


@dataclass(frozen=True, slots=True)
class Rollout:
    """A rollout's progress: the changes started, the indexes of the next hosts, and whether it has ended."""

    started: tuple[ChangeRecord, ...]
    next_indexes: tuple[int, ...] = ()
    is_over: bool = False


async def read_rollout(context: ChangeContext, first: ChangeRecord) -> Rollout:
    """Raises StoreUnavailable."""
    records = [await context.store.get(other.change) for other in first.change.others]
    started = (first, *(record for record in records if record is not None))
    if not all(map(is_finished, started)):
        return Rollout(started)
    stored = await context.store.get_value(value_kinds.ROLLOUT, first.change.id)
    all_succeeded = all(record.state is ChangeState.DONE and record.effect in GOOD_EFFECTS for record in started)
    missing = tuple(index for index, record in enumerate(records) if record is None)
    is_stopped = stored is None or bool(stored.get("ended"))
    can_continue = not is_past_expiry(first, context.clock.now()) and all_succeeded and not is_stopped
    is_over = not can_continue or not missing
    return Rollout(started, () if is_over else missing[:BATCH_SIZE], is_over)


async def continue_rollout(context: ChangeContext, first: ChangeRecord) -> Rollout:
    """Start the next batch if all earlier hosts succeeded. Raises StoreUnavailable, ConfigError, RequestError."""
    async with context.rollout_lock:  # several hosts may be done at the same moment
        rollout = await read_rollout(context, first)
        for index in rollout.next_indexes:
            await _start_change(context, first, index)
    if rollout.next_indexes:
        context.wake.set()
        rollout = await read_rollout(context, first)
    if rollout.is_over:
        await _record_early_end(context, first, rollout.started)
    return rollout


async def _record_early_end(context: ChangeContext, first: ChangeRecord, started: Sequence[ChangeRecord]) -> None:
    """Store why a rollout that is over did not succeed on every host. A later rollback is not an early end."""
    now = context.clock.now()
    is_incomplete = len(started) <= len(first.change.others)
    failed = [
        record
        for record in started
        if record.effect not in GOOD_EFFECTS or (is_incomplete and record.state is not ChangeState.DONE)
    ]
    if first.stopped or not (failed or is_incomplete):
        return
    stored = await context.store.get_value(value_kinds.ROLLOUT, first.change.id) or {}
    reason = stored.get("ended") or f"the approval expired at {first.change.expires}"
    if failed:
        if failed[0].state is ChangeState.DONE:
            detail = failed[0].effect_note
        else:
            detail = failed[0].reason
        reason = f"{failed[0].change.host}: {detail or find_phase(failed[0], now).label}"
    status = change_status(first, {record.change.id: record for record in started}, now)
    summary = f"{status.progress_text}: {status.describe_hosts()}"
    await context.store.transact(first.change.id, lambda current: stop_rollout(current, reason, summary, now))


async def _start_change(context: ChangeContext, first: ChangeRecord, index: int) -> None:
    """Store one host's change with the first one's votes. If the policy now forbids it, the rollout ends."""
    stored = await context.store.get_value(value_kinds.ROLLOUT, first.change.id) or {}
    if stored.get("ended"):
        return
    change = Change.model_validate(stored["changes"][index])
    finding = stored["findings"][index]
    parsed_finding = Finding.model_validate(finding) if finding else None
    digest_matches = change.digest == first.change.others[index].digest
    if digest_matches:
        error = await start_covered_change(context, first, change, parsed_finding)
    else:
        error = "it is not what was approved"
    if error:
        await context.store.put_value(
            value_kinds.ROLLOUT, first.change.id, {**stored, "ended": f"{change.host}: {error}"}
        )


async def continue_rollouts(context: ChangeContext) -> None:
    started = [
        record
        for record in await context.store.list(states=SETTLED, limit=50)
        if record.change.others and not record.stopped
    ]
    await continue_each(started, lambda first: continue_rollout(context, first))
