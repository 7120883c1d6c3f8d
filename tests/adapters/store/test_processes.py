"""Tests several processes that use one state directory at once, as the bot and approvers at the terminal do.

Without the lock of the store, the first of these rounds fails.
"""

import asyncio
import os
import stat
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.store import Store
from bot.adapters.store.state_dir import find_state_dir, share_database_files, share_new_files
from bot.core.audit import LogState
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.report.report import Risk
from tests.adapters.store.concurrent_workers import (
    TIMEOUT,
    approve_and_claim,
    increment_repeatedly,
    reopen_and_increment,
)
from tests.adapters.store.processes import FORK_CONTEXT, SHARED_GID, UIDS, run_in_processes
from tests.fakes.approval import ALICE, BOB, CAROL, build_change, make_pending_record, make_slack_account
from tests.fakes.clock import FakeClock
from tests.fakes.permissions import make_world_readable

pytestmark = pytest.mark.integration

PEOPLE = (make_slack_account(ALICE), make_slack_account(BOB), make_slack_account(CAROL))


async def propose(state: Path, records: Sequence[ChangeRecord]) -> None:
    store = await Store.open(state, FakeClock())
    for record in records:
        await store.create(record, [_event(record)])
    await store.close()


def _event(record: ChangeRecord) -> Any:
    from bot.core.audit import AuditEvent

    return AuditEvent("ChangeProposed", record.asker, "2030-05-13T09:00:00Z", record.change.id)


async def read_verified_store(state: Path) -> tuple[Sequence[ChangeRecord], Counter[str]]:
    store = await Store.open(state, FakeClock())
    event_counts = Counter([entry.event().kind async for entry in store.entries()])
    records = await store.list(limit=10_000)
    verification = await store.verify()
    assert verification.verdict is LogState.OK, verification.reason
    await store.close()
    return records, event_counts


def approve_concurrently(state: Path, ids: Sequence[str], people: Sequence[Any], uids: Sequence[int]) -> Counter[str]:
    barrier = FORK_CONTEXT.Barrier(len(people))
    result_queue = FORK_CONTEXT.Queue()
    run_in_processes(
        [
            (approve_and_claim, (state, ids, voter, PEOPLE, barrier, result_queue, uid))
            for voter, uid in zip(people, uids, strict=True)
        ]
    )
    outcomes: Counter[str] = Counter()
    for _ in people:
        outcomes.update(result_queue.get(timeout=TIMEOUT))
    return outcomes


async def test_two_approvers_at_once_make_one_approval_and_one_claim(tmp_path: Path) -> None:
    """One approval is enough: of two simultaneous clicks one approves, and the other gets the name of the first."""
    ids = [f"change-{number:04}" for number in range(30)]
    await propose(
        tmp_path / "state",
        [make_pending_record(build_change(id=change_id, host=f"host-{change_id}")) for change_id in ids],
    )
    outcomes = approve_concurrently(tmp_path / "state", ids, PEOPLE[:2], (0, 0))
    records, event_counts = await read_verified_store(tmp_path / "state")
    assert {record.state for record in records} == {ChangeState.CLAIMED}
    assert {len(record.votes) for record in records} == {1}
    assert {record.fence for record in records} == {1}
    assert (event_counts["ChangeApproved"], event_counts["ChangeClaimed"]) == (30, 30)
    assert (outcomes["ChangeApproved"], outcomes["ChangeClaimed"]) == (30, 30)
    assert event_counts["ApprovalRefused"] == 30


async def test_both_votes_of_two_approvers_at_once_count(tmp_path: Path) -> None:
    """Two approvals are needed: no vote is lost, and the change is claimed once."""
    ids = [f"change-{number:04}" for number in range(20)]
    high_risk_records = [
        make_pending_record(
            build_change(Risk.HIGH, id=change_id, host=f"host-{change_id}", expires="2030-05-13T09:15:00Z")
        )
        for change_id in ids
    ]
    await propose(tmp_path / "state", high_risk_records)
    approve_concurrently(tmp_path / "state", ids, PEOPLE[:2], (0, 0))
    records, event_counts = await read_verified_store(tmp_path / "state")
    assert {frozenset(vote.person for vote in record.votes) for record in records} == {frozenset({"alice", "bob"})}
    assert (event_counts["VoteCast"], event_counts["ChangeApproved"]) == (20, 20)
    assert {record.fence for record in records} == {1}


async def test_no_update_of_several_processes_is_lost(tmp_path: Path) -> None:
    await propose(tmp_path / "state", [make_pending_record()])
    barrier = FORK_CONTEXT.Barrier(3)
    run_in_processes([(increment_repeatedly, (tmp_path / "state", "c0ffee01", 20, barrier, 0)) for _ in range(3)])
    ((record,), event_counts) = await read_verified_store(tmp_path / "state")
    assert record.fence == 60
    assert event_counts["Counted"] == 60


async def test_concurrent_first_opens_create_a_single_store(tmp_path: Path) -> None:
    barrier = FORK_CONTEXT.Barrier(4)
    run_in_processes([(increment_repeatedly, (tmp_path / "state", "nothing", 0, barrier, 0)) for _ in range(4)])
    records, event_counts = await read_verified_store(tmp_path / "state")
    assert (list(records), event_counts) == ([], Counter({"LogOpened": 1}))
    assert not list((tmp_path / "state").glob("audit.key.*"))


