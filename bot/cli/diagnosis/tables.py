"""`netdiag sockets`, `queues`, `sysctl` and `ipvs-table`: each queries the hosts once and prints a table."""

from functools import partial
from pathlib import Path
from typing import Annotated

import typer
from rich.console import Group
from rich.text import Text

from bot.cli import cli, terminal
from bot.cli.options import (
    Format,
    FormatOption,
    InventoryOption,
    StateOption,
    TargetArgument,
    command_settings,
    run_coroutine,
)
from bot.cli.progress import show_progress
from bot.core.report import counts
from bot.core.report.counts import MATCH_PARAM, MAX_LISTED_ROWS, MAX_ROWS, RANKED_TABLES, CountedThing, CountsReport
from bot.core.report.request import RunRequest

EXIT_UNKNOWN = 3
_table_command = partial(
    cli.command, rich_help_panel="Diagnosis", epilog="Exit status: 0 success, 3 incomplete data, 2 a usage error."
)


@_table_command()
def sockets(
    target: TargetArgument,
    output: FormatOption = Format.TEXT,
    inventory: InventoryOption = None,
    state: StateOption = None,
) -> None:
    """Count each process's sockets against its file descriptor limit. For a diagnosis, use `netdiag diagnose`.

    Example: netdiag sockets node-3
    """
    print_counts(CountedThing.SOCKETS, target, output, inventory=inventory, state=state)


@_table_command()
def queues(
    target: TargetArgument,
    output: FormatOption = Format.TEXT,
    inventory: InventoryOption = None,
    state: StateOption = None,
) -> None:
    """Show each listener's accept queue and its limit. For a diagnosis, use `netdiag diagnose`.

    Example: netdiag queues node-3
    """
    print_counts(CountedThing.QUEUES, target, output, inventory=inventory, state=state)


@_table_command()
def sysctl(
    target: TargetArgument,
    key: Annotated[
        str, typer.Argument(metavar="[KEY]", help="A net.* key, part of one, or a glob. Default: common keys.")
    ] = "",
    output: FormatOption = Format.TEXT,
    inventory: InventoryOption = None,
    state: StateOption = None,
) -> None:
    """Show a network sysctl on the host and in its pods and containers.

    Examples:
      netdiag sysctl node-3 net.core.somaxconn
      netdiag sysctl role=web keepalive
    """
    print_counts(CountedThing.SYSCTL, target, output, key, inventory=inventory, state=state)


@_table_command()
def ipvs_table(
    target: TargetArgument,
    address: Annotated[str, typer.Argument(metavar="[ADDRESS]", help="Only this virtual service or real server.")] = "",
    output: FormatOption = Format.TEXT,
    inventory: InventoryOption = None,
    state: StateOption = None,
) -> None:
    """Show the IPVS virtual services, real servers and timeouts.

    Example: netdiag ipvs-table lb-1 10.96.0.10
    """
    print_counts(CountedThing.IPVS_TABLE, target, output, address, inventory=inventory, state=state)


def print_counts(
    kind: CountedThing, target: str, output: Format, match: str = "", **paths: Path | list[Path] | None
) -> None:
    from bot.app import open_app, terminal_actor  # noqa: PLC0415 - not needed for --help

    async def work() -> CountsReport:
        async with open_app(command_settings(**paths), target=target) as app:
            with show_progress() as on_progress:
                request = RunRequest(terminal_actor(), target, params={MATCH_PARAM: match})
                return await app.operations.count(kind, request, on_progress)

    report = run_coroutine(work)
    if output is Format.JSON:
        terminal.print_document(report.document())
    else:
        terminal.stdout().print(render_counts(report))
    raise typer.Exit(0 if report.known else EXIT_UNKNOWN)


def render_counts(report: CountsReport) -> Group:
    max_rows = MAX_ROWS if report.thing in RANKED_TABLES else MAX_LISTED_ROWS
    headings, rows = counts.tabulate_counts(report, max_rows)
    table = terminal.create_table(*headings)
    for row in rows:
        table.add_row(*row)
    gaps = [Text.assemble(("? ", "bold magenta"), line) for line in counts.list_gaps(report, max_rows)]
    summary = Text(counts.summarize_counts(report), style="bold")
    return Group(summary, *([table] if rows else []), *map(Text, counts.list_timeouts(report)), *gaps)
