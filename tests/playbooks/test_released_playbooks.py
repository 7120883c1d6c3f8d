"""Playbooks of 0.3.0 load unedited, without the compatibility layer, and report what they reported then.

`tests/compat/playbooks` has built-in playbooks of that release, which together use every key that any of them used.
`playbook_results.json` has the findings that 0.3.0 itself reported for some of their cases. Neither is ever edited.
"""

import json
from functools import cache
from pathlib import Path

import pytest
import yaml
from jsonschema import Draft202012Validator

from bot.adapters.files.playbooks.cases import diagnose_case, read_case
from bot.adapters.files.playbooks.directories import PlaybookDirectories
from bot.adapters.files.playbooks.load import lint_playbooks, list_all_notes, load_playbooks
from bot.core.playbook.json_schema import playbook_schema
from tests.playbooks.shipped import ACTIONS, DIRECTORY, PROBES

OLD_PLAYBOOKS = Path(__file__).parents[1] / "compat/playbooks"
PACK = PlaybookDirectories((OLD_PLAYBOOKS,), DIRECTORY)
RESULTS = json.loads(OLD_PLAYBOOKS.with_name("playbook_results.json").read_text())


@cache
def load_old_playbooks():
    return load_playbooks(PACK, PROBES, ACTIONS)


@pytest.mark.exhaustive(quick=5)
@pytest.mark.parametrize("case", RESULTS)
def test_an_old_playbook_reports_the_same_finding_with_the_same_texts(case):
    file = DIRECTORY / "cases" / f"{case}.yaml"
    finding = diagnose_case(read_case(file), file, load_old_playbooks()[file.parent.name], PROBES).findings[0]
    assert finding.model_dump(mode="json", exclude_defaults=True, exclude={"traits"}) == RESULTS[case]


def test_old_playbooks_get_no_warning_from_the_lint_or_an_editor():
    assert [*lint_playbooks(PACK, PROBES, ACTIONS), *list_all_notes(PACK, PROBES, ACTIONS)] == []
    validator = Draft202012Validator(playbook_schema(PROBES, ACTIONS))
    validator.validate(yaml.safe_load((OLD_PLAYBOOKS / "listen-queue.yaml").read_text()))
