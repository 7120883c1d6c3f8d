"""Every shipped finding says what clients suffer, why, and what people can do."""

import re
import shlex
from collections.abc import Sequence

import pytest

from bot.adapters.files.playbooks.cases import diagnose_case
from bot.blockkit import find_violations
from bot.core.playbook.file_format import FindingSpec
from bot.core.playbook.lint_words import MAX_HARM
from bot.core.report.report import HostReport, Report
from tests.adapters.slack.rendered import report_message
from tests.fakes.notifications import notification_faults
from tests.playbooks.shipped import PROBES, SPECS, load_shipped, read_cases

FINDINGS = [finding for book in SPECS.values() for finding in book.findings]
MAX_COMMAND = 110
"""A command of this length still fits into two lines of a terminal."""


def is_whole(finding: FindingSpec) -> bool:
    """Return whether a finding has all its words."""
    words = (finding.harm, finding.relief, finding.short, finding.looks_like, finding.sources)
    return all(words) and {*finding.units} == {*finding.evidence} and bool(finding.offer or finding.by_hand)


def test_every_shipped_finding_has_all_its_words() -> None:
    assert [finding.id for finding in FINDINGS if not is_whole(finding)] == []


def diagnose_cases(playbook: str) -> Sequence[tuple[str, HostReport]]:
    """What is found in each case of a playbook, with the name of the case."""
    return [
        (file.stem, diagnose_case(case, file, load_shipped()[playbook], PROBES))
        for file, case in read_cases(playbook).items()
    ]


@pytest.mark.parametrize("playbook", [name for name, book in SPECS.items() if book.findings])
def test_words_read_well_wherever_a_case_finds_something(playbook: str) -> None:
    hosts = diagnose_cases(playbook)
    for case, host in hosts:
        message = report_message(
            Report(run="r1", started="2030-05-13T09:00:00Z", seconds=1, target=host.host, hosts=(host,))
        )
        assert (notification_faults(message), find_violations(message.body())) == ([], []), case
    found = [(case, finding) for case, host in hosts for finding in host.findings]
    assert found
    incomplete = {file.stem for file, case in read_cases(playbook).items() if case.expect.unknown}
    for case, finding in found:
        harm, where = finding.harm, f"{case}: {finding.id}"
        assert 0 < len(harm) <= MAX_HARM, f"{where}: {len(harm)} characters: {harm}"
        told = (harm, finding.relief, finding.short, *(step.say for step in finding.by_hand))
        # A cause may say that a part of it is unknown, if the probe for that part failed.
        certain = [text for text in told if text != finding.short or case not in incomplete]
        assert not any(re.search(r"\bunknown\b", text) for text in certain), f"{where}: {told}"
        assert not re.search(r"[a-z]_[a-z]", harm), f"{where} names a field: {harm}"
        assert not harm.endswith("."), f"{where}: {harm}"
        assert all(text.strip() == text and "  " not in text for text in told), f"{where}: {told}"
        assert all(len(step.run) <= MAX_COMMAND for step in finding.by_hand), where
        # a value in braces becomes one quoted word, so that a whole command in them would not run
        assert all(" " not in shlex.split(step.run)[0] for step in finding.by_hand if step.run), where
        assert finding.by_hand or finding.offers, where
