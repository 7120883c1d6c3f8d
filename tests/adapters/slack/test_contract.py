"""The bot's calls match the table of Slack's methods, and the manifest requests exactly the scopes that they need."""

import asyncio
from datetime import timedelta
from typing import Any

import pytest
import yaml
from jsonschema import Draft7Validator

from bot.adapters.slack.language.command import Command, CommandWord
from bot.adapters.slack.outbound.api import SlackApi
from bot.adapters.slack.outbound.call_queue import CALLS_PER_MINUTE
from bot.adapters.slack.session import SCOPES, clean_environment
from bot.adapters.slack.views import answers as talk
from bot.adapters.slack.views import home
from bot.adapters.slack.views import sweeps as plans
from bot.adapters.slack.views.blocks import ALT_MAX, File, Message, rich_text_block, text_line
from bot.adapters.slack.views.forms import run as form
from bot.blockkit import UPDATE_TEXT_MAX, find_violations
from bot.core.report.report import Severity
from bot.core.timestamps import format_timestamp
from bot.engine.ports.operations import SweepList
from netdiag_demo.slack import LocalSlack
from netdiag_demo.slack.organization import Organization
from tests import phrases
from tests.adapters.slack.catalogs import CATALOGS
from tests.fakes.approval import build_change, make_pending_record
from tests.fakes.clock import START, FakeClock
from tests.fakes.hostile_text import find_unescaped_markup
from tests.fakes.store import MemoryStore
from tests.public_samples import load_slack_sample
from tests.support.slack_bot import MANIFEST, make_bot, request_diagnosis
from tests.support.slack_methods import SLACK_METHODS

MANIFEST_DATA: dict[str, Any] = yaml.safe_load(MANIFEST.read_text("utf-8"))

METHODS: dict[str, frozenset[str]] = {
    # every Web API method that the bot calls, with the scopes requested for it
    "auth.test": frozenset(),
    "apps.connections.open": frozenset(),
    "chat.postMessage": frozenset({"chat:write"}),
    "chat.update": frozenset({"chat:write"}),
    "chat.delete": frozenset({"chat:write"}),
    "chat.postEphemeral": frozenset({"chat:write"}),
    "conversations.info": frozenset({"channels:read", "groups:read", "im:read"}),
    "conversations.history": frozenset({"channels:history", "groups:history"}),
    "conversations.replies": frozenset({"channels:history", "groups:history"}),
    "files.getUploadURLExternal": frozenset({"files:write"}),
    "files.completeUploadExternal": frozenset({"files:write"}),
    "usergroups.users.list": frozenset({"usergroups:read"}),
    "users.info": frozenset({"users:read"}),
    "views.open": frozenset(),
    "views.update": frozenset(),
    "views.publish": frozenset(),
}
FEATURE_SCOPES = frozenset({"commands", "app_mentions:read"})
"""Scopes that no Web API method needs, but the slash command and the mention event do."""


def test_manifest_requests_exactly_the_scopes_checked_at_startup() -> None:
    assert frozenset(MANIFEST_DATA["oauth_config"]["scopes"]["bot"]) == SCOPES


def test_the_scopes_are_exactly_what_the_calls_and_features_need() -> None:
    assert frozenset().union(*METHODS.values(), FEATURE_SCOPES) == SCOPES


@pytest.mark.parametrize("method", METHODS)
def test_the_requested_scopes_allow_each_method(method: str) -> None:
    assert METHODS[method] <= SLACK_METHODS[method].scopes
    assert bool(METHODS[method]) == bool(SLACK_METHODS[method].scopes)


@pytest.mark.parametrize("method", CALLS_PER_MINUTE)
def test_rate_limit_of_each_method_matches_its_tier(method: str) -> None:
    assert CALLS_PER_MINUTE[method] == SLACK_METHODS[method].calls_per_minute


def test_the_length_limits_are_those_of_slack() -> None:
    assert SLACK_METHODS["chat.update"].limits["text"].length == UPDATE_TEXT_MAX
    assert SLACK_METHODS["files.getUploadURLExternal"].limits["alt_txt"].length == ALT_MAX


def load_sample(name: str) -> dict[str, Any]:
    return load_slack_sample(f"java-samples/{name}")


