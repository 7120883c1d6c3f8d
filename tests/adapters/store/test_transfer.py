"""A store is migrated or backed up completely or not at all, and nobody keeps writing to the old database."""

import json
import os
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import BigInteger, Boolean, Column, Double, Integer, LargeBinary, text
from typer.testing import CliRunner, Result

from bot.adapters.store import (
    Store,
    create_backup,
    create_database_backup,
    move_store,
    restore_backup,
    restore_to_database,
    transfer,
)
from bot.adapters.store.history.tables import metadata
from bot.adapters.store.times import Time
from bot.cli import cli, commands
from bot.core.audit import AuditEvent, LogState
from bot.core.errors import ConfigError, NoStore
from bot.core.report.measure import Measure
from bot.core.report.report import HostReport, Status
from bot.engine.ports.store import VisitResults
from tests import phrases
from tests.adapters.store.old_schemas import dump
from tests.adapters.store.populated import CREATED_AT, copy_populated_store, empty_database, populate_store
from tests.fakes.clock import START, FakeClock

__all__ = ["empty_database"]

pytestmark = pytest.mark.needs("postgresql")

assert commands.__all__, "importing them registers them"
AUDIT_TABLES = {"meta", "tail", "alembic_version", "audit", "heads"}
"""Tables whose rows from `populate_store` must be consistent with each other."""


@pytest.fixture
async def state(tmp_path: Path) -> Path:
    """A state directory whose store has rows in every table, with values that databases represent differently."""
    await copy_populated_store(tmp_path / "state")
    with closing(sqlite3.connect(tmp_path / "state" / "netdiag.db")) as database:
        for table in metadata.sorted_tables:
            placeholders = ", ".join("?" * len(table.columns))
            for number in () if table.name in AUDIT_TABLES else (2, 3):
                row = [make_sample_value(column, number) for column in table.columns]
                database.execute(f"INSERT INTO {table.name} VALUES ({placeholders})", row)
        database.commit()
    return tmp_path / "state"


def make_sample_value(column: Column[object], number: int) -> object:
    match column.type:
        case Boolean():
            return number == 2
        case Double():
            return None if column.nullable and number == 2 else 0.1 + number
        case LargeBinary():
            return b"\0\xff'" * number
        case BigInteger() | Time():
            return 2**40 + number
        case Integer():
            return number * 10
    return f"{number}ü\n\\x'\"%s :x"


async def test_a_store_moves_to_postgresql_and_back_with_every_row(state: Path, empty_database: str) -> None:
    original_dump = dump(state / "netdiag.db")
    steps = []
    move_result = await move_store(state, None, empty_database, lambda *step: steps.append(step))
    assert (move_result.verification.verdict, move_result.verification.checked, move_result.verification.signed) == (
        LogState.OK,
        6,
        6,
    )
    assert steps[-1][0] == steps[-1][1] > 25
    for use_old_store in (
        lambda: Store.open(state, FakeClock()),
        lambda: move_store(state, None, empty_database, print),
    ):
        with pytest.raises(ConfigError, match=r"this store has moved to postgresql\+asyncpg://.*; set NETDIAG_STORE"):
            await use_old_store()
    with pytest.raises(ConfigError, match="this store has moved to"):
        create_backup(state, state / "b.tar", key=False, created_at=CREATED_AT)
    store = await Store.open(state, FakeClock(), url=empty_database, create=False)
    host = HostReport(host="new", status=Status.OK, measures=(Measure(id="tcp-sockets", playbook="p", value=7),))
    await store.history.save_results(VisitResults(START, "r2", [host]))  # its series gets the number after the last one
    await store.close()
    await move_store(state, empty_database, None, print)
    with pytest.raises(ConfigError, match=r"moved to SQLite in .*; remove NETDIAG_STORE"):
        await Store.open(state, FakeClock(), url=empty_database)
    final_dump = dump(state / "netdiag.db")
    assert [line for line in original_dump if line not in final_dump] == []
    store = await Store.open(state, FakeClock())
    await store.append([AuditEvent("LogRead", "terminal:alice", CREATED_AT)])
    assert (await store.verify()).signed == 7
    await store.close()


