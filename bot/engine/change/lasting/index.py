"""Keeps one stored value for each host with the states that its changes have left, so that a run reads no records.

The index is derived from the changes. Each reader updates it before use, so no process has to stay alive.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

import structlog

from bot.core.change.action import Action
from bot.core.change.applied_state import AppliedState, Persistence
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.approval.lifetime import record_successor
from bot.core.change.state_index import find_successors, list_states, list_watched, replace_states
from bot.core.timestamps import EPOCH
from bot.engine.ports import value_kinds
from bot.engine.ports.clock import Clock
from bot.engine.ports.store import StorePort, StoreUnavailable, ValueKey, Values

log = structlog.get_logger()

StatesByHost = Mapping[str, Sequence[AppliedState]]

RECORDS_PER_TRANSACTION = 200
_CURSOR_KEY = (value_kinds.APPLIED_CURSOR, "changes")


async def read_watched(store: StorePort, host: str = "") -> StatesByHost:
    """The watched states of one host or of all, as last stored. Raises StoreUnavailable."""
    if host:
        return {host: list_watched(_decode(await store.get_value(value_kinds.APPLIED_STATE, host)))}
    values = await store.list_recent_values(value_kinds.APPLIED_STATE, since=EPOCH)
    return {value["host"]: list_watched(_decode(value)) for value in values}


@dataclass(frozen=True, slots=True)
class StateIndex:
    """Every method raises StoreUnavailable."""

    store: StorePort
    actions: Mapping[str, Action[Any]]
    clock: Clock

    async def read(self, host: str = "") -> StatesByHost:
        try:
            await self.refresh()
        except StoreUnavailable as error:  # a full or read-only store still has the index as of its last change
            log.debug("applied.state.not.refreshed", why=str(error))
        return await read_watched(self.store, host)

    async def read_persistence(self) -> Mapping[str, Persistence]:
        """The watched changes, newest first."""
        states = [state for states in (await self.read()).values() for state in states]
        states.sort(key=lambda state: state.applied_at)
        return {state.change: state.persistence for state in reversed(states)}

    async def refresh(self) -> None:
        """This runs before each change, so those that precede its first run are from an earlier release."""
        cursor = await self.store.get_value(*_CURSOR_KEY)
        records = await self.store.changed_since(cursor["serial"] if cursor else 0)
        if cursor is None:
            cursor = {"serial": 0, "inherited": max((serial for serial, _ in records), default=0)}
            await self.store.put_if_absent(*_CURSOR_KEY, cursor)
        for start in range(0, len(records), RECORDS_PER_TRANSACTION):
            await self._add_records(records[start : start + RECORDS_PER_TRANSACTION], cursor["inherited"])

    async def confirm(self, host: str, seen: Sequence[AppliedState]) -> None:
        """Store in which boot and namespace these states were seen."""
        seen_by_key = {(state.change, state.key): state for state in seen}

        def update(state: AppliedState) -> AppliedState:
            new = seen_by_key.get((state.change, state.key))
            return state._replace(netns=new.netns, seen_at=new.seen_at, is_inherited=False) if new else state

        key = _key_of(host)
        await self.store.update_values([key], lambda values: {key: _encode(host, [*map(update, _decode(values[key]))])})

    async def _add_records(self, records: Sequence[tuple[int, ChangeRecord]], last_inherited: int) -> None:
        updates = [
            (serial, record.change, list_states(record, action.leaves, is_inherited=serial <= last_inherited))
            for serial, record in records
            if (action := self.actions.get(record.change.action)) and action.leaves and await self._sets_state(record)
        ]
        new_successors: dict[str, str] = {}

        def apply_updates(values: Values) -> Values:
            cursor = values[_CURSOR_KEY]
            updated = {**values, _CURSOR_KEY: {**cursor, "serial": max(cursor["serial"], records[-1][0])}}
            for serial, change, states in updates:
                if serial > cursor["serial"]:  # otherwise another process was faster
                    before = _decode(updated.get(_key_of(change.host)))
                    after = replace_states(before, change.id, states)
                    updated[_key_of(change.host)] = _encode(change.host, after)
                    if serial > last_inherited:
                        known = {change.id: ""} | find_successors(before)
                        new_successors.update(find_successors(after).items() - known.items())
            return updated

        await self.store.update_values(
            [_CURSOR_KEY, *{_key_of(change.host) for _, change, _ in updates}], apply_updates
        )
        for change_id, successor in new_successors.items():
            await self.store.transact(change_id, partial(record_successor, successor=successor, now=self.clock.now()))

    async def _sets_state(self, record: ChangeRecord) -> bool:
        """A rollback restores a state that nobody chose, but rolling that back applies the original change again."""
        if record.state not in (ChangeState.DONE, ChangeState.REVERTED):
            return False
        if record.change.reverts is None:
            return True
        original = await self.store.get(record.change.reverts)
        return original is not None and not await self._sets_state(original)


def _key_of(host: str) -> ValueKey:
    return value_kinds.APPLIED_STATE, host


def _decode(value: Mapping[str, Any] | None) -> list[AppliedState]:
    return [AppliedState(**state) for state in value["states"]] if value else []


def _encode(host: str, states: Sequence[AppliedState]) -> Mapping[str, Any]:
    return {"host": host, "states": [state._asdict() for state in states]}
