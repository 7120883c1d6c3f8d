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
from tests.adapters.store.test_store_failures import EVENT, approve, edit
from tests.core.audit.test_audit import EPOCH
from tests.fakes.approval import build_change, make_pending_record
from tests.fakes.clock import FakeClock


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
    async with await Store.open(tmp_path, FakeClock()) as opened:
        yield opened


async def test_each_query_returns_its_entries_in_order(store: Store) -> None:
    assert [entry.seq async for entry in store.entries(first=4)] == [4, 5, 6]
    newest: list[tuple[int, dict[str, Any], list[int]]] = [
        (2, {}, [5, 6]),
        (9, {}, [1, 2, 3, 4, 5, 6]),
        (9, {"first": 4}, [4, 5, 6]),
        (9, {"change": "c0ffee"}, [2, 3, 5]),
        (2, {"change": "c0ffee"}, [3, 5]),
        (9, {"change": "c0ffee01", "first": 3}, [3]),
    ]
    for count, options, numbers in newest:
        assert [entry.seq for entry in await store.newest_entries(count, **options)] == numbers, options
    assert [entry.seq for entry in await store.entries_of({"ac0ffee", "c0ffee01", "c0ffee"})] == [2, 3, 4]


async def test_each_transaction_signs_its_last_entry(store: Store, tmp_path: Path) -> None:
    entries = [entry async for entry in store.entries()]
    heads = await store.heads()
    assert [(head.seq, head.hash) for head in heads] == [(seq, entries[seq - 1].hash) for seq in (1, 3, 5, 6)]
    assert all(is_signed_by(head, store.public_key) for head in heads)
    assert await store.head() == heads[-1]
    assert (tmp_path / "heads.log").read_text().splitlines() == [head.format_line() for head in heads]
    opened = entries[0].event()
    digest = hashlib.sha256(make_pending_record().model_dump_json(by_alias=True).encode())
    assert (opened.kind, opened.actor, opened.data) == ("LogOpened", "system:store", {"epoch": store.epoch})
    assert [entry.event().data for entry in entries[1:3]] == [{"record": digest.hexdigest()}] * 2


async def test_no_entry_is_lost_or_repeated_between_pages(store: Store) -> None:
    await store.append([EVENT] * 496)
    assert [entry.seq async for entry in store.entries()] == list(range(1, 503))


