"""Findings are found by their usual terms, and only an unambiguous term can be silenced."""

import pytest

from bot.core.diagnosis.finding_selector import FindingSelector, resolve_keyword
from bot.core.errors import RequestError
from bot.core.trends.finding_index import index_findings
from tests.playbooks.shipped import load_shipped


def resolve(term: str) -> FindingSelector:
    index = index_findings(load_shipped().values())
    return resolve_keyword(FindingSelector(term, {"interface": "eth0"}), dict.fromkeys(index.names), index)


@pytest.mark.parametrize(
    ("term", "finding"),
    [
        ("martian", "impossible-sources"),
        ("Martians", "impossible-sources"),
        ("oom", "processes-killed"),
        ("OOM-killer", "processes-killed"),
        ("promiscuous", "card-takes-everything"),
        ("expiry", "certificate-ends"),
        ("close_wait", "close-wait-leak"),
        ("conntrack-full", "conntrack-full"),
        ("cloned VM", "duplicate-mac"),
        ("tcp-*", "tcp-*"),
    ],
)
def test_a_term_for_one_finding_becomes_its_id(term: str, finding: str) -> None:
    assert resolve(term) == FindingSelector(finding, {"interface": "eth0"})


@pytest.mark.parametrize(
    ("term", "listed"),
    [
        ("somaxconn", "accept-queue-overflow: .*backlog-capped: "),
        ("dns", "matches .* findings.*dns-server-silent: "),
        ("everything", "is not a finding ID or keyword.*card-takes-everything: "),
        ("ospf", "path-routing-daemon: .*path-routing-session: "),
        ("martain", 'unknown finding "martain"; did you mean "martian"'),
        ("--", 'unknown finding "--"'),
    ],
)
def test_term_without_a_unique_finding_is_rejected_with_candidates(term: str, listed: str) -> None:
    with pytest.raises(RequestError, match=f"(?s){listed}"):
        resolve(term)
