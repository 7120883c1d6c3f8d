"""Requests to the gate, and the records that it keeps."""

import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bot.core.change.change import Change, Plan
from bot.core.gate.table import command_id
from tests.fakes.gate import GateHost, make_change
from tests.support.action_cases import CATALOG, make_snapshot, read_case
from tests.support.gate import ACTIONS, IDS

RESTART = ACTIONS["container.restart"]
WAIT_COMMAND_ID = command_id(
    RESTART.name, next(command for command in RESTART.commands if "until up" in command.template)
)
ENDLESS_COMMAND = f"{WAIT_COMMAND_ID}|0|x|a|999999"


def write_record(kind: str, action: str, text: str, **placeholders: str) -> str:
    """A record for the action's command whose template contains `text`."""
    command = next(command for command in ACTIONS[action].commands if text in command.template)
    return "|".join(
        (kind, command_id(action, command), "0", *(placeholders.get(name, "") for name in command.list_placeholders()))
    )


def check(gate: GateHost, *records: str) -> str:
    return gate.send("\t".join(("check|0|c1||0|60|30", *records))).refusal


def run_step(gate: GateHost, record: str) -> bytes:
    answer = gate.send(f"apply|0|{next(IDS)}||{int(time.time())}|60|30\t{record}")
    assert not answer.refusal
    return answer.stdout


@contextmanager
def start(gate: GateHost, *argv: str) -> Iterator[subprocess.Popen[bytes]]:
    enter = ["nsenter", "-t", str(gate.process.pid), "-n"]
    with subprocess.Popen([*enter, *argv], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        try:
            yield process
        finally:
            process.kill()


def plan_case(path: Path) -> Change:
    case = read_case(path)
    action = CATALOG[path.parent.name]
    plan = action.plan(action.params.model_validate(case["with"]), make_snapshot(case))
    assert isinstance(plan, Plan)
    return make_change(action.name, plan)
