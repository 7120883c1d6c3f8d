"""`netdiag propose HOST ACTION name=value …`: asks for a change by name."""

import json
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer
from rich.text import Text

from bot.cli import cli, terminal
from bot.cli.completion import complete_action, complete_host, complete_parameter
from bot.cli.look.run import show_progress
from bot.cli.options import (
    EXIT_NOT_DONE,
    Format,
    FormatOption,
    InventoryOption,
    PlaybooksOption,
    StateOption,
    run_as_user,
)
from bot.cli.views import change as view
from bot.core.change.approval import ChangeRecord
from bot.core.change.policy import Policy
from bot.core.change.wish import ChangeWish, NotProposed
from bot.core.errors import RequestError
from bot.core.people import Standing

if TYPE_CHECKING:
    from bot.app import App


@cli.command(rich_help_panel="Change")
def propose(
    host: Annotated[
        str,
        typer.Argument(
            metavar="HOST",
            help="The host to change, or several: node-1,node-2, a group, all.",
            autocompletion=complete_host,
        ),
    ],
    action: Annotated[
        str,
        typer.Argument(
            metavar="ACTION", help="What to do: `netdiag actions list` shows all.", autocompletion=complete_action
        ),
    ],
    reason: Annotated[str, typer.Option("--reason", help="Why: approvers read it, and the log keeps it.")],
    parameters: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="NAME=VALUE...",
            help="What `netdiag actions show ACTION` lists. A sysctl is written as usual: net.core.somaxconn=4096.",
            autocompletion=complete_parameter,
        ),
    ] = None,
    output: FormatOption = Format.TEXT,
    inventory: InventoryOption = None,
    playbooks: PlaybooksOption = None,
    state: StateOption = None,
) -> None:
    """Ask for a change by name. Nothing runs before somebody else has approved it.

    The host is read, and the change planned and checked as if a finding had offered it. Only people of the access
    policy may ask. Of several hosts, one is changed first. The others follow only if it worked there.

    Exit status: 0 it waits for approval, 1 refused, 2 a usage error.

    Examples:
      netdiag propose node-3 sysctl.set net.ipv4.tcp_fin_timeout=30 --reason INC-4711
      netdiag propose lb-1 ipvs.timeouts tcpfin=30 --reason "ended connections fill the table"
      netdiag propose lb-1 ipvs.prune service=10.96.0.10:6379 real_server=10.244.1.7:80 --reason "the pod is gone"
      netdiag propose node-3 service.restart unit=nginx --reason "it leaks"
    """
    wish = ChangeWish(host, action, parse_words(parameters or []), reason)
    places: dict[str, Path | list[Path] | None] = {"inventory": inventory, "playbooks": playbooks, "state": state}

    async def work(app: "App", user: Standing) -> tuple[ChangeRecord, Policy]:
        with show_progress() as on_progress:
            return await app.desk.ask_for_change(wish, user, on_progress), app.policy.policy()

    try:
        record, policy = run_as_user(work, **places)
    except NotProposed as error:
        terminal.print_error(f"not proposed: {error}")
        raise typer.Exit(EXIT_NOT_DONE) from None
    if output is Format.JSON:
        terminal.print_json(json.loads(record.model_dump_json(by_alias=True)))
        return
    out = terminal.stdout()
    out.print(view.render_plan(record, terminal.today()), "", crop=False)
    out.print(Text(f"{view.describe_approval(record, policy)}: netdiag approve {record.change.id}"))


def parse_words(words: list[str]) -> dict[str, str]:
    """Parse `NAME=VALUE` words. Raises RequestError."""
    found: dict[str, str] = {}
    for word in words:
        name, equals, value = word.partition("=")
        if not equals or not name:
            raise RequestError(
                f'"{word}" is no parameter: write NAME=VALUE, as `netdiag actions show ACTION` lists them'
            )
        if name in found:
            raise RequestError(f'"{name}" is given twice: give it once')
        found[name] = value
    return found
