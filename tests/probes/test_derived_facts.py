"""Computed facts follow from the fields that earlier releases had, so that existing playbook cases get them too."""

import pytest

from bot.adapters.files.playbooks.case_facts import build_facts
from bot.probes.flow_filter import FlowDenial
from bot.probes.keepalived import VrrpInstance
from bot.probes.rp_filter import ReversePathFilter

PACKET = {"source": "10.0.0.1", "destination": "10.0.0.2", "port": 80}
CASES = [
    (VrrpInstance, {"waited_since_start": 10.5, "slices_since_start": 100_000}, "excess_wait", 0.5),
    (VrrpInstance, {"waited_since_start": 1.0, "slices_since_start": 100_000}, "excess_wait", -9.0),
    (VrrpInstance, {"waited_since_start": 1.0}, "excess_wait", None),
    (VrrpInstance, {"advert_interval": 1.0, "waited": 0.99}, "short_of_cpu", False),
    (VrrpInstance, {"advert_interval": 1.0, "waited": 1.0}, "short_of_cpu", True),
    (VrrpInstance, {"advert_interval": 1.0, "throttled": 1}, "short_of_cpu", True),
    (ReversePathFilter, {"all": 0, "strict": ["eth1"]}, "dropping_interface", "eth1"),
    (ReversePathFilter, {"all": 1, "strict": ["eth1"]}, "dropping_interface", ""),
    (ReversePathFilter, {"all": 1, "asymmetric": [{"interface": "eth1"}] * 2}, "dropping_interface", "eth1"),
    (ReversePathFilter, {"strict": ["a"], "asymmetric": [{"interface": "a"}, {}]}, "dropping_interface", ""),
    (ReversePathFilter, {"strict": ["eth0", "eth1"], "uplinks": ["eth0"]}, "strict_internal", ["eth1"]),
    (FlowDenial, {**PACKET, "tool": "nft", "owner": "Docker"}, "syntax", "nft"),
    (FlowDenial, {**PACKET, "tool": "iptables", "table": "filter", "owner": "Docker"}, "syntax", "Docker"),
    (FlowDenial, {**PACKET, "owner": "firewalld", "direction": "through", "zone": "a"}, "syntax", "firewalld-policy"),
    (FlowDenial, {**PACKET, "owner": "ufw", "port": 0}, "syntax", ""),
]


@pytest.mark.parametrize(("model", "fields", "name", "expected"), CASES)
def test_a_computed_fact_follows_from_the_other_fields(model, fields, name, expected):
    assert build_facts(model, fields).model_dump()[name] == expected
