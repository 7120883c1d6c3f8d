"""A log line that a host allows to be quoted is printed by `netdiag run`, and goes nowhere else."""

import asyncio
import json
from pathlib import Path

import pytest

from bot.app import open_app
from bot.cli.options import command_settings
from bot.core.people import Actor
from bot.core.report.report import Report
from bot.core.report.request import RunRequest
from netdiag_demo.fleet.replay import RECORDINGS
from tests.cli.conftest import Netdiag

pytestmark = pytest.mark.integration(quick=1)

MESSAGE = "connect ... refused (10.0.0.2:80)"
PROBE_LINES = (
    f"quoted-line /var/log/a.log {MESSAGE}\tconnect to 10.0.0.2:80 refused, key=s3cret",
    f"erring /var/log/a.log 9 {MESSAGE}",
    f"erring /var/log/b.log 9 {MESSAGE}",
)


def set_output(directory: Path, *lines: str) -> None:
    """Make `web` a host whose `failing_flows` probe also prints these lines."""
    marker = "      read 1\n"
    before, title, rest = (RECORDINGS / "node-1.yaml").read_text().partition("\n  failing_flows:\n")
    rest = rest.replace(marker, marker + "".join(f"      {line}\n" for line in lines), 1)
    (directory / "web.yaml").write_text(before + title + rest)
    hosts = f"hosts: {{web: {{address: 198.18.1.11, transport: replay, recording: {directory / 'web.yaml'}}}}}\n"
    (directory / "inventory/hosts.yaml").write_text(hosts)


def test_the_terminal_shows_the_line_with_its_finding_and_nothing_stores_it(netdiag: Netdiag, tmp_path: Path) -> None:
    set_output(tmp_path, *PROBE_LINES)
    assert "key=s3cret" in netdiag("run", "web", "traffic").stdout
    findings = json.loads(netdiag("run", "web", "traffic", "--format", "json").stdout)["hosts"][0]["findings"]
    assert {finding["scope"]["log"]: finding["evidence"].get("quoted_lines") for finding in findings} == {
        "/var/log/a.log": ["connect to 10.0.0.2:80 refused, key=s3cret"],
        "/var/log/b.log": None,
    }
    stored_bytes = b"".join(path.read_bytes() for path in (tmp_path / "state").rglob("*") if path.is_file())
    assert MESSAGE.encode() in stored_bytes
    assert b"s3cret" not in stored_bytes


@pytest.mark.parametrize("options", [(), ("--raw",)])
def test_a_recording_does_not_have_the_line(netdiag: Netdiag, tmp_path: Path, options: tuple[str, ...]) -> None:
    set_output(tmp_path, *PROBE_LINES)
    recording = netdiag("record", "web", "traffic", *options).stdout
    assert "erring /var/log/a.log" in recording
    assert "s3cret" not in recording


@pytest.mark.usefixtures("netdiag")
@pytest.mark.parametrize("kind", ["slack", "assistant"])
def test_the_report_for_another_front_end_does_not_have_the_line(tmp_path: Path, kind: str) -> None:
    async def diagnose() -> Report:
        async with open_app(command_settings()) as app:
            return await app.operations.diagnose(
                RunRequest(Actor(kind, "a"), "web", ("traffic",)), lambda _progress: None
            )

    set_output(tmp_path, *PROBE_LINES)
    report = repr(asyncio.run(diagnose()))
    assert MESSAGE in report
    assert "s3cret" not in report


def test_with_logs_denied_only_the_checks_of_logs_are_left_out(netdiag: Netdiag, tmp_path: Path) -> None:
    set_output(tmp_path, "not-read logs denied")
    (host,) = json.loads(netdiag("run", "web", "traffic", "--format", "json").stdout)["hosts"]
    assert (host["status"], sorted(host["not_applicable"])) == ("ok", ["crash-loop", "errors-logged", "limit-logged"])
