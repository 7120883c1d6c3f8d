"""`netdiag people`: adds, removes and lists the users in policy.yaml."""

from typing import TYPE_CHECKING, Annotated

import typer

from bot.cli import cli, terminal
from bot.cli.completion import complete_person
from bot.cli.options import Format, FormatOption, InventoryOption, StateOption, command_settings, run_coroutine
from bot.core.errors import RequestError

if TYPE_CHECKING:
    from bot.adapters.files.people import PeopleFiles

people = typer.Typer(no_args_is_help=True, help="Add, remove or list approvers.")
cli.add_typer(people, name="people", rich_help_panel="Operate")

PersonArgument = Annotated[
    str, typer.Argument(metavar="NAME", help="The person's name in policy.yaml.", autocompletion=complete_person)
]
YesOption = Annotated[bool, typer.Option("--yes", help="Write the files without a prompt.")]
DiffOption = Annotated[bool, typer.Option("--diff", help="Only print the patch, for `patch -p1` or `git apply`.")]


@people.command("list")
def list_people(output: FormatOption = Format.TEXT, inventory: InventoryOption = None) -> None:
    """List the users in policy.yaml and everywhere they are referenced.

    Example: netdiag people list
    """
    files = _read_files(inventory)
    rows = [
        {
            "person": name,
            "ids": _list_ids(entry),
            "places": [reference.description for reference in files.find(name)[::-1]],
        }
        for name, entry in files.people.items()
    ]
    if output is Format.JSON:
        terminal.print_json(rows)
        return
    table = terminal.create_table("person", "ids", "referenced as")
    for row in rows:
        roles = [
            reference.description for reference in files.find(str(row["person"]))[::-1] if reference.path[0] != "people"
        ]
        table.add_row(str(row["person"]), ", ".join(row["ids"]), ", ".join(roles))
    if rows:
        terminal.stdout().print(table)
    else:
        reference = files.paths["policy.yaml"].absolute()
        terminal.print_line(f"no people in {reference}: run `netdiag init` to create a policy")


@people.command()
def add(
    name: PersonArgument,
    slack: Annotated[list[str] | None, typer.Option(metavar="ID", help="Slack member ID, such as U024BE7LH.")] = None,
    login: Annotated[list[str] | None, typer.Option("--terminal", metavar="LOGIN", help="Login on this host.")] = None,
    group: Annotated[list[str] | None, typer.Option(metavar="NAME", help="Group. Default: the only group.")] = None,
    yes: YesOption = False,
    diff: DiffOption = False,
    inventory: InventoryOption = None,
) -> None:
    """Add an approver to policy.yaml, or add IDs and groups to an existing one.

    The patch is shown before it is written. A running bot reloads it within two seconds.

    Exit status: 0 done, 1 nothing was changed, 2 a usage or configuration error.

    Examples:
      netdiag people add dave --slack U024BE7LH
      netdiag people add erin --terminal erin --group net-oncall --yes
    """
    from bot.adapters.files.initial_config import check_person_name  # noqa: PLC0415 - not needed for --help
    from bot.app.people import read_policy_after  # noqa: PLC0415
    from bot.cli.file_changes import show_changes, write_changes  # noqa: PLC0415

    files = _read_files(inventory)
    if name not in files.people and not (slack or login):
        raise RequestError(f"{name} needs an identity: give --slack ID, --terminal LOGIN, or both")
    check_person_name(name)
    group_names = group or []
    if name not in files.people and not group_names:
        if len(files.groups) != 1:
            choices = ", ".join(files.groups) or "none is defined"
            raise RequestError(f"choose a group for {name} with --group: {choices}")
        group_names = list(files.groups)
    changes = files.add(name, {"slack": slack or [], "terminal": login or []}, group_names)
    if not changes:
        terminal.print_note(f"nothing to change for {name}")
        return
    show_changes(changes)
    if read_policy_after(files, changes).self_approval and len(files.people) == 1 and name not in files.people:
        terminal.print_note("there is now a second approver: set `self_approval: never` in policy.yaml")
    if not diff:
        write_changes(changes, yes=yes)


@people.command()
def remove(
    name: PersonArgument,
    successor: Annotated[
        str, typer.Option(metavar="NAME", help="The user who takes over their roles.", autocompletion=complete_person)
    ] = "",
    yes: YesOption = False,
    diff: DiffOption = False,
    inventory: InventoryOption = None,
    state: StateOption = None,
) -> None:
    """Remove a user from the policy, groups, on-call lists, sweep and alert owners, and assistant tokens.

    The patch is shown first, with anything they leave behind: open changes, silences and their account on this machine.
    The removal is refused if a sweep would have no owner or a rule too few approvers. A running bot reloads the files
    within two seconds, and their approvals of changes that have not started become void.

    A one-line comment above a removed line is removed too, if it starts with their name and mentions nobody else.

    Exit status: 0 done, 1 nothing was changed, 2 a usage or configuration error.

    Examples:
      netdiag people remove carol
      netdiag people remove alice --successor bob
    """
    from bot.adapters.files.people import find_comments  # noqa: PLC0415 - not needed for --help
    from bot.adapters.files.policy import load_policy  # noqa: PLC0415
    from bot.app.people import describe_remaining_accounts, list_approval_gaps, list_open_items, read_policy_after  # noqa: PLC0415
    from bot.cli.file_changes import show_changes, write_changes  # noqa: PLC0415

    files = _read_files(inventory)
    changes = files.remove(name, successor)
    settings = command_settings(inventory=inventory, state=state)
    policy = load_policy(settings.own_files)
    open_items = run_coroutine(lambda: list_open_items(settings, policy, name))
    existing_gaps = set(list_approval_gaps(policy))
    gaps = [gap for gap in list_approval_gaps(read_policy_after(files, changes)) if gap not in existing_gaps]
    show_changes(changes)
    comment_notes = [f"{reference}: a comment still names {name}" for reference in find_comments(changes, name)]
    for line in (*gaps, *open_items, *describe_remaining_accounts(settings, policy, name), *comment_notes):
        terminal.print_note(f"- {line}")
    if not diff:
        write_changes(changes, yes=yes)


def _read_files(inventory: InventoryOption) -> "PeopleFiles":
    from bot.adapters.files.people import PeopleFiles  # noqa: PLC0415 - not needed for --help

    return PeopleFiles(command_settings(inventory=inventory).own_files)


def _list_ids(entry: object) -> list[str]:
    if not isinstance(entry, dict):
        return []
    ids: list[str] = []
    for value in entry.values():
        if isinstance(value, list):
            ids.extend(map(str, value))
        else:
            ids.append(str(value))
    return ids
