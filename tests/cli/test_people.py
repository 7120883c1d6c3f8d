"""`netdiag people` shows what it will change, and what somebody who leaves has left behind."""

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
    async def work() -> tuple[str, str]:
        chosen = load_settings({"state": tmp_path / "state", "inventory": policy.parent}, environ={})
        async with open_app(chosen) as app:
            me = await app.directory.get_account(terminal_actor().key)
            now = app.clock.now()
            silence = await app.silence_service().add(SilenceRequest("all", "*", 3600, "moving"), me)
            made = build_change(host="here", requester="me", now=now)
            asked = create_proposal(
                made, make_conditions(now, host=app.inventory.hosts["here"]), requester=me.actor.key
            )
            assert isinstance(asked, Transitioned)
            await app.store.create(asked.record, asked.events)
            return silence.id, made.id

    silence, ident = asyncio.run(work())
    done = netdiag("people", "remove", "me")
    assert done.exit_code == 1
    assert "-groups: {ops: [me, ann]}\n+groups: {ops: [ann]}\n" in done.stdout
    assert f"netdiag silence end {silence}" in done.stderr
    assert f"netdiag deny {ident}" in done.stderr
    assert "only ann can approve: a change requested by one of them" in done.stderr
    assert "clearing the kill switch needs 2 people, but only ann can" in done.stderr
    assert "add --yes" in done.stderr
    assert policy.read_text() == POLICY
    assert netdiag("people", "remove", "me", "--yes").exit_code == 0
    assert "me" not in netdiag("people", "list").stdout.split()


def test_an_older_store_is_read_and_not_upgraded(netdiag: Netdiag, policy: Path, tmp_path: Path) -> None:
    (tmp_path / "state").mkdir(0o700)
    make_old_store(tmp_path / "state")
    before = dump(tmp_path / "state" / "netdiag.db")
    assert "could not read open changes and silences" in netdiag("people", "remove", "ann", "--diff").stderr
    assert dump(tmp_path / "state" / "netdiag.db") == before


def test_externally_managed_file_is_not_edited_and_a_patch_is_printed(netdiag: Netdiag, policy: Path) -> None:
    policy.write_text(f"# Ansible managed\n{POLICY}")
    done = netdiag("people", "add", "bob", "--slack", "U0BOB", "--yes")
    assert (done.exit_code, "bob" in policy.read_text()) == (1, False)
    assert "+  bob: {slack: U0BOB}\n" in done.stdout
    assert "apply the patch above" in done.stderr


def test_add_requires_a_valid_slack_id_or_login(netdiag: Netdiag, policy: Path) -> None:
    assert "give --slack ID, --terminal LOGIN, or both" in str(netdiag("people", "add", "bob").exception)
    assert phrases.INVALID_MEMBER_ID in str(netdiag("people", "add", "bob", "--slack", "@bob").exception)
    assert policy.read_text() == POLICY
