"""Finds the stored changes of a target."""

from collections.abc import Sequence

from bot.core.change.approval import ChangeRecord
from bot.core.hosts.host import Inventory
from bot.core.hosts.selector import select_logged_hosts
from bot.engine.ports.store import StorePort

MAX_SEARCHED_CHANGES = 5_000


async def list_changes_of(
    store: StorePort, inventory: Inventory, target: str, *, states: Sequence[str] = (), limit: int = 200
) -> Sequence[ChangeRecord]:
    """The newest changes of a target, or of all hosts if it is empty. Raises RequestError for an unknown target."""
    if not target or await store.list(host=target, limit=1):
        return await store.list(states=states, host=target or None, limit=limit)
    records = await store.list(limit=MAX_SEARCHED_CHANGES)
    hosts = select_logged_hosts(inventory, target, {record.change.host for record in records})
    if states:
        records = await store.list(states=states, limit=MAX_SEARCHED_CHANGES)
    return [record for record in records if record.change.host in hosts][:limit]
