"""Checks each verified fix once more, a few minutes later: a larger table or queue may only take longer to fill.

The due time follows from the stored change, so any process can do it, also after a restart. A recheck only reads the
host, and the first result that is stored wins, so it needs no claim.
"""

import asyncio
from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

from bot.core.change.approval import (
    RECHECK_DELAY,
    ChangeRecord,
    ChangeState,
    Effect,
    awaits_recheck,
    record_recheck,
)
from bot.core.change.change import Change
from bot.core.diagnosis.diagnosis import diagnose_snapshot
from bot.core.diagnosis.remaining_impact import causes_of, find_recurrence
from bot.core.errors import NetdiagError
from bot.core.hosts.host import HostFailure
from bot.core.path.answer import PathStatus, describe_path_after_change
from bot.core.path.question import PathQuestion
from bot.core.timestamps import parse_timestamp
from bot.core.visit.totals import Comparison, VisitTotals, fix_totals_key
from bot.engine.change.context import ChangeContext
from bot.engine.change.path_fixes import read_question, read_run_data, retest_path
from bot.engine.change.sequence import find_first_step, read_steps
from bot.engine.compute import compute, is_large_visit
from bot.engine.ports import value_kinds

RETRY_PERIOD = timedelta(minutes=15)
"""How long an inconclusive recheck is repeated before it is recorded as such."""
MAX_AGE = timedelta(days=1)
"""An older fix is not rechecked, because a problem after that long says little about it."""
MAX_CONCURRENT_RECHECKS = 8
MAX_RECORDS = 500


async def recheck_fixes(context: ChangeContext) -> None:
    """Recheck the fixes that are due, concurrently, so that a silent host delays no other. Raises StoreUnavailable."""
    semaphore = asyncio.Semaphore(MAX_CONCURRENT_RECHECKS)

    async def recheck(record: ChangeRecord) -> None:
        async with semaphore:
            if await find_first_step(context, record) is record:
                await _recheck_fix(context, record)

    records = await context.store.list(states=[ChangeState.DONE], limit=MAX_RECORDS)
    due = [record for record in records if awaits_recheck(record) and RECHECK_DELAY <= _age(context, record) < MAX_AGE]
    for error in filter(None, await asyncio.gather(*map(recheck, due), return_exceptions=True)):
        raise error


def _age(context: ChangeContext, record: ChangeRecord) -> timedelta:
    return context.clock.now() - parse_timestamp(record.measured_at)


async def _recheck_fix(context: ChangeContext, first: ChangeRecord) -> None:
    run_data = await read_run_data(context, first)
    try:
        if question := read_question(first.change, run_data):
            effect, note = await _recheck_path(context, first, question)
        else:
            effect, note = await _recheck_finding(context, first.change, run_data.get("params", {}))
    except NetdiagError as error:
        effect, note = Effect.UNKNOWN, str(error)
    if effect is Effect.UNKNOWN and _age(context, first) < RECHECK_DELAY + RETRY_PERIOD:
        return
    # The first step is stored last, so that the recheck is repeated if this process dies in between.
    for step in reversed(await read_steps(context, first)):
        await context.store.transact(
            step.change.id, lambda current: record_recheck(current, effect, note, context.clock.now())
        )


async def _recheck_path(context: ChangeContext, record: ChangeRecord, question: PathQuestion) -> tuple[Effect, str]:
    report = await retest_path(context, record, question)
    if report is None:
        return Effect.UNKNOWN, "the path was not retested"
    effects = {PathStatus.OK: Effect.RESOLVED, PathStatus.UNKNOWN: Effect.UNKNOWN}
    return effects.get(report.status, Effect.RECURRED), describe_path_after_change(report)


async def _recheck_finding(context: ChangeContext, change: Change, params: Mapping[str, Any]) -> tuple[Effect, str]:
    playbook = context.playbooks.get(change.playbook)
    if playbook is None:
        return Effect.UNKNOWN, f"playbook {change.playbook} no longer exists"
    visit = await context.observer.visit(context.host(change.host), (*playbook.probes, "identity"))
    if isinstance(visit, HostFailure):
        return Effect.UNKNOWN, f"the host could not be read: {visit.reason}"
    # The counters since the verification also show a problem that comes in bursts.
    if totals := await _read_totals_after_fix(context, change):
        visit = replace(visit, comparison=Comparison([totals]))
    report = await compute(is_large_visit(visit), diagnose_snapshot, [playbook], visit, params)
    original = await context.store.get_value(value_kinds.FINDING, change.id) or {}
    if finding := find_recurrence(playbook, change, original.get("scope"), report.findings):
        return Effect.RECURRED, finding.summary.removeprefix("host: ")
    check_ids = {change.finding, *causes_of(playbook, change.finding)}
    if reason := next((check.reason for check in report.undecided if check.id in check_ids), None):
        return Effect.UNKNOWN, reason
    return Effect.RESOLVED, ""


async def _read_totals_after_fix(context: ChangeContext, change: Change) -> VisitTotals | None:
    if context.history is None:
        return None
    stored = (await context.history.totals([change.host])).get(change.host, ())
    return next((totals.unpack() for totals in stored if totals.key == fix_totals_key(change.fingerprint)), None)
