"""Provides a PostgreSQL server for the tests that need one."""

from collections.abc import Iterator

import pytest

from tests.adapters.store.databases import cluster


@pytest.fixture(scope="module")
def postgresql() -> Iterator[str]:
    """The URL of a server."""
    with cluster() as url:
        yield url
