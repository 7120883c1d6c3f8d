"""`netdiag serve` with a local Slack, a real store and HTTP clients."""

import asyncio
import json
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import aiohttp
import pytest

from bot.adapters.slack import SlackFront
from bot.cli.logs import configure_logging
from bot.engine.change.service import ChangeService
from netdiag_demo.slack import LocalSlack, StoredMessage
from tests.fakes.alerts import make_body, make_raw_alert
from tests.support.running_bot import HOSTS, TOKEN, RunningBot, make_settings, start_bot
from tests.support.waiting import async_wait_until

pytestmark = pytest.mark.integration(quick=1)


@pytest.fixture
async def bot(tmp_path: Path, unused_tcp_port: int) -> AsyncIterator[RunningBot]:
    async with await LocalSlack.start(rates=False) as slack, start_bot(tmp_path, slack, unused_tcp_port) as bot:
        yield bot


async def test_bot_serves_health_readiness_and_metrics(bot: RunningBot) -> None:
    assert await bot.get("/healthz") == (200, "ok\n")
    status, text = await bot.get("/readyz")
    assert (status, json.loads(text)["ready"]) == (200, True)
    _, metrics_text = await bot.get("/metrics")
    lines = dict(line.rsplit(" ", 1) for line in metrics_text.splitlines() if not line.startswith("#"))
    assert lines['netdiag_ready{check="slack"}'] == "1.0"
    assert lines['netdiag_slack_calls_total{method="auth.test",outcome="ok"}'] == "1.0"
    assert float(lines["netdiag_store_bytes"]) > 0
    assert float(lines["netdiag_audit_seq"]) >= 1


