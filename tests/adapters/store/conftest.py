"""Provides stores that all tests of a module share: opening one takes longer than most of these tests."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from bot.adapters.store import Store
from tests.adapters.store.databases import DATABASE_KINDS, clear_store, open_empty_store


@pytest_asyncio.fixture(scope="module", loop_scope="module", params=[*DATABASE_KINDS, "memory"])
async def shared_store(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Store | None]:
    """A store on each kind of database in turn; None stands for the fake in memory, which costs nothing."""
    if request.param == "memory":
        yield None
        return
    url = request.getfixturevalue("postgresql") if request.param == "postgresql" else None
    store = await open_empty_store(tmp_path_factory.mktemp("shared") / "state", url)
    yield store
    await store.close()


@pytest_asyncio.fixture(loop_scope="module")
async def emptied_store(shared_store: Store | None) -> Store | None:
    """The shared store without changes, small values and history."""
    if shared_store is not None:
        await clear_store(shared_store)
    return shared_store
