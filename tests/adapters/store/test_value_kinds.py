"""Checks that every kind of small value in the code is declared in the registry."""

import ast
import re
from importlib import import_module
from pathlib import Path

import bot
from bot.engine.ports import value_kinds
from bot.engine.ports.value_kinds import EXPIRING_KINDS, PERMANENT_KINDS

ROOT = Path(bot.__file__).parent
KEEPERS = ("store", "_store")
CALLS = ("update_values", "get_value", "put_if_absent", "put_value")
CALL = re.compile(rf"\b({'|'.join(KEEPERS)})\s*\.\s*({'|'.join(CALLS)})\s*\(")
"""Most files have none, and parsing all of them takes seconds."""


def kinds() -> dict[str, str]:
    """Every kind that the code reads from a journal or writes to it, with one place in the code."""
    found = {}
    for file in ROOT.rglob("*.py"):
        text = file.read_text()
        for node in ast.walk(ast.parse(text)) if CALL.search(text) else ():
            if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in CALLS):
                continue
            at = node.func.value
            keeper = at.attr if isinstance(at, ast.Attribute) else getattr(at, "id", "")
            if keeper in KEEPERS and node.args:
                module = ".".join(("bot", *file.relative_to(ROOT).with_suffix("").parts))
                given = node.args[0]
                if (
                    node.func.attr == "update_values"
                ):  # its places; those that are no constants are in another call, too
                    places = given.elts if isinstance(given, ast.List) else []
                    kinds = [ast.Starred(item) for item in places if isinstance(item, ast.Name) and item.id.isupper()]
                else:
                    kinds = [given]
                found |= dict.fromkeys([_kind(kind, module) for kind in kinds], f"{module}:{node.lineno}")
    return found


def _kind(given: ast.expr, module: str) -> str:
    if isinstance(given, ast.Attribute):
        return str(getattr(value_kinds, given.attr))
    name = given.value if isinstance(given, ast.Starred) else given
    assert isinstance(name, ast.Name), f"{module}: take the kind from value_kinds"
    value = getattr(import_module(module), name.id)
    return str(value[0] if isinstance(given, ast.Starred) else value)


def test_every_value_kind_is_declared_as_expiring_or_permanent() -> None:
    used = kinds()
    decided = {**EXPIRING_KINDS, **PERMANENT_KINDS}
    assert not {kind: where for kind, where in used.items() if kind not in decided}, "declare it in value_kinds"
    assert sorted(decided) == sorted({*used, "halt", value_kinds.ASSISTANT_REQUESTS, value_kinds.SLACK_RUNS}), (
        "a kind that nobody keeps is named"
    )
    assert not EXPIRING_KINDS.keys() & PERMANENT_KINDS.keys()
