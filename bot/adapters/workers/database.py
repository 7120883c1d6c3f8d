"""The state shared by workers and run leaders: live workers, queued batches and results.

It has its own schema in the store's database. Nothing in it outlives a run, so an upgrade simply recreates it.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from itertools import count
from typing import Any, LiteralString

import procrastinate
from procrastinate.exceptions import ConnectorException
from psycopg import AsyncConnection, Error
from psycopg.conninfo import make_conninfo
from psycopg.pq import Conninfo

from bot.adapters.workers.assignments import Worker
from bot.core.errors import Unavailable
from bot.core.store_url import StoreUrl, parse_store_url, redact_url

SCHEMA = "netdiag_workers"
FORMAT = f"1, procrastinate {procrastinate.__version__}"
CREATE_TABLES: LiteralString = """
CREATE TABLE workers (
    name text PRIMARY KEY, token text NOT NULL, playbooks jsonb NOT NULL, seen timestamptz NOT NULL DEFAULT now()
);
CREATE UNLOGGED TABLE answers (
    run text, host text, answer bytea, leaders text[] NOT NULL DEFAULT '{}', at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (run, host)
);
"""
TIMEOUT_SECONDS = 15.0
"""Seconds without a heartbeat or response after which a worker or the database is considered down."""
CONNECTION_TIMEOUTS = {
    "connect_timeout": 10,
    "keepalives_idle": 5,
    "keepalives_interval": 5,
    "keepalives_count": 2,
    "tcp_user_timeout": int(TIMEOUT_SECONDS * 1_000),
}
"""Timeouts for connections over a hung network, which by default can last hours."""
RESULT_TTL_SECONDS = 600
"""Seconds for which a result stays valid. A leader that takes over a run reuses existing results."""
PAGE_SIZE = 100
TASK = "read"
_SCHEMA_LOCK_ID = 0x6E657477
"""The advisory lock for creating the schema. It must differ from the one in `bot.adapters.store.connect`."""


class WorkerDatabase:
    """An open connection. Every method raises ConnectorException if the database is unavailable."""

    def __init__(self, queue: procrastinate.App) -> None:
        self.queue = queue

    async def register(self, machine: str, token: str, playbooks: Mapping[str, str]) -> Worker:
        for number in count(1):
            claimed_rows = await self._query(
                "INSERT INTO workers (name, token, playbooks) VALUES (%(name)s, %(token)s, %(playbooks)s)"
                " ON CONFLICT (name) DO UPDATE"
                " SET token = excluded.token, playbooks = excluded.playbooks, seen = excluded.seen"
                " WHERE workers.seen < now() - make_interval(secs => %(silence)s) RETURNING name",
                name=f"{machine}/{number}", token=token, playbooks=dict(playbooks), silence=TIMEOUT_SECONDS,
            )  # fmt: skip
            if claimed_rows:
                return Worker(claimed_rows[0]["name"], token, playbooks)
        raise AssertionError("unreachable: count() is infinite")

    async def heartbeat(self, worker: Worker, playbooks: Mapping[str, str]) -> bool:
        """Send a heartbeat. Returns False if the worker was deregistered for missing heartbeats."""
        query: LiteralString = (
            "UPDATE workers SET seen = now(), playbooks = %(playbooks)s WHERE token = %(token)s RETURNING name"
        )
        return bool(await self._query(query, token=worker.token, playbooks=dict(playbooks)))

    async def deregister(self, worker: Worker) -> None:
        await self._query("DELETE FROM workers WHERE token = %(token)s RETURNING name", token=worker.token)

    async def list_workers(self) -> Sequence[Worker]:
        rows = await self._query(
            "SELECT name, token, playbooks FROM workers WHERE seen > now() - make_interval(secs => %(silence)s)"
            " ORDER BY name",
            silence=TIMEOUT_SECONDS,
        )
        return [Worker(**row) for row in rows]

    async def enqueue(self, worker: Worker, batch: str) -> None:
        async with _with_timeout():
            await self.queue.configure_task(TASK, queue=worker.token).defer_async(batch=batch)

    async def list_busy(self) -> frozenset[str]:
        """The tokens of workers with a batch that they have not started yet."""
        async with _with_timeout():
            queues = await self.queue.job_manager.list_queues_async()
        return frozenset(queue["name"] for queue in queues if queue["todo"])

    async def delete_stale(self) -> None:
        await self._query(
            "DELETE FROM workers WHERE seen < now() - make_interval(secs => %(silence)s) RETURNING name",
            silence=TIMEOUT_SECONDS,
        )
        await self._query(
            "DELETE FROM procrastinate_jobs WHERE queue_name NOT IN (SELECT token FROM workers) RETURNING id"
        )
        await self._query(
            "DELETE FROM answers WHERE at < now() - make_interval(secs => %(fresh)s) RETURNING 1",
            fresh=RESULT_TTL_SECONDS,
        )

    async def store_results(self, run: str, answers: Mapping[str, bytes | None]) -> None:
        """Store or replace results by host. Sorting prevents deadlocks between workers with overlapping hosts."""
        await self._query(
            "INSERT INTO answers (run, host, answer)"
            " SELECT %(run)s, host, answer FROM unnest(%(hosts)s::text[], %(answers)s::bytea[]) AS found (host, answer)"
            " ORDER BY host"
            " ON CONFLICT (run, host) DO UPDATE SET answer = excluded.answer, leaders = '{}', at = now() RETURNING 1",
            run=run, hosts=list(answers), answers=list(answers.values()),
        )  # fmt: skip

    async def take_results(self, run: str, leader: str) -> AsyncIterator[tuple[str, bytes | None]]:
        """The results that this leader has not seen yet. A second leader of the same run also gets all of them."""
        while True:
            rows = await self._query(
                "UPDATE answers SET leaders = leaders || %(leader)s::text WHERE run = %(run)s AND host IN"
                " (SELECT host FROM answers WHERE run = %(run)s AND %(leader)s <> ALL (leaders)"
                " AND at > now() - make_interval(secs => %(fresh)s) LIMIT %(page)s FOR UPDATE SKIP LOCKED)"
                " RETURNING host, answer",
                run=run, leader=leader, fresh=RESULT_TTL_SECONDS, page=PAGE_SIZE,
            )  # fmt: skip
            for row in rows:
                yield row["host"], row["answer"]
            if len(rows) < PAGE_SIZE:
                return

    async def _query(self, query: LiteralString, **values: Any) -> list[dict[str, Any]]:
        async with _with_timeout():
            return await self.queue.connector.execute_query_all_async(query, **values)


@asynccontextmanager
async def _with_timeout() -> AsyncIterator[None]:
    """Raise ConnectorException on a timeout: a hung server keeps its connections open."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            yield
    except TimeoutError:
        raise ConnectorException("the database is not responding") from None