@pytest.mark.public_samples
@pytest.mark.parametrize("everywhere", [False, True])
def test_simulated_enterprise_payloads_use_only_real_slack_fields(everywhere: bool) -> None:
    acme = Organization(org_wide_install=everywhere, teams={"U0BOB": "T0SALES"})
    person = {"id": "U0BOB", "team_id": "T0LOCAL"}
    reply = acme.shape_reply("users.info", {"user": person})["user"]
    real_payload = load_sample("api/users.info")["user"]
    assert reply.keys() <= real_payload.keys()
    assert reply["enterprise_user"].keys() <= real_payload["enterprise_user"].keys()
    assert acme.shape_reply("auth.test", {}).keys() <= load_sample("api/auth.test").keys()
    assert acme.shape_payload("slash_commands", {}).keys() <= load_sample("app-backend/SlashCommandPayload").keys()
    click = acme.shape_payload("interactive", {"team": {"id": "T0LOCAL"}, "user": person})
    real_payload = load_sample("app-backend/BlockActionPayload") | {"is_enterprise_install": everywhere}
    assert click.keys() <= real_payload.keys()
    assert click["enterprise"].keys() <= real_payload["enterprise"].keys()
    assert (click["team"] or {}).keys() <= real_payload["team"].keys()
    event = {"authorizations": [{"team_id": "T0LOCAL"}], "event": {"user": "U0BOB", "team": "T0LOCAL"}}
    mention = acme.shape_payload("events_api", event)
    real_payload = load_sample("events/AppMentionPayload")
    assert mention.keys() <= real_payload.keys()
    assert mention["event"].keys() <= real_payload["event"].keys()
    assert mention["authorizations"][0].keys() <= real_payload["authorizations"][0].keys()


@pytest.mark.public_samples
def test_manifest_matches_the_slack_schema() -> None:
    schema = load_slack_sample("manifest/schemas/manifest.schema.2.0.0")
    assert [error.message for error in Draft7Validator(schema).iter_errors(MANIFEST_DATA)] == []


def test_the_manifest_keeps_within_the_limits_of_slash_commands() -> None:
    for command in MANIFEST_DATA["features"]["slash_commands"]:
        assert command["command"].startswith("/")
        assert len(command["command"]) <= 32
        assert len(command["description"]) <= 2000
    assert MANIFEST_DATA["settings"]["socket_mode_enabled"]
    assert MANIFEST_DATA["settings"]["interactivity"]["is_enabled"]
    assert "message.channels" not in MANIFEST_DATA["settings"]["event_subscriptions"]["bot_events"]


async def exercise_all_features(slack: LocalSlack) -> None:
    """Use every feature of the bot, so that it makes every call it can."""
    clock = FakeClock()
    bot = make_bot(slack, MemoryStore(clock), clock, audit_channel="C0AUDIT")
    await bot.start()
    _, card = await request_diagnosis(bot)
    await slack.click("bob", "#netops", card.ts, "change.approve")
    await bot.approved_card("c10aaaa")
    await slack.command("alice", "#netops", "/netdiag")
    await slack.wait_until(lambda: slack.views("alice"))
    await slack.click_view("alice", "form.target", "node-3")
    await slack.open_home("bob")
    await slack.wait_until(lambda: slack.home("bob"))
    slack.faults.arm("lost_reply", "chat.postMessage", times=3)
    await slack.command("bob", "#netops", "/netdiag node-1")
    await bot.card("c20aaaa")
    with clean_environment(slack.api_url):
        api = SlackApi(slack.bot_token, slack.app_token, slack.api_url)
        await api.open()
        await api.upload("C0NETOPS", card.thread_ts or "", File("all.txt", "Everything", "text"))
        await api.upload(
            "C0NETOPS",
            "",
            File("p.png", "A picture", png=b"png", alt="word " * 300),
            rich_text_block(text_line("said")),
        )
        await api.post_ephemeral("C0NETOPS", "U0BOB", "", Message("told", ()))
        await api.client.usergroups_users_list(usergroup="S0GROUP")
        await api.close()
    await bot.end()


async def test_every_call_has_the_required_arguments_and_no_unknown_one() -> None:
    from netdiag_demo.slack import UserGroup

    groups = (UserGroup("S0GROUP", "oncall", "On call", ("U0BOB",)),)
    async with await LocalSlack.start(rates=False, app_manifest=MANIFEST, usergroups=groups) as slack:
        async with asyncio.timeout(60):
            await exercise_all_features(slack)
        calls = slack.calls
    called_methods = {call.method for call in calls}
    assert called_methods - set(METHODS) == set()
    assert set(METHODS) - called_methods == set(), "not exercised"
    for call in calls:
        method = SLACK_METHODS[call.method]
        assert method.required <= call.args.keys() - {"token"} <= method.arguments, call.method
        for argument, limit in method.limits.items():
            assert len(call.args.get(argument, "")) <= limit.length, call.method
        if "chat.post" in call.method or call.method == "chat.update":
            assert call.args.get("text")


@pytest.mark.parametrize("catalog", CATALOGS.values(), ids=CATALOGS)
@pytest.mark.parametrize("filled", [None, Command(CommandWord.RUN, "node-1", ("listen-queue",), {"port": "443"})])
def test_form_is_valid_block_kit_for_any_inventory(catalog: talk.Catalog, filled: Command | None) -> None:
    view = form.build_run_form(catalog, form.RunFormOrigin("C1", "1.1"), filled)
    assert find_violations(view) == []
    assert find_unescaped_markup("", view["blocks"]) == []
    assert form.read_form_origin(view["private_metadata"]) == form.RunFormOrigin("C1", "1.1")


