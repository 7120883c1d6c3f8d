"""Values of which a large fleet has many take little memory, and stay what they are."""

from typing import Annotated, Any

from pydantic import BaseModel

from bot.core.lean_model import SHARED, share_equal


class _Seen(BaseModel):
    host: str
    healthy: Annotated[tuple[str, ...], SHARED]
    scope: Annotated[dict[str, Any], SHARED]


def make(host: str) -> _Seen:
    return _Seen(host=host, healthy=tuple("ab"), scope={"pid": 1})


def test_equal_parts_of_values_are_one_object() -> None:
    one, other = (make(host) for host in ("node-1", "node-2"))
    assert one.healthy is other.healthy
    assert one.scope is other.scope
    assert _Seen.model_validate_json(other.model_dump_json()) == other


def test_values_that_only_compare_equal_are_not_mixed_up() -> None:
    told = [share_equal({"value": value}) for value in (1, True, 1.0)]
    assert [type(value["value"]) for value in told] == [int, bool, float]


def test_a_value_with_a_list_stays_its_own() -> None:
    one, other = share_equal({"hosts": ["node-1"]}), share_equal({"hosts": ["node-1"]})
    assert one == other
    assert one is not other