def make_shared_state(directory: Path) -> Path:
    """A state directory that belongs to the first user and is shared with the group."""
    make_world_readable(directory)
    state = directory / "state"
    state.mkdir()
    os.chown(state, UIDS[0], SHARED_GID)
    state.chmod(0o2770)
    return state


@pytest.mark.needs("root")
async def test_wal_files_are_writable_by_concurrent_unix_users(tmp_path: Path) -> None:
    """The first process creates SQLite's journal files, and the group can write them from the start."""
    state = make_shared_state(tmp_path)
    await propose(state, [make_pending_record()])
    barrier = FORK_CONTEXT.Barrier(len(UIDS))
    times = 12
    run_in_processes([(reopen_and_increment, (state, "c0ffee01", times, barrier, uid)) for uid in UIDS])
    ((record,), event_counts) = await read_verified_store(state)
    assert record.fence == event_counts["Counted"] == times * len(UIDS)


@pytest.mark.needs("root")
async def test_users_of_one_group_share_a_state_directory(tmp_path: Path) -> None:
    """The bot's user owns the directory; an approver in its group approves at the terminal at the same time."""
    state = make_shared_state(tmp_path)
    ids = [f"change-{number:04}" for number in range(10)]
    await propose(
        state, [make_pending_record(build_change(id=change_id, host=f"host-{change_id}")) for change_id in ids]
    )
    outcomes = approve_concurrently(state, ids, PEOPLE[:2], UIDS)
    _, event_counts = await read_verified_store(state)
    assert (outcomes["ChangeApproved"], event_counts["ChangeClaimed"]) == (10, 10)
    modes = {path.name: (stat.S_IMODE(path.stat().st_mode), path.stat().st_uid) for path in state.iterdir()}
    assert modes["netdiag.db"] == (0o660, UIDS[0])
    assert modes["audit.key"] == (0o600, UIDS[0])
    assert all(owner == UIDS[0] for name, (_, owner) in modes.items() if name in {"heads.log", "audit.pub"})


@pytest.mark.needs("root")
async def test_store_becomes_group_writable_after_its_directory_is_shared(
    tmp_path: Path,
) -> None:
    make_world_readable(tmp_path)
    state = tmp_path / "state"
    state.mkdir(0o700)
    os.chown(state, UIDS[0], UIDS[0])
    await propose(state, [make_pending_record()])  # by root: the files belong to the owner of the directory

    def read_permissions() -> dict[str, tuple[int, int]]:
        return {path.name: (stat.S_IMODE(path.stat().st_mode), path.stat().st_gid) for path in state.iterdir()}

    private_permissions = read_permissions()
    for mode in (0o2750, 0o0770):  # not shared: the group may not write, or new files would get another group
        state.chmod(mode)
        await propose(state, [])
        assert read_permissions() == private_permissions
    os.chown(state, -1, SHARED_GID)
    state.chmod(0o2770)
    (tmp_path / "id_ed25519").touch(0o600)
    os.chown(tmp_path / "id_ed25519", UIDS[0], -1)
    (state / "netdiag.db-journal").symlink_to(tmp_path / "id_ed25519")  # as anybody in the group may
    share_database_files(find_state_dir(state))  # by root
    (state / "netdiag.db").chmod(0o600)
    os.chown(state / "netdiag.db", -1, UIDS[0])
    barrier = FORK_CONTEXT.Barrier(1)
    run_in_processes([(increment_repeatedly, (state, "c0ffee01", 1, barrier, UIDS[0]))])
    run_in_processes([(increment_repeatedly, (state, "c0ffee01", 1, barrier, UIDS[1]))])
    assert stat.S_IMODE((tmp_path / "id_ed25519").stat().st_mode) == 0o600
    (state / "netdiag.db-journal").unlink()
    assert read_permissions() == private_permissions | {"netdiag.db": (0o660, SHARED_GID)}


@pytest.fixture(params=[0o022, 0o077], ids=["022", "077"])
def umask(request: pytest.FixtureRequest) -> Iterator[int]:
    """Set the umask of a typical login, and restore the old one afterwards."""
    old_umask = os.umask(request.param)
    yield request.param
    os.umask(old_umask)


async def test_umask_is_relaxed_only_while_opening_a_shared_database(umask: int, tmp_path: Path) -> None:
    state = tmp_path / "state"
    state.mkdir()
    state.chmod(0o2770)
    stores = await asyncio.gather(*(Store.open(state, FakeClock()) for _ in range(4)))
    for store in stores:
        await store.close()
    assert os.umask(umask) == umask
    with share_new_files(str(state / "netdiag.db")), share_new_files(str(state / "netdiag.db")):
        assert os.umask(umask & ~stat.S_IRWXG) == umask & ~stat.S_IRWXG
    with share_new_files(str(tmp_path / "nothing")), share_new_files(None):
        assert os.umask(umask) == umask
    assert os.umask(umask) == umask


async def test_sqlite_store_closes_cleanly_regardless_of_the_timeout(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.adapters.store.store.CLOSE_TIMEOUT", 0)
    store = await Store.open(tmp_path, FakeClock())
    await asyncio.gather(*(store.get_value("any", "value") for _ in range(3)))  # over several connections
    await store.close()
    assert not (tmp_path / "netdiag.db-wal").exists(), "a connection is open"
