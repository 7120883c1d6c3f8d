"""Stores to back up, restore and transfer."""

from pathlib import Path

import pytest
from sqlalchemy import text
from sqlalchemy.ext.asyncio import create_async_engine

from bot.adapters.store import Store
from bot.core.audit import AuditEvent
from bot.core.report.measure import Measure
from bot.core.report.report import HostReport, Status
from bot.engine.ports.store import VisitResults
from tests.adapters.store.databases import fill_once
from tests.fakes.clock import START, FakeClock

EVENT = AuditEvent("LogRead", "terminal:alice", "2030-05-13T09:00:00Z")
CREATED_AT = "2030-05-13T09:00:00Z"


async def populate_store(state: Path, entries: int = 5) -> None:
    store = await Store.open(state, FakeClock())
    for _ in range(entries):
        await store.append([EVENT])
    host = HostReport(host="node-1", status=Status.OK, measures=(Measure(id="tcp-sockets", playbook="p", value=7),))
    await store.history.save_results(VisitResults(START, "r1", [host]))
    await store.close()


copy_populated_store = fill_once(populate_store)


@pytest.fixture
async def empty_database(postgresql: str) -> str:
    """An empty PostgreSQL database."""
    engine = create_async_engine(postgresql)
    async with engine.begin() as connection:
        await connection.execute(text("DROP SCHEMA public CASCADE"))
        await connection.execute(text("CREATE SCHEMA public"))
    await engine.dispose()
    return postgresql
