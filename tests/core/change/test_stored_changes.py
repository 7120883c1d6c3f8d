"""A change proposed before an upgrade can still be approved, and the earlier version can still read it.

The files in `stored` were written by netdiag before changes had rollback text, a title, or an outline of each host.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from bot.core.change.approval import ChangeRecord, ChangeState, Transitioned, approve_change
from tests.fakes.approval import ALICE, make_conditions, make_slack_account

FILES = sorted((Path(__file__).parent / "stored").glob("*.json"))


def list_values(node: Any, json_path: str = "") -> Iterator[tuple[str, Any]]:
    """Every value in a JSON document, with its path."""
    children = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
    yield json_path, node if not isinstance(node, dict | list) else type(node)
    for key, value in children:
        yield from list_values(value, f"{json_path}.{key}")


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_legacy_change_keeps_its_hash_and_serialized_fields(file: Path) -> None:
    text = file.read_text(encoding="utf-8")
    record = ChangeRecord.model_validate_json(text)
    assert record.digest == record.change.digest
    decision = approve_change(record, make_slack_account(ALICE), make_conditions())
    assert isinstance(decision, Transitioned), decision
    assert decision.record.state is ChangeState.APPROVED
    legacy_values, serialized_values = (
        dict(list_values(json.loads(item))) for item in (text, record.model_dump_json(by_alias=True))
    )
    assert serialized_values.items() <= legacy_values.items(), "it has no field that the earlier netdiag does not know"
