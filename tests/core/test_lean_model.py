"""Models that a large fleet has many instances of use little memory, and keep their values."""

from typing import Annotated, Any

from pydantic import BaseModel

from bot.core.lean_model import INTERNED, intern_value


class _Seen(BaseModel):
    host: str
    healthy: Annotated[tuple[str, ...], INTERNED]
    scope: Annotated[dict[str, Any], INTERNED]


def make_model(host: str) -> _Seen:
    return _Seen(host=host, healthy=tuple("ab"), scope={"pid": 1})


def test_equal_field_values_share_one_object() -> None:
    first, second = (make_model(host) for host in ("node-1", "node-2"))
    assert first.healthy is second.healthy
    assert first.scope is second.scope
    assert _Seen.model_validate_json(second.model_dump_json()) == second


def test_equal_values_of_different_types_are_not_shared() -> None:
    shared = [intern_value({"value": value}) for value in (1, True, 1.0)]
    assert [type(value["value"]) for value in shared] == [int, bool, float]


def test_value_containing_a_list_is_not_shared() -> None:
    first = intern_value({"hosts": ["node-1"]})
    second = intern_value({"hosts": ["node-1"]})
    assert first == second
    assert first is not second
