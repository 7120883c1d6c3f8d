"""Writes audit logs for the commands to read."""

import asyncio
from pathlib import Path

from bot.adapters.store import Store
from bot.core.audit import AuditEvent
from tests.adapters.store.databases import fill_once
from tests.fakes.clock import FakeClock


async def append_entries(state_dir: Path) -> None:
    store = await Store.open(state_dir, FakeClock())
    for number in range(5):
        data = {"what": f"entry {number}\u2028\x85\x0b{{"}
        await store.append([AuditEvent("LogRead", "terminal:alice", "2030-05-13T09:00:00Z", data=data)])
    await store.close()


copy_log = fill_once(append_entries)


def write_log(state_dir: Path) -> Path:
    """Add five entries, and create the log if there is none."""
    asyncio.run(append_entries(state_dir) if state_dir.exists() else copy_log(state_dir))
    return state_dir
