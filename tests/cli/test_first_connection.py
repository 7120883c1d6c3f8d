"""The checklist for the first connection quotes what `netdiag doctor` really says."""

from dataclasses import replace
from pathlib import Path

import pytest

from bot.app.doctor_checks import run_checks
from bot.settings import load_settings
from netdiag_demo.slack import LocalSlack, Person
from netdiag_demo.slack.seed import PEOPLE

CHECKLIST = (Path(__file__).parents[2] / "docs" / "first-connection.md").read_text()
POLICY = """\
people: {alice: {slack: U0ALICE}, visitor: {slack: U0VISITOR}, typo: {slack: U0BOBB}}
groups: {net-oncall: [alice, visitor]}
rules: [{risk: [low], approve: {people: 2, from: [net-oncall], ttl: 30m}}]
"""
SETTINGS_BY_QUOTE = {
    "both are valid for": {},
    "the tokens are swapped": {"slack_bot_token": "xapp-1", "slack_app_token": "xoxb-1"},
    "Slack refused the bot token": {"slack_bot_token": "xoxb-revoked"},
    "Slack refused the app-level token": {"slack_app_token": "xapp-revoked"},
    "the bot is not in #general": {"slack_audit_channel": "C0GENERAL"},
    "channel_not_found": {"slack_audit_channel": "C0MISSING"},
    "alice is @alice": {},
    "there is no Slack user with the ID": {},
    "is a guest": {},
    "must approve, but only": {},
}


@pytest.fixture
async def slack():
    guest = Person("U0VISITOR", "visitor", "Visitor", is_restricted=True)
    async with await LocalSlack.start(rates=False, people=(*PEOPLE, guest)) as workspace:
        yield workspace


async def assert_reported(quote, slack, directory, overrides):
    (directory / "hosts.yaml").write_text("hosts: {here: {transport: local}}\n")
    (directory / "policy.yaml").write_text(POLICY)
    tokens = {"slack_bot_token": slack.bot_token, "slack_app_token": slack.app_token, "slack_api_url": slack.api_url}
    settings = load_settings({"state": directory / "state", "inventory": directory, **tokens, **overrides}, environ={})
    assert quote in "\n".join(finding.detail for finding in await run_checks(settings, "none"))
    assert f"`{quote}`" in CHECKLIST


@pytest.mark.integration(quick=1)
@pytest.mark.parametrize("quote", SETTINGS_BY_QUOTE)
async def test_doctor_says_what_the_checklist_quotes(quote, slack, tmp_path):
    await assert_reported(quote, slack, tmp_path, SETTINGS_BY_QUOTE[quote])


@pytest.mark.integration
async def test_doctor_reports_an_outdated_manifest(slack, tmp_path):
    slack.state.manifest = replace(slack.state.manifest, scopes=slack.state.manifest.scopes - {"files:write"})
    await assert_reported("the bot token lacks", slack, tmp_path, {})
