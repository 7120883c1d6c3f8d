"""Values of which a large fleet has many take little memory, and stay what they are."""

from typing import Annotated, Any

from pydantic import BaseModel

from bot.core.lean_model import INTERNED, intern_value


class _Seen(BaseModel):
    host: str
    healthy: Annotated[tuple[str, ...], INTERNED]
    scope: Annotated[dict[str, Any], INTERNED]


def make(host: str) -> _Seen:
    return _Seen(host=host, healthy=tuple("ab"), scope={"pid": 1})


def test_equal_field_values_share_one_object() -> None:
    seen, other = (make(host) for host in ("node-1", "node-2"))
    assert seen.healthy is other.healthy
    assert seen.scope is other.scope
    assert _Seen.model_validate_json(other.model_dump_json()) == other


def test_equal_values_of_different_types_are_not_shared() -> None:
    shared = [intern_value({"value": value}) for value in (1, True, 1.0)]
    assert [type(value["value"]) for value in shared] == [int, bool, float]


def test_value_containing_a_list_is_not_shared() -> None:
    one = intern_value({"hosts": ["node-1"]})
    other = intern_value({"hosts": ["node-1"]})
    assert one == other
    assert one is not other
