"""A seeded sample of generated faults on a real site. `make accuracy` tries all of them."""

import pytest

from tests.accuracy.campaign import run_trials, select_faults
from tests.accuracy.description import load_description
from tests.accuracy.grading import Grade, grade_claim, list_claims
from tests.accuracy.report import format_details
from tests.accuracy.site import unavailable_reason
from tests.accuracy.trial import PATH, WITHOUT_HISTORY, Plan

SEED, COUNT = 1, 2
NAMED = (
    "web-1:daemon:nginx:stop",
    "web-1:firewall:ip.filter.INPUT.5:delete",
    "gw-2:firewall:ip.filter.FORWARD.6:delete",
)
"""Faults whose cause `path` names. The sample is drawn from these, so add those that it learns to name."""
FIXED = "node-1:sysctl:net.ipv4.ip_forward:0"


@pytest.mark.timeout(600)  # it is mostly computation, so a busy machine stretches it
def test_a_sample_is_named_and_a_fix_cures() -> None:
    if reason := unavailable_reason():
        pytest.skip(reason)
    office = load_description("office")
    # None of these faults is between client-1 and its DNS server. If one is, `path` gives up after the lookup.
    clients = tuple(client for client in office.clients if client.host == "client-1")
    plan = Plan(office.model_copy(update={"clients": clients}), [WITHOUT_HISTORY], [PATH])
    faults = select_faults(plan.description, [*NAMED, FIXED], SEED)
    fixed = next(fault for fault in faults if fault.name == FIXED)
    sample = [fixed, *[fault for fault in faults if fault != fixed][:COUNT]]
    trials = list(run_trials(plan, sample, len(sample), jobs=len(sample)))
    assert [trial.skipped for trial in trials] == [""] * (COUNT + 1)
    for trial in trials:
        # Only the cause is graded here: `path` can still mark a second hop as failing, which `make accuracy` counts.
        causes = [claim for claim in list_claims(trial.answers[0].document) if claim.is_cause]
        assert [grade_claim(trial.fault, cause) for cause in causes] == [Grade.NAMED], "\n".join(format_details(trial))
    assert [(trial.fault.name, fix.cured) for trial in trials for fix in trial.fixes] == [(FIXED, True)]
