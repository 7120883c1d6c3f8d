"""Creates engines for a database server from URLs as written for `psql`."""

from importlib.util import find_spec
from typing import Any
from urllib.parse import urlencode

from sqlalchemy import URL, event
from sqlalchemy.ext.asyncio import AsyncEngine, create_async_engine

from bot.core.errors import ConfigError
from bot.core.store_url import parse_store_url, redact_url

CONNECT_TIMEOUT = 10.0
"""Seconds to wait for a connection. After that, a starting bot continues without its store."""

_ASYNCPG_ARGUMENTS = frozenset({"host", "port", "ssl", "prepared_statement_cache_size"})
_LIBPQ_ONLY = ("keepalives", "channel_binding", "gssencmode", "hostaddr", "require_auth", "sslsni")


def build_url(url: str) -> URL:
    """Parse the URL. Without a driver it gets asyncpg, or psycopg if only that can serve it. Raises ConfigError."""
    parts = parse_store_url(url)
    scheme = parts.scheme
    if scheme == "postgresql":
        needs_libpq = find_spec("asyncpg") is None or any(name.startswith(_LIBPQ_ONLY) for name in parts.options)
        scheme += "+psycopg" if needs_libpq and find_spec("psycopg") else "+asyncpg"
    query = {name: values if len(values) > 1 else values[0] for name, values in parts.options.items()}
    return URL.create(scheme, parts.user, parts.password, parts.host, parts.port, parts.database, query)


def create_server_engine(url: URL, **options: Any) -> AsyncEngine:
    """Create an engine. asyncpg accepts libpq's options, such as `sslmode`, only in a DSN, so they are moved there."""
    engine = create_async_engine(url, **options)
    if url.get_driver_name() != "asyncpg":
        return engine
    dsn_options = {name: values[-1] for name, values in url.normalized_query.items() if name not in _ASYNCPG_ARGUMENTS}
    timeout = dsn_options.get("connect_timeout", "0")
    if not timeout.isdecimal():
        raise ConfigError("NETDIAG_STORE: connect_timeout must be a whole number of seconds")
    dsn_query = urlencode({name: value for name, value in dsn_options.items() if name != "connect_timeout"})

    @event.listens_for(engine.sync_engine, "do_connect")
    def move_options(_dialect: object, _record: object, _positional: object, arguments: dict[str, Any]) -> None:
        for name in dsn_options:
            arguments.pop(name, None)
        arguments.update(dsn=f"postgresql://?{dsn_query}", timeout=int(timeout) or CONNECT_TIMEOUT)

    return engine


def name_database(engine: AsyncEngine) -> str:
    return redact_url(engine.url.render_as_string(hide_password=False))