async def test_verification_uses_the_given_start_key_and_anchors(store: Store, tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    assert (await store.verify(key=load_keys(tmp_path / "other").public)).seq == 1
    assert (await store.verify([ChainHead(store.epoch, 4, "0" * 64)])).seq == 4
    assert (await store.verify([ChainHead(store.epoch, 7, "0" * 64)])).seq == 7
    edit(tmp_path, "UPDATE audit SET body = '{}' WHERE seq = 3")
    found = [await store.verify(first=first) for first in (1, 3, 4)]
    assert [(verification.seq, verification.checked) for verification in found] == [(3, 2), (3, 0), (None, 3)]


async def test_heads_log_reveals_entries_deleted_with_their_checkpoints(store: Store, tmp_path: Path) -> None:
    for table in ("audit", "heads"):
        edit(tmp_path, f"DELETE FROM {table} WHERE seq = 6")
    found = await store.verify()
    assert (found.verdict, found.seq, found.checked) == (LogState.TAMPERED, 6, 5)


@pytest.mark.parametrize("seq", [6, 7], ids=["signed before opening", "signed since"])
async def test_nothing_is_signed_on_top_of_a_rewritten_entry(store: Store, tmp_path: Path, seq: int) -> None:
    await store.append([EVENT] * (seq - 6))
    edit(tmp_path, "UPDATE audit SET hash = prev WHERE seq = ?", seq)
    with pytest.raises(StoreUnavailable, match=f"entry {seq} "):
        await store.append([EVENT])


async def test_a_change_stored_under_another_id_is_refused_and_blocks_no_proposal(store: Store, tmp_path: Path) -> None:
    await store.create(make_pending_record(build_change(id="c2")), [EVENT])
    edit(tmp_path, "UPDATE changes SET id = 'c3' WHERE id = 'c0ffee01'")
    with pytest.raises(StoreUnavailable, match="c3"):
        await store.transact("c3", approve)
    async with store._write_transaction() as writing:
        assert [record.change.id for record in await writing.open_changes("node-3")] == ["c2"]


async def test_without_the_key_only_outcomes_are_stored(store: Store, tmp_path: Path) -> None:
    (tmp_path / "audit.key").unlink()
    refused = set()
    for state in ChangeState:
        try:
            await store.create(
                make_pending_record(build_change(id=state.value)).model_copy(update={"state": state}), [EVENT]
            )
        except StoreUnavailable:
            refused.add(state)
    assert refused == {"pending", "approved", "claimed", "intent"}
    assert [head.seq for head in await store.heads()] == [1, 3, 5, 6]


async def test_an_export_starts_at_the_requested_entry_and_a_read_is_logged(store: Store, tmp_path: Path) -> None:
    log = AuditLog(store, None, FakeClock())
    file = tmp_path / "export.jsonl"
    assert await log.log_read(Actor("terminal", "bob"), "export") == ""
    file.write_text(await log.export(5))
    entries, heads = read_audit_export(file)
    assert [entry.seq for entry in entries] == [head.seq for head in heads] == [5, 6, 7]
    assert entries[-1].event() == AuditEvent("LogRead", "terminal:bob", EVENT.at, None, {"what": "export"})
    edit(tmp_path, "DELETE FROM audit WHERE seq = 7")
    assert "entry 7 " in await log.log_read(Actor("terminal", "bob"), "export")
    file.write_text("a comment\n{}\n")
    with pytest.raises(ConfigError, match=r"export\.jsonl:2: "):
        read_audit_export(file)


def test_the_newest_checkpoint_is_found_at_the_end_of_a_long_file(tmp_path: Path) -> None:
    heads = [ChainHead(EPOCH, seq, "0" * 64) for seq in (*range(1, 199), 200, 199)]
    (tmp_path / "heads.log").write_text("".join(f"{head.format_line()}\n" for head in heads))
    assert CheckpointLog(tmp_path, load_keys(tmp_path), EPOCH).newest == heads[-2]


@pytest.mark.parametrize(("signers", "signs"), [("", True), ("own", True), ("other", False), ("other own", True)])
def test_a_key_signs_only_a_log_that_it_signed_before(tmp_path: Path, signers: str, signs: bool) -> None:
    for name in ("own", "other"):
        (tmp_path / name).mkdir()
    known = [load_keys(tmp_path / name).sign(ChainHead(EPOCH, 1, "0" * 64)) for name in signers.split()]
    seal = CheckpointLog(tmp_path / "own", load_keys(tmp_path / "own"), EPOCH, known)
    assert (seal.sign(2, "1" * 64) is not None, seal.error is None, not seal.error_message) == (signs,) * 3


def test_a_key_that_is_replaced_after_the_first_signature_signs_nothing(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    seal = CheckpointLog(tmp_path, load_keys(tmp_path), EPOCH)
    seal.append(seal.sign(1, "0" * 64))
    seal.keys = load_keys(tmp_path / "other")
    assert seal.sign(2, "1" * 64) is None


def test_a_partly_written_checkpoint_is_written_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    seal = CheckpointLog(tmp_path, load_keys(tmp_path), EPOCH)
    head = ChainHead(EPOCH, 1, "0" * 64)
    write = os.write
    with monkeypatch.context() as full_disk:
        full_disk.setattr(os, "write", lambda handle, data: write(handle, data[:30]))
        seal.append(head)
        assert seal.flush()
    assert (seal.flush(), seal.flush(), seal.all()) == ("", "", [head])


@pytest.mark.parametrize("left", ["netdiag.db", "heads.log", "audit.pub"])
def test_any_trace_of_a_log_prevents_a_new_key(tmp_path: Path, left: str) -> None:
    (tmp_path / left).write_text("x")
    assert load_keys(tmp_path).error is not None
    assert not (tmp_path / "audit.key").exists()


def test_a_mismatched_key_pair_is_an_error_and_the_public_key_wins(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    own = load_keys(tmp_path)
    _ = load_keys(tmp_path / "other")
    (tmp_path / "other" / "audit.key").replace(tmp_path / "audit.key")
    found = load_keys(tmp_path)
    assert (found.public, found.error is None, bool(found.error_message)) == (own.public, False, True)
