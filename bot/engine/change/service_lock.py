"""Keeps the lock of each service in the store (`bot.core.change.service_lock`). Functions raise StoreUnavailable."""

from collections.abc import Mapping, Sequence

from bot.core.change.approval import ChangeRecord
from bot.core.change.change import Change, Workload
from bot.core.change.replicas import identify_service
from bot.core.change.service_lock import Interruption, LockEntry, ServiceLock, judge_entry
from bot.core.timestamps import format_timestamp
from bot.engine.change.context import ChangeContext
from bot.engine.ports import value_kinds
from bot.engine.ports.store import ValueKey, Values

Judgments = Mapping[LockEntry, Interruption | None]


async def list_interruptions(context: ChangeContext, change: Change) -> list[Interruption]:
    """The current and recent interruptions of the other replicas of what this change interrupts."""
    judgments = await _judge_entries(context, change)
    return [item for item in judgments.values() if item and _is_for_other_replica(context, change, item.entry)]


async def acquire_lock(context: ChangeContext, record: ChangeRecord) -> LockEntry | None:
    """Take the lock of every workload of a claimed change, or of none. Returns the entry that prevents it."""
    change = record.change
    judgments = await _judge_entries(context, change)
    now = format_timestamp(context.clock.now())

    def find_holder(values: Values) -> LockEntry | None:
        for entry in _list_entries(list(values.values())):
            # An entry that has not been judged was added just now.
            judgment = judgments.get(entry)
            is_in_progress = judgment.is_in_progress if judgment else entry not in judgments
            if is_in_progress and _is_for_other_replica(context, change, entry):
                return entry
        return None

    def add_entries(values: Values) -> Values:
        if find_holder(values):
            return values
        new_values = {}
        for workload in change.plan.workloads:
            entries = _list_entries([values.get(_key(workload))])
            kept = [entry for entry in entries if entry not in judgments or judgments[entry]]
            own = LockEntry(change=change.id, fence=record.fence, host=change.host, workload=workload, at=now)
            new_values[_key(workload)] = ServiceLock(entries=(*kept, own)).model_dump(mode="json")
        return new_values

    keys = [_key(workload) for workload in change.plan.workloads]
    return find_holder(await context.store.update_values(keys, add_entries))


async def _judge_entries(context: ChangeContext, change: Change) -> Judgments:
    services = map(identify_service, change.plan.workloads)
    values = [await context.store.get_value(value_kinds.SERVICE_LOCK, service) for service in services]
    return {
        entry: judge_entry(entry, await context.store.get(entry.change), context.clock.now())
        for entry in _list_entries(values)
    }


def _is_for_other_replica(context: ChangeContext, change: Change, entry: LockEntry) -> bool:
    return entry.change != change.id and any(
        entry.is_for_other_replica(context.host(change.host), workload, context.inventory.hosts)
        for workload in change.plan.workloads
        if _key(workload) == _key(entry.workload)
    )


def _list_entries(values: Sequence[Mapping[str, object] | None]) -> list[LockEntry]:
    return [entry for value in values for entry in ServiceLock.model_validate(value or {}).entries]


def _key(workload: Workload) -> ValueKey:
    return value_kinds.SERVICE_LOCK, identify_service(workload)
