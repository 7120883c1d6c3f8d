"""Provides a PostgreSQL server for the tests that need one."""

from collections.abc import Iterator

import pytest

from tests.adapters.store.databases import cluster, explain_missing_postgresql


@pytest.fixture(scope="session")
def postgresql() -> Iterator[str]:
    """The URL of a server. If none can be started, the test is skipped with the reason."""
    if reason := explain_missing_postgresql():
        pytest.skip(reason)
    with cluster() as url:
        yield url
