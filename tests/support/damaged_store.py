"""Creates stores and damages them."""

import sqlite3
from contextlib import closing
from pathlib import Path

from bot.adapters.store import Store
from bot.core.audit import AuditEvent
from bot.core.change import approval
from tests import phrases
from tests.adapters.store.databases import fill_once
from tests.fakes.approval import ALICE, make_conditions, make_pending_record, make_slack_account
from tests.fakes.clock import FakeClock

EVENT = AuditEvent("LogRead", "terminal:alice", "2030-05-13T09:00:00Z")


def approve(record: approval.ChangeRecord) -> approval.Decision:
    return approval.approve_change(record, make_slack_account(ALICE), make_conditions())


async def create_store(state: Path) -> None:
    store = await Store.open(state, FakeClock())
    await store.create(make_pending_record(), [EVENT])
    for _ in range(3):
        await store.append([EVENT])
    await store.close()


copy_initial_store = fill_once(create_store)


def edit_database(state: Path, statement: str, *values: object) -> None:
    with closing(sqlite3.connect(state / "netdiag.db")) as database, database:
        assert database.execute(statement, values).rowcount != 0
    database.close()


TAMPERING = {
    "an edited entry": (
        "UPDATE audit SET body = replace(body, 'alice', 'carol') WHERE seq = 3",
        "does not match its hash",
        3,
    ),
    "a dropped entry": ("DELETE FROM audit WHERE seq = 3", "entry 3 is missing", 3),
    "a cut end": ("DELETE FROM audit WHERE seq > 3", "it was truncated", 4),
    "a forged head": ("UPDATE heads SET signature = hash || hash WHERE seq = 4", phrases.WRONG_SIGNATURE, 4),
    "an emptied log": ("DELETE FROM audit", "it was truncated", 1),
}
