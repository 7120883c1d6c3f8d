"""A proxy that answers 403 makes libraries quote its URL. Its password must not appear in anything netdiag prints."""

import asyncio
import base64
import json
import logging
import os
import sys
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote

import aiohttp
import pytest
import structlog

from bot.adapters.files.playbooks.git_packs import fetch_pack, find_pack_directory
from bot.cli.logs import configure_logging
from bot.core.errors import ConfigError
from bot.core.playbook.pack import GitPackSpec
from bot.settings import load_settings

SECRET = "hunter2"
UPSTREAM = "https://upstream.invalid"
"""Only the proxy sees this name."""


@dataclass
class Proxy:
    address: str = ""
    requests: list[str] = field(default_factory=list)


@pytest.fixture
async def proxy() -> AsyncIterator[Proxy]:
    proxy = Proxy()

    async def refuse(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        proxy.requests.append((await reader.readuntil(b"\r\n\r\n")).decode())
        writer.write(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
        proxy.address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        yield proxy


def encode_login(login: str) -> str:
    return base64.b64encode(unquote(login).encode()).decode()


async def start_netdiag(home: Path, proxy_url: str, *args: str, **settings: str) -> asyncio.subprocess.Process:
    (home / "inventory").mkdir(exist_ok=True)
    (home / "inventory/hosts.yaml").write_text("hosts: {}\n")
    settings = {
        "inventory": str(home / "inventory"),
        "state": str(home / "state"),
        "slack_api_url": f"{UPSTREAM}/api/",
        "slack_bot_token": "xoxb-1",
        "slack_app_token": "xapp-1",
    } | settings
    environment = {f"NETDIAG_{name.upper()}": value for name, value in settings.items()}
    environment |= {"PATH": os.environ["PATH"], "HOME": str(home), "HTTPS_PROXY": proxy_url}
    return await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "bot", *args),
        env=environment,
        cwd=home,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
    )


async def run_netdiag(home: Path, proxy_url: str, *args: str, **settings: str) -> str:
    process = await start_netdiag(home, proxy_url, *args, **settings)
    return (await process.communicate())[0].decode()


async def wait_for_refusal(url: str) -> str:
    async with asyncio.timeout(100), aiohttp.ClientSession() as session:
        while True:
            await asyncio.sleep(0.1)
            try:
                async with session.get(url) as response:
                    if "403" in (text := await response.text()):
                        return text
            except aiohttp.ClientConnectionError:
                continue


@pytest.mark.integration
async def test_a_running_bot_hides_the_password(tmp_path: Path, proxy: Proxy, unused_tcp_port: int) -> None:
    login = f"user:p%40ss{SECRET}"
    listen = f"127.0.0.1:{unused_tcp_port}"
    bot = await start_netdiag(tmp_path, f"http://{login}@{proxy.address}", "serve", http_listen=listen)
    try:
        readiness = await wait_for_refusal(f"http://{listen}/readyz")
    finally:
        bot.terminate()
        log = (await bot.communicate())[0].decode()
    assert encode_login(login) in proxy.requests[0]
    for text in (readiness, log):
        assert f"http://***@{proxy.address}" in text
        assert SECRET not in text
    stored_bytes = b"".join(file.read_bytes() for file in (tmp_path / "state").iterdir() if file.is_file())
    assert stored_bytes
    assert SECRET.encode() not in stored_bytes


@pytest.mark.integration
@pytest.mark.parametrize(
    "start",
    [
        f"http://user:{SECRET}",
        f"http://{SECRET}",
        f"http://user:{SECRET}/#{SECRET}",
        f"user:{SECRET}",
        f"bob@example.com:{SECRET}",
        f"http://user:{SECRET}&key=x",
    ],
)
async def test_doctor_hides_the_password(tmp_path: Path, proxy: Proxy, start: str) -> None:
    output = await run_netdiag(tmp_path, f"{start}@{proxy.address}", "doctor", "--format", "json")
    assert f"***@{proxy.address}" in output
    assert SECRET not in output


@pytest.mark.integration
async def test_settings_hide_the_password(tmp_path: Path, proxy: Proxy) -> None:
    url = f"https://user:{SECRET}@upstream.invalid/"
    output = await run_netdiag(tmp_path, f"http://{proxy.address}", "settings", "--format", "json", slack_api_url=url)
    assert json.loads(output)["slack_api_url"]["value"] == "https://***@upstream.invalid/"


@pytest.mark.integration
async def test_a_failing_inventory_program_hides_the_password(tmp_path: Path, proxy: Proxy) -> None:
    program = tmp_path / "cmdb"
    program.write_text('#!/bin/sh\necho "cannot connect to $HTTPS_PROXY" >&2; exit 1\n')
    program.chmod(0o755)
    output = await run_netdiag(tmp_path, f"http://user:{SECRET}@{proxy.address}", "doctor", inventory=str(program))
    assert f"cannot connect to http://***@{proxy.address}" in output


@pytest.mark.needs("git")
async def test_a_git_pack_hides_its_token(tmp_path: Path, proxy: Proxy, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("https_proxy", f"http://user:{SECRET}@{proxy.address}")
    pack = GitPackSpec(git=f"https://{SECRET}@upstream.invalid/packs.git", commit="a" * 40)
    with pytest.raises(ConfigError, match="403") as raised:
        await asyncio.to_thread(fetch_pack, pack, tmp_path, tmp_path / "packs")
    assert SECRET not in str(raised.value)
    with pytest.raises(ConfigError, match=r"https://\*\*\*@upstream.invalid/packs.git has not been fetched"):
        find_pack_directory(pack, tmp_path / "packs")


@pytest.mark.usefixtures("restored_logs")
@pytest.mark.parametrize("log_format", ["console", "json"])
async def test_log_hides_the_password_in_tracebacks_values_and_other_loggers(
    tmp_path: Path, proxy: Proxy, log_format: str, capsys: pytest.CaptureFixture[str]
) -> None:
    configure_logging(load_settings({"log_format": log_format}, environ={"HOME": str(tmp_path)}))
    login = f"user:{SECRET}"
    async with aiohttp.ClientSession() as session:
        with pytest.raises(aiohttp.ClientHttpProxyError) as raised:
            await session.get(UPSTREAM, proxy=f"http://{login}@{proxy.address}")
    error = raised.value
    assert SECRET in str(error)
    assert encode_login(login) in repr(error)

    structlog.get_logger().error("failed", exc_info=error, error=error, errors=[{"why": str(error)}], count=1)
    logging.getLogger("slack_sdk").error("failed: %r", error, exc_info=error)

    log = capsys.readouterr().err
    assert log.count("Traceback") == 2
    assert SECRET not in log
    assert encode_login(login) not in log
    if log_format == "json":
        assert json.loads(log.splitlines()[0])["count"] == 1
