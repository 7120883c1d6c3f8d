"""Input just below each limit in docs/reference/limits.md is accepted, and input far above it is refused."""

import asyncio
import json
import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from itertools import cycle
from pathlib import Path
from typing import Any

import pytest

from bot.adapters.files import strict_yaml
from bot.adapters.files.alerts import read_alerts
from bot.adapters.files.inventory import ansible_groups, lenient_yaml, load_inventory
from bot.adapters.files.limited import parse_toml
from bot.adapters.files.policy import load_policy
from bot.adapters.http import Metrics, api_routes, serve_http
from bot.adapters.mcp.stdio import MAX_LINE_BYTES
from bot.adapters.slack.inbound.inbox import RUNS_PER_MINUTE, Inbox, Job
from bot.adapters.store import Store
from bot.core.change.policy import AssistantRules
from bot.core.errors import ConfigError, RequestError
from bot.engine.assistant.operations import OPERATIONS
from bot.engine.assistant.service import RateLimitExceeded, parse_arguments
from bot.settings import load_settings
from tests.adapters.http.client import RULES, post
from tests.adapters.store.databases import DATABASE_KINDS, open_empty_store
from tests.fakes.clock import FakeClock
from tests.fakes.fleet import FakeFleet
from tests.support.assistant import ALICE, make_service


@pytest.mark.integration
@pytest.mark.parametrize("kind", DATABASE_KINDS)
async def test_the_hourly_limit_holds_for_parallel_requests_to_two_bots(
    kind: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    url = request.getfixturevalue("postgresql") if kind == "postgresql" else None
    fleet = FakeFleet(hosts=1)
    assistant_service = make_service(fleet, AssistantRules(requests_per_hour=5))
    async with (
        await open_empty_store(tmp_path, url) as store,
        await Store.open(tmp_path, fleet.clock, url=url) as other_store,
    ):
        bots = [
            replace(assistant_service, operations=replace(assistant_service.operations, store=store))
            for store in (store, other_store)
        ]
        results = await asyncio.gather(*(bot.call(ALICE, "playbooks", {}) for bot in bots * 20), return_exceptions=True)
        assert sum(isinstance(answer, RateLimitExceeded) for answer in results) == 35
        assert [entry.event().kind async for entry in store.entries()].count("AssistantAsked") == 5


async def test_the_limit_on_diagnoses_holds_for_parallel_commands_to_two_bots(tmp_path: Path) -> None:
    clock = FakeClock()
    async with await open_empty_store(tmp_path, None) as store, await Store.open(tmp_path, clock) as other_store:
        bots = [Inbox(store, {}, frozenset(), clock=clock) for store in (store, other_store)]
        jobs = [Job("run", str(number), {"where": {"user": "U0DAVE"}}) for number in range(RUNS_PER_MINUTE + 4)]
        results = await asyncio.gather(*(bot.apply_rate_limit(job) for bot, job in zip(cycle(bots), jobs)))
        admitted = [job for job in results if job.kind == "run"]
        assert len(admitted) == RUNS_PER_MINUTE
        assert [await bot.apply_rate_limit(admitted[0]) for bot in bots] == [admitted[0]] * 2, (
            "a redelivery counts once"
        )


def _make_nested_request(levels: int) -> str:
    value = "[" * (levels - 2) + "]" * (levels - 2)
    return f'{{"host": "node-1", "action": "sysctl.set", "reason": "x", "with": {{"value": {value}}}}}'


def test_a_request_may_be_nested_eight_levels_deep() -> None:
    parse_arguments(OPERATIONS["propose"], json.loads(_make_nested_request(8)))
    with pytest.raises(RequestError, match="8 levels"):
        parse_arguments(OPERATIONS["propose"], json.loads(_make_nested_request(9)))


@pytest.mark.parametrize(
    ("name", "body", "status", "error"),
    [
        ("hosts", "{}".ljust(64_000), 200, ""),
        ("propose", _make_nested_request(400), 400, "8 levels"),
        ("propose", _make_nested_request(30_000), 400, "8 levels"),
        ("propose", _make_nested_request(3).replace("[]", '"\\ud800"'), 400, "surrogate"),
    ],
    ids=["largest", "deep", "deeper than the parser goes", "surrogate"],
)
async def test_the_api_never_answers_with_500(name: str, body: str, status: int, error: str) -> None:
    assistant_service = make_service(FakeFleet(hosts=1), RULES)
    async with serve_http(
        "127.0.0.1:0", api_routes(assistant_service.find_caller, assistant_service.call_as_json), Metrics()
    ) as port:
        actual_status, answer = await post(f"http://127.0.0.1:{port}", name, body)
    assert actual_status == status
    assert error in answer.get("error", "")


@pytest.mark.integration
def test_an_oversized_mcp_line_gets_an_error_with_its_id_and_the_session_continues() -> None:
    program = "import asyncio; from bot.adapters.mcp import serve_stdio; asyncio.run(serve_stdio(None))"
    ping: dict[str, Any] = {"jsonrpc": "2.0", "method": "ping"}
    huge = {"params": {"id": 0, "text": "x" * 5 * MAX_LINE_BYTES}}
    lines = [{"id": 1, **ping, **huge}, {**huge, "id": "two", **ping}, {"id": 3, **ping}]
    answers = []
    with subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        assert server.stdin
        assert server.stdout
        for line in lines:
            server.stdin.write(f"{json.dumps(line).ljust(MAX_LINE_BYTES)}\n".encode())
            server.stdin.flush()
            answers.append(json.loads(server.stdout.readline()))
    assert [(answer["id"], "error" in answer) for answer in answers] == [(1, True), ("two", True), (3, False)]
    assert str(MAX_LINE_BYTES) in answers[0]["error"]["message"]


@pytest.mark.parametrize(
    "write",
    [
        lambda levels: f"a = {'[' * (levels - 1)}{']' * (levels - 1)}",
        lambda levels: f"a = {'{a = ' * (levels - 1)}1{'}' * (levels - 1)}",
        lambda levels: f"{'a.' * (levels - 1)}a = 1",
        lambda levels: f"[{'a.' * (levels - 2)}a]",
    ],
    ids=["arrays", "inline tables", "dotted key", "table"],
)
def test_toml_may_be_nested_twenty_levels_deep(write: Callable[[int], str]) -> None:
    assert "a" in parse_toml(write(20), Path("x"))
    for levels in (21, 10_000):
        with pytest.raises(ConfigError, match="deeper than 20 levels"):
            parse_toml(write(levels), Path("x"))


@pytest.mark.parametrize(
    ("name", "read"),
    [("policy.yaml", load_policy), ("netdiag.toml", lambda directory: load_settings({"config": directory}, {}))],
)
def test_a_configuration_file_may_have_64_kib(name: str, read: Callable[[Path], object], tmp_path: Path) -> None:
    file = tmp_path / name
    file.write_text("#" * 65_536)
    read(tmp_path)
    with file.open("ab") as sparse:
        sparse.truncate(1 << 36)
    with pytest.raises(ConfigError, match="larger than 65536 bytes; remove comments and unused entries"):
        read(tmp_path)


def test_endless_secret_file_is_refused() -> None:
    with pytest.raises(ConfigError, match="larger than 65536 bytes"):
        load_settings({}, {"NETDIAG_ALERTS_TOKEN": "file:/dev/zero"}, use_system_file=False)


def test_inventory_is_accepted_up_to_the_host_limit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ansible_groups, "MAX_HOSTS", 20)
    (tmp_path / "hosts").write_text("a[1:10]\nb[1:10]\n")
    assert len(load_inventory(tmp_path).hosts) == 20
    (tmp_path / "more").write_text("c\n")
    with pytest.raises(ConfigError, match="more than 20 hosts"):
        load_inventory(tmp_path)


