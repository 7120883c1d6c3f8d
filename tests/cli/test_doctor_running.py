"""`netdiag doctor --running` holds the files against a living bot, which it finds by the store."""

import asyncio
import os
import socket
from collections.abc import Mapping
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bot.adapters.files.alerts import FileAlerts
from bot.adapters.http import Metrics, health_handlers, serve_http
from bot.adapters.store import Store
from bot.app.doctor_checks import run_checks
from bot.app.doctor_finding import DoctorFinding
from bot.app.doctor_running import check_bot, check_readiness, compare_settings
from bot.app.running import (
    RUNNING_KEY,
    ActiveFile,
    RunningBot,
    describe_source,
    get_setting_origins,
    hash_settings,
    publish_bot_state,
)
from bot.app.system import SystemClock
from bot.core.errors import Unavailable
from bot.core.timestamps import format_timestamp
from bot.engine.change.worker import HEARTBEAT_KEY
from bot.settings import Settings, load_settings
from netdiag_demo.slack import LocalSlack
from tests import phrases
from tests.adapters.http.test_serving import running
from tests.fakes.clock import FakeClock
from tests.fakes.store import MemoryStore


async def run_bot_checks(settings: Settings) -> Mapping[str, DoctorFinding]:
    return {
        item.about: item for item in await run_checks(settings, "none", compare_running=True) if item.check == "bot"
    }


async def test_config_files_are_compared_with_the_running_bot(tmp_path: Path, unused_tcp_port: int) -> None:
    async with await LocalSlack.start(rates=False) as slack:
        async with running(tmp_path, slack, unused_tcp_port) as bot:
            settings = bot.app.settings
            seen = await wait_for(settings, "ready", "ok")
            assert (seen["bot"].state, seen["active files"].state) == ("ok", "ok")
            assert seen["ready"].detail.startswith("ready: slack, store")
            hosts = bot.inventory / "hosts.yaml"
            hosts.write_text("hosts:\n  there: {adress: localhost}\n")
            bot.reload.set()
            seen = await wait_for(settings, "active inventory", "fault")
            assert f"stays active {phrases.UNTIL_CORRECTED}" in seen["active inventory"].detail
            assert "adress" not in seen["active inventory"].detail, "the check of the file has told it"

            plain = {item.about for item in await run_checks(settings, "none") if item.state == "fault"}
            assert "active inventory" in plain, "only the bot may be unable to use a file"

            unseen = settings.model_copy(update={"window": 7.0, "http_listen": None})
            assert (await run_bot_checks(unseen))["settings"].detail.startswith(
                "http_listen, window: changed since the bot started"
            )
            known = await bot.app.store.get_value(*RUNNING_KEY)
            assert known is not None
            assert slack.bot_token not in str(known)
            elsewhere = settings.model_copy(update={"inventory": tmp_path})
            seen = await run_bot_checks(elsewhere)
            assert f"--inventory {bot.inventory}" in seen["files"].command
        seen = await run_bot_checks(settings)
        assert (seen["bot"].state, seen["bot"].command) == ("fault", "systemctl start netdiag")
        assert "was stopped at" in seen["bot"].detail


ENVIRONMENT = {"NETDIAG_WINDOW": "5", "NETDIAG_CONCURRENCY": "9"}
FILE = "retention.raw = 8\nfindings_url = 'https://x'\n"
REMOVED: Mapping[str, tuple[Mapping[str, str], str, str]] = {
    # the variables and the file that a command finds, and what it says of a setting that only the bot has
    "a variable": ({"NETDIAG_WINDOW": "5"}, FILE, "fault concurrency"),
    "a line of the file": (ENVIRONMENT, "retention.raw = 8\n", "fault findings_url"),
    "all that it compares of the file": (ENVIRONMENT, "state = '/srv'\n", "fault findings_url, retention_raw"),
    "a variable that only the bot has": ({}, FILE, "skipped concurrency, window"),
    "nothing": (ENVIRONMENT, FILE, ""),
}


@pytest.mark.parametrize("what", REMOVED)
def test_setting_removed_since_startup_is_reported(tmp_path: Path, what: str) -> None:
    def load(environ: Mapping[str, str], file: str) -> Settings:
        (tmp_path / "netdiag.toml").write_text(file)
        return load_settings(environ={**environ, "HOME": str(tmp_path), "NETDIAG_CONFIG": str(tmp_path)})

    then = load(ENVIRONMENT, FILE)
    marks = hash_settings(then, "bot-1")
    origins = get_setting_origins(then)
    bot = RunningBot(owner="bot-1", started="2030-05-13T09:00:00Z", settings=marks, origins=origins)
    environ, file, expected = REMOVED[what]
    found = [f"{item.state} {item.detail.partition(':')[0]}" for item in compare_settings(bot, load(environ, file))]
    assert found == ([expected] if expected else [])


