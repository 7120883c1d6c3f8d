"""Reads the keys of new hosts and prompts the user to confirm them, unless an option accepts them."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from rich.text import Text

from bot.cli import terminal
from bot.cli.dialogue import Dialogue
from bot.cli.options import run_coroutine
from bot.core.hosts.host import HostFailure, Inventory
from bot.core.hosts.selector import select_hosts
from bot.core.text import format_count, format_first_names

if TYPE_CHECKING:
    from bot.adapters.files.fingerprints import ConsoleFingerprints
    from bot.adapters.ssh.host_keys import PresentedKey
    from bot.app.init_plan import Setup

MAX_LISTED = 12
FINGERPRINT_COMMAND = "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub"


def confirm_host_keys(
    dialogue: Dialogue, setup: "Setup", inventory: Inventory, fingerprints: Path | None, *, accept_all: bool
) -> tuple[dict[str, "PresentedKey"], set[str]]:
    """Read and confirm the host keys that are in no file yet. Also returns the hosts left without a trusted key."""
    from bot.adapters.files.fingerprints import ConsoleFingerprints, read_fingerprints  # noqa: PLC0415
    from bot.adapters.ssh.host_keys import PresentedKey  # noqa: PLC0415
    from bot.app import init_plan  # noqa: PLC0415
    from bot.cli.progress import show_hosts_done  # noqa: PLC0415

    if fingerprints:
        expected = read_fingerprints(fingerprints)
    else:
        expected = ConsoleFingerprints(frozenset(), frozenset())
    confirmed: dict[str, PresentedKey] = {}
    refused: set[str] = set()
    failed: dict[str, HostFailure] = {}
    todo = init_plan.list_hosts_without_key(setup, inventory)
    while todo:
        trusting = init_plan.trust_keys(inventory, confirmed)
        with show_hosts_done("reading host keys") as on_progress:
            found = run_coroutine(
                lambda: init_plan.read_host_keys(setup.settings, trusting, todo, on_progress)  # noqa: B023 - it runs at once
            )
        presented = {name: key for name, key in found.items() if isinstance(key, PresentedKey)}
        failed |= {name: result for name, result in found.items() if isinstance(result, HostFailure)}
        new_keys = {name: key for name, key in presented.items() if not key.known_in}
        for file in dict.fromkeys(key.known_in for key in presented.values() if key.known_in):
            _print_keys([key for key in presented.values() if key.known_in == file], f"as in {file}")
        verified = {name for name, key in new_keys.items() if expected.confirm(key.names, key.fingerprint)}
        accepted = set(new_keys) if accept_all else set(verified)
        _print_keys([key for name, key in new_keys.items() if name in verified], f"as in {fingerprints}")
        _print_keys(
            [key for name, key in new_keys.items() if name in accepted - verified], "accepted without verification"
        )
        _print_unverified(fingerprints, expected, new_keys, verified)
        if len({key.fingerprint for key in new_keys.values()}) < len(new_keys):
            terminal.print_note("Some hosts share a host key, so root on one can impersonate the others.")
        if unconfirmed := {name: key for name, key in new_keys.items() if name not in accepted}:
            accepted |= _ask_keys(dialogue, inventory, unconfirmed)
        newly_confirmed = {name: key for name, key in presented.items() if key.known_in or name in accepted}
        confirmed |= newly_confirmed
        refused |= new_keys.keys() - accepted
        # a host behind a jump host can be read once the key of that is confirmed
        if newly_confirmed:
            behind_jump = [name for name, result in failed.items() if result.cause == "host-key-unknown"]
        else:
            behind_jump = []
        todo = [inventory.hosts[name] for name in behind_jump]
        for name in behind_jump:
            del failed[name]
    _print_failures(failed)
    return confirmed, {*failed, *refused}


def _ask_keys(dialogue: Dialogue, inventory: Inventory, unconfirmed: Mapping[str, "PresentedKey"]) -> set[str]:
    """Show the unconfirmed keys and prompt for them. Returns the hosts whose keys the user accepted."""
    by_key: dict[tuple[str, str], list[str]] = {}
    for name, key in unconfirmed.items():
        by_key.setdefault((key.fingerprint, key.kind), []).append(name)
    table = terminal.create_table("new host key", "type", "hosts")
    for (fingerprint, kind), names in by_key.items():
        table.add_row(fingerprint, kind, ", ".join(names))
    terminal.stdout().print("", table)
    if dialogue.yes:
        terminal.print_note(
            f"{format_count(len(unconfirmed), 'host key')} not confirmed: netdiag will not connect until you run "
            "`netdiag init` again to confirm them, or pass --fingerprints FILE"
        )
        return set()

    def read(text: str) -> set[str]:
        if text.lower() in ("y", "yes"):
            return set(unconfirmed)
        if text.lower() in ("", "n", "no"):
            return set()
        known = inventory.model_copy(update={"hosts": {name: inventory.hosts[name] for name in unconfirmed}})
        return {host.name for host in select_hosts(known, text)}

    hints = [
        f"To verify a key, run this on the host's console: {FINGERPRINT_COMMAND}",
        "yes, no, or the hosts whose keys match: web-*,!web-3. Enter: no",
    ]
    if len(unconfirmed) > MAX_LISTED:
        hints.insert(1, "For this many hosts, collect the fingerprints in a file: netdiag init --fingerprints FILE")
    option = "--fingerprints FILE or --accept-new-host-keys, or --yes to continue without them"
    return dialogue.answer(None, "Do these host keys match?", hints, option, read)


def _print_keys(keys: Sequence["PresentedKey"], reason: str) -> None:
    if keys:
        names = format_first_names([key.host for key in keys], MAX_LISTED)
        line = Text.assemble(("✔", "green"), f" {format_count(len(keys), 'host key')} {reason}: {names}")
        terminal.stdout().print(line)


def _print_unverified(
    file: Path | None, expected: "ConsoleFingerprints", new_keys: Mapping[str, "PresentedKey"], verified: set[str]
) -> None:
    if any(new_keys[name].fingerprint in expected.unlabeled for name in verified) and len(expected.unlabeled) > 1:
        terminal.print_note(
            f"Some lines of {file} do not start with a host name, so one of these hosts could impersonate another. "
            "To rule that out, start each line with the name of its host."
        )
    for name in sorted(new_keys.keys() - verified):
        if owners := expected.find_owners(new_keys[name].fingerprint):
            terminal.print_error(f"{name} presented the key that {file} lists for {format_first_names(owners)}")


def _print_failures(failed: Mapping[str, HostFailure]) -> None:
    by_cause: dict[tuple[str, str], list[str]] = {}
    for name, failure in failed.items():
        by_cause.setdefault((failure.cause, failure.remedy), []).append(name)
    for (cause, advice), names in by_cause.items():
        line = Text.assemble((f"✖ {cause}", "red"), "  ", (format_first_names(names, MAX_LISTED), "bold"))
        terminal.stdout().print(line, terminal.indent_lines(Text(failed[names[0]].reason)))
        terminal.stdout().print(terminal.indent_lines(Text(f"→ {advice}")))
