"""Reads the arguments of a terminal command with the syntax of the Slack command of the same name."""

from collections.abc import Sequence

from bot.adapters.slack.language import Command, UnconfirmedChange, parse_exact_command, quote_word
from bot.adapters.slack.views.answers import Catalog
from bot.core.errors import RequestError
from bot.core.hosts.host import Inventory


def parse_arguments(name: str, words: Sequence[str], inventory: Inventory) -> Command:
    """Raises RequestError."""
    targets = Catalog(inventory.hosts, inventory.groups, inventory=inventory).names
    try:
        return parse_exact_command(name, " ".join(map(quote_word, words)), targets, inventory.hosts)
    except UnconfirmedChange as error:
        if "real_server" in error.command.params and "service" not in error.command.params:
            raise RequestError(f"name the virtual service too: netdiag {name} HOST SERVICE SERVER") from None
        raise RequestError(
            'the words after "because" may belong to the request: give the reason with --reason'
        ) from None