async def test_readiness_comes_from_the_store_if_there_is_no_http_address() -> None:
    files = {"alerts": ActiveFile(version="1"), "on call": ActiveFile(version="2", refused="x.yaml:1: wrong")}
    checks = {"slack": "", "alerts": "too many wait", "on_call": "x.yaml:1: wrong"}
    bot = RunningBot(owner="bot-1", started="2030-05-13T09:00:00Z", files=files, checks=checks)
    assert (await check_readiness(bot)).detail == "alerts: too many wait"


async def test_address_that_the_bot_failed_to_bind_is_not_queried() -> None:
    """Whoever has it may be another netdiag, which is ready."""
    checks = {"slack": "", "http": "127.0.0.1:1 is taken"}
    here = socket.gethostname()
    bot = RunningBot(owner="bot-1", started="2030-05-13T09:00:00Z", machine=here, http="127.0.0.1:1", checks=checks)
    assert (await check_readiness(bot)).detail == "http: 127.0.0.1:1 is taken"


async def test_bot_is_queried_over_http_if_the_store_is_unavailable() -> None:
    """Nobody listens at port 1, neither a database nor a bot."""

    async def find_trouble() -> str:
        return "the database refuses the password"

    def make_settings(port: int) -> Settings:
        store = "postgresql+asyncpg://netdiag@127.0.0.1:1/netdiag"
        listen = f"127.0.0.1:{port}"
        return load_settings({"store": store, "http_listen": listen}, environ={"HOME": "/"})

    _, ready = health_handlers({"store": find_trouble})
    async with serve_http("127.0.0.1:0", {("GET", "/readyz"): ready}, Metrics()) as port:
        found = {item.about: item async for item in check_bot(make_settings(port), compare=True)}
    assert {name: item.state for name, item in found.items()} == {"bot": "ok", "ready": "fault", "files": "unknown"}
    assert found["ready"].detail == "store: the database refuses the password"

    (silent,) = [item async for item in check_bot(make_settings(1), compare=True)]
    assert (silent.about, silent.state, silent.command) == ("bot", "unknown", "systemctl status netdiag")
    with pytest.raises(Unavailable):
        _ = [item async for item in check_bot(make_settings(1))]


async def test_bot_records_its_shutdown_unless_a_successor_has_started(tmp_path: Path) -> None:
    clock = FakeClock()
    store = MemoryStore(clock)
    settings = load_settings({"state": tmp_path}, environ={"HOME": str(tmp_path)})
    for successor in ("", "bot-2"):
        app: Any = SimpleNamespace(
            settings=settings,
            change_service=SimpleNamespace(owner="bot-1"),
            clock=clock,
            store=store,
            file_watcher=SimpleNamespace(sources=()),
        )
        async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
            report = tasks.create_task(publish_bot_state(app, {}))
            while (known := dict(await store.get_value(*RUNNING_KEY) or {})).get("stopped", "-"):
                await asyncio.sleep(0)
            await store.put_value(*RUNNING_KEY, known | {"owner": successor or "bot-1"})
            report.cancel()
        known = dict(await store.get_value(*RUNNING_KEY) or {})
        assert (known["owner"], bool(known["stopped"])) == (successor or "bot-1", not successor)


async def test_several_bots_may_share_a_store(tmp_path: Path) -> None:
    """The one that started first gives the last sign of life: nothing is wrong."""
    settings = load_settings({"state": tmp_path / "state"}, environ={"HOME": str(tmp_path)})
    clock = SystemClock()
    store = await Store.open(settings.state, clock)
    started = format_timestamp(clock.now() - timedelta(hours=1))
    await store.put_value(*HEARTBEAT_KEY, {"owner": "bot-1", "at": format_timestamp(clock.now())})
    for stopped, states in (("", {"bot": "ok"}), (started, {"bot": "ok", "files": "unknown"})):
        last = RunningBot(owner="bot-2", started=started, stopped=stopped)
        await store.put_value(*RUNNING_KEY, last.model_dump())
        found = {item.about: item.state async for item in check_bot(settings, compare=bool(stopped))}
        assert found == states
    await store.close()


def test_error_in_a_file_with_a_non_utf8_path_can_be_serialized(tmp_path: Path) -> None:
    directory = tmp_path / os.fsdecode(b"caf\xe9")
    directory.mkdir()
    (directory / "alerts.yaml").write_text("chanel: C0NETOPS\n")
    source = FileAlerts(directory)
    source.current()
    assert "alerts.yaml:1" in describe_source(source).model_dump_json()


async def wait_for(settings: Settings, about: str, state: str) -> Mapping[str, DoctorFinding]:
    async with asyncio.timeout(60):
        while True:
            seen = await run_bot_checks(settings)
            if about in seen and seen[about].state == state:
                return seen
            await asyncio.sleep(0.2)
