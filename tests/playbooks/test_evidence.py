"""No finding is reported as healthy while its fault is present and its evidence is missing."""

import pytest

from tests.playbooks.evidence import make_table
from tests.playbooks.shipped import SPECS, load_shipped


@pytest.mark.exhaustive(quick=1)
@pytest.mark.parametrize("name", SPECS)
def test_a_fault_without_its_evidence_is_never_healthy(name: str) -> None:
    playbook = load_shipped()[name]
    rows = make_table(playbook)
    assert {row.finding for row in rows} == {check.id for check in playbook.checks}
    assert [str(row) for row in rows if row.verdict == "healthy"] == []
