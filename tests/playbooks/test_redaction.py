"""A recording that is shared leads to the same diagnosis."""

import re
from pathlib import Path

import pytest

from bot.adapters.files.playbooks.cases import diagnose_case, list_all_cases
from bot.core.report.report import HostReport
from bot.core.visit.recording import load_recording, redact_recording
from tests.playbooks.shipped import DIRECTORY, PROBES, load_shipped, read_cases

OTHER = re.compile("^(facts|readings|inventory):", re.MULTILINE)
RECORDED = [
    file
    for file in list_all_cases(DIRECTORY)
    if "\nrecording:" in (text := file.read_text()) and not OTHER.search(text)
]
"""Cases that rest on a recording alone."""


def summarize(report: HostReport) -> object:
    found = sorted(
        (finding.id, finding.severity, len(finding.scope), len(finding.evidence), len(finding.offers))
        for finding in report.findings
    )
    return (
        report.status,
        found,
        sorted(finding.id for finding in report.undecided),
        report.healthy,
        report.not_applicable,
    )


@pytest.mark.parametrize("file", RECORDED, ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_a_redacted_recording_is_diagnosed_alike(file: Path) -> None:
    playbook = load_shipped()[file.parent.name]
    case = read_cases(file.parent.name)[file]
    kept = load_recording((file.parent / str(case.recording)).read_text())
    clean = redact_recording(kept, name="shared")
    assert clean.host == "shared"
    used = {name: readings for name, readings in clean.probes.items() if name in playbook.probes}
    same = case.model_copy(update={"recording": None, "readings": used, "root": kept.root})
    assert summarize(diagnose_case(same, file, playbook, PROBES)) == summarize(
        diagnose_case(case, file, playbook, PROBES)
    )