async def test_a_move_that_fails_leaves_nothing_behind(
    state: Path, empty_database: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    original_dump = dump(state / "netdiag.db")

    def fail(done: int, total: int) -> None:
        if done > total / 2:
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        await move_store(state, None, empty_database, fail)
    with closing(sqlite3.connect(state / "netdiag.db")) as database:
        database.execute("UPDATE audit SET body = CAST(replace(body, 'alice', 'mallo') AS BLOB) WHERE seq = 4")
        database.commit()
    with pytest.raises(ConfigError, match="the log is tampered"):
        await move_store(state, None, empty_database, print)
    with closing(sqlite3.connect(state / "netdiag.db")) as database:
        database.execute("UPDATE audit SET body = CAST(replace(body, 'mallo', 'alice') AS BLOB) WHERE seq = 4")
        database.commit()
    with closing(sqlite3.connect(state / "netdiag.db")) as database:
        database.execute("CREATE TRIGGER full BEFORE INSERT ON meta BEGIN SELECT RAISE(FAIL, 'disk is full'); END")
        with pytest.raises(ConfigError, match=r"the old store is unchanged \(disk is full\)"):
            await move_store(state, None, empty_database, lambda *_: None)
        database.execute("DROP TRIGGER full")
    assert dump(state / "netdiag.db") == original_dump
    store = await Store.open(state, FakeClock())
    with pytest.raises(ConfigError, match=phrases.STORE_IN_USE):
        await move_store(state, None, empty_database, print)
    await store.close()
    with pytest.raises(NoStore, match="no store in this database"):
        await Store.open(state, FakeClock(), url=empty_database, create=False)
    with pytest.raises(ConfigError, match=r"this database is empty, but .* has an SQLite store; run `netdiag migrate`"):
        await Store.open(state, FakeClock(), url=empty_database)  # before migrating, this would start a new log
    monkeypatch.setattr(transfer, "MAX_SESSION_POLLS", 1)
    assert (await move_store(state, None, empty_database, lambda *_: None)).verification.checked == 6
    store = await Store.open(state, FakeClock(), url=empty_database)
    with pytest.raises(ConfigError, match="the store is in use: stop netdiag on every machine"):
        await move_store(state, empty_database, None, print)
    await store.close()
    assert sorted(os.listdir(state)) == ["audit.key", "audit.pub", "heads.log", "netdiag.db"]


async def test_an_interrupted_move_is_finished_and_another_store_is_never_replaced(
    state: Path, empty_database: str, tmp_path: Path
) -> None:
    await move_store(state, None, empty_database, print)
    with closing(sqlite3.connect(state / "netdiag.db")) as database:
        database.execute("DELETE FROM meta WHERE key = 'moved'")  # as if it had ended right before
        database.execute("INSERT INTO memory (kind, key, value) VALUES ('thread', 'new', '{}')")
        database.commit()
        database.execute("PRAGMA journal_mode=DELETE")
    with pytest.raises(ConfigError, match="not empty; specify an empty database"):  # somebody kept using the old one
        await move_store(state, None, empty_database, print)
    with closing(sqlite3.connect(state / "netdiag.db")) as database:
        database.execute("DELETE FROM memory WHERE key = 'new'")
        database.commit()
    assert (await move_store(state, None, empty_database, print)).verification.checked == 6
    with pytest.raises(ConfigError, match="this store has moved to"):
        await Store.open(state, FakeClock())
    await populate_store(tmp_path / "other")
    with pytest.raises(ConfigError, match="not empty; specify an empty database"):
        await move_store(tmp_path / "other", None, empty_database, print)


async def test_a_backup_of_postgresql_is_made_while_it_is_used_and_restored_to_either_database(
    state: Path, empty_database: str, tmp_path: Path
) -> None:
    original_dump = dump(state / "netdiag.db")
    with pytest.raises(NoStore, match="no store in this database"):
        await create_database_backup(empty_database, state, tmp_path / "b.tar", key=True, created_at=CREATED_AT)
    unreachable_url = f"postgresql+asyncpg://netdiag@/netdiag?host={tmp_path}"
    with pytest.raises(ConfigError, match="the database is not responding"):
        await create_database_backup(unreachable_url, state, tmp_path / "b.tar", key=True, created_at=CREATED_AT)
    await move_store(state, None, empty_database, print)
    store = await Store.open(state, FakeClock(), url=empty_database)
    backup_info = await create_database_backup(
        empty_database, state, tmp_path / "b.tar", key=True, created_at=CREATED_AT
    )
    await store.close()
    assert backup_info.store.entries == 6
    restore_backup(tmp_path / "b.tar", tmp_path / "new", force=False, name="old")
    assert dump(tmp_path / "new" / "netdiag.db") == original_dump
    with pytest.raises(ConfigError, match="not empty; set `store` to an empty database"):
        await restore_to_database(tmp_path / "b.tar", empty_database, tmp_path / "more", force=False, name="old")
    assert os.listdir(tmp_path / "more") == []
    async with transfer._begin(empty_database, {}) as connection:
        await connection.execute(text("DROP SCHEMA public CASCADE"))
        await connection.execute(text("CREATE SCHEMA public"))
    await restore_to_database(tmp_path / "b.tar", empty_database, tmp_path / "more", force=False, name="old")
    store = await Store.open(tmp_path / "more", FakeClock(), url=empty_database, create=False)
    await store.append([AuditEvent("LogRead", "terminal:alice", CREATED_AT)])
    verification = await store.verify()
    assert (verification.verdict, verification.signed, verification.anchored) == (LogState.OK, 7, 7)
    await store.close()


async def test_leftover_wal_file_is_not_applied_to_another_database(
    state: Path, empty_database: str, tmp_path: Path
) -> None:
    """A bot that was killed leaves its last commits in the WAL file."""
    file = state / "netdiag.db"
    wal_file = state / "netdiag.db-wal"
    create_backup(state, tmp_path / "b.tar", key=False, created_at=CREATED_AT)
    original_dump = dump(file)
    with closing(sqlite3.connect(file)) as database:
        database.execute("PRAGMA journal_mode=WAL")
        database.execute("UPDATE memory SET value = 'late'")
        database.commit()
        files_at_crash = {path: path.read_bytes() for path in (file, wal_file)}
    for path, content in files_at_crash.items():
        path.write_bytes(content)
    await restore_to_database(tmp_path / "b.tar", empty_database, state, force=False, name="old")
    assert {path: path.read_bytes() for path in files_at_crash} == files_at_crash
    file.unlink()
    await move_store(state, empty_database, None, lambda *_: None)
    assert dump(file) == original_dump


def test_move_backup_and_restore_commands_work_and_are_logged(
    state: Path, empty_database: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each is in the log, and each says what is left to do."""

    def run(*args: str) -> Result:
        return CliRunner().invoke(cli, args)

    monkeypatch.setenv("NETDIAG_STATE", str(state))
    monkeypatch.setenv("NETDIAG_INVENTORY", str(tmp_path))
    (tmp_path / "hosts.yaml").write_text("hosts: {here: {address: localhost, transport: local}}")
    (tmp_path / "url").write_text(f"{empty_database}\n")
    assert "specify the database to move it to" in str(run("migrate").exception)
    move_result = run("migrate", f"file:{tmp_path}/url")
    assert move_result.exit_code == 0, move_result.exception
    assert "migration complete, 6 log entries verified" in move_result.stdout
    assert "before you start the bot, set `store` to it in /etc/netdiag/netdiag.toml\n" in move_result.stdout
    assert "this store has moved to" in str(run("changes", "list").exception)
    monkeypatch.setenv("NETDIAG_STORE", empty_database)
    assert "this store has moved to" in str(run("migrate").exception)
    assert run("backup", str(tmp_path / "b.tar")).exit_code == 0
    move_back_result = run("migrate", "sqlite")
    assert move_back_result.exit_code == 0, move_back_result.exception
    assert "before you start the bot, unset NETDIAG_STORE\n" in move_back_result.stdout
    monkeypatch.delenv("NETDIAG_STORE")
    kinds = [entry["kind"] for entry in json.loads(run("audit", "list", "--format", "json").stdout)]
    assert kinds[6:] == ["StoreMoved", "StoreBackedUp", "StoreMoved"]
