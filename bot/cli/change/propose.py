"""`netdiag propose HOST ACTION name=value …`: requests a change manually."""

import json
from typing import TYPE_CHECKING, Annotated

import typer
from rich.text import Text

from bot.cli import cli, terminal
from bot.cli.completion import complete_host, complete_parameter
from bot.cli.options import (
    EXIT_NOT_DONE,
    ActionArgument,
    Format,
    FormatOption,
    InventoryOption,
    PlaybooksOption,
    StateOption,
    run_as_user,
)
from bot.cli.progress import show_progress
from bot.cli.views import change as view
from bot.core.change.approval import ChangeRecord
from bot.core.change.change_request import DirectChangeRequest, NotProposed
from bot.core.change.policy import Policy
from bot.core.errors import RequestError
from bot.core.people import AccountStatus

if TYPE_CHECKING:
    from bot.app import App


@cli.command(rich_help_panel="Change")
def propose(
    host: Annotated[str, typer.Argument(metavar="HOST", help="One or more hosts.", autocompletion=complete_host)],
    action: ActionArgument,
    reason: Annotated[str, typer.Option(help="Reason, shown to the approvers and in the audit log.")],
    parameters: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="NAME=VALUE...",
            help="The parameters that `netdiag actions show ACTION` lists, or a sysctl: net.core.somaxconn=4096.",
            autocompletion=complete_parameter,
        ),
    ] = None,
    output: FormatOption = Format.TEXT,
    inventory: InventoryOption = None,
    playbooks: PlaybooksOption = None,
    state: StateOption = None,
) -> None:
    """Request a change. Nothing runs until someone else approves it.

    netdiag checks the host and plans the change as it would for a finding. Only users in policy.yaml can request one.
    With several hosts (node-1,node-2, a group, all), one is changed first, and the rest follow only if that works.

    Exit status: 0 waiting for approval, 1 refused, 2 a usage error.

    Examples:
      netdiag propose node-3 sysctl.set net.ipv4.tcp_fin_timeout=30 --reason INC-4711
      netdiag propose node-3 sysctl.set net.ipv4.tcp_rmem=4096 131072 6291456 --reason INC-4711
      netdiag propose lb-1 ipvs.timeouts tcpfin=30 --reason "closed connections are filling the table"
      netdiag propose lb-1 ipvs.prune service=10.96.0.10:6379 real_server=10.244.1.7:80 --reason "the pod is gone"
      netdiag propose lb-1 ipvs.drain service=10.96.0.10:6379 real_server=10.244.1.8:80 --reason "kernel upgrade"
      netdiag propose node-3 service.restart unit=nginx --reason "socket leak"
    """
    change_request = DirectChangeRequest(host, action, parse_words(parameters or []), reason)

    async def work(app: "App", user: AccountStatus) -> tuple[ChangeRecord, Policy]:
        with show_progress() as on_progress:
            return await app.operations.request_change(change_request, user, on_progress), app.policy.policy()

    try:
        record, policy = run_as_user(work, inventory=inventory, playbooks=playbooks, state=state)
    except NotProposed as error:
        terminal.print_error(f"request rejected: {error}")
        raise typer.Exit(EXIT_NOT_DONE) from None
    if output is Format.JSON:
        terminal.print_json(json.loads(record.model_dump_json(by_alias=True)))
        return
    out = terminal.stdout()
    out.print(view.render_plan(record, terminal.today()), "", crop=False)
    out.print(Text(f"{view.describe_approval(record, policy)}: netdiag approve {record.change.id}"))


def parse_words(words: list[str]) -> dict[str, str]:
    """Parse `NAME=VALUE` words. The numbers of a sysctl need no quotes. Raises RequestError."""
    params: dict[str, str] = {}
    name = ""
    for word in words:
        is_sysctl_value = "." in name or (name == "value" and "key" in params)
        if is_sysctl_value and word.isdecimal():
            params[name] += f" {word}"
            continue
        name, equals, value = word.partition("=")
        if not equals or not name:
            raise RequestError(f'"{word}" is not a parameter: use NAME=VALUE, see `netdiag actions show ACTION`')
        if name in params:
            raise RequestError(f'"{name}" is given twice')
        params[name] = value
    return params
