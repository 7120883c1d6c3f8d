"""Writes the requests about a change that a gate host gets. `requests` describes their format."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Literal

from bot.core.change import host_program
from bot.core.change.action import Action
from bot.core.change.change import Argv, Change
from bot.core.change.command import IDENTITY_CHECKS
from bot.core.gate.requests import join_records
from bot.core.gate.table import command_id


def format_change_request(
    verb: Literal["check", "apply", "confirm", "inquire"],
    change: Change,
    actions: Mapping[str, Action[Any]],
    nonce: str = "0",
    now: int = 0,
) -> str:
    """A request about a change. "check" only asks whether the host's limits allow it."""
    times = (now, host_program.step_timeout(change.plan), change.confirm_within)
    header = (verb, nonce, change.id, change.reverts or "", *map(str, times))
    if guards := host_program.format_guards(change.plan):
        header = (*header, guards)
    return join_records(header, *_list_records(change, actions.get(change.action)))


def _list_records(change: Change, action: Action[Any] | None) -> Iterator[Sequence[str]]:
    plan = change.plan
    checks_by_kind = {
        "pre": plan.precondition,
        "post": plan.verify,
        "same": host_program.invariant_checks(plan),
        "last": host_program.persistence_checks(plan),
    }
    for kind, checks in checks_by_kind.items():
        for check in checks:
            yield kind, *_encode_command(check.argv, action), check.compare, host_program.collapse_blanks(check.expect)
    commands_by_kind = {"step": plan.steps, "lasting": plan.lasting, "undo": plan.inverse}
    for kind, commands in commands_by_kind.items():
        for argv in commands:
            yield kind, *_encode_command(argv, action)


def _encode_command(argv: Argv, action: Action[Any] | None) -> Sequence[str]:
    """The ID of the command's shape, the PID whose network namespace it enters (0: none), and placeholder values."""
    match argv:
        case ("nsenter", "-t", pid, "-n", *rest):
            argv = tuple(rest)
        case _:
            pid = "0"
    if action:
        for command in (*action.commands, *IDENTITY_CHECKS):
            values = command.match(argv)
            if values is not None:
                return command_id(action.name, command), pid, *values
    return "undeclared", pid
