"""The limits of Slack, HTTP, the API, MCP and alerts at their real size, against `netdiag serve` on loopback."""

import asyncio
import hashlib
import io
import json
import re
import socket
import time
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import aiohttp
import pytest

from bot.adapters.slack.inbound.inbox import BUSY_TEXT
from netdiag_demo.slack import LocalSlack
from netdiag_demo.slack.model import Person
from tests.adapters.ssh.servers import free_port, keygen, public_key
from tests.fakes.alerts import make_body, make_raw_alert
from tests.lab.playbooks import PLAYBOOKS
from tests.slow.capped import NETDIAG, NETDIAG_SERVE, build_environment, write

TOKEN = "a-token-for-the-limit-tests"
USERS = [f"user{number}" for number in range(10)]
POLICY = f"""\
people: {{user0: {{slack: U0USER0, terminal: root}}}}
rules: [{{hosts: all, risk: [low], approve: never}}]
assistants:
  propose: true
  tokens: {{test: {{person: user0, sha256: '{hashlib.sha256(TOKEN.encode()).hexdigest()}'}}}}
"""
RECORDING = PLAYBOOKS.parent / "netdiag_demo/fleet/recordings/node-1.yaml"
REQUEST = b"GET /healthz HTTP/1.1\r\nHost: a\r\n"