@asynccontextmanager
async def open_database(url: str, *, create: bool = False) -> AsyncIterator[WorkerDatabase | None]:
    """Connect, yielding None if no worker has ever run and `create` is false. Raises Unavailable on any outage."""
    conninfo = _build_conninfo(parse_store_url(url))
    redacted_url = redact_url(url)
    try:
        async with await AsyncConnection.connect(conninfo) as connection:
            exists = await _find_or_create_schema(connection, create=create)
        if not exists:
            yield None
            return
        pool = procrastinate.PsycopgConnector(conninfo=conninfo, min_size=1, max_size=4)
        async with procrastinate.App(connector=pool).open_async() as queue:
            yield WorkerDatabase(queue)
    except (Error, ConnectorException) as error:
        raise Unavailable(f"{redacted_url}: {describe_error(error)}") from error


def describe_error(error: BaseException) -> str:
    """The database's own message, which procrastinate wraps in its own error."""
    return str(error.__cause__ or error).strip() or type(error).__name__


async def _find_or_create_schema(connection: AsyncConnection[Any], *, create: bool) -> bool:
    """Whether the current schema exists. `create` replaces another version, or raises Unavailable if it is in use."""
    if create:
        await connection.execute("SELECT pg_advisory_xact_lock(%s)", [_SCHEMA_LOCK_ID])
    comment_cursor = await connection.execute("SELECT obj_description(to_regnamespace(%s), 'pg_namespace')", [SCHEMA])
    row = await comment_cursor.fetchone()
    stored_format = row[0] if row else None
    if stored_format == FORMAT:
        return True
    if stored_format is not None:
        workers_cursor = await connection.execute(
            "SELECT name FROM workers WHERE seen > now() - make_interval(secs => %s)", [TIMEOUT_SECONDS]
        )
        if names := [name for (name,) in await workers_cursor.fetchall()]:
            advice = f"stop {', '.join(names)}, or install the same packages here"
            raise Unavailable(
                f"some workers use another version of the queue ({stored_format}; here {FORMAT}): {advice}"
            )
    if not create:
        return False
    await connection.execute(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")
    await connection.execute(f"CREATE SCHEMA {SCHEMA}")
    await connection.execute(procrastinate.schema.SchemaManager.get_schema())
    await connection.execute(CREATE_TABLES)
    await connection.execute(f"COMMENT ON SCHEMA {SCHEMA} IS '{FORMAT}'")
    return True


def _build_conninfo(parsed: StoreUrl) -> str:
    parameters = {
        "host": parsed.host,
        "port": parsed.port,
        "user": parsed.user,
        "password": parsed.password,
        "dbname": parsed.database,
        **{name: ",".join(values) for name, values in parsed.options.items()},
    }
    parameters["sslmode"] = parameters.pop("ssl", parameters.get("sslmode"))
    libpq_keywords = {option.keyword.decode() for option in Conninfo.get_defaults()}
    options = {name: value for name, value in parameters.items() if name in libpq_keywords}
    return make_conninfo("", **CONNECTION_TIMEOUTS | options | {"options": f"-c search_path={SCHEMA}"})
