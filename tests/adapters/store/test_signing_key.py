"""Tests that a lost or wrong signing key stops changes only, gives advice, and that restoring it is enough."""

import asyncio
import os
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from bot.adapters.store import Store
from bot.adapters.store.signing_key import load_keys
from bot.core.audit import LogState
from bot.core.change import approval
from bot.core.change.approval import ChangeState, Transitioned
from bot.engine.ports.store import StoreUnavailable
from tests.adapters.store.concurrent_workers import switch_user
from tests.adapters.store.processes import SHARED_GID, UIDS, run_in_processes
from tests.fakes.approval import ALICE, build_change, make_conditions, make_pending_record, make_slack_account
from tests.fakes.clock import FakeClock
from tests.fakes.permissions import make_world_readable
from tests.support.damaged_store import EVENT, approve, copy_initial_store, create_store


def deny(record: approval.ChangeRecord) -> approval.Decision:
    return approval.deny_change(record, make_slack_account(ALICE), "no", make_conditions())


def replace_with_new(*names: str) -> Callable[[Path], None]:
    """Put files of another, valid key pair there."""

    def replace(state: Path) -> None:
        other = state.parent / "other"
        other.mkdir()
        load_keys(other)
        for name in names:
            shutil.copy(other / name, state / name)

    return replace


KEY_FAILURES: dict[str, tuple[Callable[[Path], object], str, LogState]] = {
    "deleted": (lambda state: (state / "audit.key").unlink(), "the signing key of the log is missing", LogState.OK),
    "empty": (lambda state: (state / "audit.key").write_bytes(b""), "empty or contains no key", LogState.OK),
    "no key": (lambda state: (state / "audit.key").write_text("hello"), "empty or contains no key", LogState.OK),
    "a directory": (
        lambda state: ((state / "audit.key").unlink(), (state / "audit.key").mkdir()),
        "cannot be read",
        LogState.OK,
    ),
    "another key": (replace_with_new("audit.key"), "this key does not match", LogState.OK),
    "another pair": (replace_with_new("audit.key", "audit.pub"), "not the key that signed this log", LogState.TAMPERED),
    "both deleted": (
        lambda state: [(state / name).unlink() for name in ("audit.key", "audit.pub")],
        "the signing key of the log is missing",
        LogState.OK,
    ),
    "a damaged public key": (lambda state: (state / "audit.pub").write_text("x"), "public key of the log", LogState.OK),
}


@pytest.mark.exhaustive(quick=2)
@pytest.mark.parametrize("running", [False, True], ids=["before the start", "while it runs"])
@pytest.mark.parametrize("loss", KEY_FAILURES)
async def test_missing_key_blocks_only_changes_until_it_is_restored(tmp_path: Path, loss: str, running: bool) -> None:
    break_key, expected, verdict = KEY_FAILURES[loss]
    state = tmp_path / "state"
    backup = tmp_path / "backup"
    await copy_initial_store(state)
    backup.mkdir()
    for name in ("audit.key", "audit.pub"):
        shutil.copy2(state / name, backup)

    if running:
        store = await Store.open(state, FakeClock())
        assert store.unsigned_reason is None
        break_key(state)
    else:
        break_key(state)
        store = await Store.open(state, FakeClock())

    await store.append([EVENT])
    assert await store.put_if_absent("run", "r1", {})
    assert expected in store.unsigned_reason
    with pytest.raises(StoreUnavailable) as raised:
        await store.transact("c0ffee01", approve)
    assert str(raised.value) == store.unsigned_reason
    with pytest.raises(StoreUnavailable):
        await store.create(make_pending_record(build_change(id="c0ffee02")), [EVENT])
    assert len([entry async for entry in store.entries()]) == 6
    assert (await store.verify()).verdict is verdict

    for name in ("audit.key", "audit.pub"):
        if (state / name).is_dir():
            (state / name).rmdir()
        shutil.copy2(backup / name, state)
    assert isinstance(await store.transact("c0ffee01", approve), Transitioned)
    assert store.unsigned_reason is None
    verification = await store.verify()
    assert (verification.verdict, verification.signed) == (LogState.OK, verification.checked)
    await store.close()


async def test_a_change_can_still_be_denied_without_the_key(tmp_path: Path) -> None:
    await copy_initial_store(tmp_path)
    (tmp_path / "audit.key").unlink()
    store = await Store.open(tmp_path, FakeClock())
    decision = await store.transact("c0ffee01", deny)
    assert isinstance(decision, Transitioned)
    assert decision.record.state is ChangeState.DENIED
    await store.close()


async def test_a_missing_public_key_is_written_again(tmp_path: Path) -> None:
    await copy_initial_store(tmp_path)
    original_key = (tmp_path / "audit.pub").read_bytes()
    (tmp_path / "audit.pub").unlink()
    store = await Store.open(tmp_path, FakeClock())
    assert store.unsigned_reason is None
    assert (tmp_path / "audit.pub").read_bytes() == original_key
    await store.close()


def assert_unsigned_reason(state: Path, uid: int, expected: str) -> None:
    """Open the store as another user, and compare why changes cannot start."""

    async def check() -> None:
        switch_user(uid, SHARED_GID)
        store = await Store.open(state, FakeClock())
        assert [entry async for entry in store.entries()]
        assert (expected in store.unsigned_reason) if expected else (store.unsigned_reason is None), (
            store.unsigned_reason
        )
        await store.close()

    asyncio.run(check())


@pytest.mark.needs("root")
async def test_unreadable_key_blocks_the_store_owner_but_not_other_approvers(tmp_path: Path) -> None:
    make_world_readable(tmp_path)
    state = tmp_path / "state"
    state.mkdir()
    os.chown(state, UIDS[0], SHARED_GID)
    state.chmod(0o2770)
    await create_store(state)
    (state / "audit.key").chmod(0)
    run_in_processes([(assert_unsigned_reason, (state, UIDS[0], "chmod 600"))])
    run_in_processes([(assert_unsigned_reason, (state, UIDS[1], ""))])
    os.chown(state / "audit.key", 0, 0)  # somebody copied it back with sudo
    run_in_processes([(assert_unsigned_reason, (state, UIDS[0], "chown"))])


@pytest.mark.needs("root")
async def test_in_a_read_only_directory_the_log_can_be_read(tmp_path: Path) -> None:
    make_world_readable(tmp_path)
    state = tmp_path / "state"
    await copy_initial_store(state)
    for path in (state, *state.iterdir()):
        os.chown(path, UIDS[0], SHARED_GID)
    (state / "audit.pub").unlink()
    state.chmod(0o500)
    run_in_processes([(assert_unsigned_reason, (state, UIDS[0], ""))])
    (state / "audit.key").chmod(0)
    run_in_processes([(assert_unsigned_reason, (state, UIDS[0], "cannot be read"))])