@dataclass
class Bot:
    port: int
    slack: LocalSlack
    session: aiohttp.ClientSession

    async def post(self, path: str, data: bytes | str) -> tuple[int, str]:
        body = io.BytesIO(data.encode() if isinstance(data, str) else data)  # aiohttp warns about large bytes
        async with self.session.post(f"http://127.0.0.1:{self.port}{path}", data=body) as reply:
            return reply.status, await reply.text()

    async def connect(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        return await asyncio.open_connection("127.0.0.1", self.port)

    async def is_ready(self) -> bool:
        with suppress(aiohttp.ClientError):
            async with self.session.get(f"http://127.0.0.1:{self.port}/readyz") as reply:
                return json.loads(await reply.text())["checks"]["slack"]["ok"]
        return False

    def count(self, text: str) -> int:
        return sum(text in f"{message.text} {message.blocks}" for message in self.slack.messages("netops"))

    def count_private(self, text: str) -> int:
        return sum(
            text in f"{message.text} {message.blocks}" for user in USERS for message in self.slack.ephemerals(user)
        )


@pytest.fixture
def silent_port() -> Iterator[int]:
    """A port that accepts connections and never answers, so that each login times out."""
    with socket.create_server(("127.0.0.1", 0), backlog=1024) as listener:
        yield listener.getsockname()[1]


@pytest.fixture
async def slack(tmp_path: Path, silent_port: int) -> AsyncIterator[LocalSlack]:
    people = [Person(f"U0{name.upper()}", name, name) for name in USERS]
    key = keygen(tmp_path / "key")
    write(tmp_path / "inventory/known_hosts", f"[127.0.0.1]:{silent_port} {public_key(key)}\n")
    hosts = [f"  h{n}: {{transport: replay, recording: {RECORDING}}}\n" for n in range(100)]
    hosts += [f"  silent{n:02}: {{address: 127.0.0.1, port: {silent_port}, key: {key}}}\n" for n in range(100)]
    write(tmp_path / "inventory/hosts.yaml", f"hosts:\n{''.join(hosts)}")
    write(tmp_path / "inventory/policy.yaml", POLICY)
    write(tmp_path / "inventory/alerts.yaml", "channel: C0NETOPS\ndefault: {host: '{instance}', playbooks: [clock]}\n")
    write(tmp_path / "books/clock.yaml", (PLAYBOOKS / "clock.yaml").read_text())
    async with await LocalSlack.start(people=people, rates=False) as local_slack:
        yield local_slack


@asynccontextmanager
async def serve(directory: Path, slack: LocalSlack) -> AsyncIterator[Bot]:
    """Run a bot. It must survive the test, and log no traceback."""
    port = free_port()
    environment = build_environment(directory) | {
        "NETDIAG_PLAYBOOKS": "books",
        "NETDIAG_SLACK_BOT_TOKEN": slack.bot_token,
        "NETDIAG_SLACK_APP_TOKEN": slack.app_token,
        "NETDIAG_SLACK_API_URL": slack.api_url,
        "NETDIAG_HTTP_LISTEN": f"127.0.0.1:{port}",
        "NETDIAG_ALERTS_TOKEN": TOKEN,
        "NETDIAG_CONCURRENCY": "1",
    }
    log = directory / f"{port}.log"
    with log.open("wb") as output:
        process = await asyncio.create_subprocess_exec(*NETDIAG_SERVE, cwd=directory, env=environment, stderr=output)
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
    try:
        async with aiohttp.ClientSession(
            headers=headers, connector=aiohttp.TCPConnector(limit=40), timeout=aiohttp.ClientTimeout()
        ) as session:
            bot = Bot(port, slack, session)
            while not await bot.is_ready():
                assert process.returncode is None, log.read_text()
                await asyncio.sleep(0.5)
            yield bot
            assert await bot.is_ready()
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        await process.wait()
    assert "Traceback" not in log.read_text()


@pytest.fixture
async def bot(tmp_path: Path, slack: LocalSlack) -> AsyncIterator[Bot]:
    async with serve(tmp_path, slack) as running_bot:
        yield running_bot


def nest(levels: int) -> str:
    return "[" * levels + "]" * levels


def make_json_body(**arguments: Any) -> str:
    return json.dumps(arguments)


def make_propose_body(value: str = "1", reason: str = "x") -> str:
    return f'{{"host": "h0", "action": "sysctl.set", "reason": "{reason}", "with": {{"value": {value}}}}}'


def make_numbered_keys(count: int) -> dict[str, str]:
    return {f"k{number}": "1" for number in range(count)}


def make_alerts_body(count: int) -> bytes:
    return make_body(*({"status": "resolved", "fingerprint": str(number)} for number in range(count)))


REQUESTS: list[tuple[str, Callable[[int], bytes | str], int, int, int, str]] = [
    # path, body for a size, size just below, size far above, status above, message
    ("/api/v1/hosts", "{}".ljust, 64_000, 900_000, 413, "64000 bytes"),
    ("/api/v1/propose", lambda n: make_propose_body(nest(n - 2)), 8, 30_000, 400, "8 levels"),
    ("/api/v1/propose", lambda n: make_propose_body(reason="x" * n), 300, 60_000, 400, "300"),
    ("/api/v1/hosts", lambda n: make_json_body(target="h0".ljust(n, "*")), 1000, 60_000, 400, "1000"),
    ("/api/v1/diagnose", lambda n: make_json_body(target="h0", playbooks=["clock"] * n), 50, 5000, 400, "50"),
    ("/api/v1/diagnose", lambda n: make_json_body(target="h0", params=make_numbered_keys(n)), 20, 4000, 400, "20"),
    (
        "/api/v1/path",
        lambda n: make_json_body(**{"from": "h0", "to": "127.0.0.1:9", "attempts": n}),
        30,
        10**30,
        400,
        "30",
    ),
    ("/alerts", lambda n: make_alerts_body(1).ljust(n), 1 << 20, 2 << 20, 413, "1048576 bytes"),
    ("/alerts", make_alerts_body, 5000, 7500, 400, "5000"),
    ("/alerts", lambda n: make_body({"status": "resolved", "labels": make_numbered_keys(n)}), 128, 50_000, 400, "128"),
    ("/alerts", lambda n: make_alerts_body(1)[:-1] + f', "x": {nest(n - 1)}}}'.encode(), 8, 400_000, 400, "8 levels"),
]


async def test_request_size_is_limited(bot: Bot) -> None:
    for path, build, below, above, status, message in REQUESTS:
        actual_status, text = await bot.post(path, build(below))
        assert actual_status in (200, 400), (path, text)
        assert actual_status == 200 or message not in text, (path, text)
        actual_status, text = await bot.post(path, build(above))
        assert (actual_status, message in text, len(text) < 1000) == (status, True, True), (path, text[:1000])


async def read_status_line(bot: Bot, data: bytes) -> bytes:
    reader, writer = await bot.connect()
    writer.write(data)
    try:
        return await reader.readline()
    except ConnectionError:
        return b""
    finally:
        writer.close()


async def test_header_count_is_limited(bot: Bot) -> None:
    for count, status in ((60, b" 200 "), (5000, b" 400 ")):
        assert status in await read_status_line(bot, REQUEST + b"a: 1\r\n" * count + b"\r\n")


async def test_connection_count_and_duration_are_limited(bot: Bot) -> None:
    started_at = time.monotonic()
    connections = [await bot.connect() for _ in range(63)]
    assert b" 200 " in await read_status_line(bot, REQUEST + b"\r\n")
    await asyncio.sleep(1)
    connections.append(await bot.connect())
    assert {await read_status_line(bot, REQUEST + b"\r\n") for _ in range(500)} == {b""}
    await asyncio.sleep(started_at + 25 - time.monotonic())
    connections[0][1].write(REQUEST + b"\r\n")
    assert b" 200 " in await connections[0][0].readline()
    async with asyncio.timeout(30):
        for reader, writer in connections:
            with suppress(ConnectionError):
                await reader.read()
            writer.close()
    assert time.monotonic() - started_at >= 30


@pytest.mark.parametrize(("count", "status", "least"), [(42, 200, 200), (100, 504, 300)])
async def test_api_response_time_is_limited(bot: Bot, count: int, status: int, least: int) -> None:
    hosts = ",".join(f"silent{n:02}" for n in range(count))
    started_at = time.monotonic()
    actual_status, text = await bot.post("/api/v1/diagnose", make_json_body(target=hosts))
    assert actual_status == status, text
    assert least <= time.monotonic() - started_at < 320


async def test_requests_per_hour_count_across_bots(bot: Bot, tmp_path: Path) -> None:
    async with serve(tmp_path, bot.slack) as other:
        responses = await asyncio.gather(
            *(other.post("/api/v1/hosts", make_json_body(target="h0")) for other in (bot, other) * 300)
        )
    assert Counter(status for status, _ in responses) == {200: 60, 429: 540}


async def test_mcp_line_length_is_limited(tmp_path: Path, slack: LocalSlack) -> None:
    pipe = asyncio.subprocess.PIPE
    environment = build_environment(tmp_path)
    server = await asyncio.create_subprocess_exec(
        *NETDIAG, "mcp", cwd=tmp_path, env=environment, stdin=pipe, stdout=pipe
    )
    assert server.stdin
    assert server.stdout
    for megabytes, refused in ((0, False), (2000, True), (0, False)):
        server.stdin.write(make_json_body(jsonrpc="2.0", id=1, method="ping").ljust(1_000_000).encode())
        for _ in range(megabytes):
            server.stdin.write(b" " * 1_000_000)
            await server.stdin.drain()
        server.stdin.write(b"\n")
        assert ("error" in json.loads(await server.stdout.readline())) == refused
    server.stdin.close()
    assert await server.wait() == 0


async def test_alert_queue_length_is_limited(bot: Bot) -> None:
    responses = await asyncio.gather(
        *(bot.post("/alerts", make_body(make_raw_alert("resolved"), group=str(n))) for n in range(2000))
    )
    statuses = Counter(status for status, _ in responses)
    assert statuses.keys() == {200, 503}
    assert statuses[200] >= 200
    assert all("too many alerts are queued" in text for status, text in responses if status == 503)


async def test_alert_messages_per_hour_are_limited(bot: Bot) -> None:
    for number in range(150):
        assert (await bot.post("/alerts", make_body(make_raw_alert(instance="nowhere"), group=str(number))))[0] == 200
    await bot.slack.wait_until(lambda: bot.count("and 118 more"), 300)
    assert bot.count("Alerts suppressed") == 1
    assert len(bot.slack.messages("netops")) == 20 + 1


async def test_number_of_waiting_alert_groups_is_limited(bot: Bot) -> None:
    for number in range(1520):
        while (await bot.post("/alerts", make_body(make_raw_alert(instance="nowhere"), group=str(number))))[0] == 503:
            await asyncio.sleep(1)

    def count_unposted() -> int:
        match = re.search(r"never posted: (\d+)", str([message.blocks for message in bot.slack.messages("netops")]))
        return int(match[1]) if match else 0

    await bot.slack.wait_until(lambda: 500 <= count_unposted() <= 520, 400)  # up to 20 were posted and left the queue


async def test_alert_diagnoses_per_hour_and_hosts_per_diagnosis_are_limited(tmp_path: Path, slack: LocalSlack) -> None:
    with (tmp_path / "inventory/alerts.yaml").open("a") as file:
        file.write("messages_per_hour: 200\n")
    async with serve(tmp_path, slack) as bot:
        await bot.post("/alerts", make_body(*(make_raw_alert(instance=f"h{n}") for n in range(10)), group="ten"))
        await bot.post("/alerts", make_body(*(make_raw_alert(instance=f"h{n}") for n in range(100)), group="hundred"))
        for number in range(148):
            assert (await bot.post("/alerts", make_body(make_raw_alert(instance="h0"), group=str(number))))[0] == 200
        await slack.wait_until(lambda: bot.count("the limit of 60 diagnoses per hour") >= 90, 1200)  # posts are paced
        await slack.wait_until(lambda: bot.count("by these checks") == 60, 100)
        assert bot.count("the limit is 10 hosts per diagnosis") == 1


@pytest.mark.parametrize(
    ("build", "below", "above", "message"),
    [
        (lambda n: "h0".ljust(n, "*"), 2000, 39_000, "the limit is 2000"),
        (lambda n: "h0" + " clock" * (n - 1), 50, 300, "the limit is 50"),
        (lambda n: f"set h0 net.core.somaxconn=5000 because {'x' * n}", 300, 1900, "in the form"),
    ],
    ids=["characters", "words", "reason"],
)
async def test_command_size_is_limited(
    bot: Bot, build: Callable[[int], str], below: int, above: int, message: str
) -> None:
    assert (await bot.slack.command("user0", "netops", f"/netdiag {build(below)}")).ok
    await bot.slack.wait_until(lambda: bot.count("") + bot.count_private(""))
    assert not bot.count(message) + bot.count_private(message)
    await bot.slack.command("user0", "netops", f"/netdiag {build(above)}")
    await bot.slack.wait_until(lambda: bot.count(message) + bot.count_private(message))


async def test_diagnoses_per_person_count_across_bots(tmp_path: Path, slack: LocalSlack) -> None:
    async with AsyncExitStack() as stack:
        bot, _ = [await stack.enter_async_context(serve(tmp_path, slack)) for _ in range(2)]
        for _ in range(100):
            await slack.command("user0", "netops", "/netdiag silent00")
        await slack.wait_until(lambda: bot.count_private("20 diagnoses per person") == 80)


async def test_command_queue_length_is_limited(bot: Bot) -> None:
    for user in USERS * 20:
        await bot.slack.command(user, "netops", "/netdiag silent*")
    refusals = 200 - 100 - 4  # 100 are queued and 4 are running
    await bot.slack.wait_until(lambda: bot.count_private(BUSY_TEXT) >= refusals)
    assert bot.count_private(BUSY_TEXT) == refusals
