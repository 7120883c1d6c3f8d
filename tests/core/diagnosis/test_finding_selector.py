"""A selector matches the subject that it names and no other, and rejects what could never match."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.core.diagnosis.finding_selector import FindingSelector, check_selector, parse_selectors
from bot.core.errors import RequestError
from bot.core.faults.silence import parse_expected, parse_silence

FLOW = {"to": "[fd00::7]:443", "namespace": "host", "process": "curl", "protocol": "tcp"}
SUBJECT_KEYS_BY_FINDING = {"connections-failing": frozenset(FLOW), "interface-down": frozenset({"interface"})}


@pytest.mark.parametrize(
    ("text", "finding", "subject", "matches"),
    [
        ("connections-*", "connections-failing", FLOW, True),
        ("connections-failing to=[FD00:0::7]:443", "connections-failing", FLOW, True),
        ("to=fd00::/64", "connections-failing", FLOW, True),
        ("to=443", "connections-failing", FLOW, True),
        ("to=44", "connections-failing", FLOW, False),
        ("to=443", "conntrack-full", {"namespace": "host"}, False),
        ("connections-failing to=443 process=orders", "connections-failing", FLOW, False),
        ("connections-failing to=443 process=curl", "peer-silent", FLOW | {"process": ""}, True),
        ("connections-failing process=curl", "connections-failing", FLOW | {"process": ""}, False),
        ("connections-failing to=443", "transfer-window-limited", FLOW, False),
        ("namespace=42adc76d9c7c", "conntrack-full", {"namespace": "web", "container_id": "42adc76d9c7c"}, True),
        ("namespace=42adc76d9c7c", "conntrack-full", {"namespace": "web", "container_id": "33336d7d8735"}, False),
        ("interface=eth1", "interface-down", {"interface": "eth10"}, False),
        ("server=10.0.0.0/24", "dns-server-silent", {"server": "10.0.0.53"}, True),
        ("x + rule='tcp dport 25 drop'", "own-traffic-filtered", {"rule": "tcp dport 25 drop"}, True),
    ],
)
def test_a_selector_matches_only_its_subject(text: str, finding: str, subject: dict[str, str], matches: bool) -> None:
    assert any(selector.matches(finding, subject) for selector in parse_selectors(text)) is matches


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("connections-failing to=db:5432", "is not a destination"),
        ("connections-failing 10.0.0.9", "is not KEY=VALUE"),
        ("connections-failing to=80 to=81", "given twice"),
        ("interface-down iface=eth1", "it has interface"),
        ("interface-down interface=", "is not KEY=VALUE"),
        ('interface-down interface="eth1', "invalid quotes"),
        ("interface-down +", "a finding on each side"),
    ],
)
def test_a_selector_that_cannot_match_is_rejected(text: str, problem: str) -> None:
    with pytest.raises(RequestError, match=problem):
        check_selector(parse_selectors(text)[0], SUBJECT_KEYS_BY_FINDING)


@given(st.text(min_size=1) | st.sampled_from(['x" for 9d because y', "a + *", "x because y", "a\\"]))
def test_selector_value_with_arbitrary_host_text_round_trips(rule: str) -> None:
    selector = FindingSelector("own-traffic-filtered", {"rule": rule})
    requests = (parse_expected(f"web {selector} because why"), parse_silence(f"web {selector} for 1h because why"))
    assert [(parse_selectors(request.findings), request.reason) for request in requests] == [((selector,), "why")] * 2
