"""Samples of generated faults on real sites. `make accuracy` tries all of them."""

import pytest

from tests.accuracy.campaign import run_trials, select_faults
from tests.accuracy.description import load_description
from tests.accuracy.grading import Grade, grade_answer
from tests.accuracy.report import format_details
from tests.accuracy.site import unavailable_reason
from tests.accuracy.trial import PATH, WITH_HISTORY, WITHOUT_HISTORY, Plan, Trial

pytestmark = pytest.mark.needs("fleet")
SEED = 1
SAMPLE_SIZE = 2
IDENTIFIABLE_FAULTS = (
    "web-1:daemon:nginx:stop",
    "web-1:firewall:ip.filter.INPUT.5:delete",
    "gw-2:firewall:ip.filter.FORWARD.6:delete",
)
"""Faults whose cause `path` names. The sample is drawn from these."""
FIXABLE_FAULT = "node-1:sysctl:net.ipv4.ip_forward:0"


@pytest.fixture(autouse=True)
def _require_site() -> None:
    if reason := unavailable_reason():
        pytest.skip(reason)


def assert_cause_identified(trials: list[Trial], count: int) -> None:
    assert [trial.skipped for trial in trials] == [""] * count
    for trial in trials:
        assert grade_answer(trial.fault, trial.answers[0].document) is Grade.NAMED, "\n".join(format_details(trial))


def test_sampled_faults_are_identified_and_the_fix_resolves_its_fault() -> None:
    office = load_description("office")
    clients = tuple(client for client in office.clients if client.host == "client-1")
    plan = Plan(office.model_copy(update={"clients": clients}), [WITHOUT_HISTORY], [PATH])
    faults = select_faults(plan.description, [*IDENTIFIABLE_FAULTS, FIXABLE_FAULT], SEED)
    fixable_fault = next(fault for fault in faults if fault.name == FIXABLE_FAULT)
    sample = [fixable_fault, *[fault for fault in faults if fault != fixable_fault][:SAMPLE_SIZE]]
    trials = list(run_trials(plan, sample, len(sample), jobs=len(sample)))
    assert_cause_identified(trials, len(sample))
    assert [(trial.fault.name, fix.cured) for trial in trials for fix in trial.fixes] == [(FIXABLE_FAULT, True)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mode", "fault"),
    [
        (WITHOUT_HISTORY, "core:link:ens3:unplug"),  # below the OSPF adjacency that it breaks
        (WITHOUT_HISTORY, "core:link:ens4:unplug"),  # the uplink of a bridge
        (WITHOUT_HISTORY, "core:daemon:zebra:stop"),
        (WITHOUT_HISTORY, "edge:daemon:bird:stop"),  # it supplies the default route
        (WITHOUT_HISTORY, "infra-1:link:veth-wiki:down"),  # not a subnet overlap
        (WITH_HISTORY, "edge:route:0.0.0.0/0:gateway"),  # no other host shows the right one
        (WITH_HISTORY, "lb-1:address:192.168.40.10:delete"),  # a service address, which the inventory does not have
    ],
)
def test_a_fault_on_the_campus_site_is_identified(mode: str, fault: str) -> None:
    plan = Plan(load_description("campus"), [mode], [PATH])
    assert_cause_identified(list(run_trials(plan, select_faults(plan.description, [fault], SEED), 1, jobs=1)), 1)
