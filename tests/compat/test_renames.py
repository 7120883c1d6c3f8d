"""The old name of a member or parameter works like the new one, and warns at the line that uses it."""

import inspect
from dataclasses import dataclass, replace
from enum import Enum
from functools import reduce
from importlib import import_module
from types import SimpleNamespace
from typing import NamedTuple, Protocol

import pytest

from bot.compat import RENAMED
from bot.compat.renames import add_old_names, parse_renames

TABLE = [
    "example:Timer\tspan=seconds twice=double trouble=find_problem fault=problem",
    'example:Timer.find_problem\tNone=""',
    'example:Timer.problem\tNone=""',
    "example:Timer.from_minutes\tcount=minutes",
    "example:Pair\tfirst=left",
    "example:Color\tCRIMSON=RED",
    "example:Source\tfetch=read",
    "example:read_all\tmost=limit source@example:Source",
]


@pytest.fixture
def example():
    @dataclass(slots=True)
    class Timer:
        seconds: int = 1

        def double(self):
            return 2 * self.seconds

        def find_problem(self):
            return "negative" if self.seconds < 0 else None

        problem = property(find_problem)

        @classmethod
        def from_minutes(cls, minutes):
            return cls(60 * minutes)

    class Pair(NamedTuple):
        left: int
        right: int

    class Color(Enum):
        RED = "red"

    class Source(Protocol):
        def read(self): ...

    async def read_all(source, limit=9):
        return source.read()[:limit]

    module = SimpleNamespace(Timer=Timer, Pair=Pair, Color=Color, Source=Source, read_all=read_all)
    add_old_names(module, parse_renames(TABLE)["example"])
    return module


OLD_USES = {
    "field": (lambda module: module.Timer(3).span, 3),
    "method": (lambda module: module.Timer(3).twice(), 6),
    "unbound method": (lambda module: module.Timer.twice(module.Timer(3)), 6),
    "method without a result": (lambda module: module.Timer(3).trouble(), ""),
    "method with a result": (lambda module: module.Timer(-3).trouble(), "negative"),
    "property without a value": (lambda module: module.Timer(3).fault, ""),
    "constructor": (lambda module: module.Timer(span=3).seconds, 3),
    "class method": (lambda module: module.Timer.from_minutes(count=2).seconds, 120),
    "named tuple": (lambda module: module.Pair(first=1, right=2), (1, 2)),
    "named tuple copy": (lambda module: module.Pair(1, 2)._replace(first=5), (5, 2)),
    "enum member": (lambda module: module.Color.CRIMSON.value, "red"),
}


@pytest.mark.parametrize(("use", "expected"), OLD_USES.values(), ids=OLD_USES)
def test_old_name_works_and_warns_at_the_caller(example, use, expected):
    with pytest.deprecated_call() as warnings:
        assert use(example) == expected
    assert [warning.filename for warning in warnings] == [__file__]


def test_new_names_do_not_warn(example, recwarn):
    assert replace(example.Timer.from_minutes(minutes=1), seconds=2).double() == 4
    assert not recwarn


def test_old_field_can_be_assigned_and_replaced(example):
    timer = example.Timer()
    with pytest.deprecated_call(match="Timer.seconds now"):
        timer.span = 4
    with pytest.deprecated_call(match="span is seconds now"):
        copy = replace(timer, span=5)
    assert (timer.seconds, copy.seconds) == (4, 5)


def test_override_with_the_old_name_is_called_and_can_call_super(example):
    with pytest.deprecated_call(match="implements twice"):

        class Longer(example.Timer):
            def twice(self):
                return super().twice() + 1

    with pytest.deprecated_call():
        assert Longer(3).double() == 7


async def test_protocol_implementation_with_old_names_is_accepted(example):
    class OldSource:
        def fetch(self):
            return "abc"

    assert inspect.iscoroutinefunction(example.read_all)
    with pytest.deprecated_call(match="implements fetch"):
        assert await example.read_all(OldSource()) == "abc"
    with pytest.deprecated_call(match="most is limit"):
        assert await example.read_all(source=SimpleNamespace(fetch=lambda: "abc"), most=2) == "ab"


def test_every_renamed_parameter_in_the_table_exists():
    for module, table in RENAMED.items():
        for name, renames in table.items():
            target = reduce(getattr, name.split("."), import_module(module))
            if not isinstance(target, type | property):
                parameters = inspect.signature(target).parameters.keys()
                assert {*renames.new_names.values(), *renames.protocols} <= parameters, f"{module}:{name}"
                assert parameters.isdisjoint(renames.new_names), f"{module}:{name}"
