"""A snapshot of the checks and scripts in each kind of plan. Cards omit them, so their snapshots would not change."""

from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from pkgutil import walk_packages

from bot import actions
from bot.actions import module_load
from bot.actions.services._engine_restart import RESTART_SCRIPTS
from bot.core.change.change import Argv, Plan
from bot.core.change.command import strip_nsenter
from tests import snapshots
from tests.core.gate.requests import plan_case
from tests.support.action_cases import CASES_WITH_PLAN

SCRIPT_NAMES = {
    module_load.UNLOAD_UNUSED["bonding"]: "UNLOAD_UNUSED",
    **{script: f"RESTART_{engine.upper()}" for engine, script in RESTART_SCRIPTS.items()},
    **{
        value: name
        for module in walk_packages(actions.__path__, "bot.actions.")
        for name, value in vars(import_module(module.name)).items()
        if isinstance(value, str)
    },
}


def describe_command(kind: str, argv: Argv) -> tuple[str, str]:
    program, *arguments = strip_nsenter(argv)
    if program == "sh":
        program, arguments = SCRIPT_NAMES.get(arguments[1], "sh"), arguments[3:]
    place = " in the namespace" if argv[0] == "nsenter" else ""
    return f"{kind}{place}: {program}", "".join(f" {word}" for word in arguments)


def list_safeguards(plan: Plan) -> Iterator[tuple[str, str]]:
    """The kind and the details of each."""
    if plan.replan:
        yield "planned again before it runs", ""
    if plan.rests:
        yield f"waits {plan.rests} s", ""
    for check in plan.precondition:
        yield "guard" if check.guard else "before", f": {check.about} {check.compare} {check.expect!r}"
    for argv in plan.steps:
        yield describe_command("step", argv)
    for check in plan.verify:
        yield "after", f": {check.about} {check.compare} {check.expect!r}"
    for workload in plan.workloads:
        yield "awaits", f": {workload}"
    for argv in plan.inverse:
        yield describe_command("rollback", argv)


def test_no_plan_loses_a_safeguard() -> None:
    examples = {}
    for path in CASES_WITH_PLAN:
        safeguards = list(list_safeguards(plan_case(path).plan))
        lines = "".join(f"  {kind}{details}\n" for kind, details in safeguards)
        shape = (path.parent.name, *(kind for kind, _ in safeguards))
        examples.setdefault(shape, f"{path.parent.name}/{path.stem}\n{lines}")
    snapshots.check_file(Path(__file__).with_name("safeguards.txt"), "".join(examples.values()))
