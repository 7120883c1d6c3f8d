"""A secret in any argument of a command or of the HTTP API is neither stored, printed, returned nor logged."""

import getpass
import hashlib
import json
import re
from pathlib import Path

import pytest

from bot.adapters.http import Metrics, api_routes, serve_http
from bot.app import open_app
from bot.settings import load_settings
from netdiag_demo.fleet.inventory_files import build_policy, write_yaml
from netdiag_demo.fleet.replay import RECORDINGS
from tests.adapters.http.client import TOKEN, post

pytestmark = pytest.mark.integration

CANARY = "CANARY"
URLS = (f"http://u:{CANARY}@127.0.0.1:8080/", f"http://127.0.0.1:8080/a?code={CANARY}")
SYSCTL = {"key": "net.core.somaxconn", "value": "8192"}
COMMANDS = (
    "diagnose {url}",
    "diagnose web-1 {url}",
    "diagnose web-1 url={url}",
    "path web-1 {url}",
    "path web-1 {url} --format json",
    "path {url} web-1",
    "show web-1 logs {url}",
    "history {url}",
    "timeline {url}",
    "propose web-1 service.reload unit={url} --reason INC-1",
    "propose web-1 sysctl.set key=net.core.somaxconn value=8192 --reason {url}",
    "silence add web-1 --for 1h --reason {url}",
    "silence add web-1 listen-queue-overflow port={url} --for 1h --reason INC-1",
    "expected add web-1 {url} --reason {url}",
    "deny {url} --reason {url}",
    "halt --reason {url}",
    "audit list",
)


def list_requests(url: str) -> list[tuple[str, dict]]:
    return [
        ("hosts", {"target": url}),
        ("diagnose", {"target": url}),
        ("diagnose", {"target": "web-1", "playbooks": [url]}),
        ("diagnose", {"target": "web-1", "params": {"url": url}}),
        ("diagnose", {"target": "web-1", url: url}),
        ("path", {"from": "web-1", "to": url}),
        ("path", {"from": url, "to": "web-1"}),
        ("path", {"from": "web-1", "to": "web-1", "attempts": url}),
        ("show", {"target": "web-1", "topic": "logs", "filter": url, "netns": url}),
        ("history", {"host": "web-1", "since": url, "measure": url}),
        ("changes", {"change": url}),
        ("playbooks", {"name": url}),
        ("propose", {"host": "web-1", "action": "service.reload", "with": {"unit": url}, "reason": "INC-1"}),
        ("propose", {"host": "web-1", "action": "sysctl.set", "with": SYSCTL, "reason": f"see {url}"}),
    ]


def write_inventory(directory: Path) -> None:
    directory.mkdir(exist_ok=True)
    host = {"address": "127.0.0.1", "transport": "replay", "recording": str(RECORDINGS / "node-1.yaml")}
    write_yaml(directory / "hosts.yaml", {"hosts": {"web-1": host}})
    policy = build_policy({"alice": {"terminal": getpass.getuser()}, "bob": {"terminal": "bob"}}, "never")
    token = {"person": "alice", "sha256": hashlib.sha256(TOKEN.encode()).hexdigest()}
    write_yaml(directory / "policy.yaml", policy | {"assistants": {"url_paths": True, "tokens": {"portal": token}}})


def search_store(state: Path, text: str) -> list[bytes]:
    """Each occurrence in any file of the state directory, with what precedes it."""
    pattern = re.compile(b"[ -~]{0,200}" + re.escape(text.encode()))
    return [match for file in state.rglob("*") if file.is_file() for match in pattern.findall(file.read_bytes())]


@pytest.mark.parametrize("url", URLS)
def test_commands(netdiag, tmp_path: Path, url: str) -> None:
    write_inventory(tmp_path / "inventory")
    results = {command: netdiag(*command.format(url=url).split()) for command in COMMANDS}
    outputs = {command: f"{result.output}{result.exception}" for command, result in results.items()}
    assert {command: output for command, output in outputs.items() if CANARY in output} == {}
    assert search_store(tmp_path / "state", "***"), "the reasons were stored"
    assert search_store(tmp_path / "state", CANARY) == []


@pytest.mark.parametrize("url", URLS)
async def test_http_api(tmp_path: Path, capfd: pytest.CaptureFixture[str], url: str) -> None:
    write_inventory(tmp_path / "inventory")
    settings = load_settings({"state": tmp_path / "state", "inventory": tmp_path / "inventory"}, {})
    async with open_app(settings) as app:
        service = app.assistant_service()
        async with serve_http("127.0.0.1:0", api_routes(service.find_caller, service.call_as_json), Metrics()) as port:
            replies = [
                (name, *await post(f"http://127.0.0.1:{port}", name, json.dumps(arguments)))
                for name, arguments in list_requests(url)
            ]
    assert {status for _, status, _ in replies} <= {200, 400}, "the requests were authorized"
    assert [reply for reply in replies if CANARY in str(reply)] == []
    assert search_store(tmp_path / "state", CANARY) == []
    assert CANARY not in "".join(capfd.readouterr())
