"""Reads, exports and verifies the store's audit log, and checks each guard on writing to it."""

import hashlib
import os
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.store import Store
from bot.adapters.store.checkpoints import CheckpointLog
from bot.adapters.store.signing_key import load_keys
from bot.app import read_audit_export
from bot.app.audit_log import AuditLog
from bot.core.audit import AuditEvent, ChainHead, LogState, is_signed_by
from bot.core.change.approval import ChangeState
from bot.core.errors import ConfigError
from bot.core.people import Actor
from bot.engine.ports.store import StoreUnavailable
from tests.adapters.store.databases import fill_once
from tests.fakes.approval import build_change, make_pending_record
from tests.fakes.clock import FakeClock
from tests.support.audit_chain import EPOCH
from tests.support.damaged_store import EVENT, approve, edit_database


async def write_log(state: Path) -> None:
    """Six entries in four transactions, which end at entries 1, 3, 5 and 6."""
    async with await Store.open(state, FakeClock()) as store:
        await store.create(make_pending_record(), [replace(EVENT, change="c0ffee01")] * 2)
        await store.append([replace(EVENT, change="ac0ffee"), replace(EVENT, change="c0ffee02")])
        await store.append([EVENT])


copy_log = fill_once(write_log)


@pytest.fixture
async def store(tmp_path: Path) -> AsyncIterator[Store]:
    await copy_log(tmp_path)
    async with await Store.open(tmp_path, FakeClock()) as opened_store:
        yield opened_store


async def test_each_query_returns_its_entries_in_order(store: Store) -> None:
    assert [entry.seq async for entry in store.entries(first=4)] == [4, 5, 6]
    cases: list[tuple[int, dict[str, Any], list[int]]] = [
        (2, {}, [5, 6]),
        (9, {}, [1, 2, 3, 4, 5, 6]),
        (9, {"first": 4}, [4, 5, 6]),
        (9, {"change": "c0ffee"}, [2, 3, 5]),
        (2, {"change": "c0ffee"}, [3, 5]),
        (9, {"change": "c0ffee01", "first": 3}, [3]),
    ]
    for count, options, expected_seqs in cases:
        assert [entry.seq for entry in await store.newest_entries(count, **options)] == expected_seqs, options
    assert [entry.seq for entry in await store.entries_of({"ac0ffee", "c0ffee01", "c0ffee"})] == [2, 3, 4]


async def test_each_transaction_signs_its_last_entry(store: Store, tmp_path: Path) -> None:
    entries = [entry async for entry in store.entries()]
    checkpoints = await store.heads()
    assert [(checkpoint.seq, checkpoint.hash) for checkpoint in checkpoints] == [
        (seq, entries[seq - 1].hash) for seq in (1, 3, 5, 6)
    ]
    assert all(is_signed_by(checkpoint, store.public_key) for checkpoint in checkpoints)
    assert await store.head() == checkpoints[-1]
    assert (tmp_path / "heads.log").read_text().splitlines() == [checkpoint.format_line() for checkpoint in checkpoints]
    first_event = entries[0].event()
    digest = hashlib.sha256(make_pending_record().model_dump_json(by_alias=True).encode())
    assert (first_event.kind, first_event.actor, first_event.data) == (
        "LogOpened",
        "system:store",
        {"epoch": store.epoch},
    )
    assert [entry.event().data for entry in entries[1:3]] == [{"record": digest.hexdigest()}] * 2


async def test_no_entry_is_lost_or_repeated_between_pages(store: Store) -> None:
    await store.append([EVENT] * 496)
    assert [entry.seq async for entry in store.entries()] == list(range(1, 503))


