"""The symptoms of a finding that was fixed during a sweep are no new problem."""

import pytest

from bot.core.report.report import HostReport, Status
from bot.engine.change.propose import NO_FINDING
from bot.engine.sweep.fix_overlap import omit_symptoms
from tests.playbooks.shipped import load_shipped


def make_finding(name, netns):
    return NO_FINDING.model_copy(update={"id": name, "fingerprint": name, "scope": {"netns": netns}})


@pytest.mark.parametrize(
    ("name", "netns", "is_omitted"),
    [
        ("listen-drops", "1", True),
        ("listen-drops", "2", False),
        ("accept-queue-overflow", "1", False),
        ("dns-server-silent", "1", False),
    ],
)
def test_only_symptoms_in_the_same_place_are_omitted(name, netns, is_omitted):
    report = HostReport(host="node-3", status=Status.WARNING, findings=(make_finding(name, netns),))
    result = omit_symptoms(report, make_finding("accept-queue-overflow", "1"), [load_shipped()["listen-queue"]])
    assert (result.findings, result.unclear) == (((), (name,)) if is_omitted else (report.findings, ()))