async def test_shutdown_starts_no_new_change_and_finishes_those_in_progress(
    tmp_path: Path, unused_tcp_port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    apply_cancelled = asyncio.Event()
    finished = asyncio.Event()

    async def fake_apply_approved(_service: ChangeService) -> None:
        try:
            await asyncio.Event().wait()
        finally:
            apply_cancelled.set()
            await asyncio.sleep(0.3)  # outlasts the wait for users' requests
            finished.set()

    async def fake_wait_for_jobs(_front: SlackFront) -> None:
        async with asyncio.timeout(10):
            await apply_cancelled.wait()

    monkeypatch.setattr(ChangeService, "apply_approved", fake_apply_approved)
    monkeypatch.setattr(SlackFront, "_wait_for_jobs", fake_wait_for_jobs)
    async with await LocalSlack.start(rates=False) as slack, start_bot(tmp_path, slack, unused_tcp_port):
        pass
    assert finished.is_set()


async def test_callers_without_a_token_never_see_the_text_of_a_policy_error(bot: RunningBot) -> None:
    (bot.inventory / "policy.yaml").write_text("people: {alice: {slack: alice@example.com}}\n")
    async with asyncio.timeout(60):
        while (response := await bot.get("/readyz"))[0] == 200:
            await asyncio.sleep(0.2)
    url = f"http://{bot.app.settings.http_listen}/api/v1/hosts"
    async with aiohttp.ClientSession() as session, session.post(url) as reply:
        refusal = reply.status, (await reply.json())["error"]
    assert refusal == (503, json.loads(response[1])["checks"]["policy"]["why"])
    assert refusal[1] == "the policy has an error: see `netdiag doctor`"
    assert "alice" not in response[1] + (await bot.get("/metrics"))[1]


async def test_changed_files_are_reloaded_and_a_broken_one_is_reported(bot: RunningBot) -> None:
    """A new host can be read, a broken inventory changes nothing, and the operator is notified."""
    (bot.inventory / "hosts.yaml").write_text(HOSTS.replace("here:", "there: {address: localhost}, here:"))
    await async_wait_until(lambda: "there" in bot.app.inventory.hosts)
    assert dict(await bot.app.read_status())["Hosts"].startswith("2 in the inventory")
    (bot.inventory / "hosts.yaml").write_text("hosts:\n  there: {adress: localhost}\n")
    bot.reload.set()
    async with asyncio.timeout(60):
        while (response := await bot.get("/readyz"))[0] == 200:
            await asyncio.sleep(0.1)
    assert not json.loads(response[1])["checks"]["inventory"]["ok"]
    assert "hosts.yaml" not in response[1]
    assert "hosts.yaml:2" in dict(await bot.app.read_status())["Refused: inventory"]
    assert len(bot.app.inventory.hosts) == 2


def parse_samples(metrics_text: str, name: str) -> dict[str, Any]:
    return {
        line.rsplit(" ", 1)[0]: line.rsplit(" ", 1)[1] for line in metrics_text.splitlines() if line.startswith(name)
    }


async def test_visit_is_counted_in_the_metrics(bot: RunningBot) -> None:
    from bot.app import terminal_actor
    from bot.core.report.request import RunRequest

    await bot.get("/metrics")  # from here on the log is counted
    await bot.app.operations.diagnose(RunRequest(terminal_actor(), "here", ("clock",)), lambda _progress: None)
    async with asyncio.timeout(60):
        while "HostsRead" not in (metrics_text := (await bot.get("/metrics"))[1]):
            await asyncio.sleep(0.2)
    assert parse_samples(metrics_text, "netdiag_visits_total") == {
        'netdiag_visits_total{kind="visit",outcome="ok"}': "1.0"
    }
    assert parse_samples(metrics_text, "netdiag_visit_seconds_count") == {
        'netdiag_visit_seconds_count{kind="visit"}': "1.0"
    }


async def test_alert_and_diagnosis_share_a_message_that_is_edited_on_resolve(bot: RunningBot) -> None:
    assert (
        await bot.post(make_body(make_raw_alert(instance="here:9100"), make_raw_alert(instance="nowhere:9100"))) == 200
    )
    channel = bot.slack.channels["netops"]
    parent = await wait_for_message(bot, channel, "▲ 2 alerts firing: Down", "by these checks")
    assert 'no host "nowhere" in the inventory' in str(parent.blocks)
    assert not bot.slack.thread(channel, parent.ts), "nothing is left to do there"
    assert (
        await bot.post(
            make_body(
                make_raw_alert("resolved", instance="here:9100"), make_raw_alert("resolved", instance="nowhere:9100")
            )
        )
        == 200
    )
    edited = await wait_for_message(bot, channel, "✔ resolved: Down")
    assert edited.ts == parent.ts


async def test_alert_text_is_never_rendered_as_markup(bot: RunningBot) -> None:
    hostile = make_raw_alert(instance="<!channel>", device="*bold*") | {
        "annotations": {"summary": "<https://evil.example|here> <@U0BOB> `x`"}
    }
    assert await bot.post(make_body(hostile)) == 200
    parent = await wait_for_message(bot, bot.slack.channels["netops"], "evil.example")
    assert "<!channel>" not in parent.text
    assert "<https://evil" not in parent.text
    assert "<@U0BOB>" not in parent.text
    kinds = {part["type"] for block in parent.blocks for row in block["elements"] for part in row.get("elements", ())}
    assert kinds == {"text", "date"}


async def wait_for_message(bot: RunningBot, channel: str, *words: str) -> StoredMessage:
    """Wait for a message that contains all the words."""
    async with asyncio.timeout(150):  # a real diagnosis has taken over 30 s on a busy machine
        while True:
            for message in bot.slack.messages(channel):
                if all(word in message.text + str(message.blocks) for word in words):
                    return message
            await asyncio.sleep(0.1)


SECRETS = ("xoxb-", "xapp-", TOKEN, "guessed-by-somebody")


async def test_no_secret_is_logged_whatever_happens(
    restored_logs: None, tmp_path: Path, capfd: pytest.CaptureFixture[str], unused_tcp_port: int
) -> None:
    """Log level debug, every kind of refused request, and errors from Slack."""
    async with await LocalSlack.start(rates=False) as slack:
        secrets = (*SECRETS, slack.bot_token, slack.app_token)
        debug_settings = {"log_level": "debug", "log_format": "json"}
        configure_logging(make_settings(tmp_path, slack, unused_tcp_port).model_copy(update=debug_settings))
        async with start_bot(tmp_path, slack, unused_tcp_port) as bot:
            await bot.post(b"{")
            await bot.post(make_body(make_raw_alert(instance="here")))
            async with aiohttp.ClientSession() as session:
                headers = {"Authorization": "Bearer guessed-by-somebody"}
                await session.post(f"{bot.base}/alerts", data=b"{}", headers=headers)
            await wait_for_message(bot, slack.channels["netops"], "▲ 1 alert firing")
    stderr = capfd.readouterr().err
    lines = [json.loads(line) for line in stderr.splitlines()]
    assert {"http.listening", "http.refused", "alerts.taken"} <= {line["event"] for line in lines}
    assert not [secret for secret in secrets if secret in stderr]
