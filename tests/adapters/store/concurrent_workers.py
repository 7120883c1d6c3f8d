"""Functions that the multi-process tests run at the same time: approve, claim and count the same changes."""

import asyncio
import os
from collections import Counter
from collections.abc import Callable, Sequence
from multiprocessing.queues import Queue
from multiprocessing.synchronize import Barrier
from pathlib import Path

from bot.adapters.store import Store
from bot.core.audit import AuditEvent
from bot.core.change import approval
from bot.core.change.approval import ChangeRecord, Conditions, Decision, Declined, Transitioned
from bot.core.people import AccountStatus
from tests.fakes.approval import HOST, make_conditions
from tests.fakes.clock import FakeClock

TIMEOUT = 120


def conditions_for(record: ChangeRecord) -> Conditions:
    return make_conditions(host=HOST.model_copy(update={"name": record.change.host}))


def approve_and_claim(  # noqa: PLR0917 - a process takes its arguments by position
    state: Path,
    ids: Sequence[str],
    voter: AccountStatus,
    accounts: Sequence[AccountStatus],
    barrier: Barrier,
    result_queue: Queue,
    uid: int,
) -> None:
    """Approve each change and try to claim it. All processes start each round together."""
    accounts_by_key = {account.actor.key: account for account in accounts}

    owner = str(os.getpid())

    async def work(store: Store) -> None:
        outcomes: Counter[str] = Counter()
        for change_id in ids:
            barrier.wait(TIMEOUT)
            outcomes[
                _describe_decision(
                    await store.transact(
                        change_id, lambda record: approval.approve_change(record, voter, conditions_for(record))
                    )
                )
            ] += 1
            claim_decision = await store.transact(
                change_id,
                lambda record: approval.claim_change(record, accounts_by_key, conditions_for(record), owner=owner),
            )
            outcomes[_describe_decision(claim_decision)] += 1
        result_queue.put(dict(outcomes))

    _run(state, barrier, uid, work)


def increment_repeatedly(state: Path, change_id: str, times: int, barrier: Barrier, uid: int) -> None:
    """Increment a number in the record. Each lost update is missing from the final value."""

    async def work(store: Store) -> None:
        for _ in range(times):
            await store.transact(change_id, lambda record: _increment(record, change_id))

    _run(state, barrier, uid, work)


def reopen_and_increment(state: Path, change_id: str, times: int, barrier: Barrier, uid: int) -> None:
    """Open the store, increment a number and close the store. All processes open it at the same time."""
    gid = state.stat().st_gid

    async def main() -> None:
        switch_user(uid, gid)
        for _ in range(times):
            barrier.wait(TIMEOUT)
            store = await Store.open(state, FakeClock())
            await store.transact(change_id, lambda record: _increment(record, change_id))
            await store.close()

    asyncio.run(main())


def _increment(record: ChangeRecord, change_id: str) -> Decision:
    updated_record = record.model_copy(update={"fence": record.fence + 1})
    return Transitioned(
        updated_record, (AuditEvent("Counted", f"system:{os.getpid()}", "2030-05-13T09:00:00Z", change_id),)
    )


def _describe_decision(decision: Decision) -> str:
    return decision.reason if isinstance(decision, Declined) else decision.events[0].kind


def _run(state: Path, barrier: Barrier, uid: int, work: Callable) -> None:
    gid = state.stat().st_gid if uid else 0

    async def main() -> None:
        if uid:
            switch_user(uid, gid)
        barrier.wait(TIMEOUT)
        store = await Store.open(state, FakeClock())
        await work(store)
        await store.close()

    asyncio.run(main())


def switch_user(uid: int, gid: int) -> None:
    """Continue as another user, who may be unable to read netdiag's files: all imports were done before the fork."""
    os.setgroups([])
    os.setgid(gid)
    os.setuid(uid)
    os.umask(0o077)
