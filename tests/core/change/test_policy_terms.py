"""Each term of a condition in the access policy decides a case."""

from dataclasses import replace

import pytest

from bot.core.change import policy as access
from bot.core.change.policy import ApprovalRequirement, ApproverGroup, Policy, PolicyDenial, PolicyRule, RuleApproval
from bot.core.hosts.host import Host, Inventory
from bot.core.people import AccountStatus, Actor
from bot.core.report.report import Risk
from tests.fakes.approval import ALICE, HOST, POLICY, make_slack_account, make_terminal_account

SINGLE_APPROVAL = RuleApproval(1, ("net-oncall",), 1800)
POLICY_WITH_GROUPS = replace(
    POLICY,
    groups={
        **POLICY.groups,
        "pair": ApproverGroup(("alice", "bob")),
        "solo": ApproverGroup(("alice",)),
        "slack": ApproverGroup(slack_usergroup="S0NET"),
    },
)


def test_a_selector_term_is_unmatched_only_if_no_host_matches_it() -> None:
    policy = replace(POLICY, rules=(PolicyRule("all, node-3, !node-9", frozenset(Risk), SINGLE_APPROVAL),))
    hosts = {"node-3": HOST, "node-4": Host(name="node-4", address="192.0.2.14")}
    [unmatched] = access.unmatched_terms(policy, Inventory(hosts=hosts))
    assert "node-9" in unmatched
    assert len(access.unmatched_terms(policy, Inventory(hosts={}))) == 2


@pytest.mark.parametrize(("action", "covered"), [("sysctl.set", True), ("link.up", True), ("sockets.kill", False)])
def test_a_rule_covers_an_action_that_matches_any_of_its_patterns(action: str, covered: bool) -> None:
    policy = replace(POLICY, rules=(PolicyRule("all", frozenset(Risk), SINGLE_APPROVAL, ("sysctl.*", "link.*")),))
    requirement = access.find_requirement(policy, HOST, Risk.LOW, reversible=True, action=action)
    assert isinstance(requirement, ApprovalRequirement) is covered


@pytest.mark.parametrize("reversible", [True, False])
def test_a_requirement_explains_when_irreversibility_raised_the_risk(reversible: bool) -> None:
    requirement = access.find_requirement(POLICY, HOST, Risk.LOW, reversible=reversible, action="sysctl.set")
    assert ("low" in requirement.reason, "high" in requirement.reason) == (reversible, not reversible)


@pytest.mark.parametrize(("empty", "reason"), [("", access.NO_POLICY), ("invalid file", "invalid file")])
def test_an_empty_policy_refuses_with_its_own_reason(empty: str, reason: str) -> None:
    policy = Policy(empty_reason=empty)
    assert access.find_requirement(policy, HOST, Risk.LOW, reversible=True, action="x") == PolicyDenial(reason)
    assert access.explain_request_denial(policy, make_slack_account(ALICE)) == reason


@pytest.mark.parametrize(
    ("one_of", "two_of", "combined"),
    [
        (("pair",), ("pair", "net-oncall"), ("pair",)),
        (("solo",), ("solo", "net-oncall"), None),
        (("solo", "slack"), ("solo", "slack", "net-oncall"), ("solo", "slack")),  # its size is not known
        (("solo",), ("solo",), ("solo",)),
        (("pair",), ("net-oncall",), None),
    ],
)
def test_one_approval_covers_two_steps_if_the_narrower_groups_have_enough_people(
    one_of: tuple[str, ...], two_of: tuple[str, ...], combined: tuple[str, ...] | None
) -> None:
    requirements = [ApprovalRequirement(1, one_of, 60, ""), ApprovalRequirement(2, two_of, 90, "")]
    requirement = access.combine_requirements(POLICY_WITH_GROUPS, requirements)
    if combined is None:
        assert isinstance(requirement, PolicyDenial)
    else:
        assert (requirement.quorum, requirement.groups, requirement.ttl) == (2, combined, 60)


def test_only_a_slack_identity_matches_a_slack_id() -> None:
    assert access.find_person(POLICY, "terminal:U0ALICE") is None


@pytest.mark.parametrize(
    ("policy", "account", "may_silence", "may_request"),
    [
        (POLICY, make_slack_account(ALICE), True, True),
        (POLICY, make_slack_account(ALICE, ineligible_reason="deactivated"), False, False),
        (POLICY, make_slack_account("U0EVE"), False, False),
        (POLICY, make_terminal_account("eve"), False, False),
        (POLICY, AccountStatus(Actor("assistant", "alice/editor", owner="alice")), False, True),
        (POLICY, AccountStatus(Actor("assistant", "eve/editor", owner="eve")), False, False),
        (POLICY, AccountStatus(Actor("schedule", "fleet", owner="alice")), False, False),
        (Policy(), make_terminal_account("eve"), True, False),
        (Policy(), make_slack_account(ALICE), False, False),
    ],
)
def test_permission_to_silence_and_to_request_a_change(
    policy: Policy, account: AccountStatus, may_silence: bool, may_request: bool
) -> None:
    assert (not access.explain_silence_denial(policy, account)) is may_silence
    assert (not access.explain_request_denial(policy, account)) is may_request


def test_approvers_are_listed_once_with_their_slack_user_groups() -> None:
    assert (
        access.format_approvers(POLICY_WITH_GROUPS, ("solo", "pair", "slack", "gone"))
        == "alice, bob, Slack user group S0NET"
    )
    assert access.format_approvers(POLICY_WITH_GROUPS, ("solo",), without={"alice"}) == "nobody"
    assert access.slack_usergroups(POLICY_WITH_GROUPS) == {"S0NET"}


def test_a_rule_that_never_approves_names_no_group() -> None:
    policy = replace(POLICY, rules=(PolicyRule("node-3", frozenset(Risk), None), *POLICY.rules))
    assert access.approver_groups(policy) == ("net-oncall",)


def test_a_misspelt_exclusion_for_assistants_is_reported() -> None:
    policy = access.Policy(assistants=access.AssistantRules(hosts="all,!db1"))
    inventory = Inventory(hosts={HOST.name: HOST})
    assert access.unmatched_terms(policy, inventory) == ("assistants: no host matches 'db1'",)
