"""`Store.open_read_only` reads a store as it is. It creates, upgrades and writes nothing."""

from pathlib import Path

import pytest
from sqlalchemy import inspect, text
from sqlalchemy.ext.asyncio import create_async_engine

from bot.adapters.store import Store
from bot.adapters.store.find import FIRST_RUN_HINT
from bot.core.audit import LogState
from bot.core.errors import NoStore
from bot.engine.ports.store import StoreUnavailable
from tests.adapters.store.databases import DATABASE_KINDS, open_empty_store
from tests.adapters.store.old_schemas import dump, make_old_store
from tests.fakes.clock import FakeClock
from tests.support.damaged_store import EVENT


@pytest.mark.parametrize("kind", DATABASE_KINDS)
async def test_read_only_open_creates_and_writes_nothing(
    tmp_path: Path, kind: str, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The message would otherwise name the store of any netdiag that is running on this machine.
    monkeypatch.setattr("bot.adapters.store.find._find_open_stores", list)
    url = request.getfixturevalue("postgresql") if kind == "postgresql" else None
    if url:
        engine = create_async_engine(url)
        async with engine.begin() as connection:
            await connection.execute(text("DROP SCHEMA public CASCADE"))
            await connection.execute(text("CREATE SCHEMA public"))
    with pytest.raises(NoStore, match=FIRST_RUN_HINT):
        await Store.open_read_only(tmp_path / "state", FakeClock(), url=url)
    assert not (tmp_path / "state").exists()
    if url:
        async with engine.begin() as connection:
            assert await connection.run_sync(lambda sync_connection: inspect(sync_connection).get_table_names()) == []
        await engine.dispose()

    await (await open_empty_store(tmp_path / "state", url)).close()
    store = await Store.open_read_only(tmp_path / "state", FakeClock(), url=url)
    assert (await store.verify()).verdict is LogState.OK
    with pytest.raises(StoreUnavailable, match="opened read-only"):
        await store.append([EVENT])
    await store.close()


async def test_an_older_store_is_not_upgraded(tmp_path: Path) -> None:
    make_old_store(tmp_path)
    original_dump = dump(tmp_path / "netdiag.db")
    store = await Store.open_read_only(tmp_path, FakeClock())
    assert (await store.get("c0ffee01")) is not None
    assert store.outdated_reason.startswith("schema 1: ")
    await store.close()
    assert dump(tmp_path / "netdiag.db") == original_dump
