"""`netdiag gate script`: prints the installer of the gate."""

from pathlib import Path
from typing import Annotated

import typer

from bot.cli import cli, terminal
from bot.cli.options import InventoryOption, command_settings
from bot.core.errors import RequestError
from bot.settings import Settings

gate = typer.Typer(no_args_is_help=True, help="Limit what netdiag's SSH key can do on a host.")
cli.add_typer(gate, name="gate", rich_help_panel="Operate")


@gate.command()
def script(
    key: Annotated[
        list[Path] | None,
        typer.Option("--key", metavar="FILE", help="Public keys to authorize. Default: those that the inventory uses."),
    ] = None,
    user: Annotated[str, typer.Option("--user", metavar="LOGIN", help="The user to create on the host.")] = "netdiag",
    source: Annotated[
        str, typer.Option("--from", metavar="ADDRESSES", help="Accept the keys only from these addresses or networks.")
    ] = "",
    inventory: InventoryOption = None,
    limits: Annotated[
        Path | None,
        typer.Option(metavar="FILE", readable=False, help="Rules to validate, and to install as /etc/netdiag/limits."),
    ] = None,
) -> None:
    """Print the script that installs or upgrades the gate. Run it as root on each host.

    It creates the user, restricts the key, adds one sudoers rule, and installs the probes and actions of this release
    and its plugins. Without --limits, a new host is read-only, and any other keeps its rules. Rules that were edited
    on a host are replaced only by `sh netdiag-gate.sh replace-limits`.

    Examples:
      netdiag gate script --limits inventory/gate-rules.txt > netdiag-gate.sh
      netdiag gate script --key bot.pub --from 10.0.0.5 > netdiag-gate.sh
    """
    from bot.adapters.files.gate_rules import read_rules  # noqa: PLC0415
    from bot.adapters.ssh.installer import write_installer  # noqa: PLC0415 - the help needs none of it

    rules = read_rules(limits) if limits else ""
    keys: list[str] = []
    try:
        for file in key or ():
            keys += [line for line in file.read_text("ascii", "replace").splitlines() if line.strip()]
    except OSError as error:
        raise RequestError(f"{error.filename}: {error.strerror}") from None
    if not key:
        keys = _find_keys(command_settings(inventory=inventory))
    if not keys:
        raise RequestError("no public key was found: pass --key FILE, or create one with `netdiag init --gate`")
    terminal.print_file(write_installer(keys, user, source, rules))


def _find_keys(settings: Settings) -> list[str]:
    """The public keys of the gate hosts, or of all hosts if none has been moved to the gate yet."""
    from bot.app.hosts import load_hosts  # noqa: PLC0415
    from bot.app.init_plan import find_public_key, is_personal_key, plan_logins  # noqa: PLC0415

    plans = plan_logins(settings, load_hosts(settings))
    plans = [plan for plan in plans if plan.host.gate] or plans
    for file in sorted({plan.keys[0] for plan in plans if plan.keys and is_personal_key(plan.keys[0])}):
        terminal.print_note(f"{file} looks like your own key: create a dedicated one with `netdiag init --gate`")
    return sorted(set(map(find_public_key, plans)) - {""})
