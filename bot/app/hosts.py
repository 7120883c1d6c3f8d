"""Loads the hosts of a command: the inventory, plus ad hoc hosts that are named on the command line."""

from bot.adapters.files.inventory import DEFAULT_DIRECTORY, has_inventory, load_inventory
from bot.app.system import terminal_actor
from bot.core.errors import ConfigError
from bot.core.hosts.ad_hoc import add_ad_hoc_hosts
from bot.core.hosts.host import Inventory
from bot.core.text import format_count
from bot.settings import Settings


def load_hosts(settings: Settings, target: str = "") -> Inventory:
    """Load the inventory, which is optional for a command that has a `target`. Raises ConfigError."""
    if target and not has_inventory(settings.inventory):
        return Inventory(hosts={})
    try:
        return load_inventory(settings.inventory, settings.own_files)
    except ConfigError:
        if not target or settings.inventory != DEFAULT_DIRECTORY or _needs_inventory(settings, target):
            raise
        # A directory with the default name may belong to another tool, and must not block `diagnose localhost`.
        return Inventory(hosts={})


def load_valid_hosts(settings: Settings, error: ConfigError) -> tuple[Inventory, str]:
    """The valid hosts of an inventory that has errors, and a description of the consequence."""
    try:
        inventory = load_inventory(settings.inventory, settings.own_files, lenient=True)
    except ConfigError:
        inventory = Inventory(hosts={}, notes=error.lines)
    if not inventory.hosts:
        return inventory, "no host can be read"
    return inventory, f"netdiag knows only the {format_count(len(inventory.hosts), 'host')} without an error"


def add_hosts_of_target(inventory: Inventory, settings: Settings, target: str) -> Inventory:
    """Add the ad hoc hosts that `target` names. Raises ConfigError if the target needs a missing inventory.

    Only the CLI may pass a target: the bot must never log in to a host outside its inventory.
    """
    if not inventory.hosts and _needs_inventory(settings, target):
        load_inventory(settings.inventory, settings.own_files)  # raises the error that says what to fix or create
    return _add_ad_hoc_hosts(inventory, settings, target)


def _needs_inventory(settings: Settings, target: str) -> bool:
    ad_hoc_hosts = _add_ad_hoc_hosts(Inventory(hosts={}), settings, target).hosts
    return not all(term.strip() in ad_hoc_hosts for term in target.split(","))


def _add_ad_hoc_hosts(inventory: Inventory, settings: Settings, target: str) -> Inventory:
    from bot.adapters.ssh.aliases import list_aliases  # noqa: PLC0415 - only typed hosts need it

    aliases = list_aliases(settings.ssh_config)
    allow_any_name = not has_inventory(settings.inventory)
    return add_ad_hoc_hosts(inventory, target, terminal_actor().id, aliases, allow_bare_names=allow_any_name)