def test_the_form_searches_where_there_are_too_many_targets_to_list() -> None:
    catalog = CATALOGS["hundreds"]
    assert form.build_run_form(catalog, form.RunFormOrigin("C1"))["blocks"][0]["element"]["type"] == "external_select"
    assert len(form.match_targets(catalog, "")) == 100
    assert form.match_targets(catalog, "NODE-42.")[0]["value"] == "node-42.example"
    assert form.match_targets(catalog, "nod-42.exmple")


@pytest.mark.parametrize(
    ("state", "wrong"),
    [
        ({}, form.TARGET),
        ({form.TARGET: {form.TARGET: {"selected_option": None}}}, form.TARGET),
        ({form.TARGET: "odd"}, form.TARGET),
    ],
)
def test_a_form_without_a_target_says_which_field_is_wrong(state: dict[str, Any], wrong: str) -> None:
    assert wrong in form.read_run_form(state, CATALOGS["small"]).errors


def test_parameters_in_the_form_are_read_like_typed_ones() -> None:
    def state(params: str) -> dict[str, Any]:
        return {
            form.TARGET: {form.TARGET: {"selected_option": {"value": "node-1"}}},
            form.PARAMS: {form.PARAMS: {"value": params}},
        }

    assert form.read_run_form(state("port=443"), CATALOGS["small"]).command == Command(
        CommandWord.RUN, "node-1", (), {"port": "443"}
    )
    assert form.PARAMS in form.read_run_form(state("oops"), CATALOGS["small"]).errors
    assert form.PARAMS in form.read_run_form(state("listen-queue"), CATALOGS["small"]).errors


@pytest.mark.parametrize(
    ("playbooks", "params", "expected"),
    [
        (("pods",), "", Command(CommandWord.PODS, "node-1")),
        (("pods", "listen-queue"), "", form.PLAYBOOKS),
        (("pods",), "port=443", form.PARAMS),
        ((), "pods", form.PARAMS),
    ],
)
def test_pods_option_in_the_form_cannot_be_combined_with_others(
    playbooks: tuple[str, ...], params: str, expected: Command | str
) -> None:
    view = form.build_run_form(CATALOGS["small"], form.RunFormOrigin("C1"), Command(CommandWord.PODS, "node-1"))
    assert "Equivalent command: /netdiag node-1 pods" in str(view["blocks"])
    assert view["blocks"][1]["element"]["initial_options"][0]["value"] == "pods"
    state = {
        form.TARGET: {form.TARGET: {"selected_option": {"value": "node-1"}}},
        form.PLAYBOOKS: {form.PLAYBOOKS: {"selected_options": [{"value": name} for name in playbooks]}},
        form.PARAMS: {form.PARAMS: {"value": params}},
    }
    submission = form.read_run_form(state, CATALOGS["small"])
    assert submission.command == expected if isinstance(expected, Command) else expected in submission.errors


@pytest.mark.parametrize("metadata", ["", "null", "[]", '{"channel": 1, "x": 2}', "{"])
def test_unrecognized_form_metadata_has_no_origin(metadata: str) -> None:
    assert form.read_form_origin(metadata) is None


def test_home_view_is_valid_with_any_number_of_pending_changes() -> None:
    runs = [talk.PastRun(f"r{n}", "2030-01-01T00:00:00Z", "slack:T1:U1", "ok", ("x" * 500,)) for n in range(200)]
    for records in ([], [make_pending_record()] * 200):
        assert find_violations(home.build_home_view(records, runs if records else [], SweepList(), (), START)) == []


def test_home_tab_lists_the_fix_for_the_most_severe_fault_first() -> None:
    soon = format_timestamp(START + timedelta(minutes=10))
    leak = make_pending_record(
        build_change(id="c1", action="service.restart", because="legacy-api leaks connections", expires=soon)
    )
    outage = make_pending_record(build_change(id="c2", because="shop drops connections"))
    severities = {"c1": Severity.WARNING, "c2": Severity.CRITICAL}
    view = str(home.build_home_view([leak, outage], [], SweepList(), (), START, severities=severities))
    assert view.index("shop drops") < view.index("legacy-api leaks")


def test_empty_lists_render_valid_messages() -> None:
    for message in (
        plans.format_sweep_table(SweepList(), START),
        plans.format_silences(()),
        talk.list_changes([], START),
        talk.list_playbooks({}),
        talk.history_message("h", [], [], START),
    ):
        assert find_violations(message.body()) == []
    assert phrases.NO_SWEEPS in plans.format_sweep_table(SweepList(), START).text
