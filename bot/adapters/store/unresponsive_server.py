"""Drops connections to an unresponsive database server. The driver cannot, as it waits for its cancel request."""

import asyncio
from typing import Any
from weakref import WeakKeyDictionary

from sqlalchemy import URL, Engine, NullPool, event
from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.ext.asyncio import AsyncEngine

from bot.adapters.store.server import create_server_engine

_opened: WeakKeyDictionary[Engine, set[Any]] = WeakKeyDictionary()


def track_connections(engine: AsyncEngine) -> None:
    opened = _opened[engine.sync_engine] = set()
    event.listen(engine.sync_engine, "connect", lambda connection, _record: opened.add(connection))
    event.listen(engine.sync_engine, "close", lambda connection, _record: opened.discard(connection))


def abort_connections(engine: AsyncEngine) -> None:
    """Drop all connections and refuse new ones. Pending queries fail."""
    event.listen(engine.sync_engine, "do_connect", _refuse)
    for connection in tuple(_opened.get(engine.sync_engine, ())):
        connection.terminate()


async def is_responding(url: URL, seconds: float) -> bool:
    """Whether the server responds to a new connection in time. A refusal counts as a response."""
    engine = create_server_engine(url, poolclass=NullPool)
    try:
        async with asyncio.timeout(seconds), engine.connect():
            return True
    except TimeoutError:
        return False
    except (SQLAlchemyError, OSError):
        return True


def _refuse(*_dialect_and_arguments: object) -> None:
    raise ConnectionAbortedError("the database is not responding")
