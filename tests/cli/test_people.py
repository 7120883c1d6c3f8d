"""`netdiag people` shows what it will change, and what a departing user has left behind."""

import asyncio
import getpass
from pathlib import Path

import pytest

from bot.app import open_app, terminal_actor
from bot.core.change.approval import Transitioned, create_proposal
from bot.core.faults.silence import SilenceRequest
from bot.settings import load_settings
from tests import phrases
from tests.adapters.store.old_schemas import dump, make_old_store
from tests.cli.conftest import Netdiag
from tests.fakes.approval import build_change, make_conditions

POLICY = """\
people:
  me: {terminal: ME}
  ann: {slack: U0ANN}
groups: {ops: [me, ann]}
rules: [{hosts: all, risk: [low, medium, high], approve: {people: 1, from: [ops], ttl: 30m}}]
""".replace("ME", getpass.getuser())


@pytest.fixture
def policy(tmp_path: Path, netdiag: Netdiag) -> Path:
    file = tmp_path / "inventory" / "policy.yaml"
    file.write_text(POLICY)
    return file


def test_remove_lists_what_the_user_leaves_behind_and_needs_confirmation(
    netdiag: Netdiag, policy: Path, tmp_path: Path
) -> None:
    async def create_silence_and_change() -> tuple[str, str]:
        settings = load_settings({"state": tmp_path / "state", "inventory": policy.parent}, environ={})
        async with open_app(settings) as app:
            account = await app.directory.get_account(terminal_actor().key)
            now = app.clock.now()
            silence = await app.silence_service().add(SilenceRequest("all", "*", 3600, "moving"), account)
            change = build_change(host="here", requester="me", now=now)
            proposal = create_proposal(
                change, make_conditions(now, host=app.inventory.hosts["here"]), requester=account.actor.key
            )
            assert isinstance(proposal, Transitioned)
            await app.store.create(proposal.record, proposal.events)
            return silence.id, change.id

    silence, change_id = asyncio.run(create_silence_and_change())
    result = netdiag("people", "remove", "me")
    assert result.exit_code == 1
    assert "-groups: {ops: [me, ann]}\n+groups: {ops: [ann]}\n" in result.stdout
    assert f"netdiag silence end {silence}" in result.stderr
    assert f"netdiag deny {change_id}" in result.stderr
    assert "only ann can approve: a change requested by one of them" in result.stderr
    assert "clearing the kill switch needs 2 people, but only ann can" in result.stderr
    assert "add --yes" in result.stderr
    assert policy.read_text() == POLICY
    assert netdiag("people", "remove", "me", "--yes").exit_code == 0
    assert "me" not in netdiag("people", "list").stdout.split()


def test_an_older_store_is_read_and_not_upgraded(netdiag: Netdiag, policy: Path, tmp_path: Path) -> None:
    (tmp_path / "state").mkdir(0o700)
    make_old_store(tmp_path / "state")
    original_dump = dump(tmp_path / "state" / "netdiag.db")
    assert "could not read open changes and silences" in netdiag("people", "remove", "ann", "--diff").stderr
    assert dump(tmp_path / "state" / "netdiag.db") == original_dump


def test_externally_managed_file_is_not_edited_and_a_patch_is_printed(netdiag: Netdiag, policy: Path) -> None:
    policy.write_text(f"# Ansible managed\n{POLICY}")
    result = netdiag("people", "add", "bob", "--slack", "U0BOB", "--yes")
    assert (result.exit_code, "bob" in policy.read_text()) == (1, False)
    assert "+  bob: {slack: U0BOB}\n" in result.stdout
    assert "apply the patch above" in result.stderr


def test_add_requires_a_valid_slack_id_or_login(netdiag: Netdiag, policy: Path) -> None:
    assert "give --slack ID, --terminal LOGIN, or both" in str(netdiag("people", "add", "bob").exception)
    assert phrases.INVALID_MEMBER_ID in str(netdiag("people", "add", "bob", "--slack", "@bob").exception)
    assert policy.read_text() == POLICY
