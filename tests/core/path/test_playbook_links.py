"""The types that link Python to the `path` playbook agree with it."""

import re
from dataclasses import replace
from enum import StrEnum

import pytest

from bot.core.flow.kinds import BottleneckKind, DefectKind
from bot.core.path.finding_ids import PathFindingId, order_checks
from bot.probes.flow_route import Defect
from tests.playbooks.shipped import load_shipped
from tests.playbooks.single_file import read_as_one_file


@pytest.mark.parametrize(("variable", "kinds"), [("d", DefectKind), ("b", BottleneckKind)])
def test_the_playbook_uses_every_kind_and_no_other(variable: str, kinds: type[StrEnum]) -> None:
    operands = re.findall(rf'\b{variable}\.kind\s+(?:[=!]=|in)\s+("[^"]*"|\[[^]]*\])', read_as_one_file("path"))
    assert set(re.findall(r'"([^"]*)"', " ".join(operands))) == set(kinds)


def test_a_kind_is_a_plain_string_in_json() -> None:
    defect = Defect.model_validate({"kind": "link-down"})
    assert defect.kind is DefectKind.LINK_DOWN
    assert '"kind":"link-down"' in defect.model_dump_json()


def test_every_listed_finding_exists_and_is_checked_in_the_listed_order() -> None:
    checks = order_checks(load_shipped()["path"]).checks
    assert [check.id for check in checks if check.id in set(PathFindingId)] == list(PathFindingId)


def test_an_unlisted_finding_follows_the_one_above_it() -> None:
    playbook = order_checks(load_shipped()["path"])
    first, second, third, *_ = playbook.checks
    added = replace(first, id="path-added")
    checks = order_checks(replace(playbook, checks=(third, second, added, first))).checks
    assert [check.id for check in checks] == [first.id, second.id, added.id, third.id]
