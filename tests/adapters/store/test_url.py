"""Store URLs as written for `psql` work against a real PostgreSQL, and no message shows a password."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest
from sqlalchemy import text

from bot.adapters.store import Store, move_store
from bot.adapters.store.connect import connect_database
from bot.adapters.store.server import name_database
from bot.core.errors import ConfigError, Unavailable
from bot.core.store_url import parse_store_url, redact_url
from tests.adapters.store.databases import cluster
from tests.fakes.clock import FakeClock


@pytest.mark.parametrize(
    ("url", "password"),
    [
        ("postgresql+asyncpg://netdiag:first@secret@db/netdiag", "first@secret"),
        ("postgres://netdiag:a%40secret@db:5432/netdiag", "a@secret"),
        ("postgresql://netdiag:a/b@c/d:#?secret@db/netdiag?application_name=a@b", "a/b@c/d:#?secret"),
        ("postgresql://me@azure:secret@db/netdiag", "secret"),
        ("postgresql://db:5432/netdiag?sslmode=require&password=a@secret", "a@secret"),
        ("postgresql://db/netdiag?password=a&secret", "a"),
        ("postgresql://db/netdiag?sslpassword=secret", None),
    ],
)
def test_a_password_is_parsed_and_never_shown(url: str, password: str | None) -> None:
    parts = parse_store_url(url)
    assert (parts.password, parts.host, parts.database) == (password, "db", "netdiag")
    assert "secret" not in f"{redact_url(url)} {name_database(connect_database(url))} {parts}"


@pytest.mark.parametrize(
    "url",
    [
        "host=db user=netdiag password=secret",
        "postgresql+asyncpg://netdiag:secret@db:PORT/netdiag",
        "postgresql://netdiag:secret@db:99999/netdiag",
        "postgresql://netdiag:secret/netdiag",
        "jdbc:postgresql://db/netdiag?password=secret",
        "netdiag:secret@db/netdiag",
    ],
)
def test_an_invalid_url_is_refused_and_not_shown(url: str) -> None:
    with pytest.raises(ConfigError, match="not a database URL") as raised:
        connect_database(url)
    assert "secret" not in f"{raised.value} {redact_url(url)}"


@pytest.mark.needs("postgresql", "openssl")
async def test_libpq_options_take_effect(tmp_path: Path, unused_tcp_port: int) -> None:
    with tempfile.TemporaryDirectory() as directory:
        key = Path(directory, "key")
        certificate = Path(directory, "crt")
        openssl_command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost"
        subprocess.run([*openssl_command.split(), "-keyout", key, "-out", certificate], check=True, capture_output=True)  # noqa: ASYNC221
        for path in (directory, key) if os.geteuid() == 0 else ():
            shutil.chown(path, "nobody")
        tls = {"ssl": "on", "ssl_key_file": key, "ssl_cert_file": certificate}
        with cluster(listen_addresses="127.0.0.1", port=unused_tcp_port, **tls):
            url = f"postgres://netdiag@localhost:{unused_tcp_port}/postgres?connect_timeout=30&application_name=nd"
            verify_options = f"sslmode=verify-full&sslrootcert={certificate}"
            for options, encrypted in {"sslmode=disable": False, "sslmode=require": True, verify_options: True}.items():
                engine = connect_database(f"{url}&{options}")
                async with engine.connect() as connection:
                    query = "SELECT ssl, current_setting('application_name') FROM pg_stat_ssl"
                    query += " WHERE pid = pg_backend_pid()"
                    assert tuple((await connection.execute(text(query))).one()) == (encrypted, "nd")
                await engine.dispose()
            with pytest.raises(Unavailable, match="CERTIFICATE_VERIFY_FAILED"):
                await Store.open(
                    tmp_path / "a", FakeClock(), url=f"{url.replace('localhost', '127.0.0.1')}&{verify_options}"
                )
            await (await Store.open(tmp_path / "b", FakeClock())).close()
            move_result = await move_store(tmp_path / "b", None, f"{url}&keepalives=1", lambda _done, _total: None)
            assert (move_result.location.partition(":")[0], move_result.verification.checked) == (
                "postgresql+psycopg",
                1,
            )