@pytest.mark.parametrize(
    ("name", "start", "host"),
    [
        ("hosts.yaml", "hosts:\n", "  h{}:\n"),
        ("hosts.yml", "all:\n children:\n", "  g{0}: {{hosts: {{h{0}: }}}}\n"),
        ("hosts.json", '{"web": {"hosts": [', '"h{}", '),
    ],
)
def test_too_many_hosts_are_refused_before_the_end_of_the_file(
    name: str, start: str, host: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ansible_groups, "MAX_HOSTS", 20)
    for parser in (strict_yaml, lenient_yaml):
        monkeypatch.setattr(parser, "CHECK_EVERY", 50)
    (tmp_path / name).write_text(start + "".join(map(host.format, range(100))) + "} a syntax error")
    with pytest.raises(ConfigError, match="more than 20 hosts"):
        load_inventory(tmp_path)


_ALIASES = "".join(f"g{n}: &g{n} {{children: {{a: *g{n - 1}, b: *g{n - 1}}}}}\n" for n in range(1, 60))


@pytest.mark.parametrize(
    ("name", "text", "error"),
    [
        ("hosts", "".join(f"d{n}-[1:9999]\n" for n in range(1_000)), "more than 100000 hosts"),
        ("hosts", "d[1:9999] " + " ".join(f"v{n}=1" for n in range(1_000)), "more than 2000000"),
        ("hosts", "d[1:9999]\n" + "".join(f"[g{n}:children]\nungrouped\n" for n in range(300)), "more than 2000000"),
        ("hosts", "d" + "[1:1]" * 5_000, "nested too deeply"),
        ("hosts.yml", f"all: &g0 {{hosts: {{a: }}}}\n{_ALIASES}", "with aliases expanded"),
        ("hosts.yml", "all: &a {children: {b: *a}}", "inside its own anchor"),
        ("hosts.json", "[" * 100_000, "JSON"),
    ],
    ids=["ranges", "variables", "nested groups", "brackets", "aliases", "recursive alias", "json"],
)
def test_a_small_inventory_that_expands_without_bound_is_refused(
    name: str, text: str, error: str, tmp_path: Path
) -> None:
    (tmp_path / name).write_text(text)
    with pytest.raises(ConfigError, match=error):
        load_inventory(tmp_path / name)


def test_each_error_of_a_file_is_one_line() -> None:
    with pytest.raises(ConfigError) as raised:
        read_alerts(b"routes:\n- {name: a, match: {alertname: }}\n- {name: b, match: {x: []}}\n", "alerts.yaml", "")
    assert [line.split(": ")[0] for line in raised.value.lines] == ["alerts.yaml:2", "alerts.yaml:3"]