async def test_verification_uses_the_given_start_key_and_anchors(store: Store, tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    assert (await store.verify(key=load_keys(tmp_path / "other").public)).seq == 1
    assert (await store.verify([ChainHead(store.epoch, 4, "0" * 64)])).seq == 4
    assert (await store.verify([ChainHead(store.epoch, 7, "0" * 64)])).seq == 7
    edit_database(tmp_path, "UPDATE audit SET body = '{}' WHERE seq = 3")
    verifications = [await store.verify(first=first) for first in (1, 3, 4)]
    assert [(verification.seq, verification.checked) for verification in verifications] == [(3, 2), (3, 0), (None, 3)]


async def test_heads_log_reveals_entries_deleted_with_their_checkpoints(store: Store, tmp_path: Path) -> None:
    for table in ("audit", "heads"):
        edit_database(tmp_path, f"DELETE FROM {table} WHERE seq = 6")
    verification = await store.verify()
    assert (verification.verdict, verification.seq, verification.checked) == (LogState.TAMPERED, 6, 5)


@pytest.mark.parametrize("seq", [6, 7], ids=["signed before opening", "signed since"])
async def test_nothing_is_signed_on_top_of_a_rewritten_entry(store: Store, tmp_path: Path, seq: int) -> None:
    await store.append([EVENT] * (seq - 6))
    edit_database(tmp_path, "UPDATE audit SET hash = prev WHERE seq = ?", seq)
    with pytest.raises(StoreUnavailable, match=f"entry {seq} "):
        await store.append([EVENT])


async def test_a_change_stored_under_another_id_is_refused_and_blocks_no_proposal(store: Store, tmp_path: Path) -> None:
    await store.create(make_pending_record(build_change(id="c2")), [EVENT])
    edit_database(tmp_path, "UPDATE changes SET id = 'c3' WHERE id = 'c0ffee01'")
    with pytest.raises(StoreUnavailable, match="c3"):
        await store.transact("c3", approve)
    async with store._write_transaction() as transaction:
        assert [record.change.id for record in await transaction.open_changes("node-3")] == ["c2"]


async def test_without_the_key_only_outcomes_are_stored(store: Store, tmp_path: Path) -> None:
    (tmp_path / "audit.key").unlink()
    refused_states = set()
    for state in ChangeState:
        try:
            await store.create(
                make_pending_record(build_change(id=state.value)).model_copy(update={"state": state}), [EVENT]
            )
        except StoreUnavailable:
            refused_states.add(state)
    assert refused_states == {"pending", "approved", "claimed", "intent"}
    assert [checkpoint.seq for checkpoint in await store.heads()] == [1, 3, 5, 6]


async def test_an_export_starts_at_the_requested_entry_and_a_read_is_logged(store: Store, tmp_path: Path) -> None:
    log = AuditLog(store, None, FakeClock())
    file = tmp_path / "export.jsonl"
    assert await log.log_read(Actor("terminal", "bob"), "export") == ""
    file.write_text(await log.export(5))
    entries, checkpoints = read_audit_export(file)
    assert [entry.seq for entry in entries] == [checkpoint.seq for checkpoint in checkpoints] == [5, 6, 7]
    assert entries[-1].event() == AuditEvent("LogRead", "terminal:bob", EVENT.at, None, {"what": "export"})
    edit_database(tmp_path, "DELETE FROM audit WHERE seq = 7")
    assert "entry 7 " in await log.log_read(Actor("terminal", "bob"), "export")
    file.write_text("a comment\n{}\n")
    with pytest.raises(ConfigError, match=r"export\.jsonl:2: "):
        read_audit_export(file)


def test_the_newest_checkpoint_is_found_at_the_end_of_a_long_file(tmp_path: Path) -> None:
    checkpoints = [ChainHead(EPOCH, seq, "0" * 64) for seq in (*range(1, 199), 200, 199)]
    (tmp_path / "heads.log").write_text("".join(f"{checkpoint.format_line()}\n" for checkpoint in checkpoints))
    assert CheckpointLog(tmp_path, load_keys(tmp_path), EPOCH).newest == checkpoints[-2]


@pytest.mark.parametrize(("signers", "signs"), [("", True), ("own", True), ("other", False), ("other own", True)])
def test_a_key_signs_only_a_log_that_it_signed_before(tmp_path: Path, signers: str, signs: bool) -> None:
    for name in ("own", "other"):
        (tmp_path / name).mkdir()
    signed_checkpoints = [load_keys(tmp_path / name).sign(ChainHead(EPOCH, 1, "0" * 64)) for name in signers.split()]
    checkpoint_log = CheckpointLog(tmp_path / "own", load_keys(tmp_path / "own"), EPOCH, signed_checkpoints)
    assert (
        checkpoint_log.sign(2, "1" * 64) is not None,
        checkpoint_log.error is None,
        not checkpoint_log.error_message,
    ) == (signs,) * 3


def test_a_key_that_is_replaced_after_the_first_signature_signs_nothing(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    checkpoint_log = CheckpointLog(tmp_path, load_keys(tmp_path), EPOCH)
    checkpoint_log.append(checkpoint_log.sign(1, "0" * 64))
    checkpoint_log.keys = load_keys(tmp_path / "other")
    assert checkpoint_log.sign(2, "1" * 64) is None


def test_a_partly_written_checkpoint_is_written_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    checkpoint_log = CheckpointLog(tmp_path, load_keys(tmp_path), EPOCH)
    checkpoint = ChainHead(EPOCH, 1, "0" * 64)
    write = os.write
    with monkeypatch.context() as full_disk:
        full_disk.setattr(os, "write", lambda handle, data: write(handle, data[:30]))
        checkpoint_log.append(checkpoint)
        assert checkpoint_log.flush()
    assert (checkpoint_log.flush(), checkpoint_log.flush(), checkpoint_log.all()) == (None, None, [checkpoint])


@pytest.mark.parametrize("left", ["netdiag.db", "heads.log", "audit.pub"])
def test_any_trace_of_a_log_prevents_a_new_key(tmp_path: Path, left: str) -> None:
    (tmp_path / left).write_text("x")
    assert load_keys(tmp_path).error is not None
    assert not (tmp_path / "audit.key").exists()


def test_a_mismatched_key_pair_is_an_error_and_the_public_key_wins(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    original_keys = load_keys(tmp_path)
    _ = load_keys(tmp_path / "other")
    (tmp_path / "other" / "audit.key").replace(tmp_path / "audit.key")
    reloaded_keys = load_keys(tmp_path)
    assert (reloaded_keys.public, reloaded_keys.error is None, bool(reloaded_keys.error_message)) == (
        original_keys.public,
        False,
        True,
    )
