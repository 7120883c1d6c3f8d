"""Prints what the bot does with each request in a file: `python -m tests.adapters.slack.outcomes FILE`.

The output has the format of `requests.txt`, so it can be reviewed and appended to that file.
"""

import argparse
from collections.abc import Sequence
from pathlib import Path

from bot.adapters.slack.language.command import Command, CommandWord, is_complete_change_request
from bot.adapters.slack.language.command_table import find_spec
from bot.adapters.slack.language.grammar.confirmation import UnconfirmedChange
from bot.adapters.slack.language.parser import parse_command
from bot.adapters.slack.language.typed_names import AmbiguousCommand, ThreadSubject
from bot.core.errors import RequestError
from tests.playbooks import single_file

HOSTS = ("node-1", "node-2", "node-3", "node-4", "web-1", "web-2", "db-1", "lb-1", "lb-2")
GROUPS = ("all", "web", "ingress", "role=web")
PLAYBOOKS = single_file.NAMES
IN_THREAD = "[thread] "
THREAD = ThreadSubject("node-3", "node-3", "node-3")
ARROW = " => "


def describe_command(command: Command) -> str:
    if command.word is CommandWord.FORM:
        return " ".join(("form: diagnose", *command.playbooks))
    command_text = command.to_text("diagnose" if command.word is CommandWord.RUN else "").strip()
    if command.word is CommandWord.PROPOSE and not is_complete_change_request(command):
        return f"form: {command_text}"
    return f"{'change' if find_spec(command).changes_state else 'run'}: {command_text}"


def describe_outcome(request: str, hosts: Sequence[str] = HOSTS) -> str:
    thread = THREAD if request.startswith(IN_THREAD) else None
    try:
        command = parse_command(request.removeprefix(IN_THREAD), PLAYBOOKS, (*GROUPS, *hosts), thread, hosts)
    except UnconfirmedChange as error:
        return f"form: {error.suggestions[0]}"
    except RequestError as error:
        if isinstance(error, AmbiguousCommand) and error.suggestions:
            return f"button: {error.suggestions[0]}"
        return f"error: {error}"
    return describe_command(command)


def read_requests(file: Path) -> list[tuple[str, str]]:
    """Each request with its expected outcome, which is empty if the line has none."""
    lines = (line for line in file.read_text("utf-8-sig").splitlines() if line.strip() and not line.startswith("#"))
    return [(request.strip(), outcome.strip()) for request, _, outcome in (line.partition(ARROW) for line in lines)]


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path, help="one request per line")
    parser.add_argument("--hosts", default=",".join(HOSTS), help="the inventory (default: %(default)s)")
    args = parser.parse_args()
    for text, _ in read_requests(args.file):
        print(f"{text}{ARROW}{describe_outcome(text, args.hosts.split(','))}")
